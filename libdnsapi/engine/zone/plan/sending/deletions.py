"""The guard against mass deletion.

It counts the wanted deletions together with those of the last ten minutes. If the total exceeds both limits, all wanted
deletions are held until the Zone's owner confirms exactly these with a one-time token. While any deletion is held, each
further one is held too. Neither time nor a smaller number ends a hold. `protection.py` and
`zone_namespace.py` add more causes.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from hashlib import sha256

from libdnsapi.engine.budget.pacing_limits import HOLD_NOTICE_DELAY
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.state import DeletionGuard, Removals
from libdnsapi.engine.zone.plan.sending.unanswered_deletions import maybe_deleted
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.ledger.zone_size import short_hash

TOKEN_LENGTH = 12
REMINDER = timedelta(minutes=45)
"""The time after which the Event is repeated. The API server deletes Events after an hour."""
_NOTHING_HELD = DeletionGuard().model_dump(
    include={"held_since", "held", "deleted", "token", "token_since", "told_token", "told_at", "within_limits"}
)


@dataclass(frozen=True, slots=True, kw_only=True)
class GuardCase:
    """The input of the deletion guard.

    `confirmation` is the value of the annotation. `exempt` is True if the whole zone is being deleted. `leaving` are
    short hashes of the items that are being deleted. Their hold or confirmation lasts until the deletion is complete,
    because it may be pending, queued or without an answer. `doomed` are the items of namespaces that are being deleted.
    They count at once, although Kubernetes deletes their RecordSets one by one. `restored` are the items whose
    deletion only a backup asks for. They are always held.
    """

    now: datetime
    uid: str
    managed: int
    confirmation: str
    exempt: bool
    leaving: frozenset[str]
    doomed: frozenset[str]
    restored: frozenset[str]
    protected: bool = False
    """True in a protected Zone. `urgent` is set only there."""
    waiting: frozenset[str] = frozenset()
    """The items whose deletion will be planned later. They count and are held at once."""
    endangered: bool = False
    """True if the Zone's protection, or the end of its namespace, starts a hold within the guard's limits."""
    urgent: frozenset[str] = frozenset()
    """The items that may still be deleted during a hold that only `endangered` causes."""
    uncounted: frozenset[str] = frozenset()
    """The items that are never held or counted, as if they were confirmed."""
    has_other_active: bool
    """True if another cluster is active in the zone. Each deletion is held then."""


@dataclass(frozen=True, slots=True)
class GuardVerdict:
    """The result of the guard: what may be deleted, what is held, and the next state.

    `token` confirms the held deletions.
    """

    released: tuple[ChangeGroup, ...]
    held: tuple[ChangeGroup, ...]
    guard: DeletionGuard
    token: str = ""


def judge(
    removals: Sequence[ChangeGroup], guard: DeletionGuard, case: GuardCase, settings: ZoneUnitSettings
) -> GuardVerdict:
    """Decide which deletions may be sent now, and which need a confirmation."""
    confirmed = case.uncounted.union(guard.confirmed)
    free, wanted = _split_by_items(removals, confirmed)
    # A confirmation ends with its deletion. Otherwise it would cover a record that comes back and is deleted again.
    still_confirmed = confirmed & (_all_hashes(free) | case.leaving)
    guard = guard.model_copy(update={"confirmed": tuple(sorted(still_confirmed))})
    recent = _in_window(guard, case, settings)
    if removals:  # old counts alone are no reason to write
        guard = recent

    planned = _all_hashes(wanted)
    asked = planned | (case.waiting - confirmed)
    held_items = _still_held(guard, asked, case)
    # Announced deletions count now. Otherwise the first records would be gone before the hold begins.
    coming = len((case.doomed | case.waiting) - confirmed - planned)
    unanswered = maybe_deleted(recent, removals)
    count = _deletions(wanted) + coming + unanswered
    within_limits = _is_within_limits(count, asked, held_items, recent, case, settings)
    if within_limits and not _is_held_by_protection(held_items, case):
        return GuardVerdict((*free, *wanted), (), guard.model_copy(update=_NOTHING_HELD))

    is_new_hold = guard.held_since is None or not held_items
    if is_new_hold:
        deleted = unanswered + sum(entry.count for entry in recent.removals)
        guard = guard.model_copy(update={**_NOTHING_HELD, "held_since": case.now, "deleted": deleted})
    # Urgent deletions pass the hold of a protected Zone, but never the limits that apply to every Zone.
    passing = case.urgent if within_limits else frozenset()
    guard = guard.model_copy(update={"within_limits": within_limits})
    guard = _holding(guard, (held_items | asked) - passing, case)
    if _is_hold_confirmed(guard, case):
        return GuardVerdict((*free, *wanted), (), _confirmed(guard))

    urgent, held = _split_by_items(wanted, passing)
    return GuardVerdict((*free, *urgent), tuple(held), guard, guard.token)


def _split_by_items(
    removals: Iterable[ChangeGroup], hashes: frozenset[str]
) -> tuple[list[ChangeGroup], list[ChangeGroup]]:
    """Return the deletions whose items are all among `hashes`, and then the others."""
    covered = []
    others = []
    for group in removals:
        if _hashes(group) <= hashes:
            covered.append(group)
        else:
            others.append(group)
    return covered, others


def _is_within_limits(
    count: int, asked: set[str], held_items: set[str], guard: DeletionGuard, case: GuardCase, settings: ZoneUnitSettings
) -> bool:
    """Return True if the rules for every Zone allow `count` more deletions. `asked` are the unconfirmed items."""
    if not case.restored.isdisjoint(asked):
        return False  # only a backup asks for this deletion, and the record may have been retained since
    if case.has_other_active and asked:
        return False  # that cluster has taken over the records that were equal, without a trace at the provider
    if case.exempt:
        return True
    if held_items and not guard.within_limits:
        return False  # otherwise the rest of an accident would be deleted once the counts have expired
    if not asked:
        return True
    return not _too_many(count, guard, case, settings)


def _is_held_by_protection(held_items: set[str], case: GuardCase) -> bool:
    """Return True if deletions are held although they are within the limits."""
    if case.exempt:
        return False
    if held_items - case.urgent:
        return True  # a hold lasts while any of its records is left, even if the protection is removed
    return case.endangered


def _is_hold_confirmed(guard: DeletionGuard, case: GuardCase) -> bool:
    """Return True if the owner's annotation confirms exactly the deletions that are held now."""
    if case.confirmation != guard.token:
        return False
    return guard.token != guard.used_token  # the annotation stays on the Zone, and must not confirm a later hold


