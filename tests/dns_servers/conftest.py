"""One server of each kind for all tests of a module; a test that changes its fields puts them back."""

from collections.abc import Callable, Iterator

import pytest

from e2e.nameservers.bind import Bind, BindSecondary
from e2e.nameservers.knot import Knot
from e2e.nameservers.powerdns import PowerDns
from e2e.nameservers.server import NameServer, running

KINDS: dict[str, Callable[..., NameServer]] = {"bind": Bind, "knot": Knot, "powerdns": PowerDns}


@pytest.fixture(scope="module", params=KINDS)
def server(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[NameServer]:
    with running(KINDS[request.param](tmp_path_factory.mktemp("server"))) as started:
        yield started


@pytest.fixture(scope="module")
def secondary(tmp_path_factory: pytest.TempPathFactory) -> Iterator[BindSecondary]:
    """Run a BIND secondary that forwards updates, and its primary."""
    with (
        running(Bind(tmp_path_factory.mktemp("primary"))) as primary,
        running(BindSecondary(tmp_path_factory.mktemp("secondary"), key=primary.key, primary=primary)) as started,
    ):
        yield started
