"""CNAMEs in signed and unsigned zones, judged by DNS queries: a name never stops answering, and strangers lose nothing.

Knot DNS ignores a new CNAME while its name still has the signatures of deleted records, and answers NOERROR.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace as with_fields
from itertools import pairwise
from pathlib import Path
from threading import Event, Thread

import dns.message
import dns.query
import dns.update
import pytest
from dns.rcode import Rcode
from dns.rdatatype import RdataType

from e2e.nameservers.knot import Knot
from e2e.nameservers.queries import ask
from e2e.nameservers.rfc2136_service import service
from e2e.nameservers.server import HOST, NameServer, running
from e2e.polling import eventually
from libdnsapi.engine.adapter import NameChange, RecordSet
from libdnsapi.engine.errors import Cause, Failure, ServiceError
from libdnsapi.testing.items import a, cname, leaving
from rfc2136_controller.service import Rfc2136Service
from tests.dns_servers.client import stranger, zone_id, zone_on
from tests.dns_servers.conftest import ALL, SIGNING
from tests.rfc2136_controller.records import DOMAIN, create, record_set, replace

BLUE, GREEN = "blue.example.net.", "green.example.net."
ADDRESS = "192.0.2.1"
KNOTS = [kind for kind in SIGNING if kind.startswith("knot")]
everywhere = pytest.mark.parametrize("server", ALL, indirect=True)
on_signed_knot = pytest.mark.parametrize("server", KNOTS, indirect=True)


def answer(server: NameServer, name: str, type_: str) -> dns.message.Message:
    return dns.query.tcp(dns.message.make_query(name, type_, want_dnssec=True), HOST, port=server.port, timeout=30)


def served(server: NameServer, name: str, type_: str) -> RecordSet | None:
    """Return what a query gets. In a signed zone it must be signed, unless it is a delegation."""
    got = answer(server, name, type_)
    found = {each.rdtype.name: each for each in (*got.authority, *got.answer) if each.name == got.question[0].name}
    if type_ not in found or (server.signed and type_ != "NS" and "RRSIG" not in found):
        return None
    values = sorted(each.to_text() for each in found[type_])
    return record_set(name.removesuffix(f".{DOMAIN}"), type_, *values, ttl=found[type_].ttl)


async def publish(server: NameServer, *batch: NameChange) -> None:
    await service(server).submit(zone_id(server), batch)
    for new in (new for change in batch for new in change.after):
        eventually(lambda new=new: served(server, new.key.name, new.key.type) == new, what=str(new), within=3)


@contextmanager
def without_a_gap(server: NameServer, name: str) -> Iterator[None]:
    """Ask for the addresses of a name all the time. Each answer must have an address or a CNAME."""
    done, answers = Event(), list[bool]()

    def keep_asking() -> None:
        last = False
        while not last:
            last = done.is_set()
            got = answer(server, f"{name}.{DOMAIN}", "A").answer
            answers.append(any(each.rdtype in {RdataType.A, RdataType.CNAME} for each in got))
            done.wait(0.002)

    client = Thread(target=keep_asking)
    client.start()
    try:
        yield
    finally:
        done.set()
        client.join()
    assert set(answers) == {True}


@everywhere
@pytest.mark.parametrize("name", ["shop", "*.shops"])
async def test_a_name_answers_through_every_edit_and_change_of_type_and_back(server: NameServer, name: str) -> None:
    blue, address = record_set(name, "CNAME", BLUE), record_set(name, "A", ADDRESS)
    green = record_set(name, "CNAME", GREEN)
    steps = [blue, green, with_fields(green, ttl=60), blue, address, with_fields(address, ttl=60), green, address]
    await publish(server, create(blue))
    with without_a_gap(server, name.replace("*", "any")):
        for old, new in pairwise(steps):
            await publish(server, replace(old, new))


@everywhere
@pytest.mark.parametrize(
    "old",
    [
        (record_set("both", "A", ADDRESS), record_set("both", "AAAA", "2001:db8::1")),
        (record_set("text", "TXT", '"x"'),),
        (record_set("child", "NS", "ns.example.net."),),
        (record_set("secure", "NS", "ns.example.net."), record_set("secure", "DS", f"1 13 2 {'ab' * 32}")),
    ],
    ids=lambda old: " and ".join(each.key.type for each in old),
)
async def test_a_cname_takes_the_place_of_any_records(server: NameServer, old: tuple[RecordSet, ...]) -> None:
    name = old[0].key.name
    alias = record_set(name.removesuffix(f".{DOMAIN}"), "CNAME", BLUE)
    await publish(server, create(*old))
    await publish(server, NameChange(name, old, (alias,)))
    await publish(server, replace(alias, *old))


@everywhere
async def test_a_cname_comes_after_a_deletion_and_names_below_it_stay(server: NameServer) -> None:
    address, alias = record_set("again", "A", ADDRESS), record_set("again", "CNAME", BLUE)
    below = record_set("below.again", "A", ADDRESS)
    await publish(server, create(address), create(below))
    for change in (replace(address, alias), replace(alias), create(alias), replace(alias, address), replace(address)):
        await publish(server, change)
    await publish(server, create(alias))
    assert served(server, below.key.name, "A") == below


@everywhere
async def test_one_batch_has_edits_changes_of_type_and_new_names(server: NameServer) -> None:
    addresses = [record_set(f"batch-{number}", "A", ADDRESS) for number in range(3)]
    aliases = [record_set(f"batch-{number}", "CNAME", BLUE) for number in range(5)]
    await publish(server, *map(create, addresses), create(aliases[3]))
    edit = replace(aliases[3], with_fields(aliases[3], values=(GREEN,)))
    await publish(server, *map(replace, addresses, aliases, strict=False), edit, create(aliases[4]))


@pytest.mark.parametrize("server", SIGNING, indirect=True)
async def test_the_engine_edits_a_cname_and_changes_its_type_without_a_gap(server: NameServer) -> None:
    world = await zone_on(server)
    green, last = cname("app", GREEN[:-1], generation=2), cname("app", BLUE[:-1], claim="last")
    address = a("app", claim="address")
    await world.set_items(cname("app", BLUE[:-1]))
    await world.run()
    with without_a_gap(server, "app"):
        for *old, new in ([green], [leaving(green), address], [leaving(address), last]):
            await world.set_items(*old, new)
            await world.run()
            await world.set_items(new)
            await world.run()
            world.check_programmed(new)
    assert ask(server, f"app.{DOMAIN}", "CNAME") == (BLUE,)


THEIRS = {"TXT": '"theirs"', "HINFO": '"pc" "linux"', "TYPE65300": r"\# 1 01", "CDS": f"1 13 2 {'ab' * 32}"}


@on_signed_knot
@pytest.mark.parametrize("type_", THEIRS)
@pytest.mark.parametrize("moment", ["first", "last"])
async def test_a_record_that_a_stranger_adds_is_not_deleted_with_the_name(
    server: NameServer, monkeypatch: pytest.MonkeyPatch, type_: str, moment: str
) -> None:
    name = f"{moment}-{type_.lower()}"
    address, alias = record_set(name, "A", ADDRESS), record_set(name, "CNAME", BLUE)
    await publish(server, create(address))
    send = Rfc2136Service._send

    async def after_the_stranger(self: Rfc2136Service, update: dns.update.UpdateMessage) -> Rcode:
        if moment == "first" or any(each.rdtype == RdataType.ANY for each in update.update):
            stranger(server, address.key.name, type_, THEIRS[type_])
        return await send(self, update)

    monkeypatch.setattr(Rfc2136Service, "_send", after_the_stranger)
    with pytest.raises(ServiceError) as caught:
        await publish(server, replace(address, alias))
    assert {(each.name, each.cause) for each in caught.value.refusals} == {(address.key.name, Cause.STALE)}
    assert ask(server, address.key.name, type_) == (THEIRS[type_],)
    assert served(server, address.key.name, "A") == address


@on_signed_knot
async def test_a_change_of_type_goes_through_although_a_stranger_writes_to_another_name(
    server: NameServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    address, alias = record_set("busy", "A", ADDRESS), record_set("busy", "CNAME", BLUE)
    await publish(server, create(address))
    send, leases = Rfc2136Service._send, ["198.51.100.1", "198.51.100.2"]

    async def after_the_stranger(self: Rfc2136Service, update: dns.update.UpdateMessage) -> Rcode:
        if leases and any(each.rdtype == RdataType.ANY for each in update.update):
            stranger(server, f"laptop.{DOMAIN}", "A", leases.pop())
        return await send(self, update)

    monkeypatch.setattr(Rfc2136Service, "_send", after_the_stranger)
    await publish(server, replace(address, alias))
    assert not leases


@pytest.mark.parametrize(
    ("signed", "types", "works"), [(False, (), True), (True, (), False), (True, ("ANY",), True)], ids=str
)
async def test_only_in_a_signed_zone_a_key_for_some_types_needs_any(
    tmp_path: Path, signed: bool, types: tuple[str, ...], works: bool
) -> None:
    address, alias = record_set("limited", "A", ADDRESS), record_set("limited", "CNAME", BLUE)
    with running(Knot(tmp_path, signed=signed, update_types=("A", "CNAME", *types))) as server:
        await publish(server, create(address))
        if works:
            await publish(server, replace(address, alias))
            return
        with pytest.raises(ServiceError) as caught:
            await publish(server, replace(address, alias))
        assert (caught.value.failure, caught.value.forbidden) == (Failure.ACCESS_DENIED, True)
        assert "update-type" in caught.value.advice
        assert served(server, address.key.name, "A") == address
