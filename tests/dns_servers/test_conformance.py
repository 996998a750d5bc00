"""The scenarios of every adapter, on each server; every test has a zone of its own there."""

from collections.abc import Iterator

import pytest

from e2e.nameservers.rfc2136_service import service
from e2e.nameservers.server import NameServer, running
from e2e.repetitions import repeated
from libdnsapi.testing.conformance import *  # noqa: F403 — the scenarios are classes of tests
from libdnsapi.testing.conformance import ProviderSetup
from rfc2136_controller.dialect import Rfc2136Dialect
from tests.dns_servers.client import TYPES
from tests.dns_servers.conftest import KINDS

ZONES = [f"zone-{number}.test" for number in range(100)]


@pytest.fixture(scope="module", params=repeated(KINDS, first=["bind"]))
def fresh(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[tuple[NameServer, Iterator[str]]]:
    """Run a server, with names of zones that no test has had."""
    with running(KINDS[request.param](tmp_path_factory.mktemp("server"), zones=ZONES)) as server:
        yield server, iter(ZONES)


@pytest.fixture
def provider(fresh: tuple[NameServer, Iterator[str]]) -> ProviderSetup:
    server, zones = fresh
    return ProviderSetup(dialect=Rfc2136Dialect(), service=service(server), domain=next(zones), types=TYPES)
