"""Finds the wrong record sets in a refused batch, so that the rest can be sent again.

If the provider does not name them, the batch is split into halves.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace

from libdnsapi.api.reasons import Reason
from libdnsapi.dns.record_set_key import RecordSetKey
from libdnsapi.engine.adapter import Dialect
from libdnsapi.engine.errors import Cause, Failure, Refusal, ServiceError
from libdnsapi.engine.failures import consequence_of, failure_message
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.descriptions import refused
from libdnsapi.engine.zone.plan.sending.batches import targets_of

MESSAGE_LIMIT = 512
Batch = Sequence[ChangeGroup]
Slot = tuple[str, tuple[RecordSetKey, ...]]
"""Identifies one part of a batch by its name and record types."""


@dataclass(frozen=True, slots=True)
class RefusedChange:
    """The refused changes of one name, with the provider's reason. `culprits` are the record sets it names, if any."""

    group: ChangeGroup
    cause: Cause
    reason: Reason
    message: str
    culprits: frozenset[RecordSetKey] = frozenset()
    over_quota: bool = field(default=False, kw_only=True)


@dataclass(frozen=True, slots=True)
class Isolation:
    """What to do with a refused batch: remove `offences`, then send `batches`."""

    offences: tuple[RefusedChange, ...]
    batches: tuple[tuple[ChangeGroup, ...], ...]


def isolate(batch: Batch, refusals: Sequence[Refusal], dialect: Dialect) -> Isolation:
    """Separate the changes that the provider's errors name from the rest of a batch. If they name none, halve it.

    Independent record sets of one name are separate parts, so a wrong record does not delay the others at its name.
    """
    parts = _parts(batch)
    at_name: dict[str, list[ChangeGroup]] = {}
    for part in parts:
        at_name.setdefault(part.name, []).append(part)
    about: dict[Slot, list[Refusal]] = {}
    for refusal in refusals:
        there = at_name.get(refusal.name, [])
        for part in _meant(refusal, there):
            about.setdefault(_slot(part), []).append(refusal)
    offences = {
        _slot(part): _offence(part, _distinct(about[_slot(part)]), dialect) for part in parts if _slot(part) in about
    }
    if offences:
        rest = tuple(part for part in parts if _slot(part) not in offences)
        return Isolation(tuple(offences.values()), (rest,) if rest else ())
    if len(parts) == 1:
        return Isolation((_offence(parts[0], refusals, dialect),), ())
    return Isolation((), _halves(parts, dialect))


def leave_out_stale_names(batches: Iterable[Batch], offences: Iterable[RefusedChange]) -> list[tuple[ChangeGroup, ...]]:
    """Return the batches without the new record sets at names that the provider has just shown to be outdated.

    Somebody else has written there, and a new record could take their clients. So such a name is read first.
    """
    stale_names = {offence.group.name for offence in offences if offence.cause is Cause.STALE}
    remaining = []
    for batch in batches:
        parts = tuple(part for part in batch if part.before or part.name not in stale_names)
        if parts:
            remaining.append(parts)
    return remaining


def _meant(refusal: Refusal, there: Batch) -> Batch:
    """Return the changes at one DNS name that the provider's refusal is about.

    Empty if it may be any member of a routing group: splitting the batch finds out.
    """
    of_type = [part for part in there if refusal.type in part.types]
    if named := [part for part in of_type if _named(refusal) in part.set_keys]:
        return named
    candidates = of_type or there
    is_open = len(candidates) > 1 and any(key.set_identifier for part in candidates for key in part.set_keys)
    return () if is_open else candidates


def _named(refusal: Refusal) -> RecordSetKey:
    return RecordSetKey(refusal.type, refusal.set_identifier)


def _distinct(refusals: Iterable[Refusal]) -> list[Refusal]:
    """Return the first refusal about each record set."""
    first: dict[RecordSetKey, Refusal] = {}
    for refusal in refusals:
        first.setdefault(_named(refusal), refusal)
    return list(first.values())


