"""What the controller reads of a server's keys and CDS, and what signing does to transfers and TTLs."""

from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from e2e.nameservers.bind import Bind, BindSecondary
from e2e.nameservers.knot import Knot
from e2e.nameservers.powerdns import PowerDns
from e2e.nameservers.queries import ask
from e2e.nameservers.rfc2136_service import service
from e2e.nameservers.server import NameServer, running
from libdnsapi.dns.dnssec import fits
from libdnsapi.engine.dnssec import Signing, Switch
from libdnsapi.engine.errors import ServiceError
from libdnsapi.testing.items import a
from rfc2136_controller.transfers import TransferLimits
from tests.dns_servers.client import stranger, zone_id, zone_on
from tests.dns_servers.conftest import ALL, SIGNING
from tests.rfc2136_controller.records import DOMAIN, create, record_set


@pytest.mark.parametrize("server", ALL, indirect=True)
async def test_only_key_signing_keys_are_reported_and_only_knot_offers_a_ds_at_once(server: NameServer) -> None:
    seen = await service(server).signing(zone_id(server))
    assert seen.keys == tuple(key for key in ask(server, DOMAIN, "DNSKEY") if key.startswith("257 "))
    assert (seen.switch, bool(seen.keys), seen.deletes_ds, seen.failure) == (Switch.MANUAL, server.signed, False, "")
    assert bool(seen.ds) == fits(DOMAIN, seen.ds, seen.keys) == (server.signed and isinstance(server, Knot))


async def test_the_cds_of_powerdns_is_followed_although_its_serial_stays(tmp_path: Path) -> None:
    with running(PowerDns(tmp_path, signed=True, metadata={"PUBLISH-CDS": "2"})) as server:
        client, serial = service(server), server.serial(DOMAIN)
        await client.page(zone_id(server))
        before = await client.signing(zone_id(server))
        assert fits(DOMAIN, before.ds, before.keys)
        server.metadata["PUBLISH-CDS"] = "0"
        server.restart()
        assert await client.signing(zone_id(server)) == replace(before, ds=(), deletes_ds=True)
        assert server.serial(DOMAIN) == serial


async def test_the_signing_of_a_secondary_that_lags_is_not_reported(secondary: BindSecondary) -> None:
    primary = secondary.primary
    client = replace(service(primary), source=service(secondary).server)
    stranger(primary, f"new.{DOMAIN}", "A", "192.0.2.1")
    with pytest.raises(ServiceError, match="latest changes"):
        await client.signing(zone_id(primary))
    secondary.catch_up(DOMAIN)
    assert await client.signing(zone_id(primary)) == Signing(Switch.MANUAL)


@pytest.mark.parametrize("server", SIGNING, indirect=True)
async def test_signatures_are_not_kept_and_do_not_count_toward_the_limits_of_a_transfer(server: NameServer) -> None:
    wanted = [record_set(f"host-{number}", "A", "192.0.2.1") for number in range(50)]
    client = replace(service(server), limits=TransferLimits(records=70, octets=3000))
    await client.page(zone_id(server))
    await client.submit(zone_id(server), [*map(create, wanted)])
    for read in (client.catch_up, client.page):
        assert set(wanted) < set((await read(zone_id(server))).record_sets)
        kept = {one.rdtype.name for _, one in client.copies[DOMAIN].zone.iterate_rdatasets()}
        assert kept.isdisjoint({"RRSIG", "NSEC", "NSEC3"})
    for limits in (TransferLimits(records=50), TransferLimits(octets=800)):
        with pytest.raises(ServiceError, match="has more than"):
            await replace(service(server), limits=limits).page(zone_id(server))


@pytest.mark.parametrize("inline", [False, True])
async def test_the_conflict_names_the_policy_when_bind_cuts_a_ttl(tmp_path: Path, inline: bool) -> None:
    with running(Bind(tmp_path, signed=True, inline=inline)) as server:
        world = await zone_on(server)
        await world.set_items(a("long", ttl=172_800))
        for _ in range(40):  # for ten minutes, it looks like a secondary that lags
            world.clock.jump(await world.step())
        assert "shows A (TTL 86400" in world.message("long")
        assert "max-zone-ttl of its dnssec-policy" in world.message("long")
        await world.set_items(lowered := a("long", ttl=3600, generation=2))
        await world.pass_time(timedelta(minutes=1))
        world.check_programmed(lowered)
