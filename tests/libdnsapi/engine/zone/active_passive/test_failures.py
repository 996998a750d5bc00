"""Roles when clusters return or crash, and when their record is wrong, late or out of reach."""

import pytest

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.engine.errors import Failure
from libdnsapi.testing.interceptor import nothing
from libdnsapi.testing.items import UNIT, a, leaving
from tests.libdnsapi.engine.zone.active_passive.clusters import (
    BLUE,
    EDITED,
    GREEN,
    MAIL,
    PROVIDERS,
    RECORD,
    Cluster,
    Site,
    fail,
)

CHANGES = leaving(MAIL), a("www", EDITED, generation=2), a("new")


@pytest.mark.parametrize("provider", PROVIDERS)
@pytest.mark.parametrize("restarts", [False, True])
async def test_the_old_cluster_is_passive_before_its_first_write(provider: str, *, restarts: bool) -> None:
    blue, green = await Site(provider).add_both()
    await blue.compare()
    await green.confirm()
    await green.work(1)
    if restarts:
        blue.start()
    await blue.publish(*CHANGES)
    assert blue.causes() == {"mail": "Deleted", "www": "PassiveDiffering", "new": "PassiveMissing"}
    assert (blue.calls.writes, blue.marked()) == (0, set())


async def test_a_cluster_that_missed_the_switch_does_not_delete_the_zone() -> None:
    blue, green = await Site(zoneDeletionPolicy="Delete").add_both()
    await blue.compare()
    await green.activate()
    await blue.delete_zone()
    await blue.work()
    assert (blue.is_released, blue.calls.writes) == (True, 0)


@pytest.mark.parametrize("provider", PROVIDERS)
@pytest.mark.parametrize("moment", ["before", "after"])
async def test_an_unanswered_write_does_not_block_the_way_back(provider: str, moment: str) -> None:
    site = Site(provider)
    blue, green = await site.add_both()
    setattr(blue.calls, moment, fail("submit", Failure.UNKNOWN_OUTCOME))
    await blue.set_items(MAIL, a("www", EDITED, generation=2))
    await blue.work(1)
    setattr(blue.calls, moment, nothing)
    await green.activate()
    await blue.activate()
    assert (blue.status.role, await site.values("www")) == ("Active", [EDITED])


async def test_a_copy_of_etcd_is_active_beside_its_original() -> None:
    site = Site()
    blue, copy = await site.add("blue", a("www")), Cluster("copy", site, cluster_name="blue")
    copy.put(ZONE_UNITS, blue.kubernetes.read(ZONE_UNITS, UNIT))
    await copy.publish(a("www", EDITED, generation=2))
    await blue.work()
    assert (blue.status.role, copy.status.role, copy.calls.writes) == ("Active", "Active", 1)


async def test_a_deleted_record_changes_no_role_and_is_written_again() -> None:
    site = Site()
    blue, green = await site.add_both()
    await green.activate()
    await blue.work()
    await site.remove(RECORD, "TXT")
    await blue.work(70)
    assert (blue.status.role, blue.calls.writes) == ("Passive", 0)
    await green.work()
    assert (green.status.role, await site.active()) == ("Active", "turn=2 name=green")


@pytest.mark.parametrize(
    "values", [["v=2"], [f"v=1 ledger={16 * digit} turn=2" for digit in "ab"], ["v=1 ledger=green turn=3 name=green"]]
)
@pytest.mark.parametrize(("chosen", "address"), [(0, EDITED), (1, GREEN)])
async def test_an_unclear_record_pauses_all_until_an_activation(values: list[str], chosen: int, address: str) -> None:
    site = Site("ids")
    blue, green = clusters = await site.add_both()
    await site.put_record(*values)
    await blue.publish(*CHANGES)
    await green.work()
    assert {(each.status.role, each.zone_condition()) for each in clusters} == {("Unknown", "False ProviderConflict")}
    assert (set(blue.causes().values()), blue.marked(), blue.calls.writes) == ({"Role"}, {"mail", "www"}, 0)
    await clusters[chosen].activate()
    await clusters[1 - chosen].work()
    assert (clusters[1 - chosen].status.role, await site.values("www")) == ("Passive", [address])


