"""The promise about shifts: no member gives up its traffic while another one of its group cannot be written."""

from collections.abc import Iterator
from math import inf

from tests.simulation.judge.objects import Claim, Objects
from tests.simulation.judge.writes import Finding, KeyWrite

_IN_ORDER = frozenset({"", "Programmed", "ProviderChangePending", "ProviderChangeDeferred", "Reconciling"})


def half_shifts(part: KeyWrite) -> Iterator[Finding]:
    """Find a member that goes or gets other routing, although a sibling asks for what the provider must refuse."""
    objects, sent_at = part.objects, part.write.sent_at
    moves = part.removed and {each.routing for each in part.removed} != {each.routing for each in part.added}
    if not part.key.member or not moves or objects.zone_deleted_at < inf:
        return
    for new in (each for old in part.owners for each in _siblings(old, objects) if each.lacks_health_check):
        since = max(new.placed_at, new.versions[max(new.versions)].since)
        is_admitted = all((*objects.admissions(new, sent_at), *objects.permits(new, sent_at)))
        if is_admitted and new.namespace not in objects.terminating and objects.noticed(since, sent_at):
            yield "No gap", f"{part.key} gave up its traffic, and {new} was not written"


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
