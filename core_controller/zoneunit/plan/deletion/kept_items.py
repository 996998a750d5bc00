"""Keeps the record of a pipeline that never deletes when its namespace ends.

The claim goes at once, without any call to the provider. Its item stays in the ledger, and creates and edits nothing.
So the record is still known to be ours: the claim can come back, or another one can replace it (`yielding`).
"""

from collections.abc import Iterable

from core_controller.zoneunit.plan.acceptance.deletion_policy import outlives_namespace
from core_controller.zoneunit.plan.ownership.conflicts import ItemOwner, name_conflict
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision, NameState, without_finalizer
from core_controller.zoneunit.plan.ownership.items import desired_item
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, PlacedItem, is_item_of
from libdnsapi.api import _transitions as transitions
from libdnsapi.api.dns._adoption import is_preview
from libdnsapi.api.dns.bodies import CONTENT_FIELDS
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.externaldns.names import POLICY_ANNOTATION


def decide_kept(name: NameState, facts: ClaimFacts, place: PlacedItem) -> ClaimDecision | None:
    """Decide about a claim whose record outlives its namespace, or that may not edit a kept record.

    Return None for all other claims.
    """
    item = place.item
    if item is None or not is_item_of(item, facts.claim) or is_preview(item.adoption):
        return None
    if not facts.claim.metadata.deleting:
        return _refuse_edit(name, facts, item)
    if not outlives_namespace(name.snapshot, facts):
        return None
    if item.kept or item.yields_to:
        return ClaimDecision(facts, None, finalizers=without_finalizer(facts, unplaced=False))
    is_awaited = any(owner.item.yields_to == item.key.namespace for owner in name.owners)
    if item.is_leaving or not (place.may_have_record or is_awaited):
        return None
    name.placement.update(place, transitions.keep(item))
    return ClaimDecision(facts, None)


def _refuse_edit(name: NameState, facts: ClaimFacts, item: RecordSetItem) -> ClaimDecision | None:
    if not item.kept or item.is_leaving or facts.claim.metadata.annotations.get(POLICY_ANNOTATION) != "create-only":
        return None
    wanted = desired_item(facts)
    differs = any(getattr(wanted, field) != getattr(item, field) for field in CONTENT_FIELDS if field != "adoption")
    lost = name_conflict(name.snapshot, wanted, [ItemOwner(item)]) if differs else None
    return None if lost is None else ClaimDecision(facts, lost.verdict)


def assumed_namespaces(groups: Iterable[NameGroup]) -> tuple[str, ...]:
    """Return the namespaces that lose a record in this pass only because the cache shows them as not terminating."""
    deleted = (facts for group in groups for facts in group.claims if facts.claim.metadata.deleting)
    by_hand = (
        one for one in deleted if POLICY_ANNOTATION in one.claim.metadata.annotations and not one.namespace_deleting
    )
    items = (place.item for facts in by_hand for place in facts.placed)
    return tuple(sorted({item.key.namespace for item in items if item is not None and not item.is_leaving}))
