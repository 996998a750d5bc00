"""Where "No gap" for another namespace gives way to a promise of a higher rank: one owner, then an explicit order."""

from math import inf
from typing import TYPE_CHECKING

from tests.simulation.judge.delays import ROUNDING, delays, due_at, is_protected
from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.refusals import REFUSALS
from tests.simulation.world.records import Key, at

if TYPE_CHECKING:
    from tests.simulation.judge.objects import Claim
    from tests.simulation.judge.writes import KeyWrite


def is_outranked(part: KeyWrite, old: Claim, new: Claim) -> bool:
    """Return True if the record of `old` need not stay for `new`, which is in another namespace."""
    objects = part.objects
    claims = (*objects.claims.values(), *objects.former)
    others = [claim for claim in claims if claim not in (old, new) and claim.placed_at < inf]
    successors = [claim for claim in others if claim.gone_at == inf and _excludes(part, claim, old)]
    rivals = [claim for claim in others if _keeps_out(part, claim, new)]
    is_replaced = any(claim.namespace == old.namespace and claim.key in part.write.creates for claim in successors)
    return (
        Excuse.OWN_SUCCESSOR_FIRST.covers(is_replaced)
        or Excuse.NAME_STILL_TAKEN.covers(any(_has_name_until(rival) > due_at(old, objects) for rival in rivals))
        or Excuse.ANOTHER_SUCCESSOR_WON.covers(any(_comes_first(claim, old, new) for claim in successors))
        or Excuse.ORDER_BEFORE_GAP.covers(_must_go(part, old) and _is_blocked(part, new, rivals))
        or Excuse.SUCCESSOR_NEEDS_A_PERSON.covers(_needs_a_person(part, new))
        or Excuse.ANOTHER_SUCCESSOR_WON.covers(_must_go(part, old) and _has_older_rival(part, old, new))
    )


def has_lost_name(part: KeyWrite, old: Claim, new: Claim) -> bool:
    """Return True if a record must go at once, and another namespace had its name before its own asked again."""
    owners = (claim for claim in part.objects.at(new.key.name) if claim.placed_at < new.real_since)
    rivals = (claim for claim in owners if claim.namespace != new.namespace and not claim.deleting)
    is_kept_out = new.placed_at == inf and any(_excludes(part, rival, new) for rival in rivals)
    return Excuse.ORDER_BEFORE_GAP.covers(is_kept_out and _must_go(part, old))


def _has_older_rival(part: KeyWrite, old: Claim, new: Claim) -> bool:
    """Return True if the name is promised to an older claim that excludes this one, and still waits for a delay."""
    claims = part.objects.at(old.key.name)
    delayed = [claim for claim in claims if claim is not old and _may_be_delayed(part, claim)]
    older = (claim for claim in claims if claim is not new and claim.real_since < new.real_since + ROUNDING)
    rivals = (claim for claim in older if not claim.deleting and _keeps_out(part, claim, new))
    return any(_keeps_out(part, record, rival) for rival in rivals for record in delayed)


def _excludes(part: KeyWrite, one: Claim, other: Claim) -> bool:
    return one.key.group == other.key.group or part.provider.excludes(one.key, other.key)


def _keeps_out(part: KeyWrite, rival: Claim, new: Claim) -> bool:
    return _excludes(part, rival, new) or (rival.shares_clients_with(new) and rival.namespace != new.namespace)


def _has_name_until(claim: Claim) -> float:
    """A deleted claim whose policy is not Delete, or whose record is kept, has its name as long as it exists."""
    return claim.deleted_at if claim.deletion_policy == "Delete" and claim.kept_since == inf else claim.gone_at


def _comes_first(successor: Claim, old: Claim, new: Claim) -> bool:
    """A record goes to one namespace: that of the oldest RecordSet that can enter."""
    is_third = successor.namespace not in {old.namespace, new.namespace}
    return is_third and not successor.deleting and successor.real_since < new.real_since + ROUNDING


def _must_go(part: KeyWrite, old: Claim) -> bool:
    return old.may_be_immediate or not is_protected(old, part.objects) or old.wait_ended_at <= part.write.sent_at


def _needs_a_person(part: KeyWrite, new: Claim) -> bool:
    is_refused = new.condition("Programmed")["reason"] in {"ProviderConflict", *REFUSALS}
    lacks_delegation = new.key.type == "DS" and not at(part.write.after, Key(new.key.name, "NS"))
    return is_refused or lacks_delegation


def _is_blocked(part: KeyWrite, new: Claim, rivals: list[Claim]) -> bool:
    """Return True if another waiting record keeps a claim out, or has its key."""
    waiting = (rival for rival in rivals if rival.gone_at == inf and rival.namespace != new.namespace)
    lacks_key = new.placed_at == inf and any(str(earlier) == str(new) for earlier in part.objects.released)
    return lacks_key or any(_may_be_delayed(part, rival) for rival in waiting)


def _may_be_delayed(part: KeyWrite, claim: Claim) -> bool:
    return False in claim.immediate and any(delays(claim, part.objects, claim.waits_since))
