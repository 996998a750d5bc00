"""What a user may read of DNS objects, and the requests of the source objects among them."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING

from kubectl_dns.client.gaps import GapCause
from kubectl_dns.objects import availability
from kubectl_dns.objects.availability import KnownPlaces
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.objects.source_kinds import CERTIFICATE, KINDS, Request, Source, SourceName, token_requests
from kubectl_dns.shared.diagnosis.record_index import RecordIndex
from kubectl_dns.shared.sources.reading import SourceReader

if TYPE_CHECKING:
    from kubectl_dns.shared.sources.forecasts import Forecaster


@dataclass(frozen=True)
class ExplainContext:
    """The Zones and RecordSets that were read, and a reader for all else."""

    reader: SourceReader
    zones: Sequence[Zone]
    index: RecordIndex
    has_all_zones: bool
    record_set_gap: GapCause | None
    """Why not even the RecordSets of the user's namespace were listed, or None."""

    @property
    def may_list(self) -> bool:
        """False if a RecordSet may exist, because none could be listed."""
        return self.record_set_gap is None

    @property
    def listed(self) -> list[RecordSet]:
        """All RecordSets. This reads each of them, so ask `index` about a single name or object."""
        return self.index.listed.read_all()

    def places(self, namespace: str) -> KnownPlaces:
        """Return the known Zones, with the grants of a namespace, or with none for ""."""
        granted = self.reader.granted(namespace) if namespace else []
        if not granted:
            return self._places_without_grants
        return KnownPlaces(availability.places(self.zones, self._samples, granted))

    @cached_property
    def _places_without_grants(self) -> KnownPlaces:
        return KnownPlaces(availability.places(self.zones, self._samples))

    @cached_property
    def _samples(self) -> list[RecordSet]:
        """The RecordSets that tell of the Zones which the user may not read."""
        return self.index.listed.read_samples(except_zones={zone.key for zone in self.zones})

    @cached_property
    def forecaster(self) -> Forecaster:
        """The sources' planner for these objects."""
        from kubectl_dns.shared.sources.forecasts import Forecaster, index_generated  # noqa: PLC0415 — slow imports for source objects only

        listed = self.index.listed
        if listed.reader.is_complete:
            return Forecaster(self.reader, index_generated(listed.read_generated("")), self.places)
        return Forecaster(self.reader, listed.read_generated, self.places)

    def sources(self, namespace: str, *, everywhere: bool = False) -> list[Source]:
        """Return the objects that can ask for names. With `everywhere`, those of all namespaces if that is allowed."""
        sources: list[Source] = []
        with self.reader.read_sources_ahead("" if everywhere else namespace):
            for kind in KINDS:
                sources += self.reader.sources(kind, namespace, everywhere=everywhere)
        return sources

    def has_dropped(self, key: SourceName, name: str) -> bool:
        """Return True if an object was read and understood, and does not have this name."""
        return self.reader.has_seen(key) and self.forecaster.has_dropped(key, name)

    def requests(self, sources: Sequence[Source], name: str = "") -> list[Request]:
        """Return what these objects ask for. With `name`, the objects that do not ask for it are not planned."""
        tokens: list[Request] = []
        others = []
        for source in sources:
            if source.kind is CERTIFICATE:
                tokens += token_requests(source)
            else:
                others.append(source)
        if not others:
            return tokens
        namespaces = {source.key.namespace for source in others}
        scope = namespaces.pop() if len(namespaces) == 1 else ""
        with self.reader.read_sources_ahead(scope), self.reader.read_pipelines_ahead():
            return [*self.forecaster.requests(others, name), *tokens]
