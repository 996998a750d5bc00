from collections.abc import AsyncIterator, Callable

import pytest

from kubectl_dns.commands.wait import command as wait
from libdnsapi.api.dns.zone import ZONES
from tests.kubectl_dns.memory_cluster import PUBLIC
from tests.kubectl_dns.shared.sources.beside import TEAM, Beside


class Clock:
    """The time of `wait`. `meanwhile` runs after each pause."""

    def __init__(self) -> None:
        self.seconds = 0.0
        self.meanwhile: Callable[[], object] = lambda: None

    def monotonic(self) -> float:
        return self.seconds

    def sleep(self, seconds: float) -> None:
        self.seconds += seconds
        self.meanwhile()


@pytest.fixture(autouse=True)
def clock(monkeypatch: pytest.MonkeyPatch) -> Clock:
    made = Clock()
    monkeypatch.setattr(wait, "time", made)
    return made


@pytest.fixture(params=["", TEAM], ids=["owner", "tenant"])
async def cluster(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Beside]:
    """The real sources. They work only during `apply`, so they have not followed what a test puts there."""
    made = Beside(monkeypatch)
    made.world.put(ZONES, PUBLIC)
    made.tenant = request.param
    yield made
    if made.world.running:
        await made.world.stop()
