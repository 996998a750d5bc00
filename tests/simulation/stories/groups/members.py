"""Two members of a group, and how the provider has them."""

from tests.simulation.helpers import WWW
from tests.simulation.simulation import Simulation

BLUE, GREEN = f"{WWW}-blue", f"{WWW}-green"


def members(s: Simulation) -> dict[str, tuple[object, ...]]:
    """Return the TTL and routing of each record set. A simple one has the empty identifier."""
    return {each.key.member: (each.ttl, *dict(each.routing).values()) for each in s.world.zone.records.values()}
