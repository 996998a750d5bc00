from collections.abc import Callable, Iterator

import pytest

from tests.kubectl_dns.whole_zone.running import Running


@pytest.fixture
def start(monkeypatch: pytest.MonkeyPatch) -> Iterator[Callable[..., Running]]:
    """Return a function that starts the controllers for a hosted zone."""
    started: list[Running] = []
    yield lambda *record_sets, **spec: started.append(Running(monkeypatch, *record_sets, **spec)) or started[-1]
    for running in started:
        running.clock.close()
