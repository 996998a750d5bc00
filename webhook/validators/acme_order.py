"""Refuses an Order for a ClusterIssuer if its namespace could not prove every name itself."""

from libdnsapi.dns.problems import Problem
from webhook.acme.orders import Order
from webhook.answer import AdmissionAnswer, AdmissionRefusal
from webhook.review import Review
from webhook.validators.shape import read
from webhook.validators.snapshot import Snapshot

MAX_REASONS = 3


def validate_names(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Refuse a new or edited Order with names that its namespace cannot prove.

    cert-manager shows the refusal on the CertificateRequest, and tries again.
    """
    if isinstance(order := read(Order, review.object, bulky=review.bulky), tuple):
        return AdmissionAnswer(order)
    refused = snapshot.unsolvable
    reasons = [*dict.fromkeys(refusal.message for refusal in refused.values())]
    shown = reasons[:MAX_REASONS]
    if len(reasons) > 1:
        others = ", ".join(name for name, refusal in refused.items() if refusal.message not in shown)
        count = f"{len(refused)} of the Order's {len(order.names)} names are refused"
        shown.append(f"{count}. Besides those above: {others}." if others else f"{count}.")
    return AdmissionAnswer(tuple(Problem("", reason) for reason in shown), refusal=AdmissionRefusal.FORBIDDEN)
