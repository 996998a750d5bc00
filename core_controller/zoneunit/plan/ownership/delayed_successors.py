"""Finds the claims that want the place of a delayed item, and decides when the provider may replace it."""

from collections.abc import Iterable, Mapping, Sequence

from core_controller.zoneunit.plan.acceptance.record_sets import record_verdict, zone_admits
from core_controller.zoneunit.plan.ownership.conflicts import ItemOwner, age, name_conflict
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision, NameState
from core_controller.zoneunit.plan.ownership.items import desired_item, newest_places
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, PlacedItem
from libdnsapi.api import _transitions as transitions
from libdnsapi.api._certificates import is_wildcard_copy
from libdnsapi.api.dns._adoption import is_preview
from libdnsapi.api.dns.bodies import CONTENT_FIELDS
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason

Decisions = Mapping[ObjectKey, ClaimDecision]
_SETTINGS = ("ttl", "options")
_CONTENT = tuple(field for field in CONTENT_FIELDS if field != "adoption")


def own_successors(name: NameState, group: NameGroup, old: RecordSetItem) -> list[ClaimFacts]:
    """Return the RecordSets in a deleted record's namespace that conflict with it, else group members replacing it."""
    near = _asking(name, (new for new in group.claims if new.claim.key.namespace == old.key.namespace))
    conflicting = [new for new in near if _conflicts(name, new, old)]
    return conflicting or [new for new in near if _joins(name, group, new, old)]


def foreign_successors(name: NameState, group: NameGroup, old: RecordSetItem) -> list[ClaimFacts]:
    """Return the RecordSets of other namespaces that wait to replace a record whose deletion is delayed.

    Invalid ones keep no record alive. Nor do those that the provider refuses, if the record must go now.
    """
    far = _asking(name, (new for new in group.claims if new.claim.key.namespace != old.key.namespace))
    valid = (new for new in far if live_place(new) or record_verdict(name.snapshot, name.zone, new) is None)
    if name.snapshot.must_go_now(old):
        valid = (new for new in valid if not _is_refused(new, old))
    return [new for new in valid if _conflicts(name, new, old)]


def live_place(facts: ClaimFacts) -> PlacedItem | None:
    """Return a RecordSet's stored ledger item and its location, if the provider may publish the item."""
    place = newest_places(facts.own_places).get(facts.claim.key)
    return place if place is not None and _is_served(place.item) else None


def ready_successor(
    name: NameState, place: PlacedItem, successors: Sequence[ClaimFacts], decisions: Decisions
) -> ObjectKey | None:
    """Return the RecordSet to name as successor in a deletion request, or None if the provider could miss a successor.

    An item must be stored already, or enter with the same write. One refused member is enough to wait: without it,
    the others would get its traffic. Only one can be named, so members in several other objects must be reported.
    """
    ready: dict[ObjectKey, PlacedItem] = {}
    for new in successors:
        key, stored, decision = new.claim.key, live_place(new), decisions.get(new.claim.key)
        if stored is not None and _is_served(name.placement.planned(stored.ref, key) or stored.item):
            ready[key] = stored
        elif _is_served(name.placement.planned(place.ref, key)):
            ready[key] = place
        elif new.claim.spec.set_identifier and decision is not None and decision.owner is None:
            return None
    far = {key: each for key, each in ready.items() if each.ref != place.ref}
    if len({each.ref for each in far.values()}) > 1 and not all(each.is_reported for each in far.values()):
        return None
    return min(far or ready, default=None)


def _is_refused(new: ClaimFacts, old: RecordSetItem) -> bool:
    """Return True if the provider cannot publish a new RecordSet although the old record's deletion is requested."""
    place = live_place(new)
    return old.is_leaving and place is not None and not place.may_have_record


def _is_served(item: RecordSetItem | None) -> bool:
    return item is not None and item.is_allowed and not item.is_leaving and not is_preview(item.adoption)


def _asking(name: NameState, claims: Iterable[ClaimFacts]) -> list[ClaimFacts]:
    live = (new for new in claims if not new.claim.metadata.deleting and not is_preview(new.claim.spec.adoption))
    live = (new for new in live if not is_wildcard_copy(new.claim.metadata.labels))
    return sorted((new for new in live if zone_admits(name.snapshot, name.zone, new)), key=age)


def _conflicts(name: NameState, new: ClaimFacts, old: RecordSetItem) -> bool:
    is_published = any(each.is_marked and not (each.item and each.item.is_delayed) for each in new.own_places)
    if is_published and new.claim.spec.type is not old.type and new.claim.key.name != old.replaced_by:
        return False  # the provider has both, whatever core knows of its rules
    staying = ItemOwner(transitions.as_staying(old))
    return name_conflict(name.snapshot, desired_item(new), [staying]) is not None


def _joins(name: NameState, group: NameGroup, new: ClaimFacts, old: RecordSetItem) -> bool:
    """Return True if a new member of a routing group counts as the successor of a deleted member.

    It does if it is the old item with a new set identifier, or if it is refused and may need the old item gone.
    Any other member is published beside the item. It may be a standby, and the rest of its group may follow.
    """
    spec = new.claim.spec
    if spec.type is not old.type or not (spec.set_identifier and old.set_identifier):
        return False
    items = (each.item for each in group.items if each.item is not None and not is_preview(each.item.adoption))
    members = [item for item in items if item.type is spec.type]
    place, wanted, is_named = live_place(new), desired_item(new), new.claim.key.name == old.replaced_by
    if is_named and old.is_leaving:
        return True
    if place is not None and _is_kept_out(place):
        # A member with the same settings stood beside the others, so those are not in the way.
        alike = [each.key for each in members if each.is_delayed and _agree(each, wanted, _SETTINGS)]
        return old.key in alike or not alike
    is_new = is_named or all(each.set_identifier != spec.set_identifier for each in members)
    return is_new and (_agree(old, wanted, _CONTENT) or new.claim in name.refused_members)


def _is_kept_out(place: PlacedItem) -> bool:
    is_rejected = place.reason == Reason.PROVIDER_INVALID_REQUEST and not place.is_marked
    return is_rejected or place.reason == Reason.PROVIDER_CONFLICT


def _agree(one: RecordSetItem, other: RecordSetItem, fields: Iterable[str]) -> bool:
    return all(getattr(one, field) == getattr(other, field) for field in fields)
