"""A partial confirmation covers only what the owner was shown, and a released record waits again."""

from collections.abc import Iterable, Iterator

from kubectl_dns.objects.models import RecordSet
from tests.simulation.judge.delays import ROUNDING
from tests.simulation.judge.objects import Claim, Objects
from tests.simulation.judge.writes import Finding, KeyWrite
from tests.simulation.world.records import Key, full_name

SHORTEST = 300


def note_choice(objects: Objects, token: str, confirmed: Iterable[RecordSet], released: Iterable[RecordSet]) -> None:
    """Note the owner's two lists. Unlike a whole confirmation, they do not reset the Zone's size."""
    objects.confirmed.add(token)
    for claim in _find_claims(objects, confirmed):
        claim.tokens.add(token)
        claim.wait_ended_at = min(claim.wait_ended_at, objects.now)
    delay = max(SHORTEST, min(each or 0 for each in objects.believable(objects.delays, objects.now)))
    for claim in _find_claims(objects, released):
        claim.release_token, claim.waits_again_until = token, objects.now + delay
        claim.tokens.add(token)


def waits_again(claim: Claim, objects: Objects, time: float) -> bool:
    """A held record that only a release lets go keeps its name for the whole new delay."""
    is_released = claim.was_held and claim.tokens & objects.confirmed == {claim.release_token}
    return is_released and time < min(claim.wait_ended_at, claim.waits_again_until - ROUNDING)


def find_early_deletions(part: KeyWrite) -> Iterator[Finding]:
    for claim in part.owners if part.deletes and not part.is_replaced else ():
        if waits_again(claim, part.objects, part.write.sent_at):
            yield "A deletion can be taken back", f"{claim} was released, and went before its new delay was over"


def _find_claims(objects: Objects, listed: Iterable[RecordSet]) -> list[Claim]:
    specs = ((one.metadata.namespace, one.spec) for one in listed)
    keys = {(team, Key(full_name(one.name), str(one.type), one.set_identifier or "")) for team, one in specs}
    return [claim for claim in objects.claims.values() if claim.deleting and (claim.namespace, claim.key) in keys]