def give_up(batch: Batch, refusals: Sequence[Refusal], dialect: Dialect) -> Isolation:
    """Return what to do with a refused batch when finding the wrong record set would need too many calls.

    All groups wait, except those that a full zone can still accept.
    """
    split = _by_growth(_parts(batch), dialect)
    return Isolation((), split) if split else all_wait(batch, refusals, dialect)


def all_wait(batch: Batch, refusals: Sequence[Refusal], dialect: Dialect) -> Isolation:
    """Return the whole batch as refused, without a proven cause.

    A message about one particular record set is not shown for the others.
    """
    general = next((refusal.message for refusal in refusals if not refusal.name and not refusal.about_one), "")
    message = f"{refused(dialect)} among others{f': {general}' if general else ''}"[:MESSAGE_LIMIT]
    reason = _reason(refusals[:1])
    return Isolation(tuple(RefusedChange(part, Cause.UNPROVEN, reason, message) for part in _parts(batch)), ())


def is_denied(error: ServiceError) -> bool:
    """Return True if the provider denies this request but knows the caller.

    A policy may deny some names, types or actions.
    """
    return error.failure is Failure.ACCESS_DENIED and error.forbidden


def denied(isolation: Isolation, error: ServiceError) -> Isolation:
    """Return `isolation` with its refused changes marked as not permitted by the credentials."""
    reason, message = consequence_of(error).reason, failure_message(error)

    def mark_denied(refused_change: RefusedChange) -> RefusedChange:
        cause = Cause.UNPROVEN if refused_change.cause is Cause.UNPROVEN else Cause.DENIED
        return replace(refused_change, cause=cause, reason=reason, message=message)

    return Isolation(tuple(map(mark_denied, isolation.offences)), isolation.batches)


def over_quota(isolation: Isolation) -> Isolation:
    """Return `isolation` with its refused changes marked as refused by a quota."""
    return Isolation(
        tuple(replace(refused_change, over_quota=True) for refused_change in isolation.offences), isolation.batches
    )


def _offence(part: ChangeGroup, refusals: Sequence[Refusal], dialect: Dialect) -> RefusedChange:
    causes = {refusal.cause for refusal in refusals}
    by_rank = Cause.UNDONE, Cause.STALE, Cause.MALFORMED, Cause.DENIED
    cause = next((cause for cause in by_rank if cause in causes), Cause.OTHER)
    reasons = "; ".join(refusal.message for refusal in refusals) or "it gave no reason"
    new = {record_set.key.set_key for record_set in part.after}
    culprits = frozenset(new.intersection(map(_named, refusals)))
    if cause is Cause.MALFORMED and (len(new) > 1 or part.other_types) and not culprits:
        cause = Cause.OTHER  # only an edit ends that refusal, and one of these record sets needs none
    return RefusedChange(part, cause, _reason(refusals), f"{refused(dialect)}: {reasons}"[:MESSAGE_LIMIT], culprits)


def _reason(refusals: Iterable[Refusal]) -> Reason:
    conflict = any(refusal.conflict for refusal in refusals)
    return Reason.PROVIDER_CONFLICT if conflict else Reason.PROVIDER_INVALID_REQUEST


def _parts(batch: Batch) -> tuple[ChangeGroup, ...]:
    return tuple(part for group in batch for part in group.parts)


def _slot(part: ChangeGroup) -> Slot:
    return part.name, part.set_keys


def _halves(parts: Batch, dialect: Dialect) -> tuple[tuple[ChangeGroup, ...], ...]:
    middle = len(parts) // 2
    return _by_growth(parts, dialect) or (tuple(parts[:middle]), tuple(parts[middle:]))


def _by_growth(parts: Batch, dialect: Dialect) -> tuple[tuple[ChangeGroup, ...], ...]:
    """Split the changes in two: those that a full zone can accept, then those that add records. Empty if all are alike.

    A record set that refers to a new one stays with it.
    """
    growing: dict[Slot, ChangeGroup] = {}
    names: set[str] = set()
    for part in parts:
        if len(part.after) > len(part.before) or not names.isdisjoint(targets_of(part, dialect)):
            growing[_slot(part)] = part
            names.add(part.name)
    if not growing or len(growing) == len(parts):
        return ()
    return tuple(part for part in parts if _slot(part) not in growing), tuple(growing.values())
