"""Single answers of the API server that once stopped a controller, or cost a record or its owner."""

from contextlib import closing

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.testing.faults import Fault, refused
from tests.simulation.single_answers.answers import REFUSALS, Case
from tests.simulation.single_answers.sweep import Run, play_baseline, play_case
from tests.simulation.sources.simulation import SourcesSimulation
from tests.sources_controller.world import HTTP_ROUTES


def test_a_false_404_does_not_freeze_a_zone() -> None:
    assert play_case(Case("edit", "core: replace zoneunits", "404 for a while"))


def test_a_false_404_does_not_cost_a_new_record_its_owner() -> None:
    assert play_case(Case("create", "engine: replace zoneunitslices/status", "404"))


def test_a_false_404_for_a_crd_does_not_keep_a_deleted_record() -> None:
    assert play_case(Case("deletion", "core: get customresourcedefinitions", "404"))


def test_a_moment_without_rights_does_not_keep_an_old_address() -> None:
    assert play_case(Case("edit", "sources: merge_patch recordsets", "403 for a while"))


def test_a_moment_without_rights_leaves_no_gap_in_a_hand_over() -> None:
    assert play_case(Case("hand-over", "core: merge_patch recordsets", "403 for a while"))


def test_three_refusals_of_the_successors_finalizer_leave_no_gap_in_a_hand_over() -> None:
    """Core's other requests succeed meanwhile, so none of them stops the deletion of the old record."""
    baseline = play_baseline("hand-over")
    with closing(Run("hand-over")) as run:
        (successor,) = (key for key in run.world.api.keys(RECORD_SETS) if key.namespace == "team-b")
        further = run.world.api.fail(Fault(refused(*REFUSALS["403"]), "merge_patch", RECORD_SETS, successor, times=2))

        assert run.check(Case("hand-over", "core: merge_patch recordsets", "403"), baseline)
        assert not further.times


def test_one_lost_answer_does_not_postpone_a_deletion() -> None:
    assert play_case(Case("protected deletion", "core: create recordsets (dry run)", "lost"))


def test_a_lost_intent_costs_a_protected_zone_only_a_second_count_of_the_deletion() -> None:
    assert play_case(Case("protected deletion", "engine: replace zoneunits/status", "lost"))


def test_a_grant_of_which_the_api_server_falsely_says_that_it_exists_is_created() -> None:
    assert play_case(Case("hand-over without deletions", "core: create zonegrants", "409 exists"))


def test_a_right_that_stays_missing_is_reported_and_the_record_follows_when_it_is_back() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.time.wait(10)
        s.world.network.out_of_order(90)
        fault = s.world.api.fail(Fault(refused(*REFUSALS["403"]), "merge_patch", RECORD_SETS, times=1000))
        s.teams.apply("Ingress/team-a/www")
        s.time.wait(30)
        (key,) = s.world.api.keys(RECORD_SETS)
        assert "refuses core's finalizer" in str(s.world.api.read(RECORD_SETS, key)["status"])

        fault.times = 0
        s.time.wait(20)
        assert s.answer("www") == ["192.0.2.1"]


def test_a_false_404_for_a_list_does_not_delete_the_name_of_a_route_whose_watch_is_behind() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply("Ingress/team-a/web")
        s.teams.apply("HTTPRoute/team-a/api", hosts="api")
        s.time.wait(60)
        s.machine.delay_watch("sources", "HTTPRoute", 30)
        s.world.api.fail(Fault(refused(*REFUSALS["404"]), "list", HTTP_ROUTES))
        s.teams.move("Ingress/team-a/web", "HTTPRoute/team-a/web")
        s.time.wait(20)
        assert s.answer("www") == ["192.0.2.1"]


def test_a_managed_pipeline_makes_its_zone_soon_after_it_has_got_the_right() -> None:
    with SourcesSimulation("route53", pipeline="managed") as s:
        fault = s.world.api.fail(Fault(refused(*REFUSALS["403"]), "create", ZONES, times=1000))
        s.time.wait(60)
        fault.times = 0
        s.time.wait(16)
        assert len(s.world.api.keys(ZONES)) == 1
