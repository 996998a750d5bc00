"""Rules for ZoneUnitSlices: who may write them, and their content."""

from libdnsapi.api.deletions.retain_advice import KEEP_ZONE_RECORDS
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.contract.specs.references import reference_problems
from webhook.answer import ALLOWED, AdmissionAnswer
from webhook.review import Review
from webhook.validators import shape, statuses
from webhook.validators.immutability import immutable_problems
from webhook.validators.items import enough, item_problems, item_status_problems
from webhook.validators.snapshot import Snapshot
from webhook.validators.writers import ledger_deletion, newest_generation, writer_refusal


def validate_spec(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Check a new or edited slice: first the user, then the content."""
    refusal = writer_refusal(review, snapshot)
    if refusal is not None or not review.changes("spec"):
        return refusal or ALLOWED
    slice_ = shape.read(ZoneUnitSlice, review.object, bulky=review.bulky)
    if isinstance(slice_, tuple):
        return AdmissionAnswer(slice_)
    problems = enough(
        immutable_problems(review, "zoneUnitRef"),
        reference_problems("spec.zoneUnitRef", slice_.spec.zone_unit_ref),
        item_problems(slice_.spec.record_sets, review.old),
    )
    return AdmissionAnswer(problems)


def validate_status(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Check a status from a provider controller. The ZoneUnit names the Provider."""
    refusal = writer_refusal(review, snapshot)
    if refusal is not None:
        return refusal
    slice_ = shape.read(ZoneUnitSlice, review.object, bulky=review.bulky)
    if isinstance(slice_, tuple):
        return AdmissionAnswer(slice_)
    status, generation = slice_.status, newest_generation(review, snapshot, slice_.metadata)
    reference = None if snapshot.unit is None else snapshot.unit.spec.provider
    contract = None if reference is None else snapshot.contracts.get(reference.name)
    declared = "" if reference is None else reference.version
    problems = enough(
        statuses.generation_problems("status", status.observed_generation, generation),
        item_status_problems(status.record_sets, contract, declared),
    )
    return AdmissionAnswer(problems)


def validate_delete(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Refuse to delete a slice while its ZoneUnit exists and is not being deleted."""
    instead = f"delete the RecordSets instead. {KEEP_ZONE_RECORDS}"
    return ledger_deletion(review, snapshot, "ZoneUnitSlice", "ZoneUnit", instead)
