"""What the Zone's owner does with quotas."""

from pydantic import JsonValue

from libdnsapi.api.dns.zone import ZONES
from tests.simulation.world.world import World


def build_quotas(each: int | None, total: int | None) -> list[JsonValue] | None:
    """Return `spec.quotas` with one entry for all teams, or None if there is no limit."""
    limits = {field: most for field, most in {"perNamespace": each, "total": total}.items() if most is not None}
    entry = {"name": "teams", "namespaces": {"selector": {"matchLabels": {"dns": "yes"}}}, **limits}
    return [entry] if limits else None


class Quotas:
    """The Zone has at most one entry, which selects all teams."""

    def __init__(self, world: World) -> None:
        self._world = world

    def limit(self, *, each: int | None = None, total: int | None = None) -> None:
        """Set the entry, or remove it if there is no limit."""
        self._world.patch(ZONES, self._world.key, {"spec": {"quotas": build_quotas(each, total)}})
