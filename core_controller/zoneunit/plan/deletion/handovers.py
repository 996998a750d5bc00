"""Replaces the record of a pipeline that never deletes, without a gap and also across namespaces.

An item yields if it has outlived its namespace, or if its deleted claim names the namespace that takes over. Its
deletion is requested only when the successors are in the ledger. The provider then replaces it in one change.
"""

from collections.abc import Container, Sequence
from dataclasses import dataclass, replace

from core_controller.zoneunit.plan.acceptance.deletion_policy import Outcome, deletion_outcome
from core_controller.zoneunit.plan.acceptance.record_sets import zone_admits
from core_controller.zoneunit.plan.ownership.conflicts import ItemOwner, age, name_conflict
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision, NameState
from core_controller.zoneunit.plan.ownership.items import desired_item, newest_places
from core_controller.zoneunit.plan.ownership.wildcard_copies import may_replace
from core_controller.zoneunit.plan.waits import waiting
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, PlacedItem
from libdnsapi.api import _transitions as transitions
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.dns._adoption import is_preview
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.externaldns.names import POLICY_ANNOTATION, TAKES_KEPT_ANNOTATION, YIELDS_TO_ANNOTATION
from libdnsapi.api.meta import ObjectKey


@dataclass(frozen=True, slots=True)
class Handover:
    """An item that gives up its name. `heirs` are the oldest successor and the other members of its routing group."""

    place: PlacedItem
    item: RecordSetItem
    heirs: tuple[ClaimFacts, ...]

    def waiting(self, facts: ClaimFacts, refused: Container[ObjectKey]) -> ClaimDecision:
        """Return the decision that a deleted RecordSet waits for its successors. Only a refused one needs a person."""
        keys = [heir.claim.key for heir in self.heirs]
        blocked = [key for key in keys if key in refused]
        wait = waiting(WaitCause.SUCCESSOR, blocked[0]) if blocked else waiting(WaitCause.HANDOVER, keys[0])
        return ClaimDecision(facts, None, self.place, programmed=wait)


def make_room(name: NameState, group: NameGroup) -> dict[ObjectKey, Handover]:
    """Find the ledger items that must give their DNS name to a successor, and mark them as leaving in `name.owners`."""
    found = {}
    for key, place in newest_places(group.items).items():
        if place.item is not None and not place.item.is_leaving and (heirs := _heirs(name, place.item, group)):
            first = heirs[0].claim
            members = (one for one in heirs[1:] if one.claim.spec.set_identifier and _group(one) == _group(heirs[0]))
            item = transitions.hand_over(place.item, first.key.namespace, first.key.name)
            found[key] = Handover(place, item, (heirs[0], *members))
    name.owners[:] = [replace(one, item=found[one.key].item) if one.key in found else one for one in name.owners]
    return found


def hand_over(name: NameState, handover: Handover, entering: Sequence[ClaimDecision]) -> None:
    """Request the old record's deletion once all its successors are in the ledger, or enter it with the same write."""
    beside = {one.facts.claim.key for one in entering if one.place is not None and one.place.ref == handover.place.ref}
    if all(heir.claim.key in beside or _is_placed(heir) for heir in handover.heirs):
        name.placement.update(handover.place, handover.item)


def _heirs(name: NameState, old: RecordSetItem, group: NameGroup) -> list[ClaimFacts]:
    if old.is_delayed or old.reserved:
        return []
    own = next((facts for facts in group.claims if facts.claim.key == old.key), None)
    if own is None:
        asking = [facts for facts in group.claims if _may_take(facts, old)] if old.kept else []
    else:
        namespace = _named_namespace(name, own)
        asking = [facts for facts in group.claims if facts.claim.key.namespace == namespace] if namespace else []
    able = (one for one in asking if not one.claim.metadata.deleting and not is_preview(one.claim.spec.adoption))
    admitted = (one for one in able if zone_admits(name.snapshot, name.zone, one) and may_replace(one.claim, old))
    conflicting = (one for one in admitted if name_conflict(name.snapshot, desired_item(one), [ItemOwner(old)]))
    return sorted(conflicting, key=lambda one: (not _is_placed(one), age(one)))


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
    return policy is None or (policy == "upsert-only" and may_follow) or _is_placed(facts)


def _group(facts: ClaimFacts) -> tuple[object, ...]:
    return facts.claim.key.namespace, facts.claim.spec.type, bool(facts.claim.spec.set_identifier)


def _is_placed(facts: ClaimFacts) -> bool:
    items = (place.item for place in facts.placed)
    return any(item is not None and not (item.is_leaving or item.kept or is_preview(item.adoption)) for item in items)
