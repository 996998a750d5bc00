"""Fixtures: one Chromium, the scene on the stack that `$DNSAPI_STACK` names, and a console for each person."""

import os
import shutil
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from e2e.browser import console
from e2e.browser.person import Person
from e2e.browser.scene import Scene, prepare, with_ingresses
from e2e.browser.session import launched, session
from e2e.guard.fixtures import only_loopback  # noqa: F401 — a fixture; make starts the guard
from e2e.kube import Kube
from e2e.polling import WITHIN_SECONDS
from e2e.stack import Stack

pytest.register_assert_rewrite("e2e.browser.agreement")

_PATIENCE_MILLISECONDS = WITHIN_SECONDS * 1000
expect.set_options(timeout=_PATIENCE_MILLISECONDS)


@pytest.fixture(scope="session")
def browser() -> Iterator[Browser]:
    """Yield Chromium."""
    with launched() as found:
        yield found


@pytest.fixture(scope="session")
def stack_directory() -> Path:
    """Return the folder of the stack."""
    if not (directory := os.environ.get("DNSAPI_STACK")):
        pytest.exit("DNSAPI_STACK is not set: run `make browser`", returncode=4)
    return Path(directory)


@pytest.fixture(scope="session")
def scene(stack_directory: Path) -> Iterator[Scene]:
    """Yield the scene. Tests may add records, but leave those of the scene as they are."""
    with with_ingresses(prepare(Stack.open(stack_directory))) as prepared:
        yield prepared


@pytest.fixture(scope="session")
def screenshots(stack_directory: Path) -> Path:
    """Return the folder for screenshots, without those of earlier runs."""
    folder = stack_directory / "screenshots"
    shutil.rmtree(folder, ignore_errors=True)
    return folder


@pytest.fixture
def kube(scene: Scene) -> Iterator[Kube]:
    """Yield the administrator's client."""
    with closing(scene.stack.kube()) as client:
        yield client


@pytest.fixture
def sign_in(browser: Browser, scene: Scene, screenshots: Path) -> Iterator[Callable[..., Person]]:
    """Yield a function that starts a user's console with some options, and opens its address."""
    with ExitStack() as endings:

        def opened(user: str, *options: str, has_script: bool = True) -> Person:
            kubeconfig, dns = scene.kubeconfig(user), f"--name-server={scene.stack.emulator.dns}"
            running = endings.enter_context(console.running(kubeconfig, dns, *options))
            tab = endings.enter_context(session(browser, has_script=has_script))
            tab.page.set_default_timeout(_PATIENCE_MILLISECONDS)
            tab.page.goto(running.address, wait_until="commit")
            tab.page.get_by_role("heading", name="Start").wait_for()
            tab.page.wait_for_load_state()
            return Person(tab, kubeconfig, screenshots)

        yield opened
