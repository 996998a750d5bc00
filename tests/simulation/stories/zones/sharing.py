"""Zones that delegate to a child, or that a second cluster joins."""

from tests.simulation.simulation import Simulation
from tests.simulation.world.vpcs import VPCS

A, B, C = VPCS


def delegate(s: Simulation) -> None:
    s.child.delegate()
    s.child.create()
    s.time.wait(90)


def join(s: Simulation) -> None:
    """Share the zone with the second cluster, as the manual says."""
    s.owner.share()
    s.owner.ask_for_comparison()
    s.green.owner.create_zone()
    s.time.wait(30)
