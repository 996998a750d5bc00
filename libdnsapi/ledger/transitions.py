"""Every change of a ledger item's state fields. No other module sets them. `lifecycle.py` has the states.

Each function returns a new item. Core's planner decides when to call it.
"""

from collections.abc import Mapping
from datetime import datetime
from typing import Any, Literal, TypedDict, Unpack

from libdnsapi.api.deletions.delay import IMMEDIATE, WITHDRAWAL
from libdnsapi.api.dns.zoneunit import RecordSetItem as Item
from libdnsapi.api.dns.zoneunit import RestoredItem
from libdnsapi.ledger.lifecycle import Delay


class StateFields(TypedDict, total=False):
    """The fields of an item that core sets for itself. A fix may add a transition, but no further field."""

    allowed: Literal[False] | None
    deletion_requested: Literal[True] | None
    deletion_revoked_at: datetime | None
    deletion_due_at: datetime | None
    waiting_since: datetime | None
    skips_delay: Literal["Immediate", "Withdrawal"] | None
    replaced_by: str | None
    yields_to: str | None
    moved_from: str | None
    kept: Literal[True] | None
    reserved: Literal[True] | None
    orphaned: Literal[True] | None
    restored: RestoredItem | None
    returned: Literal[True] | None
    adoption_permitted: Literal[True] | None
    acme_tokens: Literal[True] | None


def _set_state(item: Item, **fields: Unpack[StateFields]) -> Item:
    return item.model_copy(update=fields)


# Active and Suspended. An Active item is built anew from its RecordSet, and gets these flags again.


def for_challenges(item: Item) -> Item:
    """Exempt an item from the delay and the guard, because it only serves ACME challenges."""
    return _set_state(item, acme_tokens=True)


def protect(item: Item) -> Item:
    """Take that exemption away."""
    return _set_state(item, acme_tokens=None)


def guard(item: Item) -> Item:
    """Let the guard count an item that was disposable. There is no way back."""
    return item.model_copy(update={"disposable": None})


def permit_adoption(item: Item) -> Item:
    """Let an item adopt the record that its former owner has moved to it."""
    return _set_state(item, adoption_permitted=True)


def await_proof(item: Item) -> Item:
    """Limit an item's ownership to the content that was published last."""
    return _set_state(item, returned=True)


def reactivate(item: Item, wanted: Item) -> Item:
    """Give a Delayed item back to its RecordSet, which asks for `wanted`. That also confirms a restored item."""
    restored = item.restored and item.restored.model_copy(update={"confirmed": True})
    return _set_state(await_proof(wanted), restored=restored)


def suspend(item: Item) -> Item:
    """Stop creating and editing the record."""
    return _set_state(item, allowed=False)


def as_declared(item: Item) -> Item:
    """Return an item without the flags that only limit or extend its rights, to compare it with its RecordSet."""
    return _set_state(item, allowed=None, restored=None, returned=None, adoption_permitted=None)


# Deleting and Revoked


def request_deletion(item: Item, successor: str | None = None) -> Item:
    """Ask the provider's controller to delete the record. It waits until it has seen the item of `successor`."""
    return _set_state(item, deletion_requested=True, replaced_by=successor, deletion_revoked_at=None)


def hand_over(item: Item, namespace: str, successor: str | None = None) -> Item:
    """Ask the provider's controller to replace the record by that of a RecordSet in this namespace."""
    return _set_state(request_deletion(item, successor), yields_to=namespace)


def withdraw(item: Item) -> Item:
    """Request the deletion of a delegation without a delay, because its child Zone is deleted."""
    return _set_state(request_deletion(item), skips_delay=WITHDRAWAL, yields_to=None)


def as_staying(item: Item) -> Item:
    """Return an item without its request to delete, to find the RecordSets that conflict with it."""
    return _set_state(item, deletion_requested=None)


def revoke(item: Item, now: datetime) -> Item:
    """Take back the request to delete, if there is one."""
    if not item.is_leaving:
        return item
    return _set_state(forget_successor(as_staying(item)), allowed=False, deletion_revoked_at=now.replace(microsecond=0))


