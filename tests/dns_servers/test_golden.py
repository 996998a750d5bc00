"""The controller of DNS servers takes over what releases stored: the tests of the other providers, on a BIND."""

import pytest

from tests.golden.scenes import RECORDED
from tests.golden.test_providers import *  # noqa: F403 — the tests and their fixtures


@pytest.fixture(params=[folder for folder in RECORDED if folder.endswith("/rfc2136")])
def folder(request: pytest.FixtureRequest) -> str:
    return request.param


@pytest.fixture
def any_folder(folder: str) -> str:
    return folder
