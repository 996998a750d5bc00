"""The calls, where Azure differs from other providers: no batches, no read of one name, pages that shift."""

from dataclasses import replace
from datetime import timedelta

import pytest

from azure_controller.dialect import DIALECT
from e2e.emulators.azure.world import Zone
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.errors import Cause, Failure, ServiceError
from libdnsapi.engine.rest.client import ApiRequest
from libdnsapi.testing.conformance import ProviderSetup, TestedZone
from libdnsapi.testing.items import DOMAIN, a, cname, leaving, ns, txt
from tests.azure_controller.builders import PROVIDERS, alias, desired, scope_of, served, texts, without_sockets
from tests.azure_controller.sdk import with_sockets

MISSING = f"{PROVIDERS}/dnsZones/{DOMAIN}/A/missing"


def fill(zone: Zone, count: int) -> None:
    for number in range(count):
        zone.store(f"n{number:04}", "A", {"TTL": 300, "ARecords": [{"ipv4Address": "192.0.2.1"}]})


@pytest.mark.parametrize("private", [False, True])
async def test_azures_sdk_reads_what_we_wrote_and_its_metadata_survives_our_edit(*, private: bool) -> None:
    async with with_sockets(private=private) as (azure, sdk):
        theirs, address = sdk.model(desired(txt("*.a"))), sdk.address(desired(txt("*.a")).key)
        theirs.metadata = {"team": "mail"}
        await sdk.client.record_sets.create_or_update(**address, parameters=theirs)
        await azure.change([(await azure.read())["*.a TXT"]], txt("*.a", "x" * 256, ttl=60))
        found = await sdk.client.record_sets.get(**address)

    assert (found.ttl, found.metadata, found.txt_records[0].value) == (60, {"team": "mail"}, ["x" * 255, "x"])


async def test_an_alias_is_created_after_its_target_and_is_no_drift_with_another_ttl() -> None:
    azure = without_sockets()
    world = await served(azure)
    items = [alias("@", f"{PROVIDERS}/dnsZones/{DOMAIN}/A/www"), alias("shop", type_="CNAME"), a("www")]
    await world.set_items(*items)
    await world.run()
    world.check_programmed(*items)
    await world.check(*items)
    assert azure.zone.sets["shop", "CNAME"]["properties"]["TTL"] == 30
    assert azure.world.statuses[400] == azure.world.calls["UpdateRecordSet"] == 0


@pytest.mark.parametrize("written", [alias("www"), ns("sub")])
async def test_a_private_zone_refuses_what_only_public_ones_have_without_a_call(written: JsonObject) -> None:
    azure = without_sockets(private=True)
    with pytest.raises(ServiceError, match="private zones have no") as raised:
        await azure.change([], written)
    assert (raised.value.refusals[0].cause, azure.world.calls.total()) == (Cause.MALFORMED, 0)


async def test_a_private_zone_refuses_more_than_20_texts_without_a_call() -> None:
    azure = without_sockets(private=True)
    with pytest.raises(ServiceError, match="21 values, and private zones allow 20"):
        await azure.change([], texts(21))
    assert azure.world.calls.total() == 0


@pytest.mark.parametrize(
    ("successor", "words", "deletions"),
    [
        (a("www", *(f"192.0.2.{number}" for number in range(21)), claim="new"), "Azure allows 20", 0),
        (alias("www", MISSING) | {"recordSetName": "new"}, "only an edit starts the next", 1),
    ],
)
async def test_a_record_set_stays_while_azure_refuses_its_successor(
    successor: JsonObject, words: str, deletions: int
) -> None:
    azure = without_sockets()
    world = await served(azure)
    await world.set_items(cname("www"))
    await world.run()
    await world.set_items(leaving(cname("www")), successor)
    for _ in range(2):
        await world.run()
        await world.pass_time(timedelta(hours=2))
        world.start()
    await world.run()
    await world.check(cname("www"))
    assert words in world.message("new")
    assert "stays until RecordSet app/new can replace it" in world.message("www")
    assert azure.world.calls["DeleteRecordSet"] == deletions

    mended = a("www", claim="new", generation=2)
    await world.set_items(leaving(cname("www")), mended)
    await world.run()
    await world.check(mended)


