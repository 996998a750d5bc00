"""PowerDNS compares a prerequisite with the text that it stores, which can differ from what it sends."""

from collections.abc import Callable, Iterator
from pathlib import Path

import dns.update
import pytest

from e2e.nameservers.powerdns import PowerDns
from e2e.nameservers.rfc2136_service import service
from e2e.nameservers.server import running
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.errors import Cause, ServiceError
from rfc2136_controller import updating
from rfc2136_controller.service import Rfc2136Service
from tests.dns_servers.client import look, stranger, zone_id
from tests.rfc2136_controller.records import DOMAIN, create, record_set, replace

SPELLINGS = [
    ("AAAA", "2001:0db8:0:0::1", "2001:db8::2"),
    ("TXT", f'"v=DKIM1; p={"A" * 400}"', '"new"'),
    ("TXT", '"né"', '"new"'),
    ("MX", "10 MX.Example.net", "10 new.example.net."),
]


@pytest.fixture(scope="module")
def powerdns(tmp_path_factory: pytest.TempPathFactory) -> Iterator[PowerDns]:
    with running(PowerDns(tmp_path_factory.mktemp("server"))) as started:
        yield started


async def stored(server: PowerDns, name: str, type_: str = "AAAA", content: str = "2001:0db8:0:0::1") -> RecordSet:
    """Store a record in this spelling, and return it as it is read."""
    server.store(DOMAIN, f"{name}.{DOMAIN}", type_, content)
    (found,) = await look(service(server), server, f"{name}.{DOMAIN}")
    return found


@pytest.mark.parametrize(("type_", "content", "new"), SPELLINGS, ids=["address", "long text", "umlaut", "capitals"])
async def test_a_record_in_another_spelling_is_changed_and_deleted(
    powerdns: PowerDns, type_: str, content: str, new: str
) -> None:
    client, name = service(powerdns), f"spelled{len(content)}"
    edited, deleted = await stored(powerdns, name, type_, content), await stored(powerdns, f"{name}b", type_, content)

    await client.submit(zone_id(powerdns), [replace(edited, record_set(name, type_, new))])
    await client.submit(zone_id(powerdns), [replace(deleted)])
    assert await look(client, powerdns, edited.key.name) == (record_set(name, type_, new),)
    assert await look(client, powerdns, deleted.key.name) == ()


def before_the_last_update(monkeypatch: pytest.MonkeyPatch, act: Callable[[], None]) -> None:
    """Act right before the update is built that has the SOA as a prerequisite."""
    build = updating.message

    def message(*arguments: object) -> dns.update.UpdateMessage:
        update = build(*arguments)  # type: ignore[arg-type]
        if update.update and any(rrset.rdtype.name == "SOA" for rrset in update.prerequisite):
            act()
        return update

    monkeypatch.setattr(updating, "message", message)


async def refused_names(client: Rfc2136Service, server: PowerDns, *going: RecordSet) -> set[str]:
    with pytest.raises(ServiceError) as caught:
        await client.submit(zone_id(server), [replace(each) for each in going])
    assert {refusal.cause for refusal in caught.value.refusals} == {Cause.STALE}
    return {refusal.name for refusal in caught.value.refusals}


async def test_a_mixed_batch_goes_as_a_whole(powerdns: PowerDns) -> None:
    client = service(powerdns)
    plain = [await stored(powerdns, f"plain{number}", content="2001:db8::1") for number in range(3)]
    odd = [await stored(powerdns, f"odd{number}") for number in range(2)]
    new = record_set("new", "A", "192.0.2.1")

    await client.submit(zone_id(powerdns), [*map(replace, (plain[0], odd[0], *plain[1:], odd[1])), create(new)])
    there = set((await client.page(zone_id(powerdns))).record_sets)
    assert new in there
    assert there.isdisjoint((*plain, *odd))


async def test_the_other_record_sets_of_a_batch_keep_their_exact_prerequisite(
    powerdns: PowerDns, monkeypatch: pytest.MonkeyPatch
) -> None:
    odd, plain = await stored(powerdns, "mixed"), await stored(powerdns, "exact", content="2001:db8::1")
    before_the_last_update(monkeypatch, lambda: powerdns.store(DOMAIN, plain.key.name, "AAAA", "2001:db8::bad"))

    await refused_names(service(powerdns), powerdns, odd, plain)
    (kept,) = await look(service(powerdns), powerdns, plain.key.name)
    assert "2001:db8::bad" in kept.values


async def test_what_a_stranger_writes_after_the_whole_transfer_stays(
    powerdns: PowerDns, monkeypatch: pytest.MonkeyPatch
) -> None:
    odd = await stored(powerdns, "raced")
    before_the_last_update(monkeypatch, lambda: stranger(powerdns, odd.key.name, "AAAA", "2001:db8::bad"))

    assert await refused_names(service(powerdns), powerdns, odd) == {odd.key.name}
    assert await look(service(powerdns), powerdns, odd.key.name) == (
        record_set("raced", "AAAA", "2001:db8::bad", ttl=60),
    )


async def test_if_the_soa_is_no_prerequisite_either_the_message_says_how_to_go_on(tmp_path: Path) -> None:
    with running(PowerDns(tmp_path, metadata={"SOA-EDIT": "INCEPTION-INCREMENT"})) as server:
        odd = await stored(server, "signed", "TXT", f'"{"A" * 400}"')
        with pytest.raises(ServiceError) as caught:
            await service(server).submit(zone_id(server), [replace(odd)])
        assert "nsupdate" in caught.value.refusals[0].message
        assert await look(service(server), server, odd.key.name) == (odd,)

        stranger(server, odd.key.name, "TXT", odd.values[0])
        await service(server).submit(zone_id(server), [replace(odd)])
        assert await look(service(server), server, odd.key.name) == ()
