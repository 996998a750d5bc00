"""What receipts let a rebuilt cluster take over, and when their pages are written."""

from datetime import timedelta

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.engine.errors import Failure
from libdnsapi.engine.zone.plan.active_passive import pages
from libdnsapi.testing.interceptor import nothing
from libdnsapi.testing.items import DOMAIN, UNIT, a, cname, item, leaving, txt
from tests.libdnsapi.engine.zone.active_passive.clusters import (
    BLUE,
    EDITED,
    GREEN,
    MAIL,
    PROVIDERS,
    Cluster,
    Site,
    fail,
)
from tests.libdnsapi.engine.zone.active_passive.rebuilds import AUTOMATIC, SETTLED, RebuiltSite, apply

BY_HAND = "203.0.113.9"
IPV6 = item("www", "AAAA", claim="www6", ttl=300, aaaa={"addresses": ["2001:db8::1"]})


def hosts(count: int, address: str = BLUE) -> list[dict]:
    return [a(f"host-{number}", address) for number in range(count)]


async def test_only_what_the_same_namespace_published_is_taken_over() -> None:
    site = RebuiltSite()
    await site.put(a("vpn", BY_HAND))
    await site.build("old", *(a(name, BLUE) for name in ("www", "vpn", "edited", "other")))
    await site.put(a("edited", BY_HAND))
    foreign = a("other", GREEN) | {"recordSetNamespace": "another"}
    new = await site.build("new", a("www", GREEN), a("vpn", GREEN), a("edited", GREEN), foreign)
    answers = {name: await site.values(name) for name in ("www", "vpn", "edited", "other")}
    assert answers == {"www": [GREEN], "vpn": [BY_HAND], "edited": [BY_HAND], "other": [BLUE]}
    assert (new.marked(), new.status.left_over) == ({"www"}, 1)


@pytest.mark.parametrize("provider", PROVIDERS)
async def test_at_the_same_address_the_records_are_owned_again(provider: str) -> None:
    site = RebuiltSite(provider)
    await site.build("old", a("www"), a("api"))
    new = await site.build("new")
    new.put(RECORD_SETS, {"metadata": {"namespace": "app", "name": "www"}, "spec": {}})
    await apply(new, a("www"), a("api"))
    assert f"The existing record set www.{DOMAIN} A is managed from now on." in [event.note for event in new.events]
    await apply(new, a("www"), leaving(a("api")))
    assert (await site.values("www"), await site.values("api"), new.status.left_over) == ([BLUE], [], None)


@pytest.mark.parametrize("provider", PROVIDERS)
async def test_a_receipt_covers_the_types_in_the_way_but_not_the_other_address_family(provider: str) -> None:
    site = RebuiltSite(provider)
    await site.build("old", a("www"), IPV6)
    second = await site.build("second", a("www", GREEN))
    assert (await site.values("www", "AAAA"), second.status.left_over) == (["2001:db8::1"], 1)
    third = await site.build("third", cname("www"))
    assert (await site.values("www"), await site.values("www", "AAAA")) == ([], [])
    assert third.causes() == {"www": "Programmed"}
    await site.build("fourth", a("www", EDITED))
    assert (await site.values("www"), await site.values("www", "CNAME")) == ([EDITED], [])


async def test_a_cname_removes_nothing_beside_a_hand_made_address() -> None:
    site = RebuiltSite()
    await site.build("old", a("www"))
    await site.put(IPV6)
    await site.build("new", cname("www"))
    assert (await site.values("www"), await site.values("www", "AAAA")) == ([BLUE], ["2001:db8::1"])


async def test_a_left_over_keeps_its_receipt_through_rebuilds_until_it_changes() -> None:
    site = RebuiltSite()
    await site.build("old", a("www"), a("late"), a("edited"))
    second = await site.build("second", a("www", EDITED))
    assert second.status.left_over == 2
    await site.put(a("edited", BY_HAND))
    await second.compare()
    await second.work(SETTLED)
    assert second.status.left_over == 1
    await site.put(a("edited", BLUE))
    third = await site.build("third", a("www", GREEN), a("late", GREEN), a("edited", GREEN))
    assert (third.marked(), third.status.left_over) == ({"www", "late"}, None)


async def test_a_record_is_no_left_over_from_the_moment_of_its_takeover() -> None:
    site = RebuiltSite()
    await site.build("old", a("www"), a("gone"))
    new = await site.prepare("new")
    await new.step()
    assert new.status.left_over == 2
    await new.set_items(a("www"))
    await new.step()
    assert new.status.left_over == 1


