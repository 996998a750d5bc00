"""Tests run side by side, because they mostly wait. Those that ask for `controllers` run alone."""

import os
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack, closing
from dataclasses import replace
from pathlib import Path

import pytest

from e2e.dnssec.controllers import Controllers
from e2e.followers.site import NS_TTL, Site
from e2e.guard.fixtures import only_loopback  # noqa: F401 — a fixture; `make followers` starts the guard
from e2e.stack import CORE, Stack
from e2e.stack.layout import ACCOUNT_ID
from e2e.suite import manifests

_RESULT = pytest.StashKey[Future[None]]()


def _runs_alone(test: pytest.Item) -> bool:
    return isinstance(test, pytest.Function) and "controllers" in test.fixturenames


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Put the tests that run alone last."""
    items.sort(key=_runs_alone)


@pytest.fixture(scope="session")
def running() -> Controllers:
    """Start the controller for DNS servers, and apply an identity for Route 53."""
    if not (directory := os.environ.get("DNSAPI_STACK")):
        pytest.exit("DNSAPI_STACK is not set: run `make followers`", returncode=4)
    stack = Stack.open(Path(directory))
    stack.emulator.settings(apexTtl=NS_TTL)
    with closing(stack.kube()) as kube:
        kube.apply_all([manifests.namespace(manifests.PLATFORM), manifests.identity(ACCOUNT_ID)])
    stack.kill(CORE)  # on a busy machine it could lose its lease, and nothing would start it again
    replace(stack.runner, extra={CORE.name: ["--no-leader-elect"]}).start(CORE)
    return Controllers(stack)


@pytest.fixture
def controllers(running: Controllers) -> Controllers:
    """Return the controllers, for a test that runs alone."""
    return running


@pytest.fixture(scope="session")
def sites(
    request: pytest.FixtureRequest, running: Controllers, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[dict[pytest.Item, Site]]:
    """Give each selected test a site, and start those that share the controllers."""
    tests = [one for one in request.session.items if isinstance(one, pytest.Function)]
    found: dict[pytest.Item, Site] = {
        test: Site(f"site{number}", running.stack, tmp_path_factory.mktemp(f"site{number}-"), ExitStack())
        for number, test in enumerate(tests)
    }
    with ThreadPoolExecutor(len(tests)) as threads:
        for test in tests:
            if not _runs_alone(test):
                test.stash[_RESULT] = threads.submit(_play, test, found[test])
        yield found


@pytest.fixture
def site(request: pytest.FixtureRequest, sites: dict[pytest.Item, Site]) -> Iterator[Site]:
    """Return the test's site."""
    with sites[request.node].started:
        yield sites[request.node]


def _play(test: pytest.Function, own: Site) -> None:
    with own.started:
        test.function(own, **(test.callspec.params if hasattr(test, "callspec") else {}))


@pytest.hookimpl(tryfirst=True)
def pytest_pyfunc_call(pyfuncitem: pytest.Function) -> bool | None:
    """Wait for a test's thread, and raise what it raised."""
    if _runs_alone(pyfuncitem):
        return None
    pyfuncitem.stash[_RESULT].result()
    return True