@pytest.mark.parametrize("before", [[], [cname("www")]], ids=["alone", "after a deletion"])
async def test_a_refusal_says_whether_a_call_changed_something(before: list[JsonObject]) -> None:
    azure = without_sockets()
    for written in before:
        await azure.change([], written)
    with pytest.raises(ServiceError, match="was not found") as raised:
        await azure.change([*(await azure.read()).values()], alias("www", MISSING))
    assert raised.value.wrote_nothing == (not before)


@pytest.mark.parametrize("calls", [0, 1])
async def test_throttling_that_does_not_end_says_whether_a_part_was_written(calls: int) -> None:
    azure, passed = without_sockets(), []
    await azure.change([], a("www"))
    old = (await azure.read())["www A"]

    async def throttle(request: ApiRequest) -> None:
        if len(passed) == calls:
            raise ServiceError(Failure.THROTTLED, "too many")
        passed.append(request)

    azure.before_calls(throttle)
    with pytest.raises(ServiceError) as raised:
        await azure.change([old], cname("www"))
    assert (raised.value.failure, raised.value.wrote_a_part) == (Failure.THROTTLED, bool(calls))


async def test_a_record_set_without_an_etag_is_never_changed() -> None:
    azure = without_sockets()
    await azure.change([], a("www"))
    with pytest.raises(ServiceError, match="has not been read"):
        await azure.change([desired(a("www"))])
    assert list(await azure.read()) == ["www A"]


@pytest.mark.parametrize("lists_before", [0, 1], ids=["after a start", "later"])
async def test_a_deletion_between_two_pages_hides_no_record_set(lists_before: int) -> None:
    azure = without_sockets()
    fill(azure.zone, 1100)
    for _ in range(lists_before):
        await azure.read()

    async def delete(request: ApiRequest) -> None:
        if "$skipToken" in request.query:
            azure.zone.sets.pop(("n0000", "A"), None)

    azure.before_calls(delete)
    assert (await azure.read()).keys() >= {f"n{number:04} A" for number in range(1, 1100)}
    await azure.read()
    azure.world.calls.clear()
    assert len(await azure.read()) == 1099
    assert azure.world.calls == {"ListRecordSets": 2}


async def test_smaller_pages_are_used_if_azure_refuses_large_ones() -> None:
    azure = without_sockets()
    azure.world.largest_page = 100
    fill(azure.zone, 150)
    assert len(await azure.read()) == len(await azure.read()) == 150
    assert azure.world.statuses[400] == 1


@pytest.mark.parametrize(
    ("size", "private", "calls"),
    [(10, False, {"ListRecordSets": 1}), (10_000, False, {"GetRecordSet": 18}), (25_000, True, {"GetRecordSet": 14})],
)
async def test_names_are_read_by_the_calls_that_end_sooner(size: int, calls: dict[str, int], *, private: bool) -> None:
    azure = without_sockets(private=private)
    azure.service.known[azure.zone_id].page_size = 500
    await azure.change([], a("www"), txt("www"))
    listed = await azure.read()
    azure.world.calls.clear()
    found = await azure.service.look_up(
        azure.zone_id, [f"www.{DOMAIN}", f"no.{DOMAIN}"], size, lambda: True, Priority.USER
    )

    other_names = {DOMAIN} if "ListRecordSets" in calls else set()
    assert found.keys() == {f"www.{DOMAIN}", f"no.{DOMAIN}", *other_names}
    assert (found[f"www.{DOMAIN}"], found[f"no.{DOMAIN}"]) == ((listed["www A"], listed["www TXT"]), ())
    assert azure.world.calls == calls


async def test_conflicts_are_listed_if_that_takes_fewer_calls() -> None:
    azure = without_sockets()
    await azure.read()
    azure.world.calls.clear()
    await azure.service.look_up(azure.zone_id, [f"www.{DOMAIN}"], 7000, lambda: True, Priority.DRIFT)
    assert azure.world.calls == {"ListRecordSets": 1}


