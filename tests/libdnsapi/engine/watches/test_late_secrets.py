"""A controller can lead before it has listed the Secrets. A Secret that it has not seen yet is not missing."""

import asyncio
from datetime import timedelta

from cloudflare_controller.main import CONTROLLER
from cloudflare_controller.settings import CloudflareSettings
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import SECRETS
from libdnsapi.engine.assembly import assemble
from libdnsapi.engine.identity.gather import PATIENCE
from libdnsapi.runtime.manager import Manager
from libdnsapi.testing.clock import FakeClock, settle
from libdnsapi.testing.items import UNIT
from libdnsapi.testing.kubernetes import FakeKubernetes, Fault, refused
from tests.golden.scenes import provider_scene

SECOND = timedelta(seconds=1)


async def test_a_zone_keeps_its_status_while_the_secrets_are_listed_but_not_for_ever() -> None:
    clock, recorded = FakeClock(), provider_scene("9310aacc/cloudflare", "settled")
    clock.jump(recorded.recorded_at - clock.now())
    api = FakeKubernetes(clock)
    for kind, document in recorded.objects:
        api.seed(kind, document)
    api.faults.append(Fault(refused(503, "ServiceUnavailable"), resource=SECRETS, times=1000))
    local = {"api_url": "http://127.0.0.1:0", "health_host": "127.0.0.1", "health_port": 0, "leader_elect": False}
    settings = CloudflareSettings(_cli_parse_args=["--secret-namespaces=platform"], **local)
    manager = Manager(CONTROLLER.names.process, api, settings, clock=clock)
    assemble(CONTROLLER, settings, manager)
    running = asyncio.create_task(manager.run())

    async def reasons_after(duration: timedelta) -> set[str]:
        for _ in range(duration // SECOND):
            await settle(100)
            await clock.advance(SECOND)
        return {one["reason"] for one in api.read(ZONE_UNITS, UNIT)["status"]["zone"]["conditions"]}

    early, late = await reasons_after(PATIENCE / 2), await reasons_after(PATIENCE)
    manager.stop()
    while not running.done():
        await clock.advance(SECOND)

    assert early == {"Accepted", "Programmed"}
    assert "Programmed" not in late
