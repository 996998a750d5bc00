"""What happens to servers, zones and keys: each ends in a failure that names it, and is over when its cause is."""

import pytest

from e2e.nameservers.rfc2136_service import service
from e2e.nameservers.server import NAME_SERVER, Key, NameServer
from libdnsapi.engine.errors import Failure, ServiceError
from rfc2136_controller.service import Rfc2136Service
from tests.dns_servers.client import look, stranger, zone_id
from tests.rfc2136_controller.records import DOMAIN, create, record_set


async def fails(client: Rfc2136Service, server: NameServer) -> set[tuple[Failure, str]]:
    """Return how all calls fail."""
    zone, name = zone_id(server), f"www.{DOMAIN}"
    found: set[tuple[Failure, str]] = set()
    for call in (
        lambda: client.zone(zone),
        lambda: client.version(zone),
        lambda: client.page(zone),
        lambda: look(client, server, name),
        lambda: client.submit(zone, [create(record_set("www", "A", "192.0.2.1"))]),
    ):
        with pytest.raises(ServiceError) as caught:
            await call()
        found.add((caught.value.failure, caught.value.message))
    return found


async def test_a_server_that_is_restarted_still_has_everything(server: NameServer) -> None:
    client, content = service(server), record_set("kept", "A", "192.0.2.1")
    await client.submit(zone_id(server), [create(content)])
    server.stop()
    assert await fails(client, server) == {(Failure.UNAVAILABLE, "the DNS server cannot be reached")}
    server.start()
    assert await look(client, server, content.key.name) == (content,)


async def test_a_rotated_key_is_refused_until_the_new_one_is_used(server: NameServer) -> None:
    client, old = service(server), server.key
    server.key = Key()
    server.restart()
    ((failure, message),) = await fails(client, server)
    assert failure is Failure.ACCESS_DENIED
    assert "TSIG key" in message
    assert old.secret not in message
    assert (await service(server).zone(zone_id(server))).name_servers == (NAME_SERVER,)


async def test_a_zone_that_is_removed_is_missing_until_it_is_back(server: NameServer) -> None:
    client = service(server)
    server.zones = ["other.test"]
    server.restart()
    ((failure, _),) = await fails(client, server)
    assert failure is Failure.NO_SUCH_ZONE
    assert await client.zones_of(DOMAIN) == ()

    server.zones = [DOMAIN]
    server.restart()
    assert [zone.id for zone in await client.zones_of(DOMAIN)] == [zone_id(server)]


async def test_a_refused_transfer_is_told_apart_from_a_wrong_key(server: NameServer) -> None:
    client = service(server)
    server.transfers = False
    server.restart()
    assert (await client.zone(zone_id(server))).domain == DOMAIN
    with pytest.raises(ServiceError, match="refuses zone transfers"):
        await client.page(zone_id(server))

    server.transfers = True
    server.restart()
    assert (await client.page(zone_id(server))).record_sets


async def test_after_a_lost_journal_the_zone_is_read_anew(server: NameServer) -> None:
    client, content = service(server), record_set("lost", "A", "192.0.2.1")
    await client.submit(zone_id(server), [create(content)])
    assert await look(client, server, content.key.name) == (content,)
    server.stop()
    server.forget()
    server.start()
    assert await look(client, server, content.key.name) == ()


async def test_the_version_changes_with_the_zone_and_only_then(server: NameServer) -> None:
    client = service(server)
    before = await client.version(zone_id(server))
    assert await client.version(zone_id(server)) == before
    stranger(server, f"stranger.{DOMAIN}", "A", "192.0.2.1")
    assert await client.version(zone_id(server)) != before


async def test_a_zone_of_another_server_or_key_is_none_of_ours(server: NameServer) -> None:
    with pytest.raises(ServiceError, match="another DNS server or TSIG key"):
        await service(server).zone(f"{DOMAIN}@0123456789ab")
