"""Takes a restored ledger back into service. A backup is older than the manifests and than the provider's records.

1. Once the Zone exists, every item is marked as restored. It publishes nothing, and has generation 0.
2. The provider reports on generation 0, which replaces the results from the backup.
3. The item follows its RecordSet again. It is confirmed, unless that RecordSet may be from the backup too.
4. When a confirmed item is programmed, its record is proven again, and it becomes an ordinary item.

Until it is confirmed, an item keeps its name, and creates and edits nothing. Its deletion needs the confirmation of the
Zone's owner, even for a successor. Its record is not moved or offered to another namespace, and stays at the provider
if its ledger is deleted. Until step 4, it owns only the content that it last wrote, had in the backup, or wants now.
"""

from collections.abc import Iterator

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.acceptance.zones import keeps
from core_controller.zoneunit.plan.actions import Action, DeleteLedger, SetFinalizers
from core_controller.zoneunit.snapshot import UnitSnapshot
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet
from libdnsapi.api.dns.zoneunit import RecordSetItem, RestoredItem
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.api.reasons import WarningReason
from libdnsapi.ledger import transitions
from libdnsapi.ledger.edits import EditLedger
from libdnsapi.ledger.restores import content_of, is_in_review
from libdnsapi.rules.warnings.advice import Advice


def is_restoring(snapshot: UnitSnapshot) -> bool:
    """Return True while restored ledger objects have unmarked items. Deleted slices without a ZoneUnit are ignored."""
    return any(usage.from_backup and (snapshot.unit is not None or not usage.deleting) for usage in snapshot.usages)


def marking_edits(snapshot: UnitSnapshot) -> tuple[EditLedger, ...]:
    """Return the edits that mark ledger items as restored from a backup.

    Without the Zone there are none, unless the ZoneUnit is being deleted: the restore may still be running.
    """
    unit = snapshot.unit
    if unit is None:
        return ()
    has_its_zone = snapshot.zone is not None and keeps(unit, snapshot.zone)
    if not has_its_zone and not unit.metadata.deleting:
        return ()

    restored = (
        usage for usage in snapshot.usages if usage.from_backup or usage.owner_uid not in ("", unit.metadata.uid)
    )
    return tuple(EditLedger(usage.ref, restored_at=snapshot.now) for usage in restored)


def trusts_ledger(action: Action) -> bool:
    """Return True if an action must wait until the ledger items from a backup are marked as restored."""
    is_for_claim = isinstance(action, SetFinalizers) and action.resource is RECORD_SETS
    return is_for_claim or isinstance(action, EditLedger | DeleteLedger)


def after_restore(claim: RecordSet, place: PlacedItem, wanted: RecordSetItem) -> RecordSetItem:
    """Return the ledger item to write for a RecordSet: `wanted`, unless the stored item comes from a backup."""
    item = place.item
    if item is None or item.restored is None:
        return wanted
    if place.has_saved_result:
        return item  # the provider must first replace the result from the backup

    confirmed = item.restored.confirmed or _is_of_today(claim, wanted, item.restored)
    following = transitions.follow_restored(wanted, item.restored, confirmed=confirmed)
    if not confirmed:
        return following

    # Somebody else may have replaced the record since the backup. Only a result for this very item rules that out.
    if following == item and _is_proven(place):
        return wanted
    return following


def _is_of_today(claim: RecordSet, wanted: RecordSetItem, restored: RestoredItem) -> bool:
    """Return True for a claim that was created or edited after the backup. One from the backup has our finalizer."""
    is_edited = claim.metadata.generation > 1 and content_of(wanted.to_json()) != restored.content
    return is_edited or RECORDSET_FINALIZER not in claim.metadata.finalizers


def _is_proven(place: PlacedItem) -> bool:
    """Return True if the provider reports the stored version of an item as published."""
    if place.status is None or place.unobserved:
        return False
    programmed = find_condition(place.status.conditions, ConditionType.PROGRAMMED)
    return programmed is not None and programmed.is_true and programmed.observed_generation == place.generation


def restore_advice(snapshot: UnitSnapshot) -> Iterator[Advice]:
    """Yield the Zone's warning about a restore that waits for the operator."""
    if snapshot.unit is not None and is_in_review(snapshot.unit):
        effect = "Nothing is written at the provider"
    elif any(usage.has_unconfirmed for usage in snapshot.usages):
        effect = "RecordSets and deletions from the backup change nothing at the provider"
    else:
        return
    remedy = "Apply today's manifests, then run `kubectl dns restore`."
    yield Advice(WarningReason.RESTORE_UNFINISHED, f"{effect} until the restore is finished. {remedy}")
