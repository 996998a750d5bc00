"""Predicts what a zone answers for a name, from its published records and the library's rule of visibility."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from enum import StrEnum
from functools import cached_property
from typing import TYPE_CHECKING, NamedTuple

from kubectl_dns.objects.availability import Place
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.inventory import StoredInventory
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.domains import APEX, fqdn, is_subdomain
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.provider_table import wildcards_cover_empty_names
from libdnsapi.dns.name_order import NameOrder
from libdnsapi.dns.visibility import visibility
from libdnsapi.dns.wildcards import ADDRESS_TYPES, ancestors, find_wildcard

if TYPE_CHECKING:
    from kubectl_dns.shared.diagnosis.record_index import RecordIndex

_NOBODY = ObjectKey("", "")


class Origin(StrEnum):
    """Where the answer for a name comes from."""

    RECORD = "record"
    WILDCARD = "wildcard"
    DELEGATION = "delegation"
    NONE = "none"


@dataclass(frozen=True, slots=True)
class Prediction:
    """The expected answer for a name. `records` give it."""

    origin: Origin
    records: Sequence[ClaimedRecord] = ()
    ended: ClaimedRecord | None = None
    """The wildcard that would answer but for `blocker`."""
    blocker: ClaimedRecord | None = None


class _Member(NamedTuple):
    """A record set as the rule of visibility needs it. That rule knows only the types of RecordSets."""

    key: ObjectKey
    name: str
    type: RecordType
    servers: tuple[str, ...] = ()


class PublishedZone:
    """The record sets that one zone is known to have."""

    def __init__(
        self,
        place: Place,
        records: Iterable[ClaimedRecord],
        index: RecordIndex | None = None,
        unmanaged: StoredInventory | None = None,
    ) -> None:
        """Use the published ones among these records. Those of `index` and `unmanaged` are read when needed."""
        self.domain = place.domain
        self._place = place
        self._index = index
        self._unmanaged = unmanaged or StoredInventory()
        self._records: dict[str, list[ClaimedRecord]] = {}
        for record in filter(self._is_published, records):
            self._records.setdefault(place.relative(record.name), []).append(record)

    @cached_property
    def _order(self) -> NameOrder:
        """All names of the zone. The index has to fetch every RecordSet for them."""
        indexed = self._index.list_names_in(self.domain) if self._index else ()
        full_names = [*indexed, *self._unmanaged.entries]
        order = NameOrder()
        for name in {*self._records, *map(self._place.relative, full_names)} - {APEX}:
            order.add(name)
        return order

    def predict(self, name: str, type_: str = "") -> Prediction:
        """Return the answer for a full name and a type. Without a type, any address or CNAME counts."""
        relative = self._place.relative(name)
        wanted = {type_, "CNAME"} if type_ else ADDRESS_TYPES
        self._fetch_together([relative, *ancestors(relative), *_list_wildcards(relative)])
        asked = _Member(_NOBODY, relative, RecordType(type_) if type_ in set(RecordType) else RecordType.A)
        if (cut := visibility(asked, self).hidden_by) is not None:
            return Prediction(Origin.DELEGATION, self._of_types(cut.name, {"NS"}))
        if found := self._of_types(relative, wanted):
            return Prediction(Origin.RECORD, found)
        # Only a wildcard makes it matter which other names exist.
        has_wildcard = any(self._of_types(wildcard, wanted) for wildcard in _list_wildcards(relative))
        if relative == APEX or not has_wildcard:
            return Prediction(Origin.NONE)
        wildcard, _ = find_wildcard(relative, self._encloses)
        if not self._exists(relative) and (found := self._of_types(wildcard, wanted)):
            return Prediction(Origin.WILDCARD, found)
        return self._find_blocker(relative, wanted)

    def _fetch_together(self, names: Iterable[str]) -> None:
        if self._index is not None:
            self._index.listed.reader.fetch_at([fqdn(name, self.domain) for name in names])

    def _find_blocker(self, name: str, wanted: Iterable[str]) -> Prediction:
        """Return no answer, with the nearest wildcard of these types and the record that keeps it from answering."""
        path = (name, *ancestors(name))
        existing = [name] if self._exists(name) else []
        existing += filter(self._encloses, ancestors(name))
        for top, wildcard in zip(path, _list_wildcards(name), strict=True):
            ended = self._of_types(wildcard, wanted)
            if ended and top in existing:
                nearest = existing[0]
                blockers = self._list_records(nearest) or self._list_records(next(self.below(nearest)))
                return Prediction(Origin.NONE, ended=ended[0], blocker=blockers[0])
        return Prediction(Origin.NONE)

    def _exists(self, name: str) -> bool:
        """Return True if no wildcard answers for this name itself."""
        if self._list_records(name):
            return True
        if wildcards_cover_empty_names(self._place.provider.name):
            return False
        return next(self.below(name), None) is not None

    def _encloses(self, name: str) -> bool:
        """Return True if no wildcard above a name answers for the names below it."""
        return bool(self._list_records(f"*.{name}")) or self._exists(name)

    def _is_published(self, record: ClaimedRecord) -> bool:
        return record.is_published and record.zone == self._place.zone and is_subdomain(record.name, self.domain)

    def _list_records(self, name: str) -> list[ClaimedRecord]:
        given = self._records.get(name, [])
        if self._index is None:
            return given
        full_name = fqdn(name, self.domain)
        indexed = [pair.record for pair in self._index.find_at(full_name)]
        unmanaged = self._unmanaged.read([full_name]).without(indexed).records
        return [*filter(self._is_published, indexed), *given, *unmanaged]

    def _of_types(self, name: str, types: Iterable[str]) -> list[ClaimedRecord]:
        return [record for record in self._list_records(name) if record.type in types]

    def at(self, name: str) -> list[_Member]:
        """Return the delegation at a name. The rule needs no other record sets to find what hides a name."""
        delegations = self._of_types(name, {"NS"})
        return [_Member(ObjectKey("-", name), name, RecordType.NS, _servers(record)) for record in delegations]

    def below(self, name: str) -> Iterator[str]:
        """Yield the names below a name that have a published record."""
        return filter(self._list_records, self._order.below(name))

    def count_below(self, name: str) -> int:
        """Return 0: what hides a name does not depend on it, and to count would need all RecordSets."""
        del name
        return 0

    def zone_of(self, domain: str) -> None:
        """Return None: the caller has chosen the closest Zone."""

    def has_zone(self, domain: str) -> bool:
        """Return False, for the same reason."""
        del domain
        return False


def _list_wildcards(name: str) -> list[str]:
    """Return the wildcards that could answer for a relative name, the nearest first."""
    return [*(f"*.{above}" for above in ancestors(name)), "*"]


def _servers(delegation: ClaimedRecord) -> tuple[str, ...]:
    return tuple(value.rstrip(".").lower() for value in delegation.values)


def describe(found: Prediction, *, is_certain: bool) -> str:
    """Return what answers for a name in place of a RecordSet of its own, as a part of a sentence, or ""."""
    first = found.records[0] if found.records else None
    if first and found.origin is Origin.DELEGATION:
        return f"{first.name} is delegated to other name servers ({first.origin})"
    if first and found.origin is Origin.WILDCARD:
        return f"{first.name} ({first.origin}) {'answers' if is_certain else 'may answer'} for this name"
    if found.ended and found.blocker:
        blocker = f"{found.blocker.name} {found.blocker.title} ({found.blocker.origin})"
        return f"the wildcard {found.ended.name} does not answer for it, because {blocker} exists"
    return ""
