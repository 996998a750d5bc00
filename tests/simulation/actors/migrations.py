"""What the Zone's owner, or its pipeline, permits during a migration from ExternalDNS."""

import json

from libdnsapi.api.dns.zone import ZONES
from tests.simulation.world.world import World


class Migrations:
    """Each deployment of ExternalDNS is known by its owner id."""

    def __init__(self, world: World) -> None:
        self._world = world

    def permit(self, *owners: str) -> None:
        """Permit the adoption by these owners' markers. Without an owner, end that permission."""
        value = json.dumps([{"txtOwnerId": owner} for owner in owners]) if owners else None
        self._world.annotate(ZONES, self._world.key, "allow-marker-adoption", value)
