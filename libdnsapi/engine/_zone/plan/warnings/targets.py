"""Decides whether the target of a record set was deleted, from what was read of the zones above that target. Pure."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from enum import Enum, auto

from libdnsapi.api.dns.notices import StatusWarning
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns._targets import CUTS, Target
from libdnsapi.dns.visibility import ancestors
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine.adapter import RecordSet

SHOWN = 3


class TargetState(Enum):
    """Whether the name that a record points to exists."""

    FINE = auto()
    """The target has records, or its state is unknown or must not be revealed."""
    UNREAD = auto()
    ABSENT = auto()
    DELETED = auto()
    """The target existed earlier and is now absent."""


@dataclass(frozen=True, slots=True)
class TargetZone:
    """A zone that may contain a target. `records` is None while it is not read."""

    key: ObjectKey
    domain: str
    private: bool = False
    is_served: bool = True
    """False if another controller manages the zone."""
    records: Mapping[str, tuple[RecordSet, ...]] | None = None
    lost: Mapping[str, frozenset[str]] = field(default_factory=dict)
    is_followed: bool = False

    def types_at(self, name: str) -> list[str]:
        """Return the record types at a name."""
        return [each.key.type for each in (self.records or {}).get(name, ())]


def target_state(target: Target, namespace: str, own: TargetZone, above: Sequence[TargetZone]) -> TargetState:
    """Return whether the target of a RecordSet in `namespace` and zone `own` exists. `above` is nearest zone first.

    Anybody can ask DNS about a public name. Nothing is told of another private zone, except to its own namespace.
    """
    others = [zone for zone in above if zone.domain != own.domain or zone.key == own.key]
    zones = [zone for zone in others if zone.private and own.private] or [zone for zone in others if not zone.private]
    zones.sort(key=lambda zone: (-len(zone.domain), not zone.is_followed))  # a follower's provider does not matter
    is_closed = any(zone.private and zone.key != own.key and zone.key.namespace != namespace for zone in zones[:1])
    if not zones or is_closed or not zones[0].is_served:
        return TargetState.FINE
    domain = zones[0].domain
    if all(zone.records is None for zone in zones if zone.domain == domain):
        return TargetState.UNREAD
    if any(_may_answer(zone, target, domain) for zone in zones):
        return TargetState.FINE
    was_seen = any(target.types.intersection(zone.lost.get(name, ())) for zone in zones for name in target.sources())
    return TargetState.DELETED if was_seen else TargetState.ABSENT


def _may_answer(zone: TargetZone, target: Target, nearest: str) -> bool:
    """Return True if a zone has the target, or delegates it to a zone below the nearest one of ours."""
    inside = (name for name in (target.name, *ancestors(target.name)) if len(name) > len(zone.domain))
    cuts = [name for name in inside if not CUTS.isdisjoint(zone.types_at(name))]
    return len(cuts[-1]) > len(nearest) if cuts else target.is_in(zone.types_at)


def stored_warnings(item: Item) -> tuple[StatusWarning, ...]:
    """Return the warning about deleted targets in an item's status."""
    return tuple(each for each in item.facts.warnings if each.reason == WarningReason.DANGLING_TARGET)


def target_warnings(item: Item, deleted: Sequence[str] | None) -> tuple[StatusWarning, ...]:
    """Return the warning about an item's deleted targets. None: they are not known yet, so the stored one stays."""
    if deleted is None:
        return stored_warnings(item)
    if not deleted:
        return ()
    names = f"{', '.join(deleted[:SHOWN])}{' and others' if deleted[SHOWN:] else ''}"
    message = (
        f"This record points to {names}, whose records are gone. Clients get no answer there, and whoever creates "
        "the target next gets their traffic. Restore the target, or edit or delete this RecordSet."
    )
    return (StatusWarning(reason=WarningReason.DANGLING_TARGET, message=message),)
