"""Lets the code of `kubectl dns` work on a simulated world."""

from datetime import datetime
from typing import Any

from kubectl_dns.client.cluster import Cluster, ClusterAnswer
from kubectl_dns.terminal.errors import NOT_FOUND, RequestError
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from tests.simulation.world.world import World

LISTS = {"zones": ZONES, "recordsets": RECORD_SETS, "zoneunits": ZONE_UNITS, "zoneunitslices": ZONE_UNIT_SLICES}


class WorldCluster(Cluster):
    """Lists four kinds, and reads and patches the one Zone."""

    def __init__(self, world: World) -> None:
        self._world = world

    def request(self, method: str, path: str, body: Any = None, content_type: str = "") -> ClusterAnswer:  # noqa: ANN401
        del content_type
        world, (*_, parent, last) = self._world, path.partition("?")[0].split("/")
        if kind := LISTS.get(last):
            return ClusterAnswer({"items": [world.api.read(kind, key) for key in world.keys(kind)], "metadata": {}})
        if parent != "zones" or world.api.read(ZONES, world.key) is None:
            raise RequestError("not found", NOT_FOUND)
        if method == "PATCH":
            world.patch(ZONES, world.key, body)
        return ClusterAnswer(world.api.read(ZONES, world.key))

    def now(self) -> datetime:
        return self._world.clock.now()
