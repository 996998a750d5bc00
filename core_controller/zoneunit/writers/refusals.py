"""Decides after a failed write which claims must wait, and which statuses may still be written.

The API server may refuse a ledger write permanently, because of a quota or a terminating namespace. The other statuses
of the unit do not wait for it.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from core_controller.zoneunit.indexes.unwritable import is_refusal
from core_controller.zoneunit.plan.actions import Action, CreateUnit, DeleteLedger, SetFinalizers
from core_controller.zoneunit.snapshot import Refusals
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.ledger.edits import EditLedger
from libdnsapi.ledger.ledgers import ItemsRefusedError
from libdnsapi.runtime.errors import DnsapiError, InvalidError, KubernetesError, TooLargeError

Failure = tuple[Action, DnsapiError]


class PartlyFailedError(DnsapiError):
    """Some writes of a pass failed: `cause` is the first error, `concerned` are the claims to decide about again.

    `has_statuses` says whether the statuses were written. If not, those of all other claims may be, and the Zone's
    unless the ZoneUnit itself could not be written (`head`).
    """

    def __init__(
        self, cause: DnsapiError, concerned: frozenset[ObjectKey], *, has_statuses: bool = False, head: bool = False
    ) -> None:
        """Store the first write error, the affected RecordSets, and which statuses may still be written."""
        super().__init__(str(cause))
        self.cause = cause
        self.concerned = concerned
        self.has_statuses = has_statuses
        self.head = head


class LedgerRefusedError(PartlyFailedError):
    """The API server refused each ledger write that failed: `refusals` says why, for the claims that wait."""

    def __init__(self, refusals: Refusals, cause: DnsapiError, concerned: frozenset[ObjectKey]) -> None:
        """Store the first write error, and the API server's reasons for refusing the ledger writes."""
        super().__init__(cause, concerned)
        self.refusals = refusals


def ledger_failed(unit: ObjectKey, failures: Sequence[Failure]) -> DnsapiError:
    """Return the error to raise for failed ledger writes; failed finalizer changes may be among them."""
    writes = [(action, error) for action, error in failures if not isinstance(action, SetFinalizers)]
    refusals, cause = _refusals(unit, writes), writes[0][1]
    if refusals is not None:
        return LedgerRefusedError(refusals, cause, concerned(failures))
    if any(isinstance(action, CreateUnit) for action, _ in writes):
        return cause
    head = any(isinstance(action, EditLedger) and action.head is not None for action, _ in writes)
    return PartlyFailedError(cause, concerned(failures), head=head)


@dataclass(frozen=True, slots=True)
class Division:
    """A refused write, split in two: `refused` is not retried now, and `again` is written separately."""

    refused: Action | None
    again: tuple[EditLedger, ...] = ()


def divided(action: Action, error: DnsapiError) -> Division:
    """Divide a refused edit so that one bad item holds up no other.

    If the server named the items, all others are written at once; else the two halves of the edit. Items that are being
    deleted come last, after those that take over their names.
    """
    if not isinstance(action, EditLedger) or not isinstance(error, TooLargeError | InvalidError):
        return Division(action)
    items = sorted(action.upserts, key=lambda item: item.is_leaving)
    if isinstance(error, ItemsRefusedError):
        named = tuple(item for item in items if item.key in error.items)
        others = tuple(item for item in items if item.key not in error.items)
        if named and others:
            return Division(EditLedger(action.ref, named), (replace(action, upserts=others),))
        return Division(action)
    if len(items) < 2:  # noqa: PLR2004 — two halves
        return Division(action)
    middle = len(items) // 2
    first = replace(action, upserts=tuple(items[:middle]))
    return Division(None, (first, EditLedger(action.ref, tuple(items[middle:]), add_finalizer=action.add_finalizer)))


def concerned(failures: Sequence[Failure]) -> frozenset[ObjectKey]:
    """Return the claims that the failed writes affect."""
    return frozenset(key for action, _ in failures for key in _claims_of(action))


def _claims_of(action: Action) -> tuple[ObjectKey, ...]:
    match action:
        case EditLedger(upserts=items, removals=removals):
            return (*removals, *(item.key for item in items))
        case SetFinalizers(resource=resource, key=key) if resource is RECORD_SETS:
            return (key,)
        case _:
            return ()


def _refusals(unit: ObjectKey, failures: Sequence[Failure]) -> Refusals | None:
    """Return status messages for the blocked Zone and RecordSets. None unless every failure is a ledger refusal."""
    whole = ""
    claims: dict[ObjectKey, str] = {}
    for action, error in failures:
        message = _message(unit, error)
        match action:
            case CreateUnit() if message:
                whole = message
            case EditLedger(upserts=items) if message:
                claims.update({item.key: _of_item(item.key, error) + message for item in items})
            case DeleteLedger() if message:
                pass  # no claim waits for it
            case _:
                return None
    return Refusals(whole, claims)


def _of_item(key: ObjectKey, error: DnsapiError) -> str:
    """Return which fields of an item the API server refuses, if it named them."""
    fields = error.items.get(key) if isinstance(error, ItemsRefusedError) else None
    return f"The API server does not store {fields} of this record set. " if fields else ""


def _message(unit: ObjectKey, error: DnsapiError) -> str:
    """Return the message for a refusal, "" for any other error."""
    if not isinstance(error, KubernetesError) or not is_refusal(error):
        return ""
    if isinstance(error, TooLargeError):
        return f"The ledger of Zone {unit} would be too large for the API server. DNS stays as it is; core tries again."
    return (
        f"The API server refuses to store the ledger of Zone {unit} ({error.reason}). DNS stays as it is; core tries "
        "again, and its log has the details."
    )
