# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""ExternalDNS's rfc2136 in front of BIND, set up badly or with awkward records. Queries to BIND tell the truth."""

from collections.abc import Iterator
from contextlib import AbstractAsyncContextManager
from datetime import timedelta
from pathlib import Path

import pytest

from e2e.interop.bridged import Dns, bridged
from e2e.interop.webhook_server import rfc2136_flags
from e2e.nameservers.bind import Bind
from e2e.nameservers.server import running
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.testing.conformance import ProviderSetup, TestedZone
from libdnsapi.testing.items import a, leaving, txt

DOMAIN = "example.test"
WWW, TEXT = RecordKey(f"www.{DOMAIN}", "A"), RecordKey(f"text.{DOMAIN}", "TXT")
A_WHILE = timedelta(minutes=15)


@pytest.fixture
def dns(tmp_path: Path) -> Iterator[Dns]:
    with running(Bind(tmp_path / "bind")) as server:
        yield Dns(server, DOMAIN)


def bridge(
    dns: Dns, *flags: str, transfers: bool = True, txt_form: str | None = "QuotedWrites"
) -> AbstractAsyncContextManager[ProviderSetup]:
    every = [*rfc2136_flags(dns.server, DOMAIN, transfers=transfers), *flags]
    return bridged(dns.server.folder.parent, DOMAIN, every, dns, checked=False, txt=txt_form)


async def keep_trying(world: TestedZone) -> set[str]:
    """Reconcile a zone that cannot settle, and return each Programmed condition of www."""
    seen = set()
    for _ in range(20):
        world.clock.jump(await world.step() or timedelta(seconds=1))
        seen.add(world.programmed("www"))
    return seen


def is_deleted(world: TestedZone, name: str) -> bool:
    status = world.item_status(name)
    return status is not None and bool(status.deletion_completed)


async def test_without_the_flag_for_transfers_nothing_is_written_and_the_status_says_why(dns: Dns) -> None:
    async with bridge(dns, transfers=False) as provider:
        world = await TestedZone.begin(provider)
        await world.set_items(a("www"))
        assert "True Programmed" not in await keep_trying(world)
        assert world.zone_condition() == "False ProviderUnavailable"
        assert f"lists no records of {DOMAIN}" in world.zone_message()
    assert await dns.answer(WWW) is None


async def test_a_deletion_waits_while_the_server_refuses_transfers(dns: Dns) -> None:
    async with bridge(dns) as provider:
        world = await TestedZone.open(provider)
        await world.set_items(a("www"))
        await world.run()
        dns.server.transfers = False
        dns.server.restart()
        await world.set_items(leaving(a("www", generation=2)))
        await keep_trying(world)
        assert f"lists no records of {DOMAIN}" in world.message("www")
        assert (is_deleted(world, "www"), await dns.answer(WWW)) == (False, world.written(a("www")))

        dns.server.transfers = True
        dns.server.restart()
        await world.pass_time(A_WHILE)
        assert (is_deleted(world, "www"), await dns.answer(WWW)) == (True, None)


async def test_a_record_with_a_raised_ttl_is_ours_has_a_warning_and_is_deleted(dns: Dns) -> None:
    async with bridge(dns, "--rfc2136-min-ttl=1h") as provider:
        world = await TestedZone.open(provider)
        await world.set_items(a("www"))
        await world.run()
        serial = dns.server.serial(DOMAIN)
        await world.pass_time(A_WHILE)
        world.check_programmed(a("www"))
        assert (await dns.answer(WWW), dns.server.serial(DOMAIN)) == (RecordSet(WWW, 3600, ("192.0.2.1",)), serial)
        assert "3600" in str([status.warnings for status in world.item_statuses()])

        await world.set_items(leaving(a("www")))
        await world.run()
        assert (is_deleted(world, "www"), await dns.answer(WWW)) == (True, None)


@pytest.mark.parametrize("flag", ["--dry-run", f"--exclude-domains=www.{DOMAIN}"])
async def test_an_ignored_write_is_never_programmed(dns: Dns, flag: str) -> None:
    async with bridge(dns, flag) as provider:
        world = await TestedZone.open(provider)
        await world.set_items(a("www"))
        assert "True Programmed" not in await keep_trying(world)
    assert await dns.answer(WWW) is None


async def test_text_with_spaces_and_semicolons_is_one_string_and_can_be_deleted(dns: Dns) -> None:
    item = txt("text", "v=DMARC1; p=none; (x) $y @ z.", claim="text")
    async with bridge(dns) as provider:
        world = await TestedZone.open(provider)
        await world.set_items(item)
        await world.run()
        world.check_programmed(item)
        assert await dns.answer(TEXT) == RecordSet(TEXT, 300, ('"v=DMARC1; p=none; (x) $y @ z."',))

        await world.set_items(leaving(item))
        await world.run()
        assert (is_deleted(world, "text"), await dns.answer(TEXT)) == (True, None)


@pytest.mark.parametrize("text", ["v=spf1 mx -all", "v=DMARC1; p=none"])
async def test_a_wrong_form_of_text_leaves_no_pieces_and_the_status_names_the_right_one(dns: Dns, text: str) -> None:
    async with bridge(dns, txt_form="Bare") as provider:
        world = await TestedZone.open(provider)
        await world.set_items(a("www"), txt("text", text, claim="text"))
        await world.run()
        await world.pass_time(A_WHILE)
        assert (world.programmed("www"), await dns.answer(TEXT)) == ("True Programmed", None)
        assert "to QuotedWrites" in world.message("text")


async def test_no_text_is_written_until_the_identity_says_how(dns: Dns) -> None:
    async with bridge(dns, txt_form=None) as provider:
        world = await TestedZone.open(provider)
        await world.set_items(a("www"), txt("text", "v=spf1 -all", claim="text"))
        await world.run()
        assert (world.programmed("www"), await dns.answer(TEXT)) == ("True Programmed", None)
        assert "set spec.txt" in world.message("text")
