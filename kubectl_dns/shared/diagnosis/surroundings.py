"""What a user may read of DNS objects, and the requests of the source objects among them."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING

from kubectl_dns.objects import availability
from kubectl_dns.objects.availability import Place
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.source_kinds import CERTIFICATE, KINDS, Request, Source, token_requests
from kubectl_dns.shared.sources.reading import SourceReader

if TYPE_CHECKING:
    from kubectl_dns.shared.sources.forecasts import Forecaster


@dataclass(frozen=True)
class Surroundings:
    """The Zones and RecordSets that were read, and a reader for all else."""

    reader: SourceReader
    zones: Sequence[Document]
    listed: Sequence[Document]
    records: Sequence[ClaimedRecord]
    has_all_zones: bool
    may_list: bool
    """False if a RecordSet may exist, because the user may not list any."""

    def places(self, namespace: str) -> list[Place]:
        """Return the known Zones, with the grants of a namespace."""
        return availability.places(self.zones, self.listed, self.reader.granted(namespace))

    @cached_property
    def forecaster(self) -> "Forecaster":
        """The sources' planner for these objects."""
        from kubectl_dns.shared.sources.forecasts import Forecaster  # noqa: PLC0415 — slow imports for source objects only

        return Forecaster(self.reader, self.listed, self.places)

    def sources(self, namespace: str, *, everywhere: bool = False) -> list[Source]:
        """Return the objects that can ask for names. With `everywhere`, those of all namespaces if that is allowed."""
        return [source for kind in KINDS for source in self.reader.sources(kind, namespace, everywhere=everywhere)]

    def requests(self, sources: Sequence[Source], name: str = "") -> list[Request]:
        """Return what these objects ask for. With `name`, the objects that do not ask for it are not planned."""
        tokens = [request for source in sources if source.kind is CERTIFICATE for request in token_requests(source)]
        others = [source for source in sources if source.kind is not CERTIFICATE]
        return [*(self.forecaster.requests(others, name) if others else ()), *tokens]
