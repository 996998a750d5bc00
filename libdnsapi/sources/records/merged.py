"""The result of merging the endpoints of one name: record sets, findings and refusals. Pure."""

from collections.abc import Iterable
from dataclasses import dataclass, field

from libdnsapi.api.advice.differences import Difference
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import JsonObject
from libdnsapi.sources.objects.annotations import SourceFinding, Subject
from libdnsapi.sources.objects.endpoints import SourceKey, interchangeable
from libdnsapi.sources.records.cloudflare_proxy import Proxy
from libdnsapi.sources.records.published import SetKey


@dataclass(frozen=True, slots=True)
class Content:
    """The type and spec of a record set, and the objects that it comes from."""

    type: RecordType
    fields: JsonObject
    contributors: tuple[SourceKey, ...]
    follows_alias: bool = False
    """True for an AAAA alias that no object asks for, and that was taken over with its A alias."""
    identifier: str = ""
    proxy: Proxy = Proxy.OFF

    @property
    def key(self) -> SetKey:
        """The record type and set identifier of this content."""
        return SetKey(self.type, self.identifier)


@dataclass(slots=True)
class Merged:
    """The record sets of one name in one Zone, the findings, and the requests that cannot be published."""

    contents: list[Content] = field(default_factory=list)
    findings: list[tuple[SourceKey, SourceFinding]] = field(default_factory=list)
    refused: set[tuple[SourceKey, RecordType]] = field(default_factory=set)
    live: tuple[RecordSet, ...] = ()
    """The RecordSets that exist at the name. Their values may stay, even if a new RecordSet could not have them."""

    def tell(self, sources: Iterable[SourceKey], reason: str, note: str, type_: str = "", step: str = "") -> None:
        """Add a finding for each of these objects. `type_` is the type that it is about, if it is about one."""
        finding = SourceFinding(reason, note, subject=Subject(type=type_), step=step)
        self.findings += [(source, finding) for source in dict.fromkeys(sources)]

    def refuse(
        self,
        sources: Iterable[SourceKey],
        type_: RecordType,
        reason: str,
        note: str,
        difference: Difference | None = None,
    ) -> None:
        """Report a mistake in a request. Its objects keep their values even in record sets that others still give."""
        refused = tuple(sources)
        finding = SourceFinding(reason, note, difference=difference, subject=Subject(type=type_))
        self.findings += [(source, finding) for source in dict.fromkeys(refused)]
        self.refused |= {(source, like_type) for source in refused for like_type in interchangeable(type_)}
