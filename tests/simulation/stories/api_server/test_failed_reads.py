"""Stories in which a question to the API server fails just when its answer would prevent a deletion."""

from contextlib import closing

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.testing.faults import Fault, refused
from tests.simulation.actors.admin import DEFINITIONS
from tests.simulation.helpers import WWW, answers, publish
from tests.simulation.simulation import Simulation
from tests.simulation.single_answers.answers import REFUSALS
from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.protection.zones import OLD, delete_www, protected
from tests.simulation.stories.sources.hosts import ANSWERS, WEB
from tests.simulation.world.admission import Policy
from tests.simulation.world.network import Intercept, Request
from tests.sources_controller.world import HTTP_ROUTES

STARTING = ("403", "404")
"""What an API server that is still starting answers."""


def refuse(start: str, answer: str) -> Intercept:
    """Return a network that refuses all requests which begin so. Admission comes later, and is not asked."""

    async def intercept(request: str, deliver: Request) -> object:
        if request.startswith(start):
            raise refused(*REFUSALS[answer])
        return await deliver()

    return intercept


@pytest.mark.parametrize("kind", ["RecordSet", pytest.param("Zone", marks=pytest.mark.repetition)])
@pytest.mark.parametrize("times", [1, pytest.param(10, marks=pytest.mark.repetition)])
def test_records_outlive_their_crd_although_it_cannot_be_read(kind: str, times: int) -> None:
    with closing((s := Simulation("route53", deletes_zones=True)).time):
        publish(s, "www", "api")
        s.world.network.out_of_order(600)
        fault = s.world.api.fail(Fault(refused(*REFUSALS["403"]), "get", DEFINITIONS, times=times))
        s.admin.remove_crd(kind)
        s.time.wait(600)
        assert (fault.times, answers(s), answers(s, "api")) == (0, OLD, OLD)


def test_a_deletion_waits_for_the_right_to_read_the_crd() -> None:
    with Simulation("route53") as s:
        publish(s, "www")
        s.world.network.out_of_order(120)
        s.world.network.intercept = refuse("core: get customresourcedefinitions", "403")
        s.tenants.delete(WWW)
        s.time.wait(30)
        assert answers(s) == OLD
        s.world.network.intercept = None
        s.time.wait(90)
        assert answers(s) == []


def test_a_missing_right_does_not_count_as_the_webhook_s_answer() -> None:
    with protected() as s:
        delete_www(s)
        s.machine.lose_webhook(900)
        s.world.network.intercept = refuse(f"core: merge_patch {ZONES.plural}/status (dry run)", "403")
        s.time.wait(400)
        s.world.network.intercept = None
        assert answers(s) == OLD


@pytest.mark.parametrize(("verb", "answer"), [("create", "403"), ("create", "404"), ("merge_patch", "403")])
def test_a_refusal_before_admission_does_not_hide_an_unreachable_policy_engine(verb: str, answer: str) -> None:
    with closing((s := protected()).time):
        delete_www(s)
        s.world.network.out_of_order(400)
        s.world.network.admission.policies["team-a"] = Policy((verb,), hangs_for=1)
        s.world.network.intercept = refuse(f"core: {verb} {RECORD_SETS.plural} (dry run)", answer)
        s.time.wait(400)
        assert answers(s) == OLD


@pytest.mark.parametrize("answer", STARTING)
def test_the_sources_delete_nothing_after_a_dry_run_that_did_not_reach_admission(answer: str) -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply(WEB)
        s.time.wait(90)
        s.machine.lose_webhook(100)
        s.world.network.intercept = refuse(f"sources: create {RECORD_SETS.plural} (dry run)", answer)
        s.time.wait(5)
        s.teams.delete(WEB)
        s.time.wait(30)
        s.world.network.intercept = None
        assert s.answer("www") == ANSWERS["one"]
        s.time.wait(150)
        assert s.answer("www") == []


def test_a_false_404_for_a_list_does_not_delete_the_name_of_the_first_route() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply(WEB)
        s.time.wait(60)
        s.machine.delay_watch("sources", "HTTPRoute", 30)
        s.world.api.fail(Fault(refused(*REFUSALS["404"]), "list", HTTP_ROUTES))
        s.teams.move(WEB, "HTTPRoute/team-a/web")
        s.time.wait(20)
        assert s.answer("www") == ANSWERS["one"]
