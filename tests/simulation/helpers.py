"""Steps and questions that many kept stories share."""

import pytest

from tests.simulation.actors.contents import key
from tests.simulation.simulation import Simulation
from tests.simulation.world.providers import PROVIDERS
from tests.simulation.world.records import at

WWW = "team-a/www-a"
everywhere = pytest.mark.parametrize("provider", PROVIDERS)
with_ids = pytest.mark.parametrize("provider", ["cloudflare", "ids-only"])


def answers(s: Simulation, name: str = "www", type_: str = "A") -> list[str]:
    return [record.value for record in at(s.world.zone.records, key(name, type_))]


def status(s: Simulation, claim: str = WWW) -> str:
    said = s.world.judge.objects.claims[tuple(claim.split("/"))].condition("Programmed")
    return f"{said['reason']}: {said['message']}"


def publish(s: Simulation, *names: str, size: int = 1) -> None:
    for name in names:
        s.tenants.create("team-a", name, "A", size=size)
    s.time.wait(90)