@pytest.mark.parametrize("private", [False, True])
async def test_read_txt_tells_a_missing_record_from_a_missing_zone_with_one_call(*, private: bool) -> None:
    azure = without_sockets(private=private)
    assert await azure.service.read_txt(azure.zone_id, f"_x.{DOMAIN}", Priority.USER) == ()
    assert azure.world.calls == {"GetRecordSet": 1}

    azure.world.zones.clear()
    with pytest.raises(ServiceError) as raised:
        await azure.service.read_txt(azure.zone_id, f"_x.{DOMAIN}", Priority.USER)
    assert raised.value.failure is Failure.NO_SUCH_ZONE


async def test_a_name_in_a_missing_zone_is_not_empty() -> None:
    azure = without_sockets()
    azure.world.zones.clear()
    with pytest.raises(ServiceError) as raised:
        await azure.service.look_up(azure.zone_id, [DOMAIN], 20_000, lambda: True, Priority.USER)
    assert raised.value.failure is Failure.NO_SUCH_ZONE


@pytest.mark.parametrize("scope", [scope_of(private=True), replace(scope_of(), group="other")])
async def test_a_zone_outside_the_identity_is_not_mistaken_for_its_own_of_that_name(scope: object) -> None:
    azure = without_sockets()
    world = await TestedZone.begin(ProviderSetup(DIALECT, azure.service, adoption={"zoneID": scope.zone_id(DOMAIN)}))
    await world.run()
    assert world.zone_condition() == "False ExternalResourceMismatch"
    assert "is outside the subscription, resource group or visibility" in world.zone_message()
    assert world.zone_message().endswith("of the identity. This Zone cannot use it.")


@pytest.mark.parametrize(
    ("zone_type", "end"),
    [
        (
            "Public",
            "Adopt it with spec.adoption. Or take it over with `kubectl dns take-over example.com --namespace dns`.",
        ),
        ("Private", "only adopted in this ZoneClass. Name an existing one in spec.adoption."),
    ],
)
async def test_a_zone_without_adoption_gets_advice_that_works_at_azure(zone_type: str, end: str) -> None:
    azure = without_sockets(private=zone_type == "Private")
    world = await TestedZone.begin(ProviderSetup(DIALECT, azure.service, parameters={"zoneType": zone_type}))
    world.put_class({"zoneType": zone_type}, allowedZones={"namespaces": {"from": "All"}, "domainNames": [DOMAIN]})
    await world.run()
    assert world.zone_message("Accepted" if zone_type == "Private" else "Programmed").endswith(end)


async def test_private_zones_are_never_created_or_deleted() -> None:
    azure = without_sockets(private=True)
    for call in (azure.service.create_zone("other.example", "token"), azure.service.delete_zone(azure.zone_id)):
        with pytest.raises(ServiceError, match=r"^private zones are never"):
            await call
    assert azure.world.calls.total() == 0


async def test_a_record_set_without_values_keeps_a_zone_from_being_deleted() -> None:
    azure = without_sockets()
    azure.zone.store("empty", "A", {"TTL": 300, "ARecords": []})
    with pytest.raises(ServiceError) as raised:
        await azure.service.delete_zone(azure.zone_id)
    assert raised.value.failure is Failure.ZONE_NOT_EMPTY


@pytest.mark.parametrize("signed", [False, True])
async def test_a_zone_with_keys_counts_as_signed(signed: bool) -> None:
    azure = without_sockets()
    azure.zone.is_signed = signed
    assert await azure.service.is_signed(azure.zone_id) is signed


@pytest.mark.slow
async def test_a_full_zone_takes_what_fits_and_is_not_asked_for_each_record_that_waits() -> None:
    azure = without_sockets()
    fill(azure.zone, 10_000 - len(azure.zone.sets) - 1)
    world = await served(azure)
    await world.set_items(*(a(f"new{number}") for number in range(30)))
    await world.run(settled=timedelta(seconds=30))

    waiting = [name for name, status in world.all_programmed().items() if status != "True Programmed"]
    assert len(waiting) == 29
    assert all("the zone is full" in world.message(name) for name in waiting)
    assert 0 < azure.world.statuses[409] < len(waiting)
