"""The controller connects only to the servers that its settings allow."""

import asyncio

import pytest

from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.identity.plan import failed
from libdnsapi.runtime.options import run_with
from rfc2136_controller.allowed import AllowedServers
from rfc2136_controller.settings import Rfc2136Settings
from tests.rfc2136_controller.accounts import accounts, identity, listening
from tests.rfc2136_controller.records import DOMAIN


@pytest.mark.parametrize(
    ("entry", "host", "port", "allowed"),
    [
        ("NS1.example.net.", "ns1.example.net", 53, True),
        ("ns1.example.net", "ns1.example.net", 5353, False),
        ("ns1.example.net:5353", "ns1.example.net", 5353, True),
        ("ns1.example.net:*", "ns1.example.net", 1, True),
        ("example.net", "ns1.example.net", 53, False),
        ("*.example.net", "a.b.example.net", 53, True),
        ("*.example.net", "badexample.net", 53, False),
        ("192.0.2.1", "192.0.2.1", 53, True),
        ("192.0.2.0/24:5353", "192.0.2.9", 5353, True),
        ("192.0.2.0/24", "198.51.100.1", 53, False),
        ("192.0.2.0/24", "::ffff:192.0.2.1", 53, True),
        ("::/0", "::ffff:192.0.2.1", 53, False),
        ("2001:db8::1", "2001:db8:0::1", 53, True),
        ("2001:db8::/32:5353", "2001:db8::1", 5353, True),
    ],
)
def test_an_entry_allows_a_name_or_a_network_at_a_port(entry: str, host: str, port: int, allowed: bool) -> None:
    assert AllowedServers.parse([entry]).allows(host, port) is allowed


@pytest.mark.parametrize(
    "entry", ["192.0.2.1/24", "192.0.2", "*.2.1", "*", "ns1:0", "a..b", "https://ns1", "[::1]:53", "a,[::1]:53"]
)
def test_a_wrong_entry_stops_the_start(entry: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert run_with(Rfc2136Settings, [f"--allowed-servers={entry}"], lambda _: 0) == 2
    assert "--allowed-servers: must be" in capsys.readouterr().err


def test_without_the_setting_every_server_is_allowed() -> None:
    assert accounts().refusal(identity("192.0.2.1:8080", transferFrom="ns2.example.net")) is None


@pytest.mark.parametrize(
    ("server", "source", "path"),
    [
        ("198.51.100.1", "192.0.2.1", "spec.server"),
        ("ns1.example.net:8080", "192.0.2.1", "spec.server"),
        ("192.0.2.1", "192.0.2.1:8080", "spec.transferFrom"),
    ],
)
def test_an_identity_with_another_server_is_not_accepted(server: str, source: str, path: str) -> None:
    refusal = accounts(allowed_servers=("192.0.2.0/24",)).refusal(identity(server, transferFrom=source))
    assert refusal is not None
    assert refusal.reason == "DeniedByPolicy"
    assert path in refusal.message
    assert "--allowed-servers" in refusal.message


async def hang_up(_: asyncio.StreamReader, __: asyncio.StreamWriter) -> None:
    """Close the connection at once."""


@pytest.mark.parametrize("host", ["localhost", "127.1", "127.0.0.1"])
async def test_no_connection_is_made_to_an_address_that_is_not_allowed(host: str) -> None:
    async with listening(hang_up) as (port, connections):
        adapter, wanted = accounts(allowed_servers=("192.0.2.0/24:*",)), identity(f"{host}:{port}")
        with pytest.raises(ServiceError) as caught:
            await adapter.check(wanted)
        service = adapter.service(wanted)
        with pytest.raises(ServiceError, match="may not connect"):
            await service.page(service.zone_id(DOMAIN))
    assert "--allowed-servers" in failed(caught.value).message
    assert connections == []


@pytest.mark.parametrize("entry", ["localhost:*", "127.0.0.1:*"])
async def test_a_name_is_allowed_by_itself_or_by_its_address(entry: str) -> None:
    async with listening(hang_up) as (port, connections):
        adapter, wanted = accounts(allowed_servers=(entry,)), identity(f"localhost:{port}")
        assert adapter.refusal(wanted) is None
        with pytest.raises(ServiceError) as caught:
            await adapter.check(wanted)
    assert (caught.value.failure, len(connections)) == (Failure.UNKNOWN_OUTCOME, 1)
