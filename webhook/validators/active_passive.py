"""Warnings for a Zone or pipeline that leaves the clusters that replace each other."""

from collections.abc import Iterator

from libdnsapi.api.status.active_passive import Role
from webhook.documents import text_at, value_at
from webhook.review import Review


def read_role(review: Review) -> str:
    """Return the role in the stored object's status, or "". A pipeline has none."""
    return text_at(review.old, "status", "activePassive", "role")


def warn_of_removal(review: Review) -> Iterator[str]:
    """Warn if an update removes `spec.activePassive`, unless this cluster is known to be active."""
    before, after = (value_at(document, "spec", "activePassive") for document in (review.old, review.object))
    if before and not after and read_role(review) != Role.ACTIVE:
        yield (
            "This removes spec.activePassive. If another cluster is active, this one now writes too: it creates "
            "missing names and obeys spec.adoption. To retire a passive cluster, keep the field."
        )


def warn_of_deletion(review: Review) -> Iterator[str]:
    """Warn if the active cluster's Zone is deleted."""
    if read_role(review) != Role.ACTIVE:
        return
    successor = "No other cluster takes over until you run `kubectl dns activate` there."
    if text_at(review.old, "spec", "activePassive", "activation") == "Automatic":
        successor = "Only a new Zone can take over without `kubectl dns activate`."
    yield f"This cluster is active for Zone {review.key}: deleting its RecordSets deletes their records. {successor}"
