"""Follows the target of a record set like a resolver, through what was read of the zones above it. Pure."""

from collections.abc import Callable, Collection, Container, Mapping, Sequence
from dataclasses import dataclass, field
from enum import Enum, auto

from libdnsapi.api.dns.fields.notices import StatusWarning
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns.targets import CUTS, Target, is_computed
from libdnsapi.dns.wildcards import ancestors
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.items import Item

SHOWN = 3
MOST_HOPS = 32
"""After this many names, a chain counts as fine. That bounds the work for one record."""


class TargetState(Enum):
    """Whether the name that a record points to gives an answer. Of several dead ends, the first state here counts."""

    FINE = auto()
    """The target has records, or its state cannot be known or must not be revealed."""
    UNREAD = auto()
    UNSURE = auto()
    """The target is absent here, but the record's clients may ask another zone. That starts and ends no warning."""
    DELETED = auto()
    """The target existed earlier and is now absent."""
    ABSENT = auto()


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
    parents: Container[str] = ()
    """The names that have records below them. Empty at a provider whose wildcards answer in spite of those."""
    alias_targets: Callable[[RecordSet], Collection[str]] = lambda _: ()

    def types_at(self, name: str) -> list[str]:
        """Return the record types at a name."""
        return [record_set.key.type for record_set in (self.records or {}).get(name, ())]

    def find_answers(self, target: Target) -> list[RecordSet]:
        """Return the record sets with which the zone answers for a target."""
        source = target.find_source(self.types_at, self.parents.__contains__)
        there = (self.records or {}).get(source, ())
        return [found for found in there if found.key.type in target.types or is_computed(found.key.type)]


@dataclass(frozen=True, slots=True)
class Lookup:
    """What the zones say about one name."""

    target: Target
    state: TargetState
    zones: Sequence[TargetZone] = ()
    """The zones that lack the target."""
    onward: Sequence[Target] = ()
    """Where the target leads, if it has only CNAMEs or aliases."""


@dataclass(frozen=True, slots=True)
class Trail:
    """Where a target leads in the end."""

    state: TargetState
    names: frozenset[str]
    """The target and the names that it leads to. A change of any of them can change the state."""
    dead_ends: Sequence[Lookup] = ()
    """The names without an answer. A loop has none."""


def follow_target(
    target: Target, namespace: str, own: TargetZone, zones_above: Callable[[str], Sequence[TargetZone]]
) -> Trail:
    """Follow a target through CNAMEs and aliases. It is fine if any member of a routing group leads to an answer."""
    seen = {target}
    open_targets = [target]
    dead_ends = []
    while open_targets:
        hop = open_targets.pop()
        found = look_up(hop, namespace, own, zones_above(hop.name))
        if found.state is not TargetState.FINE:
            dead_ends.append(found)
        elif not found.onward or len(seen) > MOST_HOPS:
            return Trail(TargetState.FINE, _names_of(seen))
        open_targets += [onward for onward in found.onward if onward not in seen]
        seen.update(found.onward)
    states = {found.state for found in dead_ends}
    state = next((state for state in TargetState if state in states), TargetState.ABSENT)
    return Trail(state, _names_of(seen), dead_ends)


def _names_of(targets: Collection[Target]) -> frozenset[str]:
    return frozenset(target.name for target in targets)


def look_up(target: Target, namespace: str, own: TargetZone, above: Sequence[TargetZone]) -> Lookup:
    """Look up one name for a RecordSet in `namespace` and zone `own`. `above` is nearest zone first.

    Anybody can ask DNS about a public name. Nothing is told of another private zone, except to its own namespace.
    """
    candidates = [zone for zone in above if zone.domain != own.domain or zone.key == own.key]
    zones = _choose_zones(candidates, own)
    if not zones or not zones[0].is_served or _is_closed(zones[0], namespace, own):
        return Lookup(target, TargetState.FINE)

    nearest = zones[0]
    unread = [zone.records is None for zone in zones if zone.domain == nearest.domain]
    if all(unread):
        return Lookup(target, TargetState.UNREAD)
    if (answer := _find_answer(target, zones)) is not None:
        return answer
    if any(_has_lost(zone, target) for zone in zones):
        return Lookup(target, TargetState.DELETED, zones)

    # The name was never seen, so it may be meant for clients that ask another zone.
    has_unread_namesake = any(unread) and not nearest.is_followed
    if has_unread_namesake or _may_answer_elsewhere(nearest, own, candidates):
        return Lookup(target, TargetState.UNSURE, zones)
    return Lookup(target, TargetState.ABSENT, zones)


