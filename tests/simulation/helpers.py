"""Steps and questions that many kept stories share."""

from collections.abc import Callable
from functools import wraps
from unittest.mock import patch

import pytest

from e2e.repetitions import repeated
from libdnsapi.api.dns.zoneunit import ZONE_UNITS, RecordSetItem
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.source_metadata.names import MANAGED_BY, MANAGED_BY_LABEL
from libdnsapi.ledger.lifecycle import successor_of
from tests.simulation.actors import tenants
from tests.simulation.actors.contents import key
from tests.simulation.simulation import Simulation
from tests.simulation.world.providers import PROVIDERS
from tests.simulation.world.records import at

WWW = "team-a/www-a"
everywhere = pytest.mark.parametrize("provider", PROVIDERS)
repeated_everywhere = pytest.mark.parametrize("provider", repeated(PROVIDERS))
with_ids = pytest.mark.parametrize("provider", ["cloudflare", "ids-only"])
THEIRS, OURS = ["192.0.9.1"], ["192.0.1.1"]


def answers(s: Simulation, name: str = "www", type_: str = "A") -> list[str]:
    return [record.value for record in at(s.world.zone.records, key(name, type_))]


def status(s: Simulation, claim: str = WWW) -> str:
    said = s.world.judge.objects.claims[tuple(claim.split("/"))].condition("Programmed")
    return f"{said['reason']}: {said['message']}"


def publish(s: Simulation, *names: str, size: int = 1) -> None:
    for name in names:
        s.tenants.create("team-a", name, "A", size=size)
    s.time.wait(90)


def successors(s: Simulation) -> dict[str, str]:
    """Return for which RecordSet each record stays whose own RecordSet is gone."""
    api = s.world.api
    ledgers = (api.read(kind, key) for kind in (ZONE_UNITS, ZONE_UNIT_SLICES) for key in api.keys(kind))
    items = (item for ledger in ledgers for item in ledger["spec"].get("recordSets", ()))
    named = {str(item.key): successor_of(item) for item in map(RecordSetItem.model_validate, items)}
    return {old: "/".join(new) for old, new in named.items() if new and old not in s.claims}


def by_hand_and_by_sources(story: Callable[[], None]) -> Callable[[], None]:
    """Play a story again with the sources' label. Their RecordSets stay while a replacement is blocked."""

    @wraps(story)
    def both() -> None:
        story()
        with patch.dict(tenants.LABELS, {MANAGED_BY_LABEL: MANAGED_BY}):
            story()

    return both
