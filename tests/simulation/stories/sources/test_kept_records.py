"""Stories about records that the sources keep: they outlive objects and namespaces, and yield without a gap."""

from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import NAMESPACES, ObjectKey
from libdnsapi.api.source_metadata.names import HOSTNAME_ANNOTATION, POLICY_ANNOTATION
from libdnsapi.testing.faults import Fault, refused
from tests.core_controller.zoneunit.objects import allow
from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.sources.hosts import ANSWERS, MOVED, NEXT, WEB, after


@contextmanager
def published(policy: str = "upsert-only", **spec: object) -> Iterator[SourcesSimulation]:
    """The judge sees each write. The long end of a story is left to the random ones."""
    s = SourcesSimulation("route53", pipeline="cluster", policy=policy)
    try:
        s.pipeline.apply(**spec)
        s.teams.apply(WEB)
        s.time.wait(60)
        yield s
    finally:
        s.time.close()


@pytest.mark.parametrize("balancer", ["two", "host"])
@pytest.mark.parametrize("ends", [False, True])
def test_a_name_follows_to_another_namespace_after_the_grace_time(balancer: str, *, ends: bool) -> None:
    with published(namespaceHandover=True) as s:
        s.teams.apply(MOVED, balancer=balancer)
        s.time.wait(100)
        s.teams.delete_namespace("team-a") if ends else s.teams.delete(WEB)
        assert after(s, 290)[0] == ANSWERS["one"]
        assert after(s, 100) == (ANSWERS[balancer], ["team-b"])


@pytest.mark.parametrize(("policy", "handover"), [("upsert-only", None), ("create-only", True)])
def test_a_name_does_not_follow_without_the_field_or_under_create_only(policy: str, *, handover: bool | None) -> None:
    with published(policy, namespaceHandover=handover) as s:
        s.teams.move(WEB, MOVED, balancer="two")
        assert after(s, 360) == (ANSWERS["one"], ["team-a", "team-b"])
        s.teams.delete_namespace("team-a")
        assert after(s, 360) == (ANSWERS["one"], ["team-b"])


def test_a_record_set_without_an_object_yields_at_once_in_its_own_namespace() -> None:
    with published() as s:
        s.teams.move(WEB, NEXT, balancer="host")
        assert after(s, 90) == (ANSWERS["host"], ["team-a"])


def test_a_record_whose_successor_is_blocked_stays_and_blocks_the_end_of_no_namespace() -> None:
    with published(namespaceHandover=True) as s:
        s.stranger.write("put", "www", "TXT")
        s.teams.move(WEB, MOVED, balancer="host")
        after(s, 360)
        s.teams.delete_namespace("team-a")
        s.teams.delete_namespace("team-b")
        assert after(s, 60) == (ANSWERS["one"], [])


@pytest.mark.parametrize(
    ("policy", "balancer", "answer"),
    [("upsert-only", "two", "two"), ("upsert-only", "host", "host"), ("create-only", "two", "one")],
)
def test_a_namespace_that_returns_finds_its_record(policy: str, balancer: str, answer: str) -> None:
    with published(policy) as s:
        s.teams.delete_namespace("team-a")
        assert after(s, 30) == (ANSWERS["one"], [])
        s.teams.apply(WEB, balancer=balancer)
        assert after(s, 90) == (ANSWERS[answer], ["team-a"])


def test_a_record_outlives_its_namespace_although_core_hears_late_of_that_and_the_engine_is_down() -> None:
    with published("sync") as s:
        s.pipeline.apply(policy="create-only")
        s.time.wait(30)
        s.machine.delay_watch("core", "Namespace", 100)
        s.machine.kill("engine", down_for=40)
        s.teams.delete_namespace("team-a", records_first=True)
        meanwhile = after(s, 30)
        assert meanwhile == after(s, 120) == (ANSWERS["one"], [])


def test_a_kept_record_stays_when_its_zone_is_deleted_and_retained() -> None:
    with published() as s:
        s.teams.delete_namespace("team-a")
        s.world.delete(ZONES, *s.world.api.keys(ZONES))
        assert (after(s, 90), s.world.api.keys(ZONES)) == ((ANSWERS["one"], []), [])


