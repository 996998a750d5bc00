"""Dynamic updates on real servers: what was read is changed, and nothing else ever is."""

import pytest

from e2e.nameservers.rfc2136_service import service
from e2e.nameservers.server import NameServer
from libdnsapi.engine.adapter import NameChange, RecordSet
from libdnsapi.engine.errors import Cause, Failure, ServiceError
from tests.dns_servers.client import look, stranger, zone_id
from tests.dns_servers.conftest import KINDS, SIGNING
from tests.rfc2136_controller.records import create, record_set, replace

also_signed = pytest.mark.parametrize("server", KINDS | SIGNING, indirect=True)


async def refused(server: NameServer, *batch: NameChange) -> ServiceError:
    """Submit a batch that must be refused."""
    with pytest.raises(ServiceError) as caught:
        await service(server).submit(zone_id(server), batch)
    return caught.value


async def submit(server: NameServer, *batch: NameChange) -> None:
    assert await service(server).submit(zone_id(server), batch) == ""


async def stands(server: NameServer, *expected: RecordSet) -> None:
    found = await look(service(server), server, expected[0].key.name)
    assert sorted(found, key=lambda each: each.key.type) == list(expected)


@pytest.mark.parametrize(
    "content",
    [
        record_set("types", "A", "192.0.2.1", "192.0.2.2"),
        record_set("types", "AAAA", "2001:db8::1"),
        record_set("types", "CAA", '0 issue "ca.example"'),
        record_set("types", "CNAME", "lb.example.net."),
        record_set("types", "MX", "10 mx.example.net.", "20 mx2.example.net."),
        record_set("types", "NS", "ns1.example.net."),
        record_set("types", "TXT", '"say \\"hi\\" \\\\ \\195\\169"', f'"{"x" * 255}" "y"'),
        record_set("*.types", "A", "192.0.2.3"),
    ],
    ids=lambda content: f"{content.key.type} {content.key.name}",
)
@also_signed
async def test_every_type_is_read_back_as_it_was_written(server: NameServer, content: RecordSet) -> None:
    await submit(server, create(content))
    await stands(server, content)
    await submit(server, replace(content))
    assert await look(service(server), server, content.key.name) == ()


@also_signed
async def test_a_name_is_created_once_and_changed_only_from_what_it_was(server: NameServer) -> None:
    first, second, third = (record_set("once", "A", f"192.0.2.{number}") for number in (1, 2, 3))
    await submit(server, create(first))
    again = await refused(server, create(second))
    assert (again.failure, again.refusals[0].cause) == (Failure.BATCH_REFUSED, Cause.STALE)

    await submit(server, replace(first, second))
    assert (await refused(server, replace(first, third))).refusals[0].name == first.key.name
    await stands(server, second)


@also_signed
async def test_a_batch_with_one_stale_name_changes_nothing_and_names_it(server: NameServer) -> None:
    taken, free = record_set("taken", "A", "192.0.2.1"), record_set("free", "A", "192.0.2.1")
    await submit(server, create(taken))
    error = await refused(server, create(free), create(record_set("taken", "TXT", '"x"')))
    assert [refusal.name for refusal in error.refusals] == [taken.key.name]
    assert await look(service(server), server, free.key.name) == ()


@also_signed
async def test_an_address_becomes_a_cname_in_one_message(server: NameServer) -> None:
    address, alias = record_set("moved", "A", "192.0.2.1"), record_set("moved", "CNAME", "lb.example.net.")
    await submit(server, create(address))
    await submit(server, replace(address, alias))
    await stands(server, alias)
    await refused(server, create(record_set("moved", "TXT", '"x"')))
    await submit(server, replace(alias, address))
    await stands(server, address)


@also_signed
async def test_a_type_comes_and_goes_beside_another(server: NameServer) -> None:
    address, text = record_set("beside", "A", "192.0.2.1"), record_set("beside", "TXT", '"x"')
    await submit(server, create(address))
    await submit(server, NameChange(address.key.name, (), (text,), (address,)))
    await stands(server, address, text)
    await submit(server, replace(address, beside=(text,)))
    await stands(server, text)


@also_signed
async def test_what_a_stranger_writes_between_reading_and_writing_is_never_overwritten(server: NameServer) -> None:
    ours = record_set("edited", "A", "192.0.2.1")
    await submit(server, create(ours))
    client = service(server)
    read = await look(client, server, ours.key.name)
    stranger(server, ours.key.name, "A", "198.51.100.7")

    with pytest.raises(ServiceError) as caught:
        await client.submit(zone_id(server), [replace(read[0], record_set("edited", "A", "192.0.2.2"))])
    assert caught.value.refusals[0].cause is Cause.STALE
    await stands(server, record_set("edited", "A", "198.51.100.7", ttl=60))


@pytest.mark.parametrize("server", KINDS, indirect=True)
async def test_a_thousand_names_fit_into_two_messages(server: NameServer) -> None:
    client = service(server)
    new = [record_set(f"many-{number}", "A", f"192.0.2.{number % 250}") for number in range(1000)]
    for half in (new[:500], new[500:]):
        await client.submit(zone_id(server), [create(each) for each in half])
    there = (await client.page(zone_id(server))).record_sets
    assert set(new) <= set(there)
    await client.submit(zone_id(server), [replace(each) for each in new[:500]])
    await client.submit(zone_id(server), [replace(each) for each in new[500:]])


@also_signed
async def test_a_name_that_is_no_host_name_is_refused_by_bind_alone(server: NameServer) -> None:
    host, failure = record_set("_host", "A", "192.0.2.1"), None
    try:
        await submit(server, create(host))
    except ServiceError as error:
        failure = error.failure
    assert failure is (Failure.ACCESS_DENIED if server.program == "named" else None)
    assert await look(service(server), server, host.key.name) == (() if failure else (host,))
