"""Each server keeps a full page of receipts, which is too long for an answer over UDP."""

import pytest

from e2e.nameservers.rfc2136_service import service
from e2e.nameservers.server import NameServer
from e2e.repetitions import repeated
from libdnsapi.testing.conformance import ProviderSetup
from rfc2136_controller.dialect import Rfc2136Dialect
from tests.dialects.active_passive_receipts import check_full_page
from tests.dns_servers.conftest import KINDS
from tests.rfc2136_controller.records import DOMAIN


@pytest.mark.parametrize("server", repeated(KINDS, first=["bind"]), indirect=True)
async def test_a_server_keeps_a_full_page(server: NameServer) -> None:
    await check_full_page(ProviderSetup(Rfc2136Dialect(), service(server), domain=DOMAIN))