def test_deleting_the_record_set_by_hand_deletes_the_record() -> None:
    with published() as s:
        s.teams.delete(WEB)
        assert after(s, 30) == (ANSWERS["one"], ["team-a"])
        s.teams.delete_record_sets("www")
        s.time.wait(60)
        assert s.answer("www") == []


def test_an_orphan_that_is_deleted_just_before_its_namespace_takes_its_record_along() -> None:
    with SourcesSimulation("route53", pipeline="managed", policy="create-only") as s:
        s.teams.apply("Ingress/team-a/site", hosts="mail taken", balancer="elb", gateway="west")
        s.time.wait(1)
        s.pipeline.delete()
        s.time.wait(280)
        s.pipeline.clean_up()
        s.teams.delete_namespace("team-a")


def test_core_sees_after_an_outage_which_record_sets_were_deleted_before_their_namespace() -> None:
    with published() as s:
        s.teams.apply(NEXT, hosts="old")
        s.time.wait(60)
        s.teams.delete(NEXT)
        s.machine.kill("core", down_for=60)
        s.teams.delete_record_sets("old")
        s.time.wait(20)
        s.teams.delete_namespace("team-a")
        assert (after(s, 180), s.answer("old")) == ((ANSWERS["one"], []), [])


def test_a_record_that_made_way_for_a_blocked_successor_outlives_its_namespace() -> None:
    with published() as s:
        s.stranger.write("put", "www", "TXT")
        s.teams.move(WEB, NEXT, balancer="host")
        after(s, 60)
        s.teams.delete_namespace("team-a")
        assert after(s, 120) == (ANSWERS["one"], [])
        s.world.judge.check_end()


def test_a_name_that_gets_an_undelegated_zone_answers_all_the_time() -> None:
    with published("sync") as s:
        s.teams.apply(NEXT, hosts="www.sub")
        s.time.wait(60)
        s.stranger.create_child()
        s.pipeline.add_zones()
        s.time.wait(400)
        assert s.answer("www.sub") == ANSWERS["one"]


def list_zone_warnings(s: SourcesSimulation) -> list[str]:
    (zone,) = (s.world.api.read(ZONES, key) for key in s.world.api.keys(ZONES))
    return [warning["reason"] for warning in zone["status"].get("warnings", ())]


def test_a_forged_policy_keeps_no_record() -> None:
    with published("sync") as s:
        s.teams.copy_record_set()
        forged = {"metadata": {"labels": None, "annotations": {POLICY_ANNOTATION: "upsert-only"}}}
        s.world.patch(RECORD_SETS, ObjectKey("team-a", "copy"), forged)
        s.time.wait(30)
        assert s.answer("copy") == ANSWERS["one"]
        s.teams.delete_namespace("team-a")
        s.time.wait(60)
        s.world.judge.check_end()
        assert (s.answer("copy"), list_zone_warnings(s)) == ([], [])


def test_a_record_stays_while_core_may_not_read_the_pipelines() -> None:
    with published() as s:
        s.world.api.fail(Fault(refused(403, "Forbidden"), "list", CLUSTER_DNS_PROVIDERS, times=100))
        s.teams.delete_namespace("team-a")
        assert (after(s, 60), list_zone_warnings(s)) == ((ANSWERS["one"], []), ["RecordsLeftBehind"])


def test_a_record_stays_for_its_owner_while_its_pipeline_is_in_doubt() -> None:
    with published() as s:
        s.pipeline.delete()
        s.teams.delete_namespace("team-a")
        assert (after(s, 60), list_zone_warnings(s)) == ((ANSWERS["one"], []), ["RecordsLeftBehind"])
        s.kept_records.remove("team-a")
        s.time.wait(60)
        assert (s.answer("www"), list_zone_warnings(s)) == ([], [])


def test_the_owner_keeps_a_record_in_doubt_with_allow_retain() -> None:
    with published() as s:
        s.pipeline.delete()
        s.teams.delete_namespace("team-a")
        s.time.wait(60)
        for value in ("true", None):
            s.world.annotate(ZONES, *s.world.api.keys(ZONES), "allow-retain", value)
            assert (after(s, 10), list_zone_warnings(s)) == ((ANSWERS["one"], []), [])


