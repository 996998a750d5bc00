"""Refuses an Order for a ClusterIssuer if its namespace could not prove every name itself."""

from libdnsapi.dns.problems import Problem
from webhook.acme.orders import Order
from webhook.answer import AdmissionAnswer, AdmissionRefusal
from webhook.review import Review
from webhook.validators.shape import read
from webhook.validators.snapshot import Snapshot

MAX_REASONS = 3


def validate_names(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Refuse an Order with names that its namespace cannot prove.

    cert-manager shows the first reasons on the CertificateRequest, and tries again.
    """
    if isinstance(unfit := read(Order, review.object, bulky=review.bulky), tuple):
        return AdmissionAnswer(unfit)
    problems = tuple(Problem("", one.message) for one in dict.fromkeys(snapshot.unsolvable))
    return AdmissionAnswer(problems[:MAX_REASONS], refusal=AdmissionRefusal.FORBIDDEN)
