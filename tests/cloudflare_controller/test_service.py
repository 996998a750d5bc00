"""The service against the emulator: what is written, what is left alone, and how few calls it takes."""

import logging
from dataclasses import replace
from datetime import timedelta
from itertools import count

import aiohttp
import pytest

from cloudflare_controller.zones import CloudflareZone
from e2e.emulators.cloudflare.errors import CloudflareError
from libdnsapi.engine.adapter import Allowance, Priority
from libdnsapi.engine.errors import Cause, Failure, ServiceError
from tests.cloudflare_controller.builders import (
    ACCOUNT,
    DIALECT,
    DOMAIN,
    TOKEN,
    a,
    change,
    cloudflare,
    item,
    token_budget,
    without_sockets,
)

WWW = ("www.example.com", "A")


async def test_a_record_set_is_created_changed_and_deleted() -> None:
    async with cloudflare() as cf:
        await cf.create(a("192.0.2.1", "192.0.2.2"))
        first = (await cf.read())[WWW]
        assert DIALECT.matches(a("192.0.2.1", "192.0.2.2"), first)
        await cf.service.submit(cf.zone.id, [change((first,), (a("192.0.2.2", "192.0.2.3", ttl=600),))])
        second = (await cf.read())[WWW]
        assert DIALECT.matches(a("192.0.2.2", "192.0.2.3", ttl=600), second)
        assert second.handles == first.handles[::-1] or set(second.handles) == set(first.handles), "changed in place"
        await cf.service.submit(cf.zone.id, [change((second,), ())])
        assert await cf.read() == {}


@pytest.mark.parametrize("hosts", [(1,), (1, 3), (2, 3, 4)])
async def test_the_answer_has_the_ids_of_kept_changed_and_new_records(hosts: tuple[int, ...]) -> None:
    async with cloudflare() as cf:
        await cf.create(a("192.0.2.1", "192.0.2.2"))
        wanted = a(*(f"192.0.2.{host}" for host in hosts))
        answer = await cf.service.submit(cf.zone.id, [change(((await cf.read())[WWW],), (wanted,))])
        assert (answer, answer.handles) == ("", {wanted.key: set(cf.zone.records)})


async def test_settings_of_the_dashboard_and_records_that_stay_are_not_touched() -> None:
    async with cloudflare() as cf:
        kept = cf.stranger("192.0.2.1", settings={"ipv4_only": True})
        cf.stranger("192.0.2.2", settings={"ipv4_only": True})
        await cf.service.submit(cf.zone.id, [change(((await cf.read())[WWW],), (a("192.0.2.1", "192.0.2.9"),))])
        assert cf.zone.records[str(kept["id"])] is kept
        assert [record["settings"] for record in cf.zone.records.values()] == [{"ipv4_only": True}] * 2


async def test_ours_go_from_a_record_set_that_a_stranger_added_to() -> None:
    async with cloudflare() as cf:
        await cf.create(a("192.0.2.1"))
        theirs = cf.stranger("198.51.100.9")
        found = (await cf.read())[WWW]
        place = found.handles.index(str(theirs["id"]))
        kept = replace(found, values=(found.values[place],), handles=(found.handles[place],))
        await cf.service.submit(cf.zone.id, [change((found,), (kept,))])
        assert list(cf.zone.records.values()) == [theirs]


async def test_a_name_changes_its_type_in_one_call() -> None:
    async with cloudflare() as cf:
        await cf.create(a("192.0.2.1"))
        cname = DIALECT.desired(item("CNAME", cname={"target": "x.example.net"}), DOMAIN)
        await cf.service.submit(cf.zone.id, [change(((await cf.read())[WWW],), (cname,))])
        assert list(await cf.read()) == [("www.example.com", "CNAME")]