@pytest.mark.parametrize("provider", PROVIDERS)
async def test_of_two_activations_at_once_one_fails_for_good(provider: str) -> None:
    site = Site(provider)
    _, green = await site.add_both()
    red = await site.add("red", a("www", EDITED))
    await red.confirm()

    async def overtake(call: str) -> None:
        if call == "submit":
            await green.activate()

    red.calls.before = overtake
    await red.work(200)
    assert (red.status.role, red.zone_condition(), red.calls.writes) == ("Passive", "True Programmed", 1)
    assert (await site.active(), await site.values("www")) == ("turn=2 name=green", [GREEN])


@pytest.mark.slow
@pytest.mark.parametrize("calls", range(1, 9))
async def test_an_activation_goes_on_after_a_crash(calls: int) -> None:
    site = Site()
    _, green = await site.add_both()
    await green.confirm()
    green.calls.log.clear()

    async def crash(_: str) -> None:
        if len(green.calls.log) == calls:
            raise InterruptedError

    green.calls.after = crash
    with pytest.raises(InterruptedError):
        await green.work()
    green.sync()
    green.start()
    await green.work(200)
    assert (await site.active(), await site.values("www")) == ("turn=2 name=green", [GREEN])
    assert set(green.causes().values()) == {"Programmed"}


@pytest.mark.parametrize("provider", PROVIDERS)
async def test_lagging_reads_delay_an_activation_and_do_not_undo_it(provider: str) -> None:
    site = Site(provider)
    blue, green = await site.add_both()
    green.calls.outdated = old = await site.read(RECORD, "TXT")
    await green.confirm()
    await green.work(20)
    assert (green.status.role, green.calls.writes, await site.values("www")) == ("Passive", 1, [BLUE])
    for outdated in (None, old, None):
        for cluster in (green, blue):
            cluster.calls.outdated = outdated
            await cluster.compare()
            await cluster.work(10)
        assert (blue.status.role, green.marked()) == ("Passive", {"mail", "www"})
    assert (green.status.role, await site.values("www")) == ("Active", [GREEN])


async def test_one_old_read_delays_the_takeovers_only_for_seconds() -> None:
    site = Site()
    _, green = await site.add_both()
    old = await site.read(RECORD, "TXT")
    await green.confirm()

    async def lag(_: str) -> None:
        green.calls.outdated = old if green.state()["role"]["role"] == "Active" else None

    green.calls.before = lag
    await green.work(1)
    assert green.status.role == "Unknown"
    green.calls.before, green.calls.outdated = nothing, None
    await green.work(5)
    assert await site.values("www") == [GREEN]


@pytest.mark.parametrize("moment", ["before", "after"])
async def test_an_activation_without_an_answer_takes_one_turn(moment: str) -> None:
    site = Site()
    _, green = await site.add_both()
    await green.confirm()
    setattr(green.calls, moment, fail("submit", Failure.UNKNOWN_OUTCOME))
    await green.work(1)
    setattr(green.calls, moment, nothing)
    await green.work()
    assert (await site.active(), await site.values("www")) == ("turn=2 name=green", [GREEN])


@pytest.mark.parametrize("is_first", [True, False])
async def test_a_denied_record_is_named_and_tried_again_slowly(*, is_first: bool) -> None:
    site = Site()
    cluster = await site.add("blue", a("www"), group="" if is_first else "prod")
    if is_first:
        await cluster.edit_zone(activePassive={"group": "prod"})
    else:
        cluster = await site.add("green", a("www"))
        await cluster.confirm()
    cluster.calls.log.clear()
    cluster.calls.before = fail("submit", Failure.ACCESS_DENIED)
    await cluster.work(200)
    assert (cluster.zone_condition(), cluster.calls.writes) == ("False ProviderAccessDenied", 3)
    assert RECORD in cluster.zone_message()
    cluster.calls.before = nothing
    await cluster.work(300)
    assert (cluster.status.role, cluster.zone_condition()) == ("Active", "True Programmed")


