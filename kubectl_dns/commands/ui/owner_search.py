"""Reads a search as a namespace or an object, in the forms of kubectl, and finds the records that belong to it."""

import re
from dataclasses import dataclass, field

from kubectl_dns.commands.records.filters import matches
from kubectl_dns.commands.ui.visit import Visit
from kubectl_dns.inputs.typed_names import without_kind
from kubectl_dns.objects import claims
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.source_kinds import BY_NAME, GATEWAY, KINDS, SourceName
from kubectl_dns.shared.diagnosis.sources import marks
from kubectl_dns.shared.sources.reading import SourceReader
from libdnsapi.api.meta import ObjectKey

_NAMESPACE_KINDS = ("ns", "namespace", "namespaces")
_NAMESPACE_OPTION = re.compile(r"(?:^|\s)(?:-n|--namespace)[ =]+(\S+)")
_MOST_OBJECTS = 5
"""For how many objects of one name the page offers a link and a command."""


@dataclass(frozen=True, slots=True)
class Owned:
    """What a search finds by its owner."""

    records: set[tuple[ObjectKey, ObjectKey]] = field(default_factory=set)
    """The RecordSet and the Zone of each record."""
    options: list[dict[str, str]] = field(default_factory=list)
    """The options with which `kubectl dns records` finds them."""
    sources: list[str] = field(default_factory=list)
    """The source objects, as arguments of `explain`. It also tells why an object has no record."""
    has_kind: bool = False
    """True if the text names its kind, and so is no part of a DNS name."""

    def has(self, record: ClaimedRecord) -> bool:
        """Return True if a record is among those found."""
        return (record.owner, record.zone) in self.records


def split_namespace(search: str) -> tuple[str, str]:
    """Return `www` and `shop` for `www -n shop`. Without that option, the namespace is ""."""
    option = _NAMESPACE_OPTION.search(search)
    return _NAMESPACE_OPTION.sub("", search).strip(), option[1] if option else ""


def find_owned(visit: Visit, search: str, namespace: str, records: list[ClaimedRecord]) -> Owned:
    """Return the records that belong to a search such as `shop`, `shop/www`, `rset/www` or `ingress/web`."""
    text = "/".join(search.lower().split())
    kind, slash, rest = text.partition("/")

    if not slash:
        return _in_namespace(text, records, has_kind=False)
    # As in the commands, a RecordSet in a namespace such as `ingress` has priority over the kind.
    if any(record.owner == ObjectKey(kind, rest) for record in records):
        return _of_record_set(ObjectKey(kind, rest), records, has_kind=False)
    if kind in _NAMESPACE_KINDS:
        return _in_namespace(rest, records, has_kind=True)

    key = claims.parse_key(rest, namespace)
    if without_kind("recordsets", text) != text:
        return _of_record_set(key, records, has_kind=True)
    if without_kind("zones", text) != text:
        return _in_zone(key, records)
    if kinds := {known.name for known in (*KINDS, GATEWAY) if known.is_called(kind)}:
        return _of_source(visit, kinds, key)
    return Owned()


def _in_namespace(namespace: str, records: list[ClaimedRecord], *, has_kind: bool) -> Owned:
    found = {(record.owner, record.zone) for record in records if record.owner.namespace == namespace}
    return Owned(found, [{"namespace": namespace}] if found else [], has_kind=has_kind)


def _of_record_set(key: ObjectKey, records: list[ClaimedRecord], *, has_kind: bool) -> Owned:
    found = {(record.owner, record.zone) for record in records if matches(record.owner, key)}
    owners = sorted({owner for owner, _ in found})[:_MOST_OBJECTS]
    return Owned(found, [{"owner": owner.name, "namespace": owner.namespace} for owner in owners], has_kind=has_kind)


def _in_zone(key: ObjectKey, records: list[ClaimedRecord]) -> Owned:
    found = {(record.owner, record.zone) for record in records if matches(record.zone, key)}
    zones = sorted({zone for _, zone in found})[:_MOST_OBJECTS]
    return Owned(found, [{"zone": str(zone)} for zone in zones], has_kind=True)


def _of_source(visit: Visit, kinds: set[str], key: ObjectKey) -> Owned:
    def is_wanted(source: SourceName) -> bool:
        return source.kind in kinds and matches(ObjectKey(source.namespace, source.name), key)

    snapshot = visit.snapshot
    view = snapshot.view.through(visit.cached)
    listed = view.context.sources(view.namespace, everywhere=not snapshot.namespace)
    sources = {source.key for source in listed if is_wanted(source.key)}

    found = set()
    for claim, record in view.pairs:
        if contributors := [*filter(is_wanted, marks.contributors(claim))]:
            found.add((record.owner, record.zone))
            sources.update(contributors)

    # The lists lack Gateways and the kinds that the user may not list. Then `explain` looks for the object itself.
    if not sources and key.name:
        sources = {SourceName(kind, key.namespace or view.namespace, key.name) for kind in kinds}
    reader = view.context.reader
    sources = {source for source in sources if not _is_forbidden(reader, source)}
    arguments = sorted(f"{source.kind.lower()}/{source.namespace}/{source.name}" for source in sources)
    return Owned(found, sources=arguments[:_MOST_OBJECTS], has_kind=True)


def _is_forbidden(reader: SourceReader, source: SourceName) -> bool:
    kind = BY_NAME.get(source.kind)
    key = ObjectKey(source.namespace, source.name)
    return kind is not None and reader.named_object(kind.group, kind.resource, key) is None
