"""When a deleted record of a protected Zone is due. The judge works that out itself, and ignores `deletionDueAt`."""

from math import inf

from tests.simulation.judge.objects import Claim, Objects

LATEST_WRITE = 15
"""Seconds after which a write of a frozen core can still arrive."""
ROUNDING = 1
"""The API server's times have whole seconds."""


def delays(claim: Claim, objects: Objects, until: float) -> list[float | None]:
    """Return the Zone's delays that core may have believed between a claim's deletion and this time."""
    return objects.believable([each for each in objects.delays if each[0] <= until], claim.deleted_at)


def is_protected(claim: Claim, objects: Objects) -> bool:
    """Return True for a claim that was deleted under protection. A later change of the Zone does not count."""
    if not objects.was_protected or not claim.deleting or claim.is_challenge:
        return False
    return None not in delays(claim, objects, claim.waits_since)


def due_at(claim: Claim, objects: Objects) -> float:
    """Return the earliest time at which a claim's record may go."""
    if claim.may_be_immediate or not is_protected(claim, objects):
        return claim.deleted_at
    first = claim.deleted_at + min(delays(claim, objects, claim.waits_since))
    again = claim.unblocked_at + min(each or 0 for each in delays(claim, objects, inf))
    return min(claim.wait_ended_at, max(first, again) - ROUNDING)


def came_back_in_time(old: Claim, new: Claim, objects: Objects, sent_at: float) -> bool:
    """Return True if core must have seen the new claim before the old one was due.

    A restart is no excuse. Nor is a watch that is behind, if the claim came back to the same namespace.
    """
    decided_at = max(due_at(old, objects), min(old.requested_at, sent_at) - LATEST_WRITE)
    seen_at = new.real_since + ROUNDING
    for start, end in objects.network.stalls["core"] if new.namespace != old.namespace else ():
        seen_at = max(seen_at, end + ROUNDING) if start <= seen_at else seen_at
    return seen_at < decided_at or objects.noticed(new.real_since, sent_at)
