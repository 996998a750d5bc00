"""When people asked for a change. A pause, a hold or a refusal can delay its write for any time."""

from datetime import datetime, timedelta

from kubectl_dns.client.cluster import conditions
from kubectl_dns.objects import claims
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.history.writes import Write, key_of
from libdnsapi.api.condition_types import ConditionStatus, ConditionType
from libdnsapi.api.states import CONDITIONS, State, summarise

_FIRST_STATUS = timedelta(seconds=5)


def of(fields: Document, name: str) -> datetime | None:
    """Return the time in a field, if there is one."""
    return datetime.fromisoformat(fields[name]) if fields.get(name) else None


def is_before(time: datetime | None, moment: datetime) -> bool:
    """Return True if a time is known and earlier. Kubernetes stores whole seconds."""
    return time is not None and time < moment.replace(microsecond=0)


def edited(claim: Document) -> datetime | None:
    """Return when a RecordSet's spec was last set, or None. Edits by the sources leave no managedFields to tell."""
    metadata = claim["metadata"]
    if metadata.get("generation") == 1:
        return of(metadata, "creationTimestamp")
    own = (of(one, "time") for one in metadata.get("managedFields") or () if "f:spec" in one.get("fieldsV1", ()))
    return max(filter(None, own), default=None)


def asked(claim: Document) -> datetime | None:
    """Return the later of two times: when a RecordSet's spec was last set, and when it was accepted."""
    time, accepted = edited(claim), conditions(claim).get(ConditionType.ACCEPTED, {})
    return time and max(time, (claims.accepted(claim) and of(accepted, "lastTransitionTime")) or time)


def pending(claim: Document) -> datetime | None:
    """Return since when a RecordSet's status says that it is not live."""
    said = (one for type_, one in conditions(claim).items() if type_ in CONDITIONS["RecordSet"])
    found = (of(one, "lastTransitionTime") for one in said if one["status"] != ConditionStatus.TRUE)
    return min(filter(None, found), default=None)


def live(claim: Document) -> datetime | None:
    """Return since when a RecordSet's status says that it is live."""
    said = (
        of(one, "lastTransitionTime") for type_, one in conditions(claim).items() if type_ in CONDITIONS["RecordSet"]
    )
    return max(filter(None, said), default=None) if summarise(claim).state is State.LIVE else None


def was_never_live(claim: Document) -> bool:
    """Return True if a RecordSet has waited ever since it was accepted."""
    since, accepted = pending(claim), conditions(claim).get(ConditionType.ACCEPTED, {})
    start = of(accepted, "lastTransitionTime") if claims.accepted(claim) else of(claim["metadata"], "creationTimestamp")
    return not accepted or bool(since and start and since - start <= _FIRST_STATUS)


def edits_after(write: Write, claim: Document) -> int | None:
    """Return how often a RecordSet was edited after a write, or None if the write was for another object."""
    created = of(claim["metadata"], "creationTimestamp")
    if claims.key_of(claim) != key_of(write.record_set) or (created and created > write.time + _FIRST_STATUS):
        return None
    return int(claim["metadata"].get("generation", 0) - write.record_set.get("generation", 0))


def of_write(write: Write, holder: Document | None) -> datetime | None:
    """Return when a write was asked for, if that is known. `holder` has its record today."""
    if write.new is None:
        return of(write.record_set, "deletedAt")
    if claims.child_of(holder["spec"], "") if holder else write.key[1] in {"NS", "DS"}:
        return None  # it can change with its child Zone
    time = asked(holder) if holder and edits_after(write, holder) == 0 else None
    if time and time <= write.time:
        return max(time, of(write.old_record_set, "deletedAt") or time)
    return of(write.record_set, "pendingSince") if write.record_set.get("generation") == 1 else None
