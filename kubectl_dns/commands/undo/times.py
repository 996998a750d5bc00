"""When people asked for a change. A pause, a hold or a refusal can delay its write for any time."""

from datetime import datetime, timedelta

from kubectl_dns.objects.fitting import UNKNOWN_TIME
from kubectl_dns.objects.managed_fields import find_spec_write
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.history.writes import Write
from libdnsapi.api.conditions import Condition, ConditionType, find_condition
from libdnsapi.api.status.states import CONDITIONS, State, summarise

_FIRST_STATUS = timedelta(seconds=5)


def is_before(time: datetime | None, moment: datetime) -> bool:
    """Return True if a time is known and earlier. Kubernetes stores whole seconds."""
    return time is not None and time < moment.replace(microsecond=0)


def find_edit_time(claim: RecordSet) -> datetime | None:
    """Return when a RecordSet's spec was last set, or None. Edits by the sources leave no managedFields to tell."""
    if claim.metadata.generation == 1:
        return claim.metadata.creation_timestamp
    return find_spec_write(claim.document)


def find_request_time(claim: RecordSet) -> datetime | None:
    """Return the later of two times: when a RecordSet's spec was last set, and when it was accepted."""
    edited = find_edit_time(claim)
    accepted = find_condition(claim.status.conditions, ConditionType.ACCEPTED)
    if edited is None or accepted is None or not accepted.is_true:
        return edited
    return max(edited, accepted.last_transition_time)


def find_pending_since(claim: RecordSet) -> datetime | None:
    """Return since when a RecordSet's status says that it is not live."""
    unmet = [condition for condition in _list_dated_conditions(claim) if not condition.is_true]
    return min((condition.last_transition_time for condition in unmet), default=None)


def find_live_since(claim: RecordSet) -> datetime | None:
    """Return since when a RecordSet's status says that it is live."""
    if summarise(claim.document).state is not State.LIVE:
        return None
    return max((condition.last_transition_time for condition in _list_dated_conditions(claim)), default=None)


def _list_dated_conditions(claim: RecordSet) -> list[Condition]:
    """Return the conditions that decide the state. Those of a record without a RecordSet have no time."""
    deciding = [condition for condition in claim.status.conditions if condition.type in CONDITIONS["RecordSet"]]
    return [condition for condition in deciding if condition.last_transition_time != UNKNOWN_TIME]


def was_never_live(claim: RecordSet) -> bool:
    """Return True if a RecordSet has waited ever since it was accepted."""
    accepted = find_condition(claim.status.conditions, ConditionType.ACCEPTED)
    if accepted is None:
        return True
    start = accepted.last_transition_time if accepted.is_true else claim.metadata.creation_timestamp
    pending_since = find_pending_since(claim)
    if start is None or pending_since is None:
        return False
    return pending_since - start <= _FIRST_STATUS


def count_edits_after(write: Write, claim: RecordSet) -> int | None:
    """Return how often a RecordSet was edited after a write, or None if the write was for another object."""
    created = claim.metadata.creation_timestamp
    is_created_later = created is not None and created > write.time + _FIRST_STATUS
    if claim.key != write.record_set.key or is_created_later:
        return None
    return claim.metadata.generation - (write.record_set.generation or 0)


def find_write_request_time(write: Write, holder: RecordSet | None) -> datetime | None:
    """Return when a write was asked for, if that is known. `holder` has its record today."""
    if write.new is None:
        return write.record_set.deleted_at
    may_follow_child = holder.child_key is not None if holder else write.key.type in {"NS", "DS"}
    if may_follow_child:
        return None  # it can change with its child Zone

    if holder and count_edits_after(write, holder) == 0:
        asked = find_request_time(holder)
        if asked and asked <= write.time:
            return max(asked, write.old_record_set.deleted_at or asked)
    return write.record_set.pending_since if write.record_set.generation == 1 else None