def _choose_zones(candidates: Sequence[TargetZone], own: TargetZone) -> list[TargetZone]:
    """Return the zones that the clients of `own` ask, nearest first. Those of a private zone prefer private ones."""
    asks_private = own.private and any(zone.private for zone in candidates)
    zones = [zone for zone in candidates if zone.private == asks_private]
    return sorted(zones, key=lambda zone: (-len(zone.domain), not zone.is_followed))  # a follower only repeats


def _may_answer_elsewhere(nearest: TargetZone, own: TargetZone, candidates: Sequence[TargetZone]) -> bool:
    """Return True if the record's clients may ask a zone of the other type, private or public, for the target."""
    if not own.private:
        return any(zone.private for zone in candidates)
    # Clients of `own` need not be in the networks of another private zone.
    is_other_private_zone = nearest.private and nearest.key != own.key
    return is_other_private_zone and any(not zone.private for zone in candidates)


def _is_closed(zone: TargetZone, namespace: str, own: TargetZone) -> bool:
    return zone.private and zone.key != own.key and zone.key.namespace != namespace


def _has_lost(zone: TargetZone, target: Target) -> bool:
    return any(target.types.intersection(zone.lost.get(name, ())) for name in target.sources())


def _find_answer(target: Target, zones: Sequence[TargetZone]) -> Lookup | None:
    """Return a result if a zone has the target, or delegates it to a zone below the nearest one of ours."""
    onward: list[Target] = []
    for zone in zones:
        if cut := _find_cut(zone, target.name):
            if len(cut) > len(zones[0].domain):
                return Lookup(target, TargetState.FINE)
            continue
        if "DNAME" in zone.types_at(zone.domain) and target.name != zone.domain:
            return Lookup(target, TargetState.FINE)
        for found in zone.find_answers(target):
            further = target.lead_on(found.key.type, found.values, zone.alias_targets(found))
            if not further:
                return Lookup(target, TargetState.FINE)
            onward += further
    return Lookup(target, TargetState.FINE, onward=onward) if onward else None


def _find_cut(zone: TargetZone, name: str) -> str:
    """Return the highest name below the apex at which a zone sends resolvers elsewhere for this name, or ""."""
    inside = [above for above in (name, *ancestors(name)) if len(above) > len(zone.domain)]
    cuts = [above for above in inside if not CUTS.isdisjoint(zone.types_at(above))]
    return cuts[-1] if cuts else ""


def stored_warnings(item: Item) -> tuple[StatusWarning, ...]:
    """Return the warning about targets without an answer in an item's status."""
    return tuple(warning for warning in item.facts.warnings if warning.reason == WarningReason.DANGLING_TARGET)


def target_warnings(item: Item, dangling: Sequence[str] | None) -> tuple[StatusWarning, ...]:
    """Return the warning about the targets of a published record. None: not known yet, so the stored one stays."""
    if dangling is None:
        return stored_warnings(item)
    if not dangling:
        return ()
    names = f"{', '.join(dangling[:SHOWN])}{' and others' if dangling[SHOWN:] else ''}"
    message = (
        f"This record points to {names}, where clients get no answer. Whoever publishes the missing record gets their "
        "traffic. Publish it, or correct the target in this RecordSet or in the object that it comes from."
    )
    return (StatusWarning(reason=WarningReason.DANGLING_TARGET, message=message),)
