"""The scenarios of all adapters, through a real ExternalDNS. Its fixed port allows only one test at a time."""

from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from e2e.interop.bridged import Dns, bridged
from e2e.interop.webhook_server import rfc2136_flags
from e2e.nameservers.bind import Bind
from e2e.nameservers.server import running
from libdnsapi.testing.conformance import *  # noqa: F403 — the scenarios are classes of tests
from libdnsapi.testing.conformance import ProviderSetup

DOMAIN = "example.test"
USUAL = ("A", "AAAA", "CNAME", "TXT", "NS")


@pytest.fixture(params=["inmemory", "rfc2136"])
async def provider(request: pytest.FixtureRequest, tmp_path: Path) -> AsyncIterator[ProviderSetup]:
    """Give each test an ExternalDNS and a zone of its own. ExternalDNS's rfc2136 lists neither MX nor SRV."""
    if request.param == "inmemory":
        flags = ["--provider=inmemory", f"--inmemory-zone={DOMAIN}"]
        async with bridged(tmp_path, DOMAIN, flags, None, types=(*USUAL, "MX", "SRV")) as found:
            yield found
        return
    with running(Bind(tmp_path / "bind")) as server:
        flags, dns = rfc2136_flags(server, DOMAIN), Dns(server, DOMAIN)
        async with bridged(tmp_path, DOMAIN, flags, dns, types=USUAL, txt="QuotedWrites") as found:
            yield found
