"""What a read shows: also an edit that left the serial as it was, and never less than the primary has confirmed."""

from dataclasses import replace as replaced
from pathlib import Path

import pytest

from e2e.nameservers.knot import Knot
from e2e.nameservers.rfc2136_service import service
from e2e.nameservers.server import ZONE, NameServer, running
from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.errors import Cause, ServiceError
from tests.dns_servers.client import edit_by_hand, look, stranger, zone_id
from tests.rfc2136_controller.records import DOMAIN, create, record_set, replace


async def test_a_page_shows_an_edit_that_left_the_serial_as_it_was(server: NameServer) -> None:
    client, ours = service(server), record_set("paged", "A", "192.0.2.1")
    await client.submit(zone_id(server), [create(ours)])
    assert ours in (await client.page(zone_id(server))).record_sets
    edit_by_hand(server, ours.key.name, "198.51.100.1")

    page = await client.page(zone_id(server), priority=Priority.DRIFT)
    assert record_set("paged", "A", "198.51.100.1") in page.record_sets


async def test_a_failed_prerequisite_without_a_new_serial_names_the_record_that_was_edited(server: NameServer) -> None:
    client, ours = service(server), record_set("edited", "A", "192.0.2.1")
    await client.submit(zone_id(server), [create(ours)])
    assert await look(client, server, ours.key.name) == (ours,)
    edit_by_hand(server, ours.key.name, "198.51.100.1")

    batch = [create(record_set("other", "A", "192.0.2.1")), replace(ours, record_set("edited", "A", "192.0.2.2"))]
    with pytest.raises(ServiceError) as caught:
        await client.submit(zone_id(server), batch)
    assert [(refusal.name, refusal.cause) for refusal in caught.value.refusals] == [(ours.key.name, Cause.STALE)]
    assert await look(client, server, ours.key.name) == (record_set("edited", "A", "198.51.100.1"),)


async def test_catching_up_transfers_only_what_has_changed(server: NameServer) -> None:
    client = service(server)
    await client.page(zone_id(server))
    stranger(server, f"late.{DOMAIN}", "A", "198.51.100.1")
    before = (server.folder / "log").read_text().count("IXFR")

    assert record_set("late", "A", "198.51.100.1", ttl=60) in (await client.catch_up(zone_id(server))).record_sets
    assert (server.folder / "log").read_text().count("IXFR") > before


async def test_serials_of_the_two_servers_are_compared_as_sequence_numbers(tmp_path: Path) -> None:
    with running(Knot(tmp_path / "primary")) as primary, running(Knot(tmp_path / "source", key=primary.key)) as source:
        client = replaced(service(primary), source=service(source).server)

        async def is_read(serial: int) -> bool:
            source.load(DOMAIN, ZONE.replace(" 1 ", f" {serial} "))
            try:
                return bool((await client.page(zone_id(primary))).record_sets)
            except ServiceError:
                return False

        assert primary.serial(DOMAIN) == 1
        assert await is_read(2026010100)
        assert not await is_read(2**32 - 1)


@pytest.mark.parametrize(("quiet_seconds", "transfers"), [(3600, 1), (0, 3)])
async def test_reads_of_an_unchanged_zone_transfer_only_its_soa_and_that_seldom(
    server: NameServer, monkeypatch: pytest.MonkeyPatch, quiet_seconds: float, transfers: int
) -> None:
    monkeypatch.setattr("rfc2136_controller.transfers.QUIET_SECONDS", quiet_seconds)
    client = service(server)
    await client.page(zone_id(server))
    before = client.copies[DOMAIN].records
    for _ in range(3):
        assert await look(client, server, DOMAIN)
    assert client.copies[DOMAIN].records == before + transfers


@pytest.mark.parametrize("writer", ["stranger", "dnsapi"])
async def test_a_change_between_reads_of_an_unchanged_zone_shows_at_once(server: NameServer, writer: str) -> None:
    client, new = service(server), record_set(f"by-{writer}", "A", "198.51.100.1", ttl=60)
    for _ in range(3):
        assert await look(client, server, new.key.name) == ()

    if writer == "stranger":
        stranger(server, new.key.name, "A", "198.51.100.1")
    else:
        await client.submit(zone_id(server), [create(new)])

    assert await look(client, server, new.key.name) == (new,)
