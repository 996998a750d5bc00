"""The states of a ledger item, and the transitions between them. `transitions.py` sets the fields.

A state is derived from the item's fields, and never stored.
"""

from collections.abc import Mapping
from datetime import datetime
from enum import StrEnum
from typing import NamedTuple

from libdnsapi.api.deletions.delay import WITHDRAWAL
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey


class ItemState(StrEnum):
    """If an item has the fields of several states, the last one in this list counts."""

    ACTIVE = "Active"
    SUSPENDED = "Suspended"
    RESTORED = "Restored"
    REVOKED = "Revoked"
    ORPHANED = "Orphaned"
    KEPT = "Kept"
    RESERVED = "Reserved"
    DELAYED = "Delayed"
    DELETING = "Deleting"


UNCLAIMED_FIELDS = {
    ItemState.ORPHANED: "orphaned",
    ItemState.KEPT: "kept",
    ItemState.RESERVED: "reserved",
    ItemState.DELAYED: "deletionDueAt",
    ItemState.DELETING: "deletionRequested",
}
"""The states in which an item may lack a RecordSet, each with its field in JSON. Slices have a column for each."""


class StateRow(NamedTuple):
    """What a state means, and the states that lead to it. None stands for an item that is not in the ledger."""

    meaning: str
    sources: tuple[ItemState | None, ...]


_S = ItemState
_CLAIMED = (_S.ACTIVE, _S.SUSPENDED, _S.RESTORED, _S.REVOKED)
LIFE_CYCLE: Mapping[ItemState | None, StateRow] = {
    _S.ACTIVE: StateRow(
        "The RecordSet is accepted. Only in this state is the record created, edited and repaired.",
        (None, _S.SUSPENDED, _S.RESTORED, _S.REVOKED, _S.ORPHANED, _S.KEPT, _S.RESERVED, _S.DELAYED),
    ),
    _S.SUSPENDED: StateRow(
        "The RecordSet is refused, its deletion policy is unclear, or core has yet to accept it again.",
        (_S.ACTIVE, _S.RESTORED, _S.ORPHANED, _S.DELAYED),
    ),
    _S.RESTORED: StateRow(
        "Only a backup asks for the record. A new or edited RecordSet confirms it, or the operator does.",
        (_S.ACTIVE, _S.SUSPENDED, _S.REVOKED, _S.ORPHANED, _S.KEPT, _S.RESERVED, _S.DELAYED),
    ),
    _S.REVOKED: StateRow(
        "Core has taken back its request to delete. A deletion that was already sent completes.",
        (_S.ORPHANED, _S.DELAYED, _S.DELETING),
    ),
    _S.ORPHANED: StateRow(
        "The RecordSet is missing, and core saw no deletion. The record stays.", (*_CLAIMED, _S.DELETING)
    ),
    _S.KEPT: StateRow(
        "The RecordSet of a pipeline that never deletes ended with its namespace, or lost its heir. The record stays.",
        (*_CLAIMED, _S.ORPHANED, _S.DELETING),
    ),
    _S.RESERVED: StateRow(
        "The Zone's owner keeps the record for its namespace.",
        (_S.ACTIVE, _S.SUSPENDED, _S.REVOKED, _S.ORPHANED, _S.KEPT, _S.DELAYED),
    ),
    _S.DELAYED: StateRow(
        "The RecordSet was deleted. The record stays until its delay is over, or until its successor is ready.",
        (None, *_CLAIMED, _S.ORPHANED, _S.KEPT, _S.RESERVED, _S.DELETING),
    ),
    _S.DELETING: StateRow(
        "Core asks the provider's controller to delete or replace the record. Only in this state may it do so.",
        (*_CLAIMED, _S.ORPHANED, _S.KEPT, _S.RESERVED, _S.DELAYED),
    ),
    None: StateRow("The record is deleted or retained, or the item has moved.", tuple(ItemState)),
}
TRANSITIONS = frozenset((source, state) for state, row in LIFE_CYCLE.items() for source in row.sources)
"""Each change of state that one write of a ledger object can make."""


class Delay(NamedTuple):
    """The wait of a Delayed item. The item keeps it when it becomes Deleting."""

    since: datetime
    due_at: datetime


def state_of(item: RecordSetItem) -> ItemState:
    """Return the state of an item."""
    signs = (
        (item.deletion_requested, ItemState.DELETING),
        (item.deletion_due_at, ItemState.DELAYED),
        (item.reserved, ItemState.RESERVED),
        (item.kept, ItemState.KEPT),
        (item.orphaned, ItemState.ORPHANED),
        (item.is_revoked, ItemState.REVOKED),
        (item.is_unconfirmed, ItemState.RESTORED),
        (not item.is_allowed, ItemState.SUSPENDED),
    )
    return next((state for sign, state in signs if sign), ItemState.ACTIVE)


def delay_in(item: RecordSetItem) -> Delay | None:
    """Return the delay of an item's deletion, or None if it has none."""
    due_at = item.deletion_due_at
    return None if due_at is None else Delay(item.waiting_since or due_at, due_at)


def successor_of(item: RecordSetItem) -> ObjectKey | None:
    """Return the key of the RecordSet that is to replace a Delayed or Deleting item, or None."""
    return ObjectKey(item.successor_namespace, item.replaced_by) if item.replaced_by else None


def can_be_chosen(item: RecordSetItem) -> bool:
    """Return True if the Zone's owner may confirm or release an item's deletion apart from the others."""
    is_handed_over = item.replaced_by or item.yields_to or item.orphaned or item.reserved
    return not (item.is_unconfirmed or is_handed_over or item.skips_delay == WITHDRAWAL)
