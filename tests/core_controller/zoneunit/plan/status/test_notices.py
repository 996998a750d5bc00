"""What a claim says beside its conditions: full name, warnings, pauses and held deletions, each told once."""

import pytest
from pydantic import JsonValue

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.runtime.events import PATIENCE
from tests.core_controller.zoneunit.objects import ZONE, Body, allow, cname, namespace, record_set, renamed, zone
from tests.core_controller.zoneunit.reading import PROGRAMMED, WWW, message, told, warnings, words
from tests.core_controller.zoneunit.world import World
from tests.manifests import document

WEB = ObjectKey("team-a", "web-eu")
DELEGATION = ObjectKey("team-b", "eu-delegation")


def applied(name: str, object_name: str = "") -> Body:
    """Return a manifest as somebody applied it, into the Zone of the tests."""
    found = document(name, object_name)
    metadata, spec = found["metadata"], found["spec"]
    assert isinstance(metadata, dict)
    assert isinstance(spec, dict)
    reference: JsonObject = {**ZONE._asdict()}
    provider: JsonObject = {"name": "example.dns.appthrust.io", "version": "v1"}
    return RECORD_SETS, {
        "metadata": metadata | {"generation": 1},
        "spec": spec | {"zoneRef": reference, "provider": provider},
    }


@pytest.fixture
async def teams(served: World) -> World:
    """Return a served Zone that is open to two teams."""
    served.put(*(namespace(name, dns="yes") for name in ("team-a", "team-b")))
    await served.edit(ZONES, ZONE, {"spec": {"allowedRecordSets": [allow()]}})
    return served


async def test_the_full_name_stands_in_status_and_message(served: World) -> None:
    served.put(record_set("checkout.example.com"))
    await served.settle()
    key = ObjectKey("platform", "checkout.example.com")
    assert served.record_set(key).status.fqdn == "checkout.example.com.example.com"
    assert message(served, key, "Programmed").startswith("checkout.example.com.example.com: ")


@pytest.mark.parametrize(
    ("file", "name", "text"),
    [
        ("full-name.yaml", "gitops-fqdn", "for checkout.example.com write checkout"),
        ("dkim.yaml", "dkim-pasted", "the quotes are published too"),
        ("two-spf.yaml", "two-spf", "a name may have one SPF policy"),
    ],
)
async def test_advice_of_admission_comes_once_as_an_event(teams: World, file: str, name: str, text: str) -> None:
    key = ObjectKey("team-a", name)
    teams.put(applied(file))
    await teams.settle()
    teams.restart()
    await teams.settle()
    [event] = told(teams, key, "LikelyMistake")
    assert text in event.note
    assert warnings(teams, key) == {"LikelyMistake": event.note}
    assert words(teams, key) == PROGRAMMED


@pytest.mark.parametrize("first", ["name-below.yaml", "delegation.yaml"])
async def test_a_hidden_name_says_so_and_stays_true(teams: World, first: str) -> None:
    for file in sorted(("name-below.yaml", "delegation.yaml"), key=lambda file: file != first):
        teams.put(applied(file))
        await teams.settle()
    assert words(teams, WEB) == PROGRAMMED
    assert "eu.example.com is delegated" in warnings(teams, WEB)["HiddenByDelegation"]
    assert len(told(teams, WEB, "HiddenByDelegation")) == 1
    assert len(told(teams, DELEGATION, "HidesRecordSets")) == (first == "name-below.yaml")

    await teams.delete(RECORD_SETS, DELEGATION)
    await teams.settle()
    assert not warnings(teams, WEB)


async def test_a_name_of_a_child_zone_says_where_it_belongs_until_that_zone_goes(teams: World) -> None:
    child = ObjectKey("platform", "eu")
    teams.put(applied("name-below.yaml"))
    await teams.settle()
    teams.put(zone(child, domainName="eu.example.com"))
    await teams.settle()
    assert "belongs to the Zone of eu.example.com" in warnings(teams, WEB)["BelongsToOtherZone"]
    assert "Keep this record until then" in warnings(teams, WEB)["BelongsToOtherZone"]
    await teams.delete(ZONES, child)
    await teams.settle()
    assert not warnings(teams, WEB)


async def test_both_owners_hear_that_a_wildcard_ends_for_a_name(teams: World) -> None:
    teams.put(applied("wildcard.yaml"))
    await teams.settle()
    teams.put(applied("name-under-wildcard.yaml"))
    await teams.settle()
    [mine] = told(teams, ObjectKey("team-b", "shop-verification"), "EndsWildcard")
    [theirs] = told(teams, ObjectKey("team-a", "wild"), "EndsWildcard")
    assert "*.apps.example.com (RecordSet team-a/wild) no longer answers for shop.apps.example.com" in mine.note
    assert "team-b" not in theirs.note