async def test_a_record_that_is_gone_refuses_the_batch() -> None:
    async with cloudflare() as cf:
        await cf.create(a("192.0.2.1"), a("192.0.2.1", name="api"))
        before = await cf.read()
        del cf.zone.records[before[WWW].handles[0]]
        with pytest.raises(ServiceError) as raised:
            await cf.service.submit(cf.zone.id, [change((before[WWW],), ())])
        assert [(each.name, each.cause) for each in raised.value.refusals] == [("www.example.com", Cause.STALE)]
        assert len(cf.zone.records) == 1


@pytest.mark.parametrize("points", [True, False])
async def test_a_strangers_record_between_reading_and_writing_stays_too(points: bool) -> None:
    async with cloudflare() as cf:
        cf.world.points = points
        cf.world.edits.append(lambda: cf.stranger("x.example.net", type_="CNAME") and None)
        with pytest.raises(ServiceError) as raised:
            await cf.create(a("192.0.2.1", name="api"), a("192.0.2.1"))
        assert raised.value.failure is Failure.BATCH_REFUSED
        assert [each.name for each in raised.value.refusals] == (["www.example.com"] if points else [""])
        assert [record["type"] for record in cf.zone.records.values()] == ["CNAME"]


async def test_a_thousand_record_sets_take_one_call_on_a_paid_plan() -> None:
    async with cloudflare() as cf:
        await cf.create(*(a("192.0.2.1", name=f"n{number}") for number in range(1000)))
        assert cf.world.calls == {"change_records": 1}
        assert len(await cf.read()) == 1000


async def test_the_size_of_batches_is_found_out_from_the_first_refusal() -> None:
    async with cloudflare("free") as cf:
        cf.zone.plan = replace(cf.zone.plan, records=1000)
        await cf.create(*(a("192.0.2.1", name=f"n{number}") for number in range(450)))
        assert cf.world.calls["change_records"] == 1 + 3
        await cf.create(*(a("192.0.2.1", name=f"m{number}") for number in range(250)))
        assert cf.world.calls["change_records"] == 1 + 3 + 2
        assert len(cf.zone.records) == 700


async def test_a_large_batch_that_is_refused_for_something_else_does_not_make_later_ones_small() -> None:
    async with cloudflare() as cf:
        for _ in range(2):
            cf.world.faults.append(("change_records", CloudflareError(400, 4711, "No reason that anybody knows")))
        with pytest.raises(ServiceError, match="No reason that anybody knows"):
            await cf.create(*(a("192.0.2.1", name=f"n{number}") for number in range(300)))
        cf.world.calls.clear()
        await cf.create(*(a("192.0.2.1", name=f"n{number}") for number in range(300)))
        assert cf.world.calls["change_records"] == 1


async def test_where_a_later_part_fails_the_outcome_is_unknown() -> None:
    async with cloudflare("free") as cf:
        with pytest.raises(ServiceError, match=r"some changes were applied.*81045") as raised:
            await cf.create(*(a("192.0.2.1", name=f"n{number}") for number in range(250)))
        assert raised.value.failure is Failure.UNKNOWN_OUTCOME
        assert len(cf.zone.records) == 200


async def test_a_full_zone_is_said_to_be_full() -> None:
    async with cloudflare("free") as cf:
        await cf.create(*(a("192.0.2.1", name=f"n{number}") for number in range(200)))
        with pytest.raises(
            ServiceError, match="the zone is full: its Cloudflare plan allows no more records"
        ) as raised:
            await cf.create(a("192.0.2.1"))
        assert raised.value.failure is Failure.LIMIT_EXCEEDED


async def test_names_are_read_by_name_or_in_one_list_whichever_takes_fewer_calls() -> None:
    async with cloudflare() as cf:
        await cf.create(*(a("192.0.2.1", name=f"n{number}") for number in range(20)))
        await cf.read()
        cf.world.calls.clear()
        found = await cf.service.look_up(cf.zone.id, ["n1.example.com"], 20, lambda: True, Priority.VERIFY)
        assert list(found) == ["n1.example.com"]
        found = await cf.service.look_up(
            cf.zone.id, ["n1.example.com", "n2.example.com", "no.example.com"], 20, lambda: True, Priority.VERIFY
        )
        assert found["no.example.com"] == ()
        assert len(found) == 21
        assert cf.world.calls == {"list_records": 2}


