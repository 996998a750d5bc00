"""Says which RecordSets succeed an item. A record stays until its successors can replace it (`readiness.py`).

A successor is live, is no preview, is admitted by the Zone's rules, and cannot be published beside the item. Its
content does not matter in the item's own namespace, so a mistake there costs no record. Members of one routing group
can be published together, and have two rules of their own.
"""

from collections.abc import Iterable, Sequence

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.acceptance.deletion_policy import Outcome, deletion_outcome
from core_controller.zoneunit.plan.acceptance.record_sets import ZoneVerdicts, record_verdict, zone_admits
from core_controller.zoneunit.plan.ownership.acme_copies import may_replace
from core_controller.zoneunit.plan.ownership.conflicts import ItemOwner, age, name_conflict
from core_controller.zoneunit.plan.ownership.follower_overrides import removal_verdict
from core_controller.zoneunit.plan.ownership.items import (
    desired_item,
    has_item,
    has_same_content,
    live_place,
    newest_places,
)
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup
from libdnsapi.api import _transitions as transitions
from libdnsapi.api._providers import is_standby
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.dns._adoption import is_preview
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.externaldns.names import POLICY_ANNOTATION, TAKES_KEPT_ANNOTATION, YIELDS_TO_ANNOTATION
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.dns._addresses import ADDRESS_TYPES
from libdnsapi.dns.exclusions import dns_excludes


def own_successors(name: NameState, old: RecordSetItem) -> list[ClaimFacts]:
    """Return the successors in an item's own namespace, the oldest first."""
    waits = old.is_delayed or old.reserved
    near = _candidates(name, old, _in(name, old.key.namespace if waits else old.successor_namespace))
    if not waits or name.snapshot.waits_only_for_successor(old):
        return [new for new in near if _excludes(name, new, old) or _is_new_member(new, old)]
    found = [new for new in near if _excludes(name, new, old)]
    found = found or [new for new in near if _replaces_waiting_member(name, new, old)]
    return [] if are_standbys(name, found, old) and all(map(live_place, found)) else found


def foreign_successors(name: NameState, old: RecordSetItem) -> list[ClaimFacts]:
    """Return the successors in other namespaces, the oldest first."""
    return [new for new in _find_foreign(name, old) if _excludes(name, new, old)]


def find_kept_out(name: NameState, old: RecordSetItem) -> dict[ObjectKey, ClaimFacts]:
    """Return those successors, and in a protected Zone the RecordSets that want another type of address."""
    guarded = ADDRESS_TYPES if name.snapshot.protection is not None and old.type in ADDRESS_TYPES else ()
    return {
        new.claim.key: new
        for new in _find_foreign(name, old)
        if (new.claim.spec.type in guarded and not live_place(new)) or _excludes(name, new, old)
    }


def _find_foreign(name: NameState, old: RecordSetItem) -> Iterable[ClaimFacts]:
    """Invalid RecordSets keep no record alive. Nor do those that the provider refuses, if the record must go now."""
    far = _candidates(name, old, (new for new in name.group.claims if new.claim.key.namespace != old.key.namespace))
    zone = ZoneVerdicts(name.zone.core, name.zone.core)  # a Zone that cannot reach its provider refuses nobody
    valid = (new for new in far if live_place(new) or record_verdict(name.snapshot, zone, new) is None)
    if name.snapshot.has_no_delay(old) and _has_made_way(name, old):
        valid = (new for new in valid if not provider_refuses(new))
    return valid


def pipeline_successors(name: NameState, old: RecordSetItem) -> list[ClaimFacts]:
    """Return the successors of a Kept item, or those in the namespace that its deleted RecordSet names.

    One that has an item comes first, then the oldest.
    """
    if old.is_delayed or old.reserved:
        return []
    own = next((facts for facts in name.group.claims if facts.claim.key == old.key), None)
    if own is None:
        asking = [facts for facts in name.group.claims if _may_take(facts, old)] if old.kept else []
    else:
        asking = _in(name, namespace) if (namespace := _named_namespace(name, own)) else []
    found = (new for new in _candidates(name, old, asking) if _excludes(name, new, old))
    return sorted(found, key=lambda new: not has_item(new))


def are_standbys(name: NameState, successors: Sequence[ClaimFacts], old: RecordSetItem) -> bool:
    """Return True if only standbys would get the clients of a waiting main record. They wait until it is due.

    A RecordSet with the record's own set identifier is an edit. A reserved record never becomes due.
    """
    if not successors or old.reserved or name.snapshot.has_no_delay(old):
        return False
    provider, items = successors[0].claim.spec.provider.name, map(desired_item, successors)
    return not is_standby(provider, old.options) and all(
        is_standby(provider, new.options) and new.set_identifier != old.set_identifier for new in items
    )


def provider_refuses(new: ClaimFacts) -> bool:
    """Return True if a RecordSet is in the ledger, and the provider cannot publish it without a person's help."""
    place = live_place(new)
    return place is not None and (not place.may_have_record or place.cause in {WaitCause.DELEGATION, WaitCause.MEMBER})