@pytest.mark.parametrize("rebuilds", [0, 1])
async def test_a_retained_record_loses_its_receipt(rebuilds: int) -> None:
    site = RebuiltSite()
    await site.build("old", a("www"))
    cluster = await site.build("new", a("www"))
    await apply(cluster)
    if rebuilds:
        cluster = await site.build("third")
    await apply(cluster, a("www", GREEN, claim="again"))
    assert (await site.values("www"), await site.pages()) == ([BLUE], {})


async def test_a_ledgers_own_receipt_confirms_nothing_while_its_page_lags() -> None:
    site = RebuiltSite()
    await site.build("old")
    new = await site.build("new", a("www"))
    await apply(new, a("www", GREEN, claim="again"))
    assert await site.values("www") == [BLUE]


async def test_tokens_and_own_names_get_no_receipt() -> None:
    site = RebuiltSite()
    token = txt("_acme-challenge.www", acmeTokens=True)
    old = await site.build("old", token, a("www.blue"), field=AUTOMATIC | {"ownNames": r".+\.blue"})
    assert (len(old.marked()), await site.pages()) == (2, {})


@pytest.mark.parametrize("by_activation", [False, True])
async def test_a_ledger_that_has_not_succeeded_replaces_the_pages_that_it_finds(*, by_activation: bool) -> None:
    site = RebuiltSite()
    await site.build("old", a("www"))
    if not by_activation:
        await site.remove("_dnsapi-active-prod", "TXT")
    other = await site.build("other", MAIL, a("www", GREEN), name="other")
    await other.annotate(confirm_adoptions=other.status.token)
    await other.work(SETTLED)
    rebuilt = await site.build("rebuilt", MAIL, a("www", GREEN), name="other")
    assert (rebuilt.marked(), await site.values("www")) == ({"mail"}, [BLUE])


async def test_an_edit_writes_one_page_and_a_settled_zone_none() -> None:
    site = RebuiltSite()
    old = await site.build("old", *hosts(200))
    before = await site.pages()
    await apply(old, a("host-0", EDITED, generation=2), *hosts(200)[1:])
    after = await site.pages()
    assert (len(before), sum(after[name] != before[name] for name in after)) == (3, 1)

    old.calls.log.clear()
    old.kubernetes.requests.clear()
    old.start()
    await old.work(1500)
    assert (old.calls.writes, old.kubernetes.writes()) == (0, {})


async def test_pages_are_written_at_most_once_a_minute() -> None:
    site = RebuiltSite("ids")
    old = await site.build("old")
    versions = set()
    for count in range(1, 19):
        await old.set_items(*hosts(count))
        await old.work(10)
        versions.update((await site.pages()).values())
    assert len(old.marked()) == 18
    assert len(versions) in (3, 4)


