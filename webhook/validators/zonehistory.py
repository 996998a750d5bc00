"""Rules for ZoneHistories. A false one would hide a change, or have `kubectl dns undo` print false manifests."""

from libdnsapi.api.dns.zonehistory import ZoneHistory
from webhook.answer import ALLOWED, AdmissionAnswer
from webhook.review import Review
from webhook.validators import shape
from webhook.validators.snapshot import Snapshot
from webhook.validators.writers import writer_refusal


def validate_spec(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Refuse everybody who may not write ledgers."""
    refusal = writer_refusal(review, snapshot)
    if refusal is not None:
        return refusal
    page = shape.read(ZoneHistory, review.object, bulky=review.bulky)
    return AdmissionAnswer(page) if isinstance(page, tuple) else ALLOWED


def validate_delete(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Refuse a deletion by users who may not write ledgers, unless the namespace is being deleted."""
    return ALLOWED if snapshot.namespace_leaving else writer_refusal(review, snapshot) or ALLOWED