@pytest.mark.parametrize("restarts", [False, True])
@pytest.mark.parametrize("failure", [Failure.UNAVAILABLE, Failure.ACCESS_DENIED])
async def test_writes_wait_while_the_record_cannot_be_read(failure: Failure, *, restarts: bool) -> None:
    blue, _ = await Site().add_both()
    await blue.compare()
    if restarts:
        blue.start()
    blue.calls.before = fail("read_txt", failure)
    await blue.set_items(*CHANGES)
    await blue.work(200)
    assert (blue.calls.writes, blue.marked()) == (0, {"mail", "www"})
    assert blue.calls.calls["read_txt"] < 25
    assert blue.programmed("new") == f"False Provider{failure}"
    blue.calls.before = nothing
    await blue.work(300)
    assert blue.causes() == {"mail": "Deleted", "www": "Programmed", "new": "Programmed"}


async def test_a_process_that_was_suspended_during_the_read_does_not_write() -> None:
    blue, green = await Site().add_both()
    await blue.compare()

    async def suspend(call: str) -> None:
        if call == "read_txt":
            blue.calls.after = nothing
            await green.activate()

    blue.calls.after = suspend
    await blue.publish(*CHANGES)
    await blue.work()
    assert (blue.status.role, blue.calls.writes) == ("Passive", 0)


@pytest.mark.parametrize("provider", PROVIDERS)
@pytest.mark.parametrize(("old", "new"), [("name=green", "name=blue"), (" name=green", ""), ("turn=2", "turn=1")])
async def test_the_active_cluster_corrects_its_record(provider: str, old: str, new: str) -> None:
    site = Site(provider)
    blue, green = await site.add_both()
    await green.activate()
    (value,) = await site.values(RECORD, "TXT")
    await site.put_record(value.replace(old, new))
    await green.work(70)
    await blue.work(70)
    assert await site.values(RECORD, "TXT") == [value]
    assert [(each.status.role, each.status.active) for each in (blue, green)] == [
        ("Passive", "green"),
        ("Active", "green"),
    ]


async def test_a_zone_fails_if_the_record_names_an_earlier_ledger_of_its_cluster() -> None:
    site = Site()
    await site.add("blue", a("www"))
    again = await site.add("again", a("www", EDITED), cluster_name="blue")
    assert (again.status.role, again.status.active) == ("Passive", None)
    assert (again.zone_condition(), again.calls.writes) == ("False ProviderConflict", 0)
    assert "No cluster is known to publish this Zone" in again.message("www")
    await again.activate()
    assert (again.zone_condition(), await site.values("www")) == ("True Programmed", [EDITED])


async def test_an_earlier_turn_of_an_unknown_ledger_fails_the_zones_that_know_a_later_one() -> None:
    site = Site()
    blue, green = await site.add_both()
    await green.activate()
    red = await site.add("red", MAIL, a("www", EDITED))
    await red.activate()
    await green.work()
    await site.remove(RECORD, "TXT")
    await blue.work()
    for cluster in (green, red):
        cluster.calls.log.clear()
        await cluster.work(200)
        assert (cluster.status.role, cluster.calls.writes) == ("Unknown", 0)
        assert cluster.zone_condition() == "False ProviderConflict"
        assert "went back from turn 3 to turn 1, and names cluster blue" in cluster.zone_message()
    await red.activate()
    for cluster in (blue, green):
        await cluster.work()
        assert (cluster.status.active, cluster.zone_condition()) == ("red", "True Programmed")
    assert (await site.active(), await site.values("www")) == ("turn=4 name=red", [EDITED])