async def test_a_list_over_several_pages_is_whole_or_refused() -> None:
    async with cloudflare() as cf:
        await cf.create(*(a("192.0.2.1", "192.0.2.2", name=f"n{number}") for number in range(5)))
        cf.world.per_page = 3
        read = await cf.read()
        assert {len(record_set.values) for record_set in read.values()} == {2}

        def stranger_before_each() -> None:
            cf.stranger("192.0.2.1", name=f"x{len(cf.zone.records)}")

        cf.service.api = replace(cf.service.api, permit=stranger_before_each)
        with pytest.raises(ServiceError, match="changed while it was read"):
            await cf.read()


async def test_a_zone_is_created_and_deleted_once_it_is_empty() -> None:
    async with cloudflare() as cf:
        created = (await cf.service.create_zone("example.net", "token")).zone
        assert created.name_servers == ("ada.ns.cloudflare.com", "bob.ns.cloudflare.com")
        assert DIALECT.zone_data(created) == {"zone": {"id": created.id, "status": "pending", "type": "full"}}
        assert await cf.service.zones_of("example.net") == (created,)
        with pytest.raises(ServiceError, match="1061"):
            await cf.service.create_zone("example.net", "token")
        cf.world.put(cf.world.zones[created.id], name="www", type="A", content="192.0.2.1")
        with pytest.raises(ServiceError) as raised:
            await cf.service.delete_zone(created.id)
        assert raised.value.failure is Failure.ZONE_NOT_EMPTY
        cf.world.zones[created.id].records.clear()
        await cf.service.delete_zone(created.id)
        with pytest.raises(ServiceError) as raised:
            await cf.service.zone(created.id)
        assert raised.value.failure is Failure.NO_SUCH_ZONE


@pytest.mark.parametrize(
    ("status", "type_", "waits", "unfit"),
    [
        ("active", "full", False, False),
        ("pending", "full", False, False),
        ("initializing", "full", True, False),
        ("moved", "full", False, False),
        ("deactivated", "full", False, True),
        ("active", "partial", False, True),
    ],
)
async def test_a_pending_or_moved_zone_is_as_good_as_an_active_one(
    status: str, type_: str, waits: bool, unfit: bool
) -> None:
    async with cloudflare() as cf:
        cf.zone.status, cf.zone.type = status, type_
        zone = await cf.service.zone(cf.zone.id)
        assert isinstance(zone, CloudflareZone)
        assert (zone.waits != "", zone.unfit != "") == (waits, unfit)
        assert ("7 days" in zone.expires) is (status == "moved")


async def test_the_first_429_is_the_last_call_until_the_time_that_it_names() -> None:
    async with cloudflare() as cf:
        cf.world.requests = 0  # the dashboard has used them up
        with pytest.raises(ServiceError, match="limits the request rate"):
            await cf.read()
        for _ in range(5):
            with pytest.raises(ServiceError, match="until 00:05 UTC"):
                await cf.read()
        assert cf.world.calls == {"list_records": 1}
        assert cf.service.allowance(cf.zone.id, 7) == Allowance(0, timedelta(seconds=300))
        assert not cf.service.reserve(cf.zone.id, 7)
        cf.world.requests = 1200
        cf.clock.jump(timedelta(seconds=300))
        await cf.read()


async def test_a_reservation_pays_for_the_next_submit() -> None:
    async with cloudflare() as cf:
        cf.service = replace(cf.service, api=replace(cf.service.api, budget=token_budget(cf.clock, 0.01, 1)))
        assert cf.service.allowance(cf.zone.id, 7) == Allowance(7)
        assert cf.service.reserve(cf.zone.id, 7)
        assert cf.service.api.budget.tokens() == 0
        await cf.create(a("192.0.2.1"))
        assert cf.clock.slept == []
        assert cf.service.allowance(cf.zone.id, 7).changes == 0


