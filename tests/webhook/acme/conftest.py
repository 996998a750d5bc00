"""The solver is tested beside the controller for Challenges."""

import pytest

from libdnsapi.runtime.clock import SystemClock
from libdnsapi.testing.clock import FakeClock
from tests.libdnsapi.acme.conftest import world

__all__ = ["world"]


@pytest.fixture
def clock() -> FakeClock:
    """The webhook is ready only if its certificate is valid at the API server's date."""
    return FakeClock(SystemClock().now())
