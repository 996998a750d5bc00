"""Rules for ZoneGrants. A false one would lead `kubectl dns create` to another Zone."""

from webhook.answer import ALLOWED, AdmissionAnswer
from webhook.review import Review
from webhook.validators.snapshot import Snapshot
from webhook.validators.writers import writer_refusal


def validate_spec(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Refuse everybody who may not write ledgers. Deletions need no rule, because core writes a grant again."""
    return writer_refusal(review, snapshot) or ALLOWED