@pytest.mark.parametrize("value", ["true", "True", "TRUE"])
async def test_a_pause_is_in_force_in_any_spelling_and_the_zone_says_since_when(served: World, value: str) -> None:
    await served.edit(ZONES, ZONE, {"metadata": {"annotations": {"dns.appthrust.io/paused": value}}})
    await served.settle()
    found = served.zone(ZONE).status
    assert served.unit(ZONE).metadata.annotations["dns.appthrust.io/paused"] == "true"
    assert found.paused is not None
    assert [warning.reason for warning in found.warnings or ()] == ["Paused"]

    served.restart()
    await served.settle()
    assert served.zone(ZONE).status.paused == found.paused
    await served.edit(ZONES, ZONE, {"metadata": {"annotations": {"dns.appthrust.io/paused": None}}})
    await served.settle()
    assert (served.zone(ZONE).status.paused, served.zone(ZONE).status.warnings) == (None, None)


@pytest.mark.parametrize("annotation", [{"paused": "yes"}, {"pause": "true"}, {"deletion-policy": "Retain"}])
async def test_an_annotation_without_effect_is_told_in_status_and_event(
    served: World, annotation: dict[str, str]
) -> None:
    marks: JsonObject = {f"dns.appthrust.io/{name}": value for name, value in annotation.items()}
    await served.edit(ZONES, ZONE, {"metadata": {"annotations": marks}})
    await served.settle()
    assert served.zone(ZONE).status.paused is None
    assert [warning.reason for warning in served.zone(ZONE).status.warnings or ()] == ["AnnotationWithoutEffect"]
    assert len(told(served, ZONE, "AnnotationWithoutEffect")) == 1


async def test_an_annotation_that_a_record_set_does_not_read_is_told_after_an_edit_of_it_alone(served: World) -> None:
    served.put(record_set("www"))
    await served.settle()
    await served.edit(RECORD_SETS, WWW, {"metadata": {"annotations": {"dns.appthrust.io/paused": "true"}}})
    await served.settle()
    assert "it works on a Zone" in warnings(served, WWW)["AnnotationWithoutEffect"]


async def test_held_deletions_are_copied_to_the_zone_with_count_time_and_token(served: World) -> None:
    held: JsonObject = {"count": 42, "since": "2026-01-01T10:00:00Z", "token": "0123456789ab"}
    await hold(served, held)
    found = served.zone(ZONE).status
    assert found.held_deletions is not None
    assert found.held_deletions.to_json() == held
    [warning] = found.warnings or ()
    assert warning.reason == "DeletionsHeld"
    assert "dns.appthrust.io/confirm-deletions=0123456789ab" in warning.message
    assert not told(served, ZONE, "DeletionsHeld")

    await hold(served, None)
    assert (served.zone(ZONE).status.held_deletions, served.zone(ZONE).status.warnings) == (None, None)


async def test_the_reconcile_request_that_the_provider_has_handled_is_copied_to_the_zone(served: World) -> None:
    served.provided = False
    handled: JsonObject = {"status": {"zone": {"handledReconcileRequest": "now"}}}
    await served.api.merge_patch(ZONE_UNITS, ZONE, handled, subresource="status")
    await served.settle()

    assert served.zone(ZONE).status.handled_reconcile_request == "now"


async def test_a_request_about_markers_reaches_the_ledger_and_its_answer_the_zone(served: World) -> None:
    served.provided = False
    request = '{"txtOwnerId":"prod"}'
    asked: JsonObject = {"dns.appthrust.io/list-markers": request, "dns.appthrust.io/remove-markers": request}
    answer: JsonObject = {"request": request, "count": 3, "keptCount": 0, "unmanagedCount": 1, "waiting": "why"}
    await served.api.merge_patch(ZONES, ZONE, {"metadata": {"annotations": asked}})
    await served.api.merge_patch(ZONE_UNITS, ZONE, {"status": {"zone": {"markers": answer}}}, subresource="status")
    await served.settle()

    assert served.api.read(ZONE_UNITS, ZONE)["metadata"]["annotations"] == asked
    assert served.zone(ZONE).status.markers.to_json() == answer

    goes_on: JsonObject = {"status": {"zone": {"markers": {"waiting": None}}}}
    await served.api.merge_patch(ZONE_UNITS, ZONE, goes_on, subresource="status")
    await served.settle()
    assert served.zone(ZONE).status.markers.waiting is None


