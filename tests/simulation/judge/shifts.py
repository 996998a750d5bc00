"""The promise about shifts: no member gives up its traffic while another one of its group cannot be written."""

from collections.abc import Iterator
from math import inf

from tests.simulation.judge.objects import Claim, Objects
from tests.simulation.judge.resolver import Service, service_of
from tests.simulation.judge.writes import Finding, KeyWrite

_IN_ORDER = frozenset({"", "Programmed", "ProviderChangePending", "ProviderChangeDeferred", "Reconciling"})


def half_shifts(part: KeyWrite) -> Iterator[Finding]:
    """Find a member that goes, gets other routing or begins as a lone standby, although a sibling must be refused."""
    objects = part.objects
    if not part.key.member or objects.zone_deleted_at < inf:
        return
    if part.removed and {each.routing for each in part.removed} != {each.routing for each in part.added}:
        for old in part.owners:
            for new in _siblings(old, objects):
                if _is_refused_by_provider(new, part) or _was_refused_by_core(new, old, part):
                    yield "No gap", f"{part.key} gave up its traffic, and {new} was not written"
    elif part.writers and not (part.removed or part.owners) and _leaves_only_standbys(part):
        yield from _find_refused_main_members(part)


def _find_refused_main_members(part: KeyWrite) -> Iterator[Finding]:
    for new in _siblings(part.writers[0], part.objects):
        if service_of(new.wanted.routing) is Service.FULL and _is_refused_by_provider(new, part):
            yield "A wanted name keeps working", f"the standby {part.key} began alone, and {new} was not written"


def _leaves_only_standbys(part: KeyWrite) -> bool:
    known = (*part.write.after.values(), *part.ownership.shown_at(part.write.sent_at).values())
    routings = (record.routing for record in known if record.key.group == part.key.group)
    return all(("weight", 0) in routing or ("failover", "Secondary") in routing for routing in routings)


def _is_refused_by_provider(claim: Claim, part: KeyWrite) -> bool:
    return claim.lacks_health_check and _counts(claim, max(claim.placed_at, _edited_at(claim)), part)


def _was_refused_by_core(new: Claim, old: Claim, part: KeyWrite) -> bool:
    """Core can take back a deletion, but no edit that it has already put into the ledger."""
    since = _edited_at(new)
    is_first = new.has_two_policies and (old.deleting or part.objects.noticed(since, _edited_at(old)))
    return is_first and _counts(new, since, part)


def _edited_at(claim: Claim) -> float:
    return claim.versions[max(claim.versions)].since


def _counts(claim: Claim, since: float, part: KeyWrite) -> bool:
    objects, sent_at = part.objects, part.write.sent_at
    is_admitted = all((*objects.admissions(claim, sent_at), *objects.permits(claim, sent_at)))
    return is_admitted and claim.namespace not in objects.terminating and objects.noticed(since, sent_at)


def waits_for_sibling(claim: Claim, objects: Objects) -> bool:
    """Return True if a member says that it waits, and a sibling is refused. That refusal is judged by itself."""
    said = claim.condition("Accepted")["reason"], claim.condition("Programmed")["reason"]
    if not claim.key.member or (said[0] != "OwnerStateNotResolved" and said[1] != "ProviderChangeDeferred"):
        return False
    return any(
        each.condition("Accepted")["status"] == "False" or each.condition("Programmed")["reason"] not in _IN_ORDER
        for each in _siblings(claim, objects)
    )


def _siblings(claim: Claim, objects: Objects) -> Iterator[Claim]:
    others = (each for each in objects.at(claim.key.name) if each.key.member and each is not claim)
    own = claim.key.group, claim.namespace
    return (each for each in others if (each.key.group, each.namespace) == own and not each.deleting)
