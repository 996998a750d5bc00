"""Takes back a request to delete, and finds out whether that came in time.

1. Core replaces `deletionRequested` by `deletionRevokedAt`. The item is not allowed, so nothing is written for it.
2. The provider controller reads the live item right before it deletes, so it sends nothing after that.
3. If it has sent the deletion already, or the item has no record, it finishes as usual with `deletionCompleted`.
   Otherwise it reports on the new version of the ledger object with no change pending: the record was kept.
"""

from datetime import datetime, timedelta

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.actions import Action, UnitPlan
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.snapshot import ClaimFacts
from libdnsapi.ledger import transitions
from libdnsapi.ledger.edits import EditLedger

ANSWER_TIMEOUT = timedelta(minutes=1)
"""How long core waits for the provider controller to answer a revoked deletion.

The limit lets a user give up, with Retain, on a controller or provider that never answers again.
"""


def revoke(name: NameState, facts: ClaimFacts) -> None:
    """Take back the request to delete a claim's record set, if there is one."""
    for place in facts.own_places:
        if place.item is not None and place.item.is_leaving:
            name.placement.update(place, transitions.revoke(place.item, name.snapshot.now))


def answer_due_in(place: PlacedItem, now: datetime) -> timedelta | None:
    """Return how much longer core waits to learn whether a revoked deletion was sent. None: it does not wait."""
    if place.item is None or place.item.deletion_revoked_at is None:
        return None
    left = place.item.deletion_revoked_at + ANSWER_TIMEOUT - now
    if place.has_answer or left <= timedelta():
        return None
    return left


def first_edits(plan: UnitPlan) -> list[Action]:
    """Return the ledger edits that revoke deletions and must be written first.

    An edit of another ledger object may end the wait for a successor.
    """
    edits = [action for action in plan.actions if isinstance(action, EditLedger)]
    revocations: list[Action] = []
    if len(edits) > 1:
        for edit in edits:
            if revoked := tuple(item for item in edit.upserts if item.is_revoked):
                revocations.append(EditLedger(edit.ref, revoked))
    return revocations
