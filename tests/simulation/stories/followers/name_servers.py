"""The name servers that a follower lists."""

from tests.simulation.followers.simulation import PairSimulation


def listed(s: PairSimulation) -> list[int]:
    return [len(each.world.apex.servers) for each in s.clusters]
