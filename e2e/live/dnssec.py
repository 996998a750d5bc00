"""Signs a new zone below the run's label, unsigns it and deletes it. The named zone's signing is never changed."""

import asyncio
from functools import partial

from e2e.live.checks import Check
from e2e.live.fence import Fence, OutsideError
from e2e.live.run import say
from libdnsapi.dns.dnssec import fits
from libdnsapi.engine.adapter import NameChange, RecordKey, RecordSet, Service
from libdnsapi.engine.dnssec import Signing, Switch
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.failures import Recovery, consequence_of

PAUSES = (0, 0, 0.1, 0.2, 0.5, 1, 2, 5, *[10] * 60)
"""Seconds before each try."""


def signing_check(key: str) -> Check:
    """Return the check. `key` is `ZonePolicy.signing_key`."""
    return Check("DNSSEC: a new zone is signed, has a DS that fits, and is unsigned again", partial(_work, key))


async def _work(key: str, fence: Fence) -> str:
    service = fence.inner
    await service.signing(fence.real.id)  # without this right, the new zone would be left behind
    say(f"    creating the zone {fence.domain}; if no line says that it is deleted, delete it and its key by hand")
    zone = (await service.create_zone(fence.domain, fence.label)).zone
    if zone.id == fence.real.id or not fence.has(zone.domain):
        raise OutsideError(f"refused to sign a zone outside {fence.label}")
    try:
        # Route 53 looks up the delegation. No DS is published, so no resolver depends on the signatures.
        servers = RecordSet(RecordKey(zone.domain, "NS"), 60, tuple(f"{name}." for name in zone.name_servers))
        await _wait(
            service, fence.real.id, await fence.submit(fence.real.id, [NameChange(zone.domain, (), (servers,))])
        )
        seen = await _switch(service, zone.id, key, Switch.ON)
    finally:
        await _switch(service, zone.id, key, Switch.OFF)
        await service.delete_zone(zone.id)
        say(f"    the zone {zone.domain} is deleted")
    return seen.failure or ("" if fits(zone.domain, seen.ds, seen.keys) else "the DS fits no key")


async def _switch(service: Service, zone_id: str, key: str, wanted: Switch) -> Signing:
    last: Exception = AssertionError(f"signing did not become {wanted.name}")
    for pause in PAUSES:
        await asyncio.sleep(pause)
        try:
            if (seen := await service.signing(zone_id)) and seen.switch is wanted:
                return seen
            await _wait(service, zone_id, await service.set_signing(zone_id, key, signed=wanted is Switch.ON))
        except ServiceError as error:
            if consequence_of(error).mends is not Recovery.SOON:
                raise
            last = error
    raise last


async def _wait(service: Service, zone_id: str, change_id: str) -> None:
    for pause in PAUSES:
        await asyncio.sleep(pause)
        if not change_id or await service.is_over(zone_id, change_id):
            return
    raise AssertionError("a change did not end")
