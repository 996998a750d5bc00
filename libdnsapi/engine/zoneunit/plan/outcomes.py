"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.api._waits import WAITS, WaitCause
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine._zone.model import outcomes
from libdnsapi.engine._zone.model.items import ConditionValue, Item, Mark
from libdnsapi.engine._zone.model.outcomes import (
    ACCEPTED_MESSAGE,
    PROGRAMMED_MESSAGE,
    UNSEEN_PREFIX,
    RecordOutcome,
    claims_programmed,
    failed,
    held_message,
    is_final,
    is_same_mark,
    may_follow_child,
    programmed,
    reconciling,
    says_nothing_new,
    says_programmed,
    under_way,
    unprogrammed,
    unseen,
    while_unaccepted,
)
from libdnsapi.ledger._zone_size import short_hash

__all__ = [
    "ACCEPTED_MESSAGE",
    "DEFERRED_MESSAGE",
    "DRIFT_MESSAGE",
    "HELD_MESSAGE",
    "LAGGING_MESSAGE",
    "LEAVING_MESSAGE",
    "OVERTAKEN_MESSAGE",
    "PAUSED_MESSAGE",
    "PENDING_MESSAGE",
    "PROGRAMMED_MESSAGE",
    "SIZE_MESSAGE",
    "UNCONFIRMED_MESSAGE",
    "UNREAD_MESSAGE",
    "UNSEEN_PREFIX",
    "RecordOutcome",
    "claims_programmed",
    "failed",
    "held_message",
    "is_final",
    "is_same_mark",
    "may_follow_child",
    "outcome",
    "pending",
    "programmed",
    "reconciling",
    "says_nothing_new",
    "says_programmed",
    "short_hash",
    "unconfirmed",
    "under_way",
    "unprogrammed",
    "unseen",
    "unsent_deletion",
    "while_unaccepted",
]


PENDING_MESSAGE = WAITS[WaitCause.PROPAGATION].message
UNCONFIRMED_MESSAGE = WAITS[WaitCause.LOST_ANSWER].message
LAGGING_MESSAGE = WAITS[WaitCause.LAGGING_READS].message
DRIFT_MESSAGE = WAITS[WaitCause.REPAIR].message
LEAVING_MESSAGE = WAITS[WaitCause.DELETION].message
DEFERRED_MESSAGE = WAITS[WaitCause.QUEUE].message
SIZE_MESSAGE = WAITS[WaitCause.NEXT_BATCH].message
OVERTAKEN_MESSAGE = WAITS[WaitCause.EARLIER_CHANGE].message
PAUSED_MESSAGE = WAITS[WaitCause.RESUME].message
HELD_MESSAGE = WAITS[WaitCause.CONFIRMATION].message
UNREAD_MESSAGE = WAITS[WaitCause.READ].message


def outcome(  # noqa: PLR0913 — as released
    item: Item,
    programmed_fact: ConditionValue | None,
    *,
    mark: Mark | None = None,
    rejected: str = "",
    completed: bool = False,
    minor: bool = False,
    data: JsonObject | None = None,
) -> RecordOutcome:
    """Return the result for an accepted item. Without `mark`, the item loses its mark."""
    return RecordOutcome(outcomes.outcome(item, None).accepted, programmed_fact, mark, rejected, completed, minor, data)


def pending(item: Item) -> ConditionValue:
    """Return Programmed=False while a change of the item is pending."""
    return outcomes.wait_condition(item, outcomes.progress(item))


def unsent_deletion(item: Item) -> ConditionValue:
    """Return Programmed=False while a deletion waits for another read."""
    return outcomes.wait_condition(item, WaitCause.SECOND_READ)


def unconfirmed(item: Item) -> ConditionValue:
    """Return Programmed=False while it is unknown whether a change was applied."""
    return outcomes.wait_condition(item, WaitCause.LOST_ANSWER)
