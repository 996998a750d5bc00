from collections.abc import Callable, Iterator

import pytest

from libdnsapi.engine.adapter import RecordSet
from tests.kubectl_dns.shared.problems.installation import Installation


@pytest.fixture
def install(monkeypatch: pytest.MonkeyPatch) -> Iterator[Callable[..., Installation]]:
    """Return a function that starts the controllers for a hosted zone, in a cluster with source objects."""
    started: list[Installation] = []

    def start_controllers(
        *record_sets: RecordSet, at: type[Installation] = Installation, **spec: object
    ) -> Installation:
        started.append(at(monkeypatch, *record_sets, **spec))
        return started[-1]

    yield start_controllers
    for installation in started:
        installation.clock.close()
