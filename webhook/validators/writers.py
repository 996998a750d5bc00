"""Restricts who may write a ledger. With a forged ledger, a user could bypass every policy."""

from libdnsapi.api.meta import ObjectMeta
from libdnsapi.api.names import RESTORED_ANNOTATION
from webhook.answer import ALLOWED, AdmissionAnswer, forbidden
from webhook.review import Review, User
from webhook.validators.snapshot import Snapshot


def is_controller(user: User, snapshot: Snapshot) -> bool:
    """Return True if the user is one of our own controllers."""
    return user.name in snapshot.controllers


def _may_leave(review: Review, snapshot: Snapshot) -> bool:
    """Return True if a ledger object may be deleted although its owner still exists.

    Our controllers may do this. It is also allowed while the namespace is being deleted, because Kubernetes deletes its
    objects in any order.
    """
    return snapshot.namespace_leaving or is_controller(review.user, snapshot)


def may_write_ledgers(user: User, snapshot: Snapshot) -> bool:
    """Return True for a controller, and for users and groups that `--ledger-writers` names."""
    return is_controller(user, snapshot) or not snapshot.ledger_writers.isdisjoint({user.name, *user.groups})


def newest_generation(review: Review, snapshot: Snapshot, metadata: ObjectMeta, finalizer: str = "") -> int | None:
    """Return the newest generation that a status may name, or None for any.

    A restored object begins at generation 1 again, and a ledger writer may give it the status that was saved. A
    restored claim also has core's `finalizer`, which a new one lacks.
    """
    may_restore = may_write_ledgers(review.user, snapshot) and not is_controller(review.user, snapshot)
    may_be_restored = metadata.generation == 1 or RESTORED_ANNOTATION in metadata.annotations
    is_new = bool(finalizer) and finalizer not in metadata.finalizers
    return None if may_restore and may_be_restored and not is_new else metadata.generation


def writer_refusal(review: Review, snapshot: Snapshot) -> AdmissionAnswer | None:
    """Refuse a user who may not write ledgers. This comes before any message about the object's content."""
    if may_write_ledgers(review.user, snapshot):
        return None
    return forbidden(
        f'{review.resource} are written only by the controllers; change the Zone or RecordSet instead. User "'
        f"{review.user.name}\" is not among the webhook's --ledger-writers (chart value webhook.ledgerWriters)"
    )


def ledger_deletion(review: Review, snapshot: Snapshot, kind: str, owner_kind: str, instead: str) -> AdmissionAnswer:
    """Refuse to delete a ledger object while its owner exists. `instead` says what to do."""
    if not review.old:
        return forbidden(f"the request does not show {kind} {review.key}, so its owner is unknown")
    owner = snapshot.owner
    if owner is None or owner.metadata.deleting or _may_leave(review, snapshot):
        return ALLOWED
    return forbidden(f"{kind} {review.key} belongs to {owner_kind} {owner.key}, which is not being deleted; {instead}")
