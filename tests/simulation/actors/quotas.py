"""What the Zone's owner does with quotas."""

from libdnsapi.api.dns.zone import ZONES
from tests.simulation.world.world import World


class Quotas:
    """The Zone has at most one entry, which selects all teams."""

    def __init__(self, world: World) -> None:
        self._world = world

    def limit(self, *, each: int | None = None, total: int | None = None) -> None:
        """Set the entry, or remove it if there is no limit."""
        limits = {field: most for field, most in {"perNamespace": each, "total": total}.items() if most is not None}
        entry = {"name": "teams", "namespaces": {"selector": {"matchLabels": {"dns": "yes"}}}, **limits}
        self._world.patch(ZONES, self._world.key, {"spec": {"quotas": [entry] if limits else None}})