def test_a_choice_removes_one_namespaces_kept_records_and_works_once() -> None:
    with published() as s:
        s.teams.apply(MOVED, hosts="api")
        s.time.wait(30)
        s.teams.delete_namespace("team-a")
        s.teams.delete_namespace("team-b")
        s.time.wait(30)
        s.kept_records.remove("team-a")
        s.time.wait(60)
        assert (s.answer("www"), s.answer("api")) == ([], ANSWERS["one"])

        s.teams.apply(WEB)
        s.time.wait(30)
        s.teams.delete_namespace("team-a")
        assert after(s, 60) == (ANSWERS["one"], [])


def test_a_team_that_forges_a_host_name_ends_no_record_there() -> None:
    with published(namespaceHandover=True) as s:
        (zone,) = s.world.api.keys(ZONES)
        s.teams.delete(WEB)
        only_team_a = allow() | {"namespaces": {"selector": {"matchLabels": {"first": "yes"}}}}
        s.world.patch(NAMESPACES, ObjectKey("", "team-a"), {"metadata": {"labels": {"first": "yes"}}})
        s.world.patch(ZONES, zone, {"spec": {"allowedRecordSets": [only_team_a, allow("own")]}})
        s.teams.apply(MOVED, hosts="www own")
        s.time.wait(30)
        # A second RecordSet at the team's own name is in conflict. Its annotations say that it is for www.
        made = (s.world.api.read(RECORD_SETS, key) for key in s.world.api.keys(RECORD_SETS))
        model = next(one for one in made if one["spec"]["name"] == "own")
        metadata = {field: model["metadata"][field] for field in ("labels", "annotations")}
        metadata["annotations"] |= {HOSTNAME_ANNOTATION: "www.example.com"}
        s.world.put(RECORD_SETS, ObjectKey("team-b", "copy"), {"metadata": metadata, "spec": model["spec"]})
        assert after(s, 400)[0] == ANSWERS["one"]


def test_a_kept_address_of_the_other_family_has_a_warning_whose_step_removes_it() -> None:
    with published() as s:
        s.teams.apply(WEB, balancer="dual")
        s.time.wait(60)
        s.teams.delete_namespace("team-a")
        s.time.wait(60)
        s.pipeline.apply(namespaceHandover=True)
        s.teams.apply(MOVED, balancer="two")
        s.time.wait(400)
        (key,) = s.world.api.keys(RECORD_SETS)
        (warning,) = s.world.api.read(RECORD_SETS, key)["status"]["warnings"]
        assert (warning["reason"], s.answer("www", "AAAA")) == ("SharedName", ["2001:db8::4"])
        assert warning["message"].endswith("`kubectl dns confirm dns/example.com --only team-a`.")

        s.kept_records.remove("team-a")
        s.time.wait(60)
        assert (s.answer("www"), s.answer("www", "AAAA")) == (ANSWERS["two"], [])
        assert "warnings" not in s.world.api.read(RECORD_SETS, key)["status"]


def lose_the_heir_while_core_is_down(*, protected: bool) -> None:
    with SourcesSimulation("route53", pipeline="cluster", policy="upsert-only", protected=protected) as s:
        s.pipeline.apply(namespaceHandover=True)
        s.teams.apply(WEB)
        s.time.wait(60)
        s.teams.apply(MOVED, balancer="two")
        s.teams.delete(WEB)
        s.time.wait(200)
        s.machine.kill("core", down_for=300)
        s.time.wait(150)
        s.teams.delete_namespace("team-b")
        assert after(s, 900) == (ANSWERS["one"], [])


def test_a_record_stays_if_its_heir_goes_before_core_has_handed_it_over() -> None:
    lose_the_heir_while_core_is_down(protected=False)


def test_a_protected_record_gets_no_deletion_delay_if_its_heir_goes() -> None:
    lose_the_heir_while_core_is_down(protected=True)
