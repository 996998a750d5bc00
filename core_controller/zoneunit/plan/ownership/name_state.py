"""What the steps of `decide_name` know about one owner name."""

from dataclasses import dataclass, field

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.facts.quota_room import QuotaRoom
from core_controller.zoneunit.plan.acceptance.record_sets import ZoneVerdicts, record_verdict, zone_admits
from core_controller.zoneunit.plan.ownership.conflicts import ItemOwner
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision
from core_controller.zoneunit.plan.ownership.items import desired_item, newest_places
from core_controller.zoneunit.plan.placement import ItemPlacement
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, UnitSnapshot
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey


@dataclass(frozen=True, slots=True)
class Move:
    """A deleted claim that owns a record, and the claim that gets it."""

    old: ClaimFacts
    copy: ClaimFacts


@dataclass(frozen=True, slots=True)
class Handover:
    """An item that a pipeline gives up, with the oldest successor and the other members of its routing group."""

    place: PlacedItem
    item: RecordSetItem
    """The item with its deletion requested."""
    successors: tuple[ClaimFacts, ...]


@dataclass(slots=True)
class NameState:
    """The input, and what the steps have found so far. Changes of items go into `placement`."""

    snapshot: UnitSnapshot
    zone: ZoneVerdicts
    group: NameGroup
    placement: ItemPlacement
    room: QuotaRoom
    evicted: set[ObjectKey] = field(default_factory=set)
    """The claims that lose their item to a duplicate."""
    owners: list[ItemOwner] = field(default_factory=list)
    """The owners of the name. An admitted claim is added at once, so that the next claims see it."""
    refused_members: dict[ObjectKey, RecordSet] = field(default_factory=dict)
    moves: tuple[Move, ...] = ()
    handovers: dict[ObjectKey, Handover] = field(default_factory=dict)
    kept: set[ObjectKey] = field(default_factory=set)
    """The delayed items that the Zone's owner keeps. None of them becomes due."""
    awaited: set[ObjectKey] = field(default_factory=set)
    """The delayed items that a claim of another namespace waits for."""
    displaced: dict[ObjectKey, str] = field(default_factory=dict)
    """In a follower: the copies that have to go, each with the namespace of the RecordSet that replaces it."""
    overruled: dict[ObjectKey, list[ObjectKey]] = field(default_factory=dict)
    """The items of teams that only wait, each with the RecordSets of the Zone's namespace that want its place."""
    unproven: dict[ObjectKey, list[ObjectKey]] = field(default_factory=dict)
    """The items at a record that is marked for another namespace, each with the RecordSets of that one."""
    decisions: dict[ObjectKey, ClaimDecision] = field(default_factory=dict)
    entering: dict[ObjectKey, ClaimDecision] = field(default_factory=dict)
    """The part of `decisions` about claims that had no item, whether they are admitted or not."""
    _admitted: dict[ObjectKey, bool] = field(default_factory=dict)
    _valid: dict[ObjectKey, bool] = field(default_factory=dict)
    _wanted: dict[ObjectKey, RecordSetItem] = field(default_factory=dict)

    # Each deleted member of a group asks the next three questions about each claim, so the answers are kept.

    def is_admitted(self, facts: ClaimFacts) -> bool:
        """Return `zone_admits` for a claim of this name."""
        key = facts.claim.key
        if key not in self._admitted:
            self._admitted[key] = zone_admits(self.snapshot, self.zone, facts)
        return self._admitted[key]

    def is_valid(self, facts: ClaimFacts) -> bool:
        """Return True if only a conflict could keep a claim out. A Zone without its provider refuses nobody."""
        key = facts.claim.key
        if key not in self._valid:
            zone = ZoneVerdicts(self.zone.core, self.zone.core)
            self._valid[key] = record_verdict(self.snapshot, zone, facts) is None
        return self._valid[key]

    def wanted_item(self, facts: ClaimFacts) -> RecordSetItem:
        """Return `desired_item` for a claim of this name."""
        key = facts.claim.key
        if key not in self._wanted:
            self._wanted[key] = desired_item(facts)
        return self._wanted[key]

    def delayed_items(self) -> list[tuple[PlacedItem, RecordSetItem]]:
        """Return the items with a delay whose records are neither deleted nor kept."""
        places = (place for key, place in newest_places(self.group.items).items() if key not in self.kept)
        return [(place, place.item) for place in places if place.item and place.item.is_delayed and not place.is_clean]

    def refused_sibling(self, claim: RecordSet) -> ObjectKey | None:
        """Return a member of a claim's group and namespace whose content is refused. None if the claim's own is."""
        if not claim.spec.set_identifier:
            return None
        group = claim.key.namespace, claim.spec.type
        keys = [key for key, member in self.refused_members.items() if (key.namespace, member.spec.type) == group]
        if claim.key in keys:
            return None
        return min(keys, default=None)

    def owners_but(self, claim: ObjectKey) -> list[ItemOwner]:
        """Return the owners of the name except one claim."""
        return [owner for owner in self.owners if owner.key != claim]

    def offer(self, key: ObjectKey, namespace: str) -> None:
        """Let the claims of a namespace enter in spite of this owner. Its item does not change yet."""
        self.owners = [owner.yielding_to(namespace) if owner.key == key else owner for owner in self.owners]