def end_revocation(item: Item) -> Item:
    """Forget a revocation that the provider's controller has answered."""
    return _set_state(item, deletion_revoked_at=None)


# Delayed


def delay(item: Item, wait: Delay) -> Item:
    """Begin the delay of a deletion, or begin it again."""
    plain = _set_state(item, replaced_by=None, kept=None, orphaned=None, returned=None)
    plain = plain.model_copy(update={"undecided": None})
    return _set_state(plain, allowed=False, waiting_since=wait.since, deletion_due_at=wait.due_at)


def skip_delay(item: Item) -> Item:
    """Note that the record must go at once. Only the guard or a successor can keep it."""
    return _set_state(item, skips_delay=IMMEDIATE)


def release_from_hold(item: Item, chosen_at: datetime) -> Item:
    """Let a delay count from the owner's choice, by which the guard knows the item. Even an Immediate one now waits."""
    return _set_state(item, waiting_since=chosen_at, skips_delay=None)


def postpone(item: Item, due_at: datetime) -> Item:
    """Move the end of the delay."""
    return _set_state(item, deletion_due_at=due_at)


def await_successor(item: Item, successor: str | None) -> Item:
    """Note the RecordSet of the item's own namespace for which the record stays."""
    return _set_state(item, replaced_by=successor)


def forget_successor(item: Item) -> Item:
    """Stop waiting for a successor."""
    return _set_state(item, replaced_by=None, yields_to=None)


def copy_to(item: Item, name: str) -> Item:
    """Return a copy under another key, because a new RecordSet needs the old one."""
    return _set_state(item, moved_from=item.record_set_name).model_copy(update={"record_set_name": name})


def cancel_delay(item: Item) -> Item:
    """End the delay without a deletion. Somebody else may have replaced the record meanwhile."""
    return _set_state(await_proof(item), deletion_due_at=None, waiting_since=None, skips_delay=None, replaced_by=None)


# Kept, Reserved and Orphaned


def keep(item: Item, *, is_undecided: bool = False) -> Item:
    """Let the record outlive its namespace. It is undecided if no pipeline has confirmed that."""
    return _set_state(item, kept=True, allowed=False).model_copy(update={"undecided": is_undecided or None})


def reserve(item: Item) -> Item:
    """Keep the record for its own namespace."""
    return _set_state(keep(cancel_delay(end_revocation(item))), reserved=True)


def orphan(item: Item) -> Item:
    """Note that the RecordSet is missing, or for a delayed item its successor."""
    return _set_state(item, orphaned=True, allowed=False)


def reclaim(item: Item) -> Item:
    """Note that the RecordSet is back. The item is allowed again only when that RecordSet is accepted."""
    return _set_state(item, orphaned=None)


# Restored


def restore(item: Mapping[str, Any], restored: RestoredItem) -> dict[str, Any]:
    """Mark an item in JSON as restored, so that it publishes nothing. Its generation 0 matches no RecordSet."""
    saved = {field: value for field, value in item.items() if field != "deletionRevokedAt"}
    return {**saved, "observedGeneration": 0, "allowed": False, "restored": restored.to_json()}


def follow_restored(wanted: Item, restored: RestoredItem, *, confirmed: bool) -> Item:
    """Give a restored item the content of its RecordSet. It is allowed only if it is confirmed."""
    restored = restored.model_copy(update={"confirmed": confirmed})
    return _set_state(wanted, restored=restored, allowed=None if confirmed else False)


def confirm_restored(item: Item, *, confirmed: bool) -> Item:
    """Note whether today's objects ask for what a restored item asks for."""
    return _set_state(item, restored=item.restored and item.restored.model_copy(update={"confirmed": confirmed}))


def confirm(item: Mapping[str, Any]) -> dict[str, Any]:
    """Confirm a restored item in JSON on the operator's behalf."""
    return {**item, "restored": item["restored"] | {"confirmed": True}}
