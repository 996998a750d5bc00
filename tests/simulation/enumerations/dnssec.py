"""The orders of moving a delegation, lowering a TTL, signing, publishing a DS and unsigning.

The delegation always moves from "green" to "blue". Each step comes before resolvers have forgotten the one before.
"""

from collections.abc import Iterable, Iterator
from itertools import permutations

from tests.simulation.dnssec.provider import PLAIN
from tests.simulation.dnssec.simulation import HOUR
from tests.simulation.story import Step, Story, step

OPTIONS = {"zone_ttl": 60, "unseen_ttl": 300, "interval": HOUR}
"""No comparison comes in time to make up for a missed change."""
PAUSE, ALL_TTLS = step("time.wait", 100), step("time.wait", 2500)
HIGH_TTL = 1200
MOVE, SIGN, PUBLISH_DS = step("parent.delegate", "blue", 60), step("blue.ask", "Signed"), step("parent.follow", ttl=60)


def stories() -> Iterator[Story]:
    yield from _sign_for_the_first_time()
    yield from _leave_a_secure_zone()


def _sign_for_the_first_time() -> Iterator[Story]:
    """One TTL is high, so that no other wait hides a missing one. A Zone without `spec.dnssec` is not watched."""
    for state, setter, arguments, ends_answers in (
        ("", "blue.publish", (), SIGN),
        ("", "green.publish", (), MOVE),
        (None, "parent.delegate", ("green",), MOVE),
    ):
        zones = [step("green.create", state), step("blue.create", state), step("parent.delegate", "green", 60), PAUSE]
        high, lower = step(setter, *arguments, HIGH_TTL), step(setter, *arguments, 60)
        for order in permutations((MOVE, lower, SIGN, PUBLISH_DS)):
            if order.index(lower) < order.index(ends_answers):  # only then can the lower TTL mislead
                yield Story(PLAIN, OPTIONS, [*zones, *_with_pauses((high, *order)), ALL_TTLS])


def _leave_a_secure_zone() -> Iterator[Story]:
    zones = [step("green.create", "Signed"), step("blue.create", "")]
    chain = [step("parent.delegate", "green"), step("parent.follow", "green", HIGH_TTL), PAUSE]
    lower = step("parent.follow", "green", 60)
    for order in permutations((MOVE, lower, PUBLISH_DS, step("green.ask", "Unsigned"))):
        if order.index(lower) < order.index(PUBLISH_DS):  # else the DS would name the old Zone again
            for moves in ((SIGN, *order), (*order, SIGN)):
                yield Story(PLAIN, OPTIONS, [*zones, *chain, *_with_pauses(moves), ALL_TTLS])


def _with_pauses(moves: Iterable[Step]) -> Iterator[Step]:
    for move in moves:
        yield from (move, PAUSE)