async def test_beyond_the_limit_the_zone_warns_and_the_other_receipts_stay(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(pages, "MOST_RECEIPTS", 3)
    site = RebuiltSite()
    old = await site.build("old", *hosts(3))
    assert old.status.rebuild_problem is None
    await apply(old, *hosts(5))
    assert "at most 10,000 receipts" in old.status.rebuild_problem
    new = await site.build("new", *hosts(5, GREEN))
    assert new.marked() == {"host-0", "host-1", "host-2"}


async def test_pages_that_cannot_be_written_give_a_warning_and_hold_up_no_record() -> None:
    site = RebuiltSite()
    old = await site.build("old")
    await old.publish(a("www"))
    await old.set_items(a("www"), a("api"))
    await old.step()
    old.calls.before = fail("submit", Failure.ACCESS_DENIED)
    await old.work(SETTLED)
    assert (old.zone_condition(), old.marked()) == ("True Programmed", {"www", "api"})
    assert "receipts cannot be written" in old.status.rebuild_problem
    old.calls.before = nothing
    await old.publish(a("www", EDITED, generation=2), a("api"))
    assert await site.values("www") == [EDITED]
    await old.work(600)
    assert old.status.rebuild_problem is None


async def test_a_paused_zone_writes_no_page() -> None:
    site = RebuiltSite()
    old = await site.build("old", a("www"))
    await old.annotate(paused="true")
    await apply(old)
    assert len(await site.pages()) == 1


@pytest.mark.parametrize("field", [None, {"activation": "Manual"}, {"activation": None, "group": "other"}])
async def test_only_the_active_ledger_removes_the_pages(field: dict | None) -> None:
    site = RebuiltSite()
    old = await site.build("old", a("www"))
    spare = await site.build("spare", name="spare")
    await spare.edit_zone(activePassive=field)
    await spare.work(SETTLED)
    assert len(await site.pages()) == 1
    await old.edit_zone(activePassive=field)
    await old.work(SETTLED)
    assert (await site.pages(), await site.values("www")) == ({}, [BLUE])


async def test_the_pages_go_with_the_zone() -> None:
    site = Site(zoneDeletionPolicy="Delete")
    first = await site.add("lab", *hosts(100), activation="Automatic")
    await first.work(SETTLED)
    await first.kubernetes.delete(ZONE_UNITS, UNIT)
    first.sync()
    await first.work(600)
    assert site.route53.zones == {}


async def test_a_record_set_at_the_name_of_a_page_is_not_published() -> None:
    site = RebuiltSite()
    old = await site.build("old", a("www"))
    ((name, page),) = (await site.pages()).items()
    await apply(old, a("www"), txt(name.removesuffix(f".{DOMAIN}"), claim="forged", adoption={"enabled": True}))
    assert (await site.pages(), old.marked()) == ({name: page}, {"www"})


@pytest.mark.parametrize("seconds_without_records", [2, SETTLED])
async def test_the_first_receipts_are_written_at_once(seconds_without_records: int) -> None:
    site = RebuiltSite("ids")
    old = await site.prepare("old")
    await old.work(seconds_without_records)
    await old.set_items(a("www"))
    await old.work(1)
    assert len(await site.pages()) == 1


async def test_a_cluster_that_lives_less_than_a_minute_leaves_the_receipts_of_its_later_records_too() -> None:
    site = RebuiltSite("ids")
    old = await site.prepare("old")
    for count in (1, 2, 3):
        await old.set_items(*hosts(count))
        await old.work(15)
    new = await site.build("new", *hosts(3, GREEN))
    assert new.marked() == {"host-0", "host-1", "host-2"}


async def rebuild_after_an_edit_by_hand() -> tuple[RebuiltSite, Cluster]:
    site = RebuiltSite()
    await site.put(a("vpn", BY_HAND))
    await site.build("old", a("www"), a("edited"), a("late"))
    await site.put(a("edited", BY_HAND))
    return site, await site.build("new", a("www", GREEN), a("edited", GREEN))


async def test_the_zone_tells_of_receipts_that_did_not_fit_until_its_owner_confirms_the_takeover() -> None:
    site, new = await rebuild_after_an_edit_by_hand()
    new.start()
    await new.work(SETTLED)
    assert "receipts that did not fit any record (1)" in new.status.rebuild_problem

    (token,) = (entry.adoptable.token for entry in new.item_statuses() if entry.adoptable)
    await new.annotate(confirm_adoptions=token)
    await new.work()
    await new.annotate(confirm_adoptions=None)
    await new.work()
    assert (await site.values("edited"), new.status.rebuild_problem) == ([GREEN], None)


async def test_the_warning_about_unfit_receipts_ends_after_a_day() -> None:
    site, new = await rebuild_after_an_edit_by_hand()
    site.clock.jump(timedelta(hours=23))
    await new.work()
    assert new.status.rebuild_problem
    site.clock.jump(timedelta(hours=1))
    await new.work()
    assert new.status.rebuild_problem is None


async def test_receipts_for_another_id_of_the_zone_are_counted() -> None:
    """A DNS server's zone gets its id from the server's address and the key's name."""
    elsewhere, site = RebuiltSite("ids"), RebuiltSite("ids")
    await elsewhere.build("old", a("www"), a("api"))
    site.service.zones.clear()
    site.zone_id = site.service.add_zone(DOMAIN).id
    assert site.zone_id != elsewhere.zone_id
    for record_set in await elsewhere.list_record_sets():
        site.service.put(site.zone_id, record_set)
    new = await site.build("new")
    assert "did not fit any record (2)" in new.status.rebuild_problem


@pytest.mark.parametrize("provider", PROVIDERS)
async def test_receipts_that_were_used_are_not_unfit(provider: str) -> None:
    site = RebuiltSite(provider)
    await site.put(a("vpn", BY_HAND))
    await site.build("old", a("www"), a("api"), a("late"))
    new = await site.build("new", a("www", GREEN), cname("api"))
    assert (new.marked(), new.status.rebuild_problem) == ({"www", "api"}, None)


async def test_the_receipt_of_a_deleted_record_is_no_reason_for_a_warning() -> None:
    site = RebuiltSite()
    await site.build("old", a("www"), a("gone"))
    await site.remove("gone", "A")
    new = await site.build("new", a("www", GREEN))
    assert new.status.rebuild_problem is None


async def test_a_page_that_is_longer_than_new_ones_keeps_its_receipts_and_gets_no_more(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    site = RebuiltSite("ids")
    old = await site.build("old", *hosts(4))
    before = await site.pages()
    monkeypatch.setattr(pages, "count_fitting_receipts", lambda _: 2)
    old.start()
    await apply(old, *hosts(5))
    after = await site.pages()
    assert (len(after), before.items() <= after.items()) == (2, True)
