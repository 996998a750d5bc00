"""Servers that never answer delay nobody else, although workers are few."""

import asyncio
import socket
import threading
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

import pytest

from e2e.nameservers.knot import Knot
from e2e.nameservers.server import HOST, running
from libdnsapi.api.providers.rfc2136.identity import Rfc2136Identity
from libdnsapi.engine.errors import ServiceError
from libdnsapi.runtime.controller import Controller
from libdnsapi.runtime.reconciler import Result
from libdnsapi.runtime.workqueue import WorkQueue
from libdnsapi.testing.clock import FakeClock
from tests.rfc2136_controller.accounts import accounts, identity, listening, silent
from tests.rfc2136_controller.records import DOMAIN


@pytest.fixture(scope="module")
def good(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Knot]:
    with running(Knot(tmp_path_factory.mktemp("server"))) as started:
        yield started


async def first_to_end(good: Knot, slow: list[Rfc2136Identity], *, zones: bool) -> bool:
    """Queue the slow identities before the good one. Return True if the good one succeeds before any other ends."""
    adapter, identities = accounts(good.key.secret), [*slow, identity(f"localhost:{good.port}")]
    ended: asyncio.Queue[bool] = asyncio.Queue()

    class Asking:
        async def reconcile(self, key: int) -> Result:
            service, succeeded = adapter.service(identities[key]), False
            with suppress(ServiceError):
                succeeded = bool(
                    await (service.page(service.zone_id(DOMAIN)) if zones else adapter.check(identities[key]))
                )
            ended.put_nowait(succeeded)
            return Result()

    queue = WorkQueue[int]("slow", FakeClock())
    controller = Controller("slow", Asking(), queue, FakeClock(), workers=2)
    for key in range(len(identities)):
        queue.add(key)
    working = asyncio.create_task(controller.run())
    try:
        return await ended.get()
    finally:
        working.cancel()
        await asyncio.gather(working, return_exceptions=True)


@pytest.mark.parametrize("zones", [False, True], ids=["identities", "zones"])
async def test_a_hundred_silent_servers_do_not_delay_a_good_one(good: Knot, zones: bool) -> None:
    async with listening(silent) as (port, _):
        slow = [identity(f"{HOST}:{port}", f"slow{number}") for number in range(100)]
        assert await first_to_end(good, slow, zones=zones)


async def test_a_hundred_names_that_do_not_resolve_do_not_delay_a_good_one(
    good: Knot, monkeypatch: pytest.MonkeyPatch
) -> None:
    over, look_up = threading.Event(), socket.getaddrinfo

    def slowly(host: str, *arguments: Any, **options: Any) -> object:  # noqa: ANN401 — passed on
        if host.endswith(".invalid"):
            over.wait()
            raise socket.gaierror
        return look_up(host, *arguments, **options)

    monkeypatch.setattr(socket, "getaddrinfo", slowly)
    try:
        slow = [identity(f"ns{number}.invalid", f"slow{number}") for number in range(100)]
        assert await first_to_end(good, slow, zones=True)
    finally:
        over.set()
