"""The tests of a module run side by side, because they mostly wait. A test fails if any answer in its domain does."""

import os
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path

import pytest

from e2e.dnssec.controllers import Controllers
from e2e.dnssec.judges import FAILED, INSECURE, PARENT, SECURE, TTL, Judges, Tree
from e2e.dnssec.site import NAMESPACE, Site, zone_in
from e2e.guard.fixtures import only_loopback  # noqa: F401 — a fixture; `make dnssec` starts the guard
from e2e.stack import Stack
from e2e.stack.layout import ACCOUNT_ID
from e2e.stack.providers import rfc2136
from e2e.suite import manifests

_SITE, _RESULT = pytest.StashKey[Site](), pytest.StashKey[Future[None]]()
_JUDGES: dict[str, Judges] = {}


@pytest.fixture(scope="session")
def sites(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """Start the DNS and the controllers, and give each selected test a site."""
    if not (directory := os.environ.get("DNSAPI_STACK")):
        pytest.exit("DNSAPI_STACK is not set: run `make dnssec`", returncode=4)
    stack = Stack.open(Path(directory))
    stack.emulator.settings(apexTtl=TTL)
    with ExitStack() as started, closing(stack.kube()) as kube:
        tree, controllers = Tree(tmp_path_factory.mktemp("dns"), started), Controllers(stack)
        kube.apply_all([*map(manifests.namespace, (NAMESPACE, manifests.PLATFORM)), manifests.identity(ACCOUNT_ID)])
        *_, zone_class = kube.apply_all(rfc2136.platform(tree.parent))
        parent = kube.apply(zone_in(zone_class, "parent", PARENT, {}))
        for number, test in enumerate(request.session.items):
            _JUDGES[test.name] = judges = Judges(tree, f"site{number}.{PARENT}")
            test.stash[_SITE] = Site(f"site{number}", parent, stack.kube(), judges, controllers, ExitStack())
        yield


@pytest.fixture(scope="module")
def site(request: pytest.FixtureRequest, sites: None) -> Iterator[None]:
    """Start each selected test of the module in a thread, with its own site."""
    del sites
    tests = [one for one in request.session.items if isinstance(one, pytest.Function) and one.path == request.path]
    with ThreadPoolExecutor(len(tests)) as threads:
        for test in tests:
            test.stash[_RESULT] = threads.submit(_play, test, test.stash[_SITE])
        yield


def _play(test: pytest.Function, own: Site) -> None:
    with closing(own.kube), own.started:
        test.function(own, **(test.callspec.params if hasattr(test, "callspec") else {}))
    assert not own.judges.failures, f"see the logs in {own.judges.tree.folder}: {own.judges.failures[:10]}"


@pytest.hookimpl(tryfirst=True)
def pytest_pyfunc_call(pyfuncitem: pytest.Function) -> bool:
    """Wait for a test's thread, and raise what it raised."""
    pyfuncitem.stash[_RESULT].result()
    return True


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Print how the validators have answered."""
    rows = {f"{one.domain.partition('.')[0]} {name}": one.counts for name, one in _JUDGES.items()}
    for name, counts in (rows | {"in all": sum(rows.values(), Counter())}).items():
        terminalreporter.line(" ".join([*(f"{counts[one]:5} {one}" for one in (SECURE, INSECURE, FAILED)), "", name]))
