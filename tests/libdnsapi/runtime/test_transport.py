"""Connections to an API server on loopback: its authority, rotated files, a proxy and many watches."""

import asyncio
import base64
import ssl
from contextlib import AsyncExitStack, aclosing
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
import trustme

from libdnsapi.runtime.errors import UnavailableError
from libdnsapi.runtime.transport import CONNECTIONS
from tests.authorities import ODDITIES, issued
from tests.libdnsapi.runtime.connections import GET, TOKEN, WATCH, connected, kubeconfig, serving, trusting
from tests.proxies import refusing_proxy


@pytest.mark.parametrize("oddity", ODDITIES)
async def test_an_authority_that_kubectl_accepts_is_accepted(tmp_path: Path, oddity: str) -> None:
    made = issued(tmp_path, oddity)
    async with serving(made.server) as server, connected(trusting(tmp_path, server, made.authority)) as transport:
        assert await transport.request(GET) == b"anybody"


async def test_an_answer_tells_the_date_of_the_server(tmp_path: Path) -> None:
    made = issued(tmp_path)
    async with serving(made.server) as server, connected(trusting(tmp_path, server, made.authority)) as transport:
        assert transport.date.read() is None
        await transport.request(GET)
        before, date, after = datetime.now(UTC), transport.date.read(), datetime.now(UTC)
    assert date.earliest <= after
    assert before <= date.latest


@pytest.mark.parametrize(("fault", "told"), [({"days": -1}, "has expired"), ({"host": "127.0.0.2"}, "mismatch")])
async def test_the_dates_and_the_name_are_still_checked(tmp_path: Path, fault: dict, told: str) -> None:
    made = issued(tmp_path, ODDITIES[0], **fault)
    async with serving(made.server) as server, connected(trusting(tmp_path, server, made.authority)) as transport:
        with pytest.raises(UnavailableError, match=f"its certificate is not accepted: .*{told}"):
            await transport.request(GET)


@pytest.mark.parametrize("inline", [False, True])
async def test_a_rotated_authority_is_read_again_and_the_old_one_no_longer_counts(tmp_path: Path, inline: bool) -> None:
    def written() -> str:
        if not inline:
            return trusting(tmp_path, server, old.authority)
        data = base64.b64encode(old.authority.read_bytes()).decode()
        return kubeconfig(tmp_path, TOKEN, server=url, **{"certificate-authority-data": data})

    old = issued(tmp_path)
    async with AsyncExitStack() as stack:
        async with serving(old.server) as server:
            url, port = str(server.make_url("")), server.port
            transport = await stack.enter_async_context(connected(written()))
            assert await transport.request(GET) == b"anybody"
            new = issued(tmp_path)
            written()

        async with serving(new.server, port):
            assert await transport.request(GET) == b"anybody"
        async with serving(old.server, port):
            with pytest.raises(UnavailableError, match="its certificate is not accepted"):
                await transport.request(GET)


async def test_a_rotated_client_certificate_is_used_as_soon_as_its_key_is_there(tmp_path: Path) -> None:
    made, clients = issued(tmp_path), trustme.CA()
    made.server.verify_mode = ssl.CERT_REQUIRED
    clients.configure_trust(made.server)
    first, second = clients.issue_cert("first"), clients.issue_cert("second")
    first.cert_chain_pems[0].write_to_path(tmp_path / "cert")
    first.private_key_pem.write_to_path(tmp_path / "key")
    user = {"client-certificate": str(tmp_path / "cert"), "client-key": str(tmp_path / "key")}

    async with serving(made.server) as server, connected(trusting(tmp_path, server, made.authority, user)) as transport:
        second.cert_chain_pems[0].write_to_path(tmp_path / "cert")
        assert await transport.request(GET) == b"first"

        second.private_key_pem.write_to_path(tmp_path / "key")
        assert await transport.request(GET) == b"second"


async def test_watches_keep_neither_requests_nor_each_other_waiting(tmp_path: Path) -> None:
    async with AsyncExitStack() as stack, asyncio.timeout(60):
        server = await stack.enter_async_context(serving(None))
        file = kubeconfig(tmp_path, TOKEN, server=str(server.make_url("")))
        transport = await stack.enter_async_context(connected(file))
        for _ in range(CONNECTIONS + 1):
            watch = await stack.enter_async_context(aclosing(transport.stream(WATCH, timedelta(minutes=5))))
            assert await anext(watch) == b"{}\n"

        assert await transport.request(GET) == b"anybody"


async def test_an_error_names_the_proxy_and_not_its_password(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    file = kubeconfig(tmp_path, TOKEN, server="https://cluster.invalid")
    async with refusing_proxy(monkeypatch) as proxy, connected(file) as transport:
        with pytest.raises(UnavailableError) as raised:
            await transport.request(GET)

    assert str(raised.value).endswith(
        f"no connection to the API server through the proxy {proxy.address} (the proxy answered with the status 403); "
        "for a direct connection, add its address to NO_PROXY"
    )
