"""Rules for ZoneGrants. A forged one would lead `kubectl dns create` to another Zone."""

from libdnsapi.api.dns.zonegrant import ZoneGrant
from webhook.answer import ALLOWED, AdmissionAnswer
from webhook.review import Review
from webhook.validators import shape
from webhook.validators.snapshot import Snapshot
from webhook.validators.writers import writer_refusal


def validate_spec(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Refuse everybody who may not write ledgers. Deletions need no rule, because core writes a grant again."""
    refusal = writer_refusal(review, snapshot)
    if refusal is not None:
        return refusal
    grant = shape.read(ZoneGrant, review.object, bulky=review.bulky)
    return AdmissionAnswer(grant) if isinstance(grant, tuple) else ALLOWED