async def test_a_lost_answer_to_a_change_leaves_its_outcome_unknown() -> None:
    async with cloudflare() as cf:
        cf.world.faults.append(("change_records", CloudflareError(502, 0, "")))
        with pytest.raises(ServiceError) as raised:
            await cf.create(a("192.0.2.1"))
        assert raised.value.failure is Failure.UNAVAILABLE


async def test_who_does_not_answer_is_unavailable() -> None:
    async with cloudflare() as cf, aiohttp.ClientSession() as session:
        cf.service = replace(cf.service, api=replace(cf.service.api, session=session, url="http://127.0.0.1:1"))
        with pytest.raises(ServiceError, match="could not be reached") as raised:
            await cf.read()
        assert raised.value.failure is Failure.UNAVAILABLE


async def test_the_token_shows_nowhere(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.DEBUG)
    async with cloudflare() as cf:
        await cf.read()
        cf.world.tokens.clear()
        with pytest.raises(ServiceError) as raised:
            await cf.read()
        assert raised.value.failure is Failure.ACCESS_DENIED
        shown = f"{cf.service!r} {cf.service.api!r} {raised.value!r} {raised.value} {caplog.text}"
        assert TOKEN not in shown
        assert ACCOUNT not in shown


async def test_a_run_without_sockets_can_be_repeated_exactly() -> None:
    async def run() -> object:
        cf = without_sockets()
        cf.world.ids = map("{:032x}".format, count()).__next__
        await cf.create(a("192.0.2.1", "192.0.2.2"))
        assert DIALECT.matches(a("192.0.2.1", "192.0.2.2"), (await cf.read())[WWW])
        return cf.zone.records

    assert await run() == await run()


async def test_ns_records_at_the_apex_are_not_listed_but_keep_the_zone_from_being_deleted() -> None:
    cf = without_sockets()
    cf.stranger("ns1.example.net", name=DOMAIN, type_="NS")
    assert await cf.read() == {}
    assert await cf.service.look_up(cf.zone.id, [DOMAIN], 1, lambda: True, Priority.USER) == {DOMAIN: ()}
    assert cf.world.calls["get_zone"] == 1
    with pytest.raises(ServiceError) as raised:
        await cf.service.delete_zone(cf.zone.id)
    assert raised.value.failure is Failure.ZONE_NOT_EMPTY


@pytest.mark.parametrize(
    ("domain", "listed"),
    [
        ("xn--bcher-kva.example", "bücher.example"),
        ("xn--fa-hia.example", "faß.example"),
        ("xn--138h.example", "😺.example"),
        ("xn--e1afmkfd.xn--p1ai", "пример.рф"),
        ("xn--99999999.example", "xn--99999999.example"),
    ],
)
async def test_a_zone_has_its_name_in_punycode_however_it_is_listed(domain: str, listed: str) -> None:
    cf = without_sockets()
    created = (await cf.service.create_zone(domain, "token")).zone
    assert cf.world.zones[created.id].body()["name"] == listed
    assert created.domain == domain
    assert await cf.service.zone(created.id) == created
    assert await cf.service.zones_of(domain) == (created,)


async def test_a_zone_is_also_found_if_the_filter_takes_only_punycode(monkeypatch: pytest.MonkeyPatch) -> None:
    cf = without_sockets()
    zone = cf.world.add_zone("faß.example", ACCOUNT)
    monkeypatch.setattr(type(zone), "listed_name", property(lambda each: each.name))
    assert [found.id for found in await cf.service.zones_of("xn--fa-hia.example")] == [zone.id]


async def test_read_txt_takes_one_call() -> None:
    async with cloudflare() as cf:
        cf.world.calls.clear()
        assert await cf.service.read_txt(cf.zone.id, "_x.example.com", Priority.USER) == ()
        assert cf.world.calls == {"list_records": 1}
