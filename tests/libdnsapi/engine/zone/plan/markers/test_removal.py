"""The list and the removal of ExternalDNS's markers, at the provider in memory."""

import json
from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta

import pytest

from libdnsapi.api.dns.fields.marker_report import MAX_UNMANAGED
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import Guard, NameChange, RecordKey, RecordSet, Traits
from libdnsapi.engine.errors import Cause, Failure, Refusal, ServiceError
from libdnsapi.engine.zone.plan.markers import removal
from libdnsapi.testing.conformance._markers import OURS, REQUEST, THEIRS, texts
from libdnsapi.testing.interceptor import nothing
from libdnsapi.testing.items import DOMAIN, a, leaving, slice_document, txt
from tests.libdnsapi.engine.zone.active_passive.clusters import BLUE, Site
from tests.libdnsapi.engine.zone.plan.markers.zones import Zone, kept, marked, removing, short, text_names, written
from tests.libdnsapi.testing.setups import STRONG, memory_of

TAKES_OVER: JsonObject = {"enabled": True, "whenMissing": "Create", "marker": {"txtOwnerId": "prod"}}
GUARDS = pytest.mark.parametrize("guard", Guard)


async def test_only_the_active_cluster_takes_over_from_external_dns_and_removes_markers() -> None:
    site = Site()
    _, green = await site.add_both()
    await green.annotate(allow_adoption="true")
    await site.put(a("old", BLUE))
    await site.put(txt("a-old", OURS))
    await green.publish(a("old", BLUE, adoption=TAKES_OVER | {"preview": True}))
    assert green.causes() == {"old": "WouldAdopt"}
    await green.annotate(remove_markers=REQUEST)
    await green.publish(a("old", BLUE, adoption=TAKES_OVER, generation=2))
    assert (green.causes(), green.calls.writes) == ({"old": "PassiveEqual"}, 0)
    await green.activate()
    assert (green.marked(), await site.values("a-old", "TXT")) == ({"old"}, [])


@pytest.mark.parametrize(
    ("settings", "zone", "unmanaged", "staying"),
    [
        ({}, {"www A": "192.0.2.1", "a-www TXT": OURS}, ["www A"], {}),
        ({}, {"www A": "192.0.2.1", "a-www TXT": THEIRS}, [], {"a-www": None}),
        ({}, {"www A": "192.0.2.1", "a-www TXT": f"{OURS}-2"}, [], {"a-www": None}),
        ({}, {"@ A": "192.0.2.1", "@ MX": "1 mx.example.", "@ TXT": OURS}, ["@ A"], {}),
        ({}, {"www MX": "1 mx.example.", "mx-www TXT": OURS}, ["www MX"], {}),
        ({}, {"a-gone TXT": OURS, "gone TXT": OURS}, [], {}),
        ({}, {"www A": "192.0.2.1", "other-a-www TXT": OURS}, [], {"other-a-www": "OtherName"}),
        ({"txtPrefix": "txt."}, {"www A": "192.0.2.1", "txt.www TXT": OURS, "txt.gone TXT": OURS}, ["www A"], {}),
        ({"txtPrefix": "txt."}, {"www A": "192.0.2.1", "a-www TXT": OURS}, [], {"a-www": "OtherName"}),
        ({"txtSuffix": "-%{record_type}"}, {"www CNAME": "lb.example.", "www-cname TXT": OURS}, ["www CNAME"], {}),
        ({"txtWildcardReplacement": "any"}, {"* A": "192.0.2.1", "a-any TXT": OURS}, ["* A"], {}),
    ],
)
async def test_the_settings_decide_what_is_listed_and_what_is_removed(
    settings: dict[str, str], zone: Zone, unmanaged: list[str], staying: dict[str, str | None]
) -> None:
    world = await written(zone)
    request = json.dumps({"txtOwnerId": "prod", **settings})
    await world.annotate(list_markers=request, reconcile_request="listed")
    await world.run()
    assert [f"{short(each.name)} {each.type}" for each in world.markers().unmanaged or ()] == unmanaged

    await removing(world, request)
    assert world.markers().unmanaged is None
    assert {f"{short(key.name)} {key.type}" for key in await world.standing()} == {
        *(key for key in zone if not key.endswith("TXT")),
        *(f"{name} TXT" for name in staying),
    }
    assert kept(world) == {name: reason for name, reason in staying.items() if reason}


@pytest.mark.parametrize(
    "request_",
    ["true", "{}", '{"txtOwnerId":"prod","txtPrefx":"a"}', '{"txtOwnerId":"prod","txtPrefix":"a","txtSuffix":"b"}'],
)
async def test_an_invalid_request_removes_nothing(request_: str) -> None:
    world = await written(marked(1))
    await removing(world, request_)

    assert (world.service.writes, world.markers()) == (0, None)


