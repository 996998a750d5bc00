"""The promises about the records that wait in a protected Zone."""

from collections.abc import Iterator
from math import inf

from libdnsapi.engine.adapter import Guard
from tests.simulation.judge import outages
from tests.simulation.judge.delays import delays, due_at, is_protected
from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.objects import COMPARISON, Claim, Objects
from tests.simulation.judge.ownership import Ownership, content
from tests.simulation.judge.writes import Finding, KeyWrite
from tests.simulation.world.records import at

PROMISE = "A deletion can be taken back"
PROMPTLY = 200
"""Seconds in which a record that is due is deleted, and the deletion has propagated."""
LONGEST_LAG = 600


def findings(part: KeyWrite) -> Iterator[Finding]:
    if part.objects.was_protected and part.owners and part.removed:
        yield from _is_due(part)
        yield from _spares_replacements(part)
        yield from _is_needed(part)


def _is_due(part: KeyWrite) -> Iterator[Finding]:
    objects, sent_at = part.objects, part.write.sent_at
    asking = [each for each in part.owners if each.may_be_deleted]
    if not asking or not part.deletes or part.is_replaced or part._withdraws() or _has_new_member(asking[0], part):
        return
    if sent_at < (due := min(due_at(each, objects) for each in asking)):
        yield PROMISE, f"{part.key} was deleted, but is not due before {due:.0f} s"
    closed = min(outages.closed_until(each, objects, sent_at) for each in asking)
    if min(sent_at, *(each.requested_at for each in asking)) < closed:
        yield PROMISE, f"{part.key} was deleted, but an unreachable webhook keeps it until {closed:.0f} s"
    is_ending = objects.is_protected(sent_at) and objects.noticed(objects.zone_deleted_at, sent_at)
    if is_ending and part.is_unconfirmed_deletion and not any(each.may_pass_the_hold for each in asking):
        yield PROMISE, f"{part.key} went with its Zone without a confirmation"


def _has_new_member(old: Claim, part: KeyWrite) -> bool:
    """A member goes early for its new name, or for a refused member. Any other member answers beside it."""
    claims = (*part.objects.claims.values(), *part.objects.former)
    group = [claim for claim in claims if (claim.namespace, claim.key.group) == (old.namespace, old.key.group)]
    for new in (claim for claim in group if old.key.member and claim.key != old.key and claim.placed_at < inf):
        joins = new.key in part.write.creates or (old.deleted_at <= new.placed_at and not new.inherits)
        is_renaming = joins and not set(old.contents).isdisjoint(new.contents)
        if is_renaming or (new.refused_until >= old.deleted_at and not _replaces_another(new, old, group)):
            return True
    return False


def _replaces_another(new: Claim, old: Claim, group: list[Claim]) -> bool:
    """Return True if another waiting member has the settings of the refused one, and so is the one in its way."""
    waiting = (claim for claim in group if claim.waits_since < new.real_since and claim.gone_at == inf)
    settings = new.wanted.ttl, new.wanted.routing
    alike = [claim for claim in (old, *waiting) if (claim.wanted.ttl, claim.wanted.routing) == settings]
    return bool(alike) and old not in alike and all(len(set(claim.contents)) == 1 for claim in (new, old, *alike))


def _spares_replacements(part: KeyWrite) -> Iterator[Finding]:
    """From the deletion until a successor is live, nothing is drift: only what we have published is ours."""
    ownership, guard = part.ownership, part.provider.dialect.traits.guard
    if not all(_has_only_old_content(each, part) for each in part.owners):
        return
    known = ownership.own_contents[part.key] | ownership.unanswered[part.key]
    values = frozenset().union(*known)
    theirs = [each for each in part.removed if each.id not in ownership.ours and not content([each]) <= values]
    shown = ownership.shown_at(part.write.sent_at)
    is_unseen = guard is not Guard.CONTENT and part._was_just_read() and all(shown.get(x.id) != x for x in theirs)
    if not theirs or Excuse.WRITTEN_AFTER_READ.covers(is_unseen):
        return
    if not Excuse.MIXED_VALUES.covers(_looks_unapplied(part)):
        yield "Strangers are safe", f"what had replaced a waiting record was changed or deleted: {theirs}"


def _looks_unapplied(part: KeyWrite) -> bool:
    """Return True if a stranger put a replaced value back within a second, before we could confirm our write."""
    history = part.ownership.history[part.key]
    if not part.provider.dialect.traits.best_effort or len(history) < 3:
        return False
    (_, replaced), (written_at, written), (touched_at, present) = history[-3:]
    was_ours = written in part.ownership.own_contents[part.key] | part.ownership.unanswered[part.key]
    return was_ours and present <= replaced and touched_at - written_at < 1


def _has_only_old_content(claim: Claim, part: KeyWrite) -> bool:
    if claim.waits_since < inf:
        return part.objects.noticed(claim.waits_since, part.write.sent_at) or (part.deletes and not part._withdraws())
    has_written = any(time > claim.placed_at for time in part.ownership.written_at[claim.key])
    is_new = claim.inherits and not (claim.was_programmed or claim.overwrites or has_written)
    return is_new and part.objects.network.worked(claim.placed_at, part.write.sent_at)