def _holding(guard: DeletionGuard, items: Iterable[str], case: GuardCase) -> DeletionGuard:
    """Return the deletion guard with these items held. A different set of items gets a new confirmation token."""
    held = tuple(sorted(items))
    token = guard.token if held == guard.held else _next_token(guard, held, case)
    guard = guard.model_copy(update={"held": held})
    return guard if token == guard.token else guard.model_copy(update={"token": token, "token_since": case.now})


def _confirmed(guard: DeletionGuard) -> DeletionGuard:
    names = tuple(sorted({*guard.held, *guard.confirmed}))
    return guard.model_copy(update={**_NOTHING_HELD, "confirmed": names, "used_token": guard.token, "sizes": ()})


def _still_held(guard: DeletionGuard, wanted: set[str], case: GuardCase) -> set[str]:
    """Return the previously held deletions that are still outstanding."""
    if guard.held_since is None:
        return set()
    if not guard.held:  # Older format: a hold of 0.2.0 names no items.
        return wanted or (set(case.leaving) - set(guard.confirmed))

    outstanding = (wanted | case.leaving) - case.uncounted
    held = set(guard.held) & outstanding
    if case.protected or case.waiting:
        return held | wanted  # a waiting item can move to another key, which must not end the hold
    return held


def due_at(guard: DeletionGuard, now: datetime) -> datetime:
    """Return when to tell the owner about held deletions, for the first time or again.

    While the set still grows, each addition changes the token. The Event waits until the token stays the same.
    """
    if guard.told_token != guard.token:
        return (guard.token_since or now) + HOLD_NOTICE_DELAY
    return now if guard.told_at is None else guard.told_at + REMINDER


def unconfirmed(groups: Iterable[ChangeGroup], guard: DeletionGuard) -> int:
    """Return how many of these deletions count toward the limit. Confirmed deletions do not count."""
    confirmed = frozenset(guard.confirmed)
    parts = (group.guarded_part for group in groups)
    return sum(len(group.gone) for group in parts if not _hashes(group) <= confirmed)


def counted(guard: DeletionGuard, now: datetime, count: int, managed: int) -> DeletionGuard:
    """Return the deletion guard with `count` more sent deletions. It keeps one entry per minute.

    `managed` is the number of managed record sets. It is stored when a new window begins.
    """
    if not count:
        return guard
    if not guard.removals:
        guard = guard.model_copy(update={"managed": managed})
    at = now.replace(microsecond=0)
    entries = list(guard.removals)
    if entries and entries[-1].at.replace(second=0) == at.replace(second=0):
        count += entries.pop().count
    return guard.model_copy(update={"removals": (*entries, Removals(at=at, count=count))})


def _in_window(guard: DeletionGuard, case: GuardCase, settings: ZoneUnitSettings) -> DeletionGuard:
    recent = tuple(entry for entry in guard.removals if case.now - entry.at < settings.deletion_window)
    unanswered = tuple(entry for entry in guard.unanswered if case.now - entry.at < settings.deletion_window)
    managed = guard.managed if recent else 0
    return guard.model_copy(update={"removals": recent, "unanswered": unanswered, "managed": managed})


def _too_many(wanted: int, guard: DeletionGuard, case: GuardCase, settings: ZoneUnitSettings) -> bool:
    if not settings.max_delete_count or not settings.max_delete_percent:
        return False  # 0 in either limit turns the guard off
    # Recent deletions count too, or an accident that arrives in small batches would pass.
    total = wanted + sum(entry.count for entry in guard.removals)
    # The total covers the whole window, so it is compared with the zone's size when the window began.
    managed = guard.managed or case.managed
    return total > settings.max_delete_count and total * 100 > settings.max_delete_percent * managed


def _deletions(groups: Sequence[ChangeGroup]) -> int:
    return sum(len(group.gone) for group in groups)


def _hashes(group: ChangeGroup) -> frozenset[str]:
    return frozenset(short_hash(affected.key) for affected in group.affected)


def _all_hashes(groups: Sequence[ChangeGroup]) -> set[str]:
    return {name for group in groups for name in _hashes(group)}


def _next_token(guard: DeletionGuard, held: Sequence[str], case: GuardCase) -> str:
    """Return a new confirmation token. It depends on the last token, so an outdated one never becomes valid again."""
    last = [guard.token] if guard.held else []  # Older format: a hold of 0.2.0 has no items, and keeps its token.
    parts = (case.uid, guard.held_since, list(held), *last)
    return sha256(repr(parts).encode()).hexdigest()[:TOKEN_LENGTH]