async def test_a_list_is_bounded_gives_hints_and_ends_with_its_annotation() -> None:
    world = await written({**marked(MAX_UNMANAGED + 2), "a-x TXT": THEIRS, "a-y TXT": "QUJD" * 40})
    await world.set_items(a("n0"))
    await world.annotate(list_markers=REQUEST)
    await world.run()
    report = world.markers()

    assert (report.count, report.unmanaged_count, len(report.unmanaged)) == (502, 501, MAX_UNMANAGED)
    assert (report.other_owners, report.encrypted_count, world.service.writes) == (("test",), 1, 0)
    await world.annotate(list_markers=None)
    await world.run()
    assert world.markers() is None


@pytest.mark.parametrize("annotation", ["list_markers", "remove_markers"])
async def test_only_a_complete_list_causes_a_look_at_the_whole_zone(
    annotation: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    world = await written(marked(3))
    await world.annotate(**{annotation: REQUEST})
    await world.run()
    await world.pass_time(timedelta(minutes=15))
    world.forget_calls()
    await world.pass_time(timedelta(minutes=15))
    assert [request.verb for request in world.kubernetes.requests] == []

    monkeypatch.delattr(removal, "survey")
    await world.set_items(a("www"))
    await world.run()
    world.check_programmed(a("www"))


@pytest.mark.parametrize("annotation", ["paused", "preview"])
async def test_a_pause_or_a_preview_stops_the_removal(annotation: str) -> None:
    world = await written(marked(2))
    await world.annotate(**{annotation: "true"})
    await removing(world)
    assert (world.service.writes, world.markers().count) == (0, 2)
    assert "paused or a preview" in world.markers().waiting

    await world.annotate(**{annotation: None})
    await world.run()
    assert (await text_names(world), world.markers().waiting) == (set(), None)


async def test_a_marker_stays_until_its_record_is_taken_over() -> None:
    world = await written(marked(2))
    await world.annotate(allow_adoption="true")
    await world.set_items(a("n0", adoption={**TAKES_OVER, "preview": True}))
    await removing(world)
    assert (await text_names(world), kept(world)) == ({"a-n0"}, {"a-n0": "StillNeeded"})

    await world.set_items(a("n0", adoption=TAKES_OVER, generation=2))
    await world.run()
    world.check_programmed(a("n0"))
    assert await text_names(world) == set()


@GUARDS
async def test_what_a_record_set_owns_or_has_retained_stays(guard: Guard) -> None:
    world = await written({}, Traits(guard=guard, atomic=True))
    await world.set_items(texts("a-own", OURS), texts("a-retained", OURS))
    await world.run()
    await world.set_items(texts("a-own", OURS))
    world.start()
    await removing(world)

    assert await text_names(world) == {"a-own", "a-retained"}
    assert kept(world) == dict.fromkeys(("a-own", "a-retained"), "WrittenByRecordSet")


async def test_nothing_is_removed_while_a_part_of_the_ledger_is_out_of_sight() -> None:
    world = await written(marked(1))
    foreign = slice_document("old")
    owner = {"apiVersion": "dns.appthrust.io/v1alpha1", "kind": "ZoneUnit", "name": "example-com", "uid": "earlier"}
    foreign["metadata"]["ownerReferences"] = [{**owner, "controller": True}]
    foreign["spec"]["recordSets"] = [a("n0", adoption=TAKES_OVER)]
    world.put(ZONE_UNIT_SLICES, foreign)
    await removing(world)

    assert (await text_names(world), world.markers()) == ({"a-n0"}, None)


@GUARDS
async def test_many_removals_are_held_across_a_restart_until_they_are_confirmed(guard: Guard) -> None:
    traits = replace(STRONG, guard=guard, batch_load=(4,))
    world = await written({**marked(9), "n0 TXT": f"hello|{OURS}"}, traits, max_delete_count=9)
    await removing(world)
    held = world.held_deletions()
    world.start()
    await world.set_items(a("www"))
    await world.pass_time(timedelta(minutes=15))
    assert (held.count, world.held_deletions(), len(await text_names(world))) == (10, held, 10)
    world.check_programmed(a("www"))

    await world.annotate(confirm_deletions=held.token)
    await world.run()
    assert (await text_names(world), world.held_deletions(), world.markers().count) == ({"n0"}, None, 0)
    assert "ExternalResourceDeleted" in world.reasons()


async def test_a_hold_ends_with_the_request() -> None:
    world = await written(marked(5), max_delete_count=3)
    await world.set_items(a("www"))
    await removing(world)
    await world.annotate(remove_markers=None)
    await world.set_items(leaving(a("www")))
    await world.run()

    assert (world.held_deletions(), len(await world.standing())) == (None, 10)


@pytest.mark.parametrize("cause", [Cause.MALFORMED, Cause.DENIED, Cause.STALE, Cause.OTHER])
async def test_a_refused_marker_blocks_nothing_and_is_tried_again_later(cause: Cause) -> None:
    def refuse(batch: Sequence[NameChange]) -> None:
        if any(change.name == f"a-n1.{DOMAIN}" for change in batch):
            raise ServiceError(Failure.BATCH_REFUSED, "no", refusals=(Refusal(f"a-n1.{DOMAIN}", "TXT", cause, "no"),))

    world = await written({**marked(3), "a-n1 TXT": f"hello|{OURS}"})
    world.service.check_batch = refuse
    await world.set_items(a("www"))
    await removing(world)
    assert (await text_names(world), kept(world)) == ({"a-n1"}, {"a-n1": "Refused"})
    assert world.service.calls["submit"] < 8
    world.check_programmed(a("www"))

    world.service.check_batch = lambda _: None
    await world.pass_time(timedelta(minutes=5))
    assert world.markers().count == 0


@GUARDS
async def test_a_value_that_was_added_since_the_read_stays(guard: Guard) -> None:
    world = await written(marked(1), Traits(guard=guard, atomic=True))
    memory_of(world).add(world.zone_id, world.written(texts("a-n0", "hello")))
    await removing(world)

    await world.check(a("n0"), texts("a-n0", "hello"))


@pytest.mark.parametrize("restarts", [False, True])
async def test_a_lost_answer_causes_no_second_call(*, restarts: bool) -> None:
    async def lose(call: str) -> None:
        if call == "submit":
            world.service.after = nothing
            raise ServiceError(Failure.UNKNOWN_OUTCOME, "no answer")

    world = await written(marked(2))
    world.service.after = lose
    await world.annotate(remove_markers=REQUEST)
    await world.step()
    if restarts:
        world.start()
    await world.run()

    assert (world.markers().count, world.service.calls["submit"]) == (0, 1)
    assert "pendingRecordSetChanges" not in world.state()


async def test_a_marker_that_still_shows_is_read_again_and_not_sent_in_a_loop() -> None:
    async def undo(call: str) -> None:
        if call == "submit":
            await world.stranger_puts(texts("a-n0", OURS))

    world = await written(marked(1), Traits(atomic=True))
    world.service.after = undo
    await world.annotate(remove_markers=REQUEST)
    until = world.clock.now() + timedelta(minutes=5)
    while world.clock.now() < until:
        world.clock.jump(await world.step())
    assert (world.markers().count, world.service.calls["submit"]) == (1, 3)

    await world.stranger_removes(texts("a-n0", OURS))
    await world.run()
    assert (world.markers().count, world.service.calls["submit"]) == (0, 3)


@GUARDS
async def test_one_owner_loses_the_markers_of_all_its_members_in_one_call(guard: Guard) -> None:
    zone = {f"shop A {one}": "192.0.2.1" for one in ("blue", "canary", "green", "plain")}
    zone |= {"a-shop TXT blue": OURS, "a-shop TXT canary": f"hello|{OURS}", "a-shop TXT green": THEIRS}
    world = await written(zone, Traits(guard=guard, atomic=True))
    await world.annotate(list_markers=REQUEST)
    await world.run()
    report = world.markers()
    assert (report.count, [each.set_identifier for each in report.unmanaged]) == (2, ["blue", "canary"])

    await removing(world)
    left = {key.set_identifier: each.values for key, each in (await world.standing()).items() if key.type == "TXT"}
    assert left == {"canary": ('"hello"',), "green": (f'"{THEIRS}"',)}
    assert (world.markers().count, world.service.calls["submit"]) == (0, 1)


async def test_markers_of_members_that_exceed_a_batch_go_in_several() -> None:
    world = await written({f"a-shop TXT {n}": OURS for n in range(5)}, replace(STRONG, batch_load=(2,)))
    await removing(world)
    await world.pass_time(timedelta(minutes=5))

    assert (await text_names(world), world.markers().count, world.service.calls["submit"]) == (set(), 0, 3)


async def test_a_marked_txt_alias_is_listed_although_it_has_no_values() -> None:
    world = await written({"txt-www TXT": OURS})
    memory_of(world).put(world.zone_id, RecordSet(RecordKey(f"www.{DOMAIN}", "TXT"), None, (), "an alias"))
    await world.annotate(list_markers=REQUEST, reconcile_request="listed")
    await world.run()
    assert [short(each.name) for each in world.markers().unmanaged or ()] == ["www"]