def _is_needed(part: KeyWrite) -> Iterator[Finding]:
    """Equal content costs no write. At the bridge, the judge sees no TTLs and cannot tell."""
    write = part.write
    contents = {content(at(each, part.key)) for each in (write.before, write.after, part.ownership.shown)}
    is_takeover = part.writers and all(each.inherits and not each.was_programmed for each in part.writers)
    is_calm = is_takeover and part.objects.network.worked(part.writers[0].placed_at, write.sent_at)
    if len(contents) == 1 and is_calm and part.provider.chart != "bridge":
        yield PROMISE, f"{part.writers[0]} wrote the content that {part.key} already had"


def restart_delays(new: Claim, objects: Objects, ownership: Ownership) -> None:
    """A successor is deleted. If it was never live, the records that it held up wait again."""
    for old in objects.released:
        since = max(new.real_since, old.deleted_at)
        is_successor = old.namespace == new.namespace and (old.key == new.key or ownership.excludes(old.key, new.key))
        if is_successor and not new.was_programmed and objects.noticed(since, objects.now):
            is_admitted = all((*objects.admissions(new, since), *objects.permits(new, since)))
            old.unblocked_at = objects.now if is_admitted else old.unblocked_at


def note_obstacles(objects: Objects, ownership: Ownership) -> None:
    """Call this before the objects change, so that each claim knows until when it had a reason to wait."""
    is_stopped = objects.is_stopped or not objects.zone
    is_holding = "heldDeletions" in objects.zone.get("status", {})
    for old in objects.released:
        if is_holding and not old.is_surely_disposable:
            old.stopped_until = objects.now
        if is_stopped or old.kept_since < inf or (objects.zone_deleted_at < inf and old.wait_ended_at == inf):
            old.stopped_until = objects.now
        if any(_may_hold_up(old, new, ownership) for new in objects.at(old.key.name)):
            old.blocked_until = objects.now


def _may_hold_up(old: Claim, new: Claim, ownership: Ownership) -> bool:
    competes = new.key.group == old.key.group or ownership.excludes(new.key, old.key)
    # Another namespace's RecordSet that waits for a person extends no delay.
    is_let_in = new.namespace == old.namespace or (new.placed_at < inf and not new.waits_for_other_names)
    is_live = new.condition("Programmed")["status"] == new.condition("Accepted")["status"] == "True"
    return competes and is_let_in and new.released_at == inf and not is_live


def overdue(objects: Objects, ownership: Ownership) -> Iterator[Finding]:
    """What is due goes, unless it is held."""
    note_obstacles(objects, ownership)
    for old in (claim for claim in objects.released if claim.released_at + PROMPTLY < objects.now):
        delay = max(each or 0 for each in delays(old, objects, inf))
        is_immediate = old.immediate == {True} and old.blocked_until == -inf
        due = max(old.released_at, old.blocked_until) + (0 if is_immediate else delay)
        if not is_immediate and delay:
            due = max(due, outages.excused_until(objects, delay))
            if objects.now > due + PROMPTLY:  # the search is expensive in a large group
                due = max(due, _find_last_in_the_way(old, objects, ownership) + delay)
        since = max(due, old.stopped_until, old.waits_again_until, _may_lag_until(old, ownership)) + PROMPTLY
        if objects.now > since and objects.network.worked(objects.now - COMPARISON - delay, objects.now):
            yield "It ends", f"the record of {old} has been due since {due:.0f} s, and still waits"


def _find_last_in_the_way(old: Claim, objects: Objects, ownership: Ownership) -> float:
    """Return when the last record was deleted that goes to another namespace together with this one."""

    def excludes(one: Claim, other: Claim) -> bool:
        return one.key.group == other.key.group or ownership.excludes(one.key, other.key)

    last = -inf
    for new in objects.at(old.key.name):
        if new.namespace != old.namespace and not new.deleting and excludes(new, old):
            in_the_way = (other for other in objects.released if excludes(new, other) or new.shares_clients_with(other))
            last = max(last, *(other.released_at for other in in_the_way))
    return last


def _may_lag_until(claim: Claim, ownership: Ownership) -> float:
    """A write that a stranger has undone looks like one that reads do not show yet. Every change waits for that."""
    last = max(ownership.written_at[claim.key], default=-inf)
    batch = (key for key, times in ownership.written_at.items() if key.name == claim.key.name and last in times)
    return last + LONGEST_LAG if any(ownership.touched_at.get(key, -inf) >= last for key in batch) else -inf


def must_be_released(claim: Claim, objects: Objects) -> bool:
    """Return True for a deleted RecordSet that nothing may hold: its record waits without it."""
    return bool(objects.zone) and claim.deletion_policy == "Delete" and is_protected(claim, objects)
