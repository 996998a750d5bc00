"""The controller of DNS servers takes over what releases stored: the tests of the other providers, on a BIND."""

import pytest

from tests.golden.provider_checks import *  # noqa: F403 — the tests and their fixtures
from tests.golden.scenes import PROTECTED_MOMENTS, RECORDED, repeated_scenes

FOLDERS = [folder for folder in RECORDED if folder.endswith("/rfc2136")]


@pytest.fixture(params=repeated_scenes(one for one in FOLDERS if set(PROTECTED_MOMENTS) <= set(RECORDED[one])))
def protected_folder(request: pytest.FixtureRequest) -> str:
    return request.param


@pytest.fixture(params=repeated_scenes(FOLDERS))
def folder(request: pytest.FixtureRequest) -> str:
    return request.param


@pytest.fixture(params=FOLDERS)
def any_folder(request: pytest.FixtureRequest) -> str:
    return request.param
