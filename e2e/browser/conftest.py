"""Fixtures: one Chromium for all tests."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser

from e2e.browser.session import launched
from e2e.guard.fixtures import only_loopback  # noqa: F401 — a fixture; make starts the guard


@pytest.fixture(scope="session")
def browser() -> Iterator[Browser]:
    """Yield Chromium."""
    with launched() as found:
        yield found
