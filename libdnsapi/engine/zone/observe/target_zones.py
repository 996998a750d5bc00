"""What the process knows about all its zones as targets of records, and which of their names must be read again."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.reason_table import find_reason
from libdnsapi.dns.targets import CUTS
from libdnsapi.dns.wildcards import ancestors
from libdnsapi.engine.zone.gather.stores import BY_DOMAIN, Stores
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.ledger import at_names
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.work import paused
from libdnsapi.engine.zone.plan.warnings.targets import Lookup, TargetZone


@dataclass(slots=True)
class KnownZone:
    """A zone as its last round left it."""

    zone: TargetZone
    snapshot: ZoneSnapshot | None = None
    changed_at: datetime | None = None
    """When its records were last seen to change."""
    to_read: set[str] = field(default_factory=set)
    """The names that its next round must read again."""


class TargetZones:
    """The zones by the keys of their units."""

    def __init__(self, stores: Stores, enqueue: Callable[[ObjectKey], None]) -> None:
        """Start empty. `enqueue` is called with each unit that has names to read."""
        self._stores = stores
        self._enqueue = enqueue
        self.known: dict[ObjectKey, KnownZone] = {}

    def list_above(self, name: str) -> list[TargetZone]:
        """Return the zones that may contain a name, the nearest first."""
        zones = []
        for domain in (name, *ancestors(name)):
            for key in self._stores.units.by_index(BY_DOMAIN, domain):
                zones.append(self.known[key].zone if key in self.known else TargetZone(key, domain))
        return zones

    def is_coming(self, dead_end: Lookup) -> bool:
        """Return True if a ledger has a record that would answer for a missing name, and that is on its way."""
        target = dead_end.target
        for known in self._list_read(dead_end):
            if known.snapshot is None or paused(known.snapshot):
                continue
            above = {target.name, *ancestors(target.name)}
            sources = set(target.sources())
            for name, items in at_names(above | sources, known.snapshot.objects, known.snapshot.items).items():
                types = {item.type for item in items if _is_on_its_way(item)}
                has_answer = name in sources and not types.isdisjoint(target.types)
                if has_answer or (name in above and not types.isdisjoint(CUTS)):
                    return True
        return False

    def has_changed_since(self, dead_end: Lookup, time: datetime) -> bool:
        """Return True if records have changed since then in a zone that lacks a name."""
        return any(known.changed_at is not None and known.changed_at > time for known in self._list_read(dead_end))

    def read_again(self, dead_end: Lookup) -> None:
        """Have all names read that could answer for a missing one: itself, wildcards and delegations."""
        for known in self._list_read(dead_end):
            known.to_read |= _list_deciding_names(dead_end, known.zone)
            self._enqueue(known.zone.key)

    def _list_read(self, dead_end: Lookup) -> Sequence[KnownZone]:
        return [self.known[zone.key] for zone in dead_end.zones if zone.records is not None]


def is_wanted(item: Item) -> bool:
    """Return True if an item asks for its record."""
    return item.allowed and not item.leaving and not item.preview


def _is_on_its_way(item: Item) -> bool:
    """Return True if an item's present content is about to be published, and nothing has refused it."""
    if not is_wanted(item):
        return False
    programmed = item.facts.programmed
    return programmed is None or programmed.generation < item.generation or find_reason(programmed.reason).may_pass


def _list_deciding_names(dead_end: Lookup, zone: TargetZone) -> set[str]:
    target = dead_end.target
    names = (*target.sources(), *ancestors(target.name))
    return {name for name in names if name == target.name or name.endswith(f".{zone.domain}")}
