"""The controller of DNS servers takes over what 0.2.0 stored. The tests are those of the other providers, on a BIND."""

import pytest

from tests.golden.test_providers import *  # noqa: F403 — the tests and their fixture


@pytest.fixture
def provider() -> str:
    return "rfc2136"
