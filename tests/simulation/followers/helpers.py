"""What the written stories about followers share."""

from collections.abc import Iterator
from contextlib import contextmanager

from tests.simulation.followers.simulation import PairSimulation
from tests.simulation.helpers import publish

FIRST, SECOND, OVERRIDE = ["192.0.1.1"], ["192.0.2.1"], ["192.0.7.1"]


@contextmanager
def equal_pair(
    *names: str, leader: str = "route53", follower: str = "rfc2136", **options: object
) -> Iterator[PairSimulation]:
    """Begin with an A record of team-a at each name, in both zones."""
    with PairSimulation(leader, follower=follower, **options) as s:
        s.follower.follow()
        publish(s, *names)
        s.time.wait(60)
        assert state(s) == ("Equal", len(names), 0)
        yield s


def state(s: PairSimulation) -> tuple[str, int, int]:
    said = s.follower.status
    return said["state"], said.get("equal", 0), said.get("differing", 0)


def count_apex_servers(s: PairSimulation) -> list[int]:
    return [len(each.world.apex.servers) for each in s.clusters]
