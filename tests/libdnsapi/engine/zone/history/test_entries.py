"""What the history, Events and the log say about a write."""

from dataclasses import replace

import pytest
from structlog.testing import capture_logs

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.engine.adapter import Guard, RecordKey, RecordSet
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.zone.model.changes import Affected, ChangeGroup
from libdnsapi.engine.zone.plan.sending.written import event_sentences, set_changes
from libdnsapi.testing.items import a, cname, leaving, ns, txt, unit_document
from tests.libdnsapi.engine.zone.history.world import HistoryWorld, told
from tests.libdnsapi.engine.zone.plan.blanks import blank_item

WWW = RecordKey("www.example.com", "A")
ONE, TWO, THEIRS = (RecordSet(WWW, 300, (f"192.0.2.{number}",)) for number in (1, 2, 9))


def content(record_set: RecordSet) -> dict[str, object]:
    return {"ttl": 300, "a": {"addresses": [*record_set.values]}}


@pytest.mark.parametrize("guard", Guard)
async def test_each_write_has_its_cause_and_contents_and_costs_one_request(guard: Guard) -> None:
    world = HistoryWorld(guard)
    await world.publish(a("www"))
    await world.publish(edited := a("www", "192.0.2.2", generation=2))
    world.provider.put(world.zone_id, THEIRS)
    await world.annotate(reconcile_request="now")
    await world.publish(edited)
    await world.publish(leaving(edited))

    assert told(world) == [
        ("Created", None, content(ONE)),
        ("Edited", content(ONE), content(TWO)),
        ("Restored", content(THEIRS), content(TWO)),
        ("Deleted", content(TWO), None),
    ]
    assert world.entries[1]["recordSet"] == {"namespace": "app", "name": "www", "generation": 2}
    assert (world.history_writes, len(world.pages), world.gaps) == (4, 1, [])


async def test_an_adoption_is_an_entry_only_if_it_overwrites() -> None:
    world = HistoryWorld()
    await world.annotate(allow_adoption="true")
    world.provider.put("zone-1", THEIRS)
    world.provider.put("zone-1", replace(ONE, key=RecordKey("equal.example.com", "A")))
    adoption = {"enabled": True, "whenDifferent": "Overwrite"}
    await world.publish(a("www", adoption=adoption), a("equal", adoption=adoption))

    assert told(world) == [("Adopted", content(THEIRS), content(ONE))]


async def test_a_successor_names_the_record_set_that_it_replaces() -> None:
    world = HistoryWorld()
    await world.publish(a("www"))
    await world.publish(leaving(a("www")), a("www", "192.0.2.2", claim="heir"))
    await world.publish(leaving(a("www", "192.0.2.2", claim="heir")), cname("www", claim="alias"))

    assert [(e["cause"], e["type"], e["recordSet"]["name"], e.get("replaced")) for e in world.entries[1:]] == [
        ("Edited", "A", "heir", {"namespace": "app", "name": "www", "generation": 1}),
        ("Deleted", "A", "heir", None),
        ("Created", "CNAME", "alias", None),
    ]


async def test_an_entry_has_the_deletion_policy_the_source_and_the_child_zone() -> None:
    world = HistoryWorld()
    annotations = {"dns.appthrust.io/deletion-policy": "Retain", "sources.dns.appthrust.io/pipeline": "DNSProvider/a/b"}
    world.put(RECORD_SETS, {"metadata": {"namespace": "app", "name": "sub-ns", "annotations": annotations}})
    child = unit_document("other", None, domain="sub.example.com")
    child["metadata"]["name"], child["status"] = "child", {"zone": {"nameServers": ["ns.example.net"]}}
    world.put(ZONE_UNITS, child)
    await world.publish(ns("sub"))

    (entry,) = world.entries
    assert (entry["recordSet"]["deletionPolicy"], entry["recordSet"]["source"]) == ("Retain", "DNSProvider/a/b")
    assert entry["childZone"] == {"namespace": "dns", "name": "child"}


def test_records_of_others_that_stay_are_no_part_of_an_entry() -> None:
    both = RecordSet(WWW, 300, (*ONE.values, *THEIRS.values), handles=("1", "9"))
    group = ChangeGroup(WWW.name, (both,), (replace(THEIRS, handles=("9",)),), (Affected("app", "www", "", "A"),))

    assert [(each.old.values, each.new) for each in set_changes(group)] == [(ONE.values, None)]


async def test_the_event_shows_old_and_new_within_its_length() -> None:
    world = HistoryWorld()
    world.claim("www-txt")
    await world.publish(txt("www", "one"))
    await world.publish(txt("www", "x" * 3000, observedGeneration=2))

    first, second = (event.note for event in world.events if event.reason.endswith("ChangeSubmitted"))
    assert first.endswith('Old: none. New: TXT (TTL 300, "one").')
    assert 'Old: TXT (TTL 300, "one"). New: TXT (TTL 300, "xxx' in second
    assert len(second) < 500


@pytest.mark.parametrize(
    ("namespace", "allowed", "leaver_sees", "writer_sees"),
    [("app", True, "12", "12"), ("other", True, "1", "2"), ("app", False, "2", "2")],
)
def test_an_event_shows_only_what_its_namespace_may_know(
    namespace: str, leaver_sees: str, writer_sees: str, *, allowed: bool
) -> None:
    affected = (Affected("app", "old", "", "A"), Affected(namespace, "new", "digest", "A"))
    items = {each.key: blank_item(each.key, WWW.name, allowed=allowed or bool(each.digest)) for each in affected}
    sentences = event_sentences(ChangeGroup(WWW.name, (ONE,), (TWO,), affected), items, HistoryWorld().dialect)

    seen = ["".join(n for n in "12" if f"192.0.2.{n}" in sentences[each.key]) for each in affected]
    assert seen == [leaver_sees, writer_sees]


def test_an_event_does_not_show_the_record_that_a_returned_record_set_replaces() -> None:
    """The namespace may have been deleted and created again meanwhile."""
    writer = Affected("app", "www", "digest", "A")
    items = {writer.key: blank_item(writer.key, WWW.name, returned=True)}

    sentences = event_sentences(ChangeGroup(WWW.name, (ONE,), (TWO,), (writer,)), items, HistoryWorld().dialect)

    assert sentences == {writer.key: " New: A (TTL 300, 192.0.2.2)."}


@pytest.mark.parametrize("log_values", [False, True])
async def test_each_write_is_a_log_line_with_values_only_on_request(*, log_values: bool) -> None:
    world = HistoryWorld(log_values=log_values)
    with capture_logs() as lines:
        await world.publish(a("www"), a("api"))

    assert sorted((line["name"], line["cause"], line["record_set"]) for line in lines) == [
        ("api.example.com", "Created", "app/api"),
        ("www.example.com", "Created", "app/www"),
    ]
    assert ("192.0.2.1" in str(lines)) is log_values


@pytest.mark.parametrize("wrote_nothing", [False, True])
async def test_a_refused_write_is_left_out_if_the_provider_wrote_nothing(*, wrote_nothing: bool) -> None:
    world = HistoryWorld(atomic=False)

    def refuse(_: object) -> None:
        raise ServiceError(Failure.BATCH_REFUSED, "no", wrote_nothing=wrote_nothing)

    world.services.check_batch = refuse
    await world.publish(a("www"))
    assert "refused" in world.message("www")
    assert {"unconfirmed" in entry for entry in world.entries} == (set() if wrote_nothing else {True})
