"""What the controllers tell a team that can read neither pipelines, Gateways nor unmanaged records."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.source_metadata.names import OUTDATED_ANNOTATION
from tests.simulation.reports.readers import User
from tests.simulation.reports.simulation import HeardSourcesSimulation
from tests.simulation.stories.reports.commands import ROUTE, WEB, run, story

HOST = "db.sub"


def list_problems(s: HeardSourcesSimulation, user: User = User.TEAM) -> list[str]:
    return [problem["reason"] for problem in run(s, "records", "--problems", user=user)[1]["problems"]]


def read_statuses(s: HeardSourcesSimulation) -> list[dict]:
    return [s.world.api.read(RECORD_SETS, key)["status"] for key in s.world.api.keys(RECORD_SETS)]


def list_failing(s: HeardSourcesSimulation) -> list[dict[str, str]]:
    """Return the series behind the alert DnsapiRecordSetsFailing."""
    families = s.world.processes["engine"]._manager.metrics.registry.collect()
    return [sample.labels for family in families if family.name.endswith("_zone_problems") for sample in family.samples]


def is_stalled(s: HeardSourcesSimulation) -> bool:
    return any(found["type"] == "Stalled" for status in read_statuses(s) for found in status["conditions"])


@pytest.mark.parametrize("user", User)
def test_a_route_without_updates_is_a_problem_while_its_gateway_has_another_address(user: User) -> None:
    with story() as s:
        s.teams.apply(ROUTE)
        s.time.wait(60)
        s.troubles.relabel_zone()
        s.time.wait(30)
        assert (list_problems(s, user), run(s, "wait", "httproute/web", user=user)[0]) == ([], 0)

        s.platform.gateway("east", "two")
        s.time.wait(30)
        assert (list_problems(s, user), run(s, "wait", "httproute/web", user=user)[0]) == (["Outdated"], 1)
        assert "Let a pipeline take" in run(s, "records", "--problems", user=user)[1]["problems"][0]["nextStep"]
        assert "Outdated" in s.reports.readers.list_reasons("HTTPRoute")

        s.pipeline.add_zones()
        s.time.wait(60)
        assert (list_problems(s, user), s.answer("www")) == ([], ["192.0.2.2", "192.0.2.3"])


def test_a_record_set_is_not_outdated_while_the_other_one_of_its_name_is_being_deleted() -> None:
    with story() as s:
        s.teams.apply(WEB, balancer="dual")
        s.time.wait(60)
        s.pipeline.delete()
        s.machine.kill("core", down_for=120)
        first, second = s.world.api.keys(RECORD_SETS)
        orphan = s.world.api.read(RECORD_SETS, first)
        s.world.find_judge("RecordSet", orphan).cleaned_up(orphan)
        s.world.delete(RECORD_SETS, first)
        s.time.wait(60)
        assert OUTDATED_ANNOTATION not in s.world.api.read(RECORD_SETS, second)["metadata"]["annotations"]

        s.time.wait(600)
        assert OUTDATED_ANNOTATION in s.world.api.read(RECORD_SETS, second)["metadata"]["annotations"]


def test_the_record_of_an_object_that_has_no_name_left_is_a_problem_while_it_stays() -> None:
    with story() as s:
        s.teams.apply("DNSEndpoint/team-a/web")
        s.time.wait(60)
        s.machine.kill("sources", down_for=600)
        s.teams.apply("DNSEndpoint/team-a/web", balancer="none")
        s.time.wait(60)
        assert list_problems(s, User.ADMIN) == ["RecordSetNotDeleted"]


@pytest.mark.parametrize("user", [User.TEAM, User.OWNER])
def test_a_host_that_a_route_has_dropped_is_named_also_to_those_who_cannot_read_its_gateway(user: User) -> None:
    with story() as s:
        s.teams.apply(ROUTE, hosts="www api")
        s.time.wait(60)
        assert not run(s, "records", "--problems", user=user)[1]["untold"]

        s.machine.kill("sources", down_for=600)
        s.teams.apply(ROUTE, hosts="api")
        s.time.wait(60)
        said = run(s, "records", "--problems", user=user)[1]
        assert "www.example.com" in [*said["untold"], *(problem["name"] for problem in said["problems"])]


def test_a_later_object_of_a_name_does_not_hide_that_core_has_left_an_edit_unanswered() -> None:
    with story() as s:
        s.teams.apply(WEB)
        s.time.wait(60)
        s.machine.kill("core", down_for=1200)
        s.teams.apply(WEB, balancer="two")
        s.time.wait(400)
        s.teams.apply("Ingress/team-a/later", balancer="two")
        s.time.wait(20)
        assert list_problems(s, User.ADMIN) == ["ControllerSilent"]


def test_a_team_is_told_that_live_means_as_the_sources_last_saw_the_gateway() -> None:
    with story() as s:
        s.teams.apply(ROUTE)
        s.time.wait(60)
        assert "the sources last saw" in run(s, "wait", "httproute/web")[1]["objects"][0]["message"]
        assert "the sources last saw" in str(run(s, "explain", "httproute/web", "--no-dns")[1]["steps"])
        assert not run(s, "wait", "httproute/web", user=User.ADMIN)[1]["objects"][0]["message"]


def test_an_equal_unmanaged_record_is_no_fault_until_the_values_part() -> None:
    with story() as s:
        s.stranger.write_equal("www", "one")
        s.teams.apply(WEB)
        s.time.wait(60)
        assert (run(s, "wait", "ingress/web")[0], list_problems(s)) == (0, [])
        assert (s.reports.readers.list_reasons("Ingress"), list_failing(s), is_stalled(s)) == ([], [], False)
        assert "only from unmanaged records" in run(s, "records", "--problems")[1]["notes"][0]

        s.teams.apply(WEB, balancer="two")
        s.reports.watch(60)
        assert (run(s, "wait", "ingress/web")[0], list_problems(s)) == (1, ["ProviderConflict"])
        assert (s.reports.readers.list_reasons("Ingress"), is_stalled(s)) == (["ProviderConflict"], True)


def test_a_stranger_who_changes_an_equal_record_causes_a_warning() -> None:
    with story() as s:
        s.stranger.write_equal("www", "one")
        s.teams.apply(WEB)
        s.time.wait(60)
        s.stranger.write("put", "www", "A")
        s.reports.watch(180)
        assert (list_problems(s), s.reports.readers.list_reasons("Ingress")) == (["ProviderConflict"],) * 2


def test_a_team_cannot_test_guesses_about_a_private_zone() -> None:
    with story() as s:
        s.world.zone.vpcs = ["vpc-0a1b2c3d"]
        s.pipeline.add_zones()
        s.world.processes["engine"].kill(1)
        s.stranger.write_equal("www", "one")
        s.teams.apply(WEB)
        s.time.wait(60)
        (status,) = read_statuses(s)
        assert ("ProviderConflict" in str(status), "SameValues" in str(status)) == (True, False)


def test_a_probe_is_no_failure_for_any_reader() -> None:
    with story() as s:
        s.stranger.create_private_child()
        s.pipeline.add_zones()
        s.time.wait(60)
        s.stranger.write("put", HOST, "A")
        s.pipeline.take_over("blue")
        s.teams.apply(WEB, hosts=HOST)
        s.time.wait(900)
        assert "ExternalResourceNotMarked" in str(read_statuses(s))
        assert (list_failing(s), is_stalled(s), list_problems(s, User.ADMIN)) == ([], False, [])
        zones = s.reports.readers.run(User.ADMIN, "team-a", "zones", "--all-namespaces")[1]["items"]
        assert [zone["records"] for zone in zones] == [{}, {"live": 1}]


@pytest.mark.parametrize(("is_coming", "reasons"), [(False, ["DanglingTarget"]), (True, [])])
def test_the_event_of_a_missing_target_waits_for_the_rest_of_an_apply(is_coming: bool, reasons: list[str]) -> None:
    with story() as s:
        s.provider.propagate_in(0)
        s.teams.apply(WEB, balancer="inside")
        s.reports.watch(5)
        assert (run(s, "wait", "ingress/web", "--timeout=0s")[0], s.reports.readers.list_reasons("Ingress")) == (4, [])
        if is_coming:
            s.teams.apply("Ingress/team-a/target", hosts="nowhere")
        s.time.wait(30)
        assert s.reports.readers.list_reasons("Ingress") == reasons


@pytest.mark.parametrize("user", User)
def test_an_edit_that_core_does_not_see_becomes_a_problem_for_every_reader(user: User) -> None:
    with story() as s:
        s.teams.apply(WEB)
        s.time.wait(400)
        s.machine.kill("core", down_for=1200)
        s.teams.apply(WEB, balancer="two")
        s.time.wait(60)
        assert list_problems(s, user) == []
        s.time.wait(300)
        assert list_problems(s, user) == ["ControllerSilent"]


def test_zones_says_that_a_zone_cannot_be_read() -> None:
    with story() as s:
        s.teams.apply(WEB)
        s.time.wait(60)
        s.troubles.fail_calls("read", "Unavailable", 3000)
        s.teams.apply(WEB, balancer="two")
        s.time.wait(1000)
        ended = s.reports.readers.open_terminal(User.ADMIN, "team-a").run("zones", "--all-namespaces")
        assert "the provider cannot be read; 1 problem" in ended.out
