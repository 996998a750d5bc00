"""Warnings about records without a RecordSet. Tenants and the webhook cannot read them from the ledger."""

from collections.abc import Iterator, Sequence

from core_controller.zoneunit.plan.ownership.conflicts import name_owners
from core_controller.zoneunit.plan.ownership.entry_rules import entry_conflict
from core_controller.zoneunit.plan.ownership.items import desired_item
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, UnitSnapshot
from libdnsapi.api.conditions import Condition
from libdnsapi.api.names import ALLOW_RETAIN_ANNOTATION
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.status.previews import is_preview
from libdnsapi.rules.warnings.advice import Advice


def kept_advice(snapshot: UnitSnapshot) -> Iterator[Advice]:
    """Yield the warnings for a Zone with kept records. They have no count, which would cause more status writes."""
    remove = f"`kubectl dns confirm {snapshot.key} --only NAMESPACE`"
    if any(usage.has_undecided for usage in snapshot.usages):
        yield Advice(
            WarningReason.RECORDS_LEFT_BEHIND,
            "Deleted namespaces have left records for a pipeline that dnsapi cannot find. `kubectl dns records -A` "
            f"lists them as kept. Delete them with {remove}, or keep them by setting the Zone's annotation "
            f"{ALLOW_RETAIN_ANNOTATION} for a moment.",
        )
    elif any(usage.has_kept_disposables for usage in snapshot.usages):
        yield Advice(
            WarningReason.RECORDS_LEFT_BEHIND,
            "A pipeline that never deletes has kept records of deleted namespaces, and they fill a disposable quota. "
            f"Delete them with {remove}, and give the pipeline the policy sync.",
        )
    if any(usage.has_reserved for usage in snapshot.usages):
        yield Advice(
            WarningReason.RECORDS_KEPT,
            "Kept records have no RecordSet, so they are not repaired. Apply their manifests again; "
            "`kubectl dns records -A` lists them.",
        )


def takeover_advice(
    snapshot: UnitSnapshot, group: NameGroup, facts: ClaimFacts, conditions: Sequence[Condition]
) -> Iterator[Advice]:
    """Yield the warning for a claim whose conflict ends when the delayed records of its name are due."""
    if is_preview(facts.claim.spec.adoption):
        return
    if not any(condition.reason == Reason.RECORD_SET_CONFLICT for condition in conditions):
        return
    owners = name_owners(snapshot, group, frozenset())
    is_protected = snapshot.protection is not None
    if not any(owner.leaving and (owner.item.is_delayed or is_protected) for owner in owners):
        return
    staying = [owner for owner in owners if not owner.leaving]
    if entry_conflict(snapshot, desired_item(facts), staying) is None:
        yield Advice(
            WarningReason.TAKEOVER_PENDING,
            "This RecordSet waits until the record of a deleted one is due. If the Zone holds that deletion, its owner "
            "must confirm it first.",
        )
