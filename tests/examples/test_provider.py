"""The example of a provider passes what every adapter passes, and is short."""

from pathlib import Path

import pytest

from libdnsapi.testing.conformance import *  # noqa: F403
from libdnsapi.testing.conformance import ProviderSetup, declared_types
from tests.examples.provider import FILE, ZONEFILES

pytestmark = pytest.mark.slow


@pytest.fixture
def provider(tmp_path: Path) -> ProviderSetup:
    service = ZONEFILES.ZoneFiles(tmp_path, "ns1.example.net")
    types = declared_types(FILE.with_name("definitions.yaml"))
    return ProviderSetup(ZONEFILES.DIALECT, service, deleting={"deleteFiles": True}, types=types)


def test_it_has_fewer_than_300_lines() -> None:
    assert len(FILE.read_text().splitlines()) < 300