def holds_predecessor(facts: ClaimFacts, group: NameGroup) -> bool:
    """Return True if a deleted record stays published only while this RecordSet's ledger item waits to replace it."""
    spec, namespace = facts.claim.spec, facts.claim.key.namespace
    kept = (each.item for each in group.items if each.item is not None and each.is_marked and not each.is_clean)
    leaving = (item for item in kept if item.is_leaving and item.successor_namespace == namespace)
    return any(item.type is spec.type or dns_excludes(item.type, spec.type) for item in leaving)


def _has_made_way(name: NameState, old: RecordSetItem) -> bool:
    """Return True if the provider has weighed a request to delete. Until then, the record itself blocks successors."""
    cause = newest_places(name.group.items)[old.key].cause
    return old.is_leaving and not (old.yields_to and cause in {WaitCause.DELETION_DELAY, WaitCause.DELETION})


def _in(name: NameState, namespace: str) -> list[ClaimFacts]:
    return [new for new in name.group.claims if new.claim.key.namespace == namespace]


def _candidates(name: NameState, old: RecordSetItem, claims: Iterable[ClaimFacts]) -> list[ClaimFacts]:
    if name.snapshot.zone_deleting and name.snapshot.waits_only_for_successor(old):
        return []
    live = (new for new in claims if not new.claim.metadata.deleting and not is_preview(new.claim.spec.adoption))
    admitted = (new for new in live if may_replace(new.claim, old) and zone_admits(name.snapshot, name.zone, new))
    if name.snapshot.is_followers_copy(old):
        admitted = (new for new in admitted if removal_verdict(name, new) is None)
    return sorted(admitted, key=age)


def _excludes(name: NameState, new: ClaimFacts, old: RecordSetItem) -> bool:
    """Return True if a RecordSet cannot be published beside an item."""
    if name.snapshot.zone is None and not new.placed and not (old.is_delayed or old.kept):
        return True  # only the Zone's Provider knows all types that exclude each other
    if _is_published(new) and new.claim.spec.type is not old.type and new.claim.key.name != old.replaced_by:
        return False  # the provider has both, whatever core knows of its rules
    return name_conflict(name.snapshot, desired_item(new), [ItemOwner(transitions.as_staying(old))]) is not None


def _is_published(new: ClaimFacts) -> bool:
    return any(each.is_marked and not (each.item and each.item.is_delayed) for each in new.own_places)


def _is_new_member(new: ClaimFacts, old: RecordSetItem) -> bool:
    """Return True if a RecordSet joins an item's group. The members that remain may be standbys, so the item waits."""
    return _is_member(new, old) and not _is_published(new)


def _is_member(new: ClaimFacts, old: RecordSetItem) -> bool:
    return new.claim.spec.type is old.type and bool(new.claim.spec.set_identifier and old.set_identifier)


def _replaces_waiting_member(name: NameState, new: ClaimFacts, old: RecordSetItem) -> bool:
    """Return True if a new member of a routing group counts as the successor of a deleted member.

    It does if it is the old item with a new set identifier, or if it is refused and may need the old item gone.
    Any other member is published beside the item. It may be a standby, and the rest of its group may follow.
    """
    spec = new.claim.spec
    if not _is_member(new, old):
        return False
    items = (each.item for each in name.group.items if each.item is not None and not is_preview(each.item.adoption))
    members = [item for item in items if item.type is spec.type]
    place, wanted, is_named = live_place(new), desired_item(new), new.claim.key.name == old.replaced_by
    if is_named and old.is_leaving:
        return True
    if place is not None and _may_clash(place):
        # A member with the same settings stood beside the others, so those are not in the way.
        alike = [each.key for each in members if each.is_delayed and _settings(each) == _settings(wanted)]
        return old.key in alike or not alike
    is_new = is_named or all(each.set_identifier != spec.set_identifier for each in members)
    return is_new and (has_same_content(old, wanted) or new.claim in name.refused_members)


def _may_clash(place: PlacedItem) -> bool:
    is_rejected = place.reason == Reason.PROVIDER_INVALID_REQUEST and not place.is_marked
    return is_rejected or place.reason == Reason.PROVIDER_CONFLICT


def _settings(item: RecordSetItem) -> tuple[object, ...]:
    return item.ttl, item.options


def _named_namespace(name: NameState, facts: ClaimFacts) -> str | None:
    meta = facts.claim.metadata
    goes = (
        meta.deleting
        and not facts.namespace_deleting
        and deletion_outcome(name.snapshot, facts.claim) is Outcome.DELETED
    )
    return meta.annotations.get(YIELDS_TO_ANNOTATION) if goes else None


def _may_take(facts: ClaimFacts, kept: RecordSetItem) -> bool:
    """Return True if a claim may replace a kept record. Only the policy of the claim's own pipeline forbids that."""
    annotations = facts.claim.metadata.annotations
    may_follow = facts.claim.key.namespace == kept.key.namespace or TAKES_KEPT_ANNOTATION in annotations
    policy = annotations.get(POLICY_ANNOTATION)
    return policy is None or (policy == "upsert-only" and may_follow) or has_item(facts)