async def hold(world: World, held: JsonValue) -> None:
    """Have the provider report held deletions, or none."""
    world.provided = False
    await world.api.merge_patch(ZONE_UNITS, ZONE, {"status": {"zone": {"heldDeletions": held}}}, subresource="status")
    await world.settle()


async def test_settled_claims_of_an_earlier_release_are_written_once_and_slowly(served: World) -> None:
    served.put(*(record_set(f"r{number}") for number in range(3)))
    await served.settle()
    keys = [ObjectKey("platform", f"r{number}") for number in range(3)]
    for key in keys:
        old = served.api.read(RECORD_SETS, key)
        assert old is not None
        status = old["status"]
        assert isinstance(status, dict)
        del status["fqdn"]
        served.api.seed(RECORD_SETS, old)
    served.restart()
    await served.settle()
    assert [served.record_set(key).status.fqdn for key in keys] == [None] * 3

    assert await served.renew() == 3
    assert [served.record_set(key).status.fqdn for key in keys] == [f"r{number}.example.com" for number in range(3)]
    served.restart()
    await served.settle()
    versions = [served.record_set(key).metadata.resource_version for key in keys]
    assert await served.renew() == 0
    assert [served.record_set(key).metadata.resource_version for key in keys] == versions


async def test_a_change_between_a_and_cname_is_no_conflict_to_warn_of(served: World) -> None:
    served.put(record_set("www"))
    await served.settle()
    served.put(renamed(cname("www"), "www-cname"))
    await served.settle()
    assert words(served, ObjectKey("platform", "www-cname")) == {"Accepted": ("False", "RecordSetConflict")}
    await served.delete(RECORD_SETS, WWW)
    await served.settle()
    await served.wait(PATIENCE)
    assert words(served, ObjectKey("platform", "www-cname")) == PROGRAMMED
    assert not told(served, ObjectKey("platform", "www-cname"), "RecordSetConflict")


async def test_two_teams_that_need_one_name_are_told_how_to_share_it(teams: World) -> None:
    teams.put(applied("apex-txt.yaml", "spf"))
    await teams.settle()
    teams.put(applied("apex-txt.yaml", "google-verification"))
    await teams.settle()
    told_ = message(teams, ObjectKey("team-b", "google-verification"))
    assert told_.endswith("ask the owner of team-a/spf to add yours.")


async def test_a_mistyped_zone_is_told_with_the_way_out(served: World) -> None:
    served.put(record_set("www", zoneRef={"name": "exmple-com"}))
    await served.settle()
    assert "delete this RecordSet and create it again" in message(served)


async def test_a_delegation_to_a_zone_that_is_gone_says_so(served: World) -> None:
    child, delegation = ObjectKey("platform", "eu"), ObjectKey("platform", "eu")
    served.put(zone(child, domainName="eu.example.com"))
    await served.settle()
    servers: list[JsonValue] = [*(served.zone(child).status.name_servers or ())]
    served.put(record_set("eu", type="NS", a=None, ns={"nameServers": servers}))
    served.put(record_set("us", type="NS", a=None, ns={"nameServers": ["ns1.example.org"]}))
    await served.settle()
    assert served.record_set(delegation).status.delegation == "Served"

    await served.delete(ZONES, child)
    await served.settle()
    served.restart()
    await served.settle()
    assert served.record_set(delegation).status.delegation == "Abandoned"
    assert "of a deleted Zone" in warnings(served, delegation)["DelegationOutdated"]
    assert len(told(served, delegation, "DelegationOutdated")) == 1
    assert served.record_set(ObjectKey("platform", "us")).status.warnings is None


async def test_a_zone_has_a_warning_while_its_provider_is_going_to_delete_it(served: World) -> None:
    served.provided = False
    for expires, expected in (("In 7 days.", [("ZoneExpires", "In 7 days.")]), (None, [])):
        await served.api.merge_patch(ZONE_UNITS, ZONE, {"status": {"zone": {"expires": expires}}}, subresource="status")
        await served.settle()
        assert [(one.reason, one.message) for one in served.zone(ZONE).status.warnings or ()] == expected


async def test_a_zone_without_a_role_warns_while_another_cluster_is_active(served: World) -> None:
    served.provided = False
    for other, expected in (({"group": "prod", "cluster": "green"}, ["OtherClusterActive"]), (None, [])):
        patch = {"status": {"zone": {"otherActive": other}}}
        await served.api.merge_patch(ZONE_UNITS, ZONE, patch, subresource="status")
        await served.settle()
        warnings = served.zone(ZONE).status.warnings or ()
        assert [warning.reason for warning in warnings] == expected
        for part in ("Cluster green", "a name other than prod", "group to prod: this one then stops publishing"):
            assert all(part in warning.message for warning in warnings)
