"""Records that are published around a backup, and the warnings after its restore."""

from libdnsapi.api.dns.zone import ZONES
from tests.simulation.simulation import Simulation
from tests.simulation.world.world import ZONE


def published(s: Simulation) -> dict[str, str]:
    return {each.key.name.partition(".")[0]: each.value for each in s.world.zone.records.values()}


def warnings(s: Simulation) -> set[str]:
    return {each["reason"] for each in s.world.api.read(ZONES, ZONE)["status"].get("warnings", ())}


def publish(s: Simulation, *names: str) -> None:
    for name in names:
        s.tenants.create("team-a", name, "A")
    s.time.wait(60)
