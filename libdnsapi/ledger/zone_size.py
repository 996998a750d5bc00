"""Decides whether deletions would leave too little of a protected Zone. Pure.

The provider controller stores what this needs together with a change, so time alone causes no write. It stores which
record sets are young, not which are old: whatever it does not know counts, and so is protected.
"""

from collections.abc import Iterable, Mapping
from collections.abc import Set as AbstractSet
from datetime import datetime, timedelta
from hashlib import sha256
from typing import Self

from pydantic import ValidationError

from libdnsapi.api.deletions.delay import is_acme_challenge
from libdnsapi.api.dns.zoneunit import RecordSetItem, ZoneUnit
from libdnsapi.api.meta import ObjectKey, WireModel
from libdnsapi.dns.names import fqdn

DAY = timedelta(hours=24)
STEP = timedelta(hours=1)
"""The resolution of the times in a Zone's size history. They are always rounded towards more protection."""
SMALLEST_LOSS = 5
MOST_YOUNG = 2000
"""How many record sets are tracked as young, which limits the ZoneUnit's size. Further ones count as old."""


def is_too_small(left: int, largest: int) -> bool:
    """Return True if shrinking a protected Zone from `largest` to `left` record sets needs a confirmation."""
    return left * 2 < largest and largest - left >= SMALLEST_LOSS


def zone_age(unit: ZoneUnit, now: datetime) -> timedelta:
    """Return the age of a Zone's ledger. On its first day, young record sets count too."""
    return now - (unit.metadata.creation_timestamp or now)


def short_hash(key: ObjectKey) -> str:
    """Return eight hex digits that identify an item, for lists that would be too long with whole keys."""
    return sha256(str(key).encode()).hexdigest()[:8]


def record_hash(name: str, type_: str, set_identifier: str) -> str:
    """Return a hash that identifies a record set, whichever RecordSet owns it. `name` is the full DNS name."""
    return short_hash(ObjectKey(name, f"{type_} {set_identifier}"))


class Creations(WireModel):
    """The record sets that were created in the hour after `at`."""

    at: datetime
    record_sets: tuple[str, ...]


def read_young(
    stored: Iterable[Creations], now: datetime, waiting_since: Mapping[str, datetime]
) -> dict[str, datetime]:
    """Return the record sets that are younger than a day, with the times of their creation.

    One that waits for its deletion gets no older. Otherwise a long delay would make every preview count.
    """
    created = ((hashed, creations.at) for creations in stored for hashed in creations.record_sets)
    return {hashed: at for hashed, at in created if waiting_since.get(hashed, now) - at < DAY}


def group_by_hour(created: Mapping[str, datetime]) -> tuple[Creations, ...]:
    """Return these times of creation in their stored form, at most `MOST_YOUNG`."""
    hours: list[tuple[datetime, list[str]]] = []
    for at, hashed in sorted((at, hashed) for hashed, at in created.items())[:MOST_YOUNG]:
        if not hours or at - hours[-1][0] >= STEP:
            hours.append((at, []))
        hours[-1][1].append(hashed)
    return tuple(Creations(at=at, record_sets=tuple(found)) for at, found in hours)


class EarlierSize(WireModel):
    """A Zone's largest number of record sets before one hour's deletions. `at` is the time of the last deletion."""

    at: datetime
    size: int
    deleted: int


class SizeHistory(WireModel):
    """The part of the deletion guard's state that the size of a Zone depends on."""

    confirmed: tuple[str, ...] = ()
    """Short hashes of the items whose deletion needs no further confirmation."""
    young: tuple[Creations, ...] = ()
    sizes: tuple[EarlierSize, ...] = ()

    def young_at(self, now: datetime, waiting_since: Mapping[str, datetime]) -> dict[str, datetime]:
        """Return the young record sets, with the times of their creation."""
        return read_young(self.young, now, waiting_since)

    def largest(self, size: int, now: datetime) -> int:
        """Return the Zone's peak number of record sets in the last day, without those released but not deleted."""
        largest, deleted = size, 0
        for earlier in reversed(self._recent(now)):
            deleted += earlier.deleted
            largest = max(largest, min(earlier.size, size + deleted))
        return largest

    def holds(self, counted: AbstractSet[str], going: AbstractSet[str], now: datetime) -> bool:
        """Return True if deleting `going` leaves a protected Zone too few of the record sets in `counted`."""
        lost = len(going & counted)
        return lost > 0 and is_too_small(len(counted) - lost, self.largest(len(counted), now))

    def with_deletions(self, size: int, deleted: int, now: datetime) -> Self:
        """Return a copy of the size history with these deletions added. `size` is the Zone's size before them."""
        if not deleted:
            return self
        sizes = self._recent(now)
        if sizes and _hour(sizes[-1].at) == _hour(now):
            last = sizes.pop()
            size, deleted = max(size, last.size), deleted + last.deleted
        return self.model_copy(update={"sizes": (*sizes, EarlierSize(at=now, size=size, deleted=deleted))})

    def with_young(self, created: Mapping[str, datetime]) -> Self:
        """Return a copy of the size history with these as its recently created record sets, at most `MOST_YOUNG`."""
        return self.model_copy(update={"young": group_by_hour(created)})

    def _recent(self, now: datetime) -> list[EarlierSize]:
        return [earlier for earlier in self.sizes if now - earlier.at < DAY]


def would_hold(
    unit: ZoneUnit, published: Iterable[RecordSetItem], going: Iterable[RecordSetItem], now: datetime
) -> bool:
    """Return True if a protected Zone would be too small after these deletions.

    `published` are the items that have a record. `going` are those among them that wait or would be deleted.
    """
    history, domain = _stored(unit), unit.spec.zone.domain_name
    confirmed = frozenset(history.confirmed)

    def hashes(items: Iterable[RecordSetItem]) -> dict[str, datetime]:
        named = ((fqdn(item.name, domain), item) for item in items if short_hash(item.key) not in confirmed)
        return {
            record_hash(name, item.type.value, item.set_identifier or ""): item.waiting_since or now
            for name, item in named
            if not (item.disposable or item.acme_tokens or is_acme_challenge(name, item.type.value))
        }

    lost = hashes(going)
    young = history.young_at(now, lost) if zone_age(unit, now) >= DAY else {}
    return history.holds(hashes(published).keys() - young, lost.keys(), now)


def _stored(unit: ZoneUnit) -> SizeHistory:
    state = (unit.status.provider.state if unit.status.provider else None) or {}
    try:
        return SizeHistory.model_validate(state.get("deletionGuard", {}))
    except ValidationError:
        return SizeHistory()


def _hour(at: datetime) -> float:
    return at.timestamp() // STEP.total_seconds()
