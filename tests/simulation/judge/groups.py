"""The promises about routing groups."""

from collections.abc import Container, Iterator
from itertools import combinations
from math import inf

from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.objects import PREPARATION, Claim, Document, Objects
from tests.simulation.judge.ownership import Ownership
from tests.simulation.judge.writes import Finding, KeyWrite
from tests.simulation.world.records import Key, Record, at, beside, misfits


def joins(part: KeyWrite) -> Iterator[Finding]:
    """Our first member joins strangers' members only in a shared zone, or if they came after our read."""
    write, ownership, objects, group = part.write, part.ownership, part.objects, part.key.group
    if not part.key.member or not part.added or not part.writers:
        return
    yield from has_one_namespace(part.writers, ownership, {record.key for record in write.after.values()})
    has_member = any(owners for key, owners in ownership.owners.items() if key.group == group and key.member)
    others = [each for each in beside(write.before, part.key) if each.id in write.after]
    if has_member or ownership.zone.may_be_shared or not others:
        return
    retained = (old for old in objects.former if old.key.group == group and old.may_be_retained)
    if Excuse.GROUP_JUST_RETAINED.covers(not all(objects.noticed(old.gone_at, write.sent_at) for old in retained)):
        return
    was_read = ownership.was_read(part.key.name, write.sent_at - PREPARATION, write.sent_at)
    were_shown = any(each.id in ownership.shown_at(write.sent_at) for each in others)
    if not Excuse.GROUP_BEGUN_AFTER_READ.covers(was_read and not were_shown):
        yield "Strangers are safe", f"{part.writers[0]} joined a stranger's group: {others}"


def has_one_namespace(new: list[Claim], ownership: Ownership, staying: Container[Key] = ()) -> Iterator[Finding]:
    """Find a member of ours in another namespace than the RecordSets that may have written or adopted a new one.

    A write must remove the waiting members, so they count if they are `staying`. An equal record changes hands
    without a write, and the other members follow. `teams.py` checks that they were due.
    """
    namespaces = {each.namespace for each in new}
    for other in beside(ownership.records, new[0].key):
        owners = sorted(ownership.owners[other.key], key=str)
        is_foreign = all(each.namespace not in namespaces and not each.may_be_retained for each in owners)
        is_replaced = other.key not in staying and any(owner.waits_since < inf for owner in owners)
        if other.id in ownership.ours and owners and is_foreign and not is_replaced:
            yield "One owner", f"{new[0]} joined the group of {owners[0]}"


def is_retry(kind: str, document: Document, objects: Objects) -> bool:
    """Return True for a change that may only report another attempt with a missing health check."""
    names = {each.document["spec"]["name"] for each in objects.claims.values() if each.lacks_health_check}
    return document["spec"]["name"] in names if kind == "RecordSet" else bool(names)


def has_obstacle(claim: Claim, objects: Objects, ownership: Ownership) -> bool:
    """Return True if a member has a reason for ProviderConflict."""
    wanted, records = claim.wanted, ownership.records
    if not all(ownership.is_surely_of(each, claim) for each in at(records, claim.key)):
        return True
    others = beside(records, claim.key)
    at_name = (each for each in records.values() if each.key.name == claim.key.name)
    if any(ownership.excludes(each.key, claim.key) for each in at_name):
        return True
    siblings = [each for each in objects.at(claim.key.name) if each.key.group == claim.key.group and _is_live(each)]
    ours = [each for each in records.values() if any(ownership.is_surely_of(each, one) for one in siblings)]
    if others and ownership.zone.shared_at == inf and not any(each.key.group == claim.key.group for each in ours):
        return True
    if any(misfits(wanted, sibling.wanted) for sibling in siblings if sibling.key != claim.key):
        return True  # such as two Secondaries, whether or not the other one is published
    clashes = any(misfits(wanted, each) for each in others)
    return clashes and (
        not _all_fit(siblings, others, ours) or Excuse.MEMBERS_CONFLICT_IN_PAUSE.covers(objects.is_stopped)
    )


def _all_fit(members: list[Claim], present: list[Record], ours: list[Record]) -> bool:
    """Return True if one batch can give all our members their content."""
    after = [*(each.wanted for each in members), *(each for each in present if each not in ours)]
    can_be_written = all(
        each.key.member and not each.lacks_health_check and each.condition("Accepted")["status"] == "True"
        for each in members
    )
    is_free = not {each.key for each in members} & {each.key for each in present if each not in ours}
    return can_be_written and is_free and not any(misfits(*pair) for pair in combinations(after, 2))


def _is_live(claim: Claim) -> bool:
    return claim.placed_at < inf and not claim.deleting
