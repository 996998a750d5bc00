"""The states of a ledger item, and the transitions between them. `_transitions.py` sets the fields.

A state is derived from the item's fields, and never stored. This module imports no models, so that commands start
quickly.
"""

from collections.abc import Mapping
from datetime import datetime
from enum import StrEnum
from typing import TYPE_CHECKING, Any, NamedTuple, TypeAlias

from libdnsapi.api._deletion_delay import WITHDRAWAL

if TYPE_CHECKING:
    from libdnsapi.api.dns.zoneunit import RecordSetItem

AnyItem: TypeAlias = "RecordSetItem | dict[str, Any]"
"""An item as a model, or as the API server sends it."""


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
        "The Zone refuses the RecordSet, its deletion policy is unclear, or core has yet to accept it again.",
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
        "The RecordSet of a pipeline that never deletes ended with its namespace. The record stays.",
        (*_CLAIMED, _S.ORPHANED, _S.DELETING),
    ),
    _S.RESERVED: StateRow(
        "The owner of a protected Zone keeps the record for its namespace.",
        (_S.ACTIVE, _S.SUSPENDED, _S.REVOKED, _S.ORPHANED, _S.KEPT, _S.DELAYED, _S.DELETING),
    ),
    _S.DELAYED: StateRow(
        "The RecordSet was deleted. The record stays until it is due, or until its successor is ready.",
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


class Successor(NamedTuple):
    """The RecordSet that is to replace a Delayed or Deleting item."""

    namespace: str
    name: str


class ItemFields(NamedTuple):
    """The state fields of an item in JSON, with the names and types of the model."""

    record_set_namespace: str
    is_allowed: bool
    is_restored: bool
    is_unconfirmed: bool
    is_revoked: bool
    orphaned: bool
    kept: bool
    reserved: bool
    returned: bool
    deletion_requested: bool
    waiting_since: datetime | None
    deletion_due_at: datetime | None
    skips_delay: str | None
    replaced_by: str | None
    yields_to: str | None
    moved_from: str | None


def fields_of(item: Mapping[str, Any]) -> ItemFields:
    """Read the state fields of an item in JSON."""
    since, due_at, restored = item.get("waitingSince"), item.get("deletionDueAt"), item.get("restored")
    return ItemFields(
        record_set_namespace=item.get("recordSetNamespace", ""),
        is_allowed=item.get("allowed") is not False,
        is_restored=restored is not None,
        is_unconfirmed=restored is not None and not restored["confirmed"],
        is_revoked="deletionRevokedAt" in item,
        orphaned=bool(item.get("orphaned")),
        kept=bool(item.get("kept")),
        reserved=bool(item.get("reserved")),
        returned=bool(item.get("returned")),
        deletion_requested=bool(item.get("deletionRequested")),
        waiting_since=datetime.fromisoformat(since) if since else None,
        deletion_due_at=datetime.fromisoformat(due_at) if due_at else None,
        skips_delay=item.get("skipsDelay"),
        replaced_by=item.get("replacedBy"),
        yields_to=item.get("yieldsTo"),
        moved_from=item.get("movedFrom"),
    )


def state_of(item: AnyItem) -> ItemState:
    """Return the state of an item."""
    fields = _fields(item)
    signs = (
        (fields.deletion_requested, ItemState.DELETING),
        (fields.deletion_due_at, ItemState.DELAYED),
        (fields.reserved, ItemState.RESERVED),
        (fields.kept, ItemState.KEPT),
        (fields.orphaned, ItemState.ORPHANED),
        (fields.is_revoked, ItemState.REVOKED),
        (fields.is_unconfirmed, ItemState.RESTORED),
        (not fields.is_allowed, ItemState.SUSPENDED),
    )
    return next((state for sign, state in signs if sign), ItemState.ACTIVE)


def delay_in(item: AnyItem) -> Delay | None:
    """Return the delay of an item's deletion, or None if it has none."""
    fields = _fields(item)
    due_at = fields.deletion_due_at
    return None if due_at is None else Delay(fields.waiting_since or due_at, due_at)


def successor_of(item: AnyItem) -> Successor | None:
    """Return the successor that an item names, or None."""
    fields = _fields(item)
    namespace = fields.yields_to or fields.record_set_namespace
    return Successor(namespace, fields.replaced_by) if fields.replaced_by else None


def can_be_chosen(item: AnyItem) -> bool:
    """Return True if the Zone's owner may confirm or release an item's deletion apart from the others."""
    fields = _fields(item)
    is_handed_over = fields.replaced_by or fields.yields_to or fields.orphaned or fields.reserved
    return not (fields.is_unconfirmed or is_handed_over or fields.skips_delay == WITHDRAWAL)


def _fields(item: AnyItem) -> "RecordSetItem | ItemFields":
    return fields_of(item) if isinstance(item, dict) else item
