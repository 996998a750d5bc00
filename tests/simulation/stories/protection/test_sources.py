"""Stories of a managed pipeline with protection."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.protection.zones import published
from tests.simulation.stories.sources.hosts import ANSWERS, MOVED, NEXT, WEB, after


def warnings(s: SourcesSimulation) -> list[str]:
    found = (s.world.api.read(RECORD_SETS, key) for key in s.world.api.keys(RECORD_SETS))
    return [each["reason"] for one in found for each in one["status"].get("warnings", ())]


@pytest.mark.parametrize("balancer", ["one", "host"])
def test_an_ingress_that_is_created_again_may_get_its_address_two_minutes_later(balancer: str) -> None:
    with published() as s:
        s.teams.delete(WEB)
        assert after(s, 10) == (ANSWERS["one"], [])
        s.teams.apply(WEB, balancer="none")
        after(s, 120)
        s.teams.apply(WEB, balancer=balancer)
        assert after(s, 300) == (ANSWERS[balancer], ["team-a"])


def test_the_record_of_a_deleted_ingress_has_the_whole_delay() -> None:
    with published() as s:
        s.teams.delete(WEB)
        after(s, 295)
        s.time.wait(30)
        assert not s.answer("www")


def test_the_grace_time_leaves_one_minute_of_the_delay() -> None:
    with published() as s:
        s.pipeline.apply(labelFilter="tier=typo")
        assert after(s, 355) == (ANSWERS["one"], [])
        s.time.wait(30)
        assert not s.answer("www")


def test_a_name_answers_for_as_long_as_only_its_address_is_missing() -> None:
    with published() as s:
        s.teams.apply(WEB, balancer="none")
        assert after(s, 900) == (ANSWERS["one"], ["team-a"])
        assert warnings(s) == ["KeptWithoutAddress"]
        s.machine.kill("sources")
        assert after(s, 900) == (ANSWERS["one"], ["team-a"])
        s.teams.apply(WEB, balancer="host")
        assert after(s, 60) == (ANSWERS["host"], ["team-a"])
        assert warnings(s) == []


def test_the_warning_of_a_kept_address_ends_when_the_same_address_is_back() -> None:
    with published() as s:
        s.teams.apply(WEB, balancer="none")
        s.time.wait(200)
        assert warnings(s) == []
        s.time.wait(200)
        assert warnings(s) == ["KeptWithoutAddress"]
        s.teams.apply(WEB, balancer="one")
        assert (after(s, 60)[0], warnings(s)) == (ANSWERS["one"], [])


@pytest.mark.parametrize(("policy", "answer"), [("upsert-only", "two"), ("create-only", "one")])
def test_a_record_that_outlives_its_namespace_never_becomes_due(policy: str, answer: str) -> None:
    with published(policy) as s:
        s.teams.delete_namespace("team-a")
        assert after(s, 400) == (ANSWERS["one"], [])
        s.teams.apply(WEB, balancer="two")
        assert after(s, 60)[0] == ANSWERS[answer]


@pytest.mark.parametrize("heir", [NEXT, MOVED])
@pytest.mark.parametrize("is_blocked", [False, True])
def test_upsert_only_replaces_a_record_but_never_deletes_it(heir: str, *, is_blocked: bool) -> None:
    with published("upsert-only") as s:
        s.pipeline.apply(namespaceHandover=True)
        if is_blocked:
            s.stranger.write("put", "www", "TXT")
        s.teams.move(WEB, heir, balancer="host")
        after(s, 360)
        s.teams.delete_namespace(heir.split("/")[1])
        assert after(s, 400)[0] == ANSWERS["one" if is_blocked else "host"]


@pytest.mark.parametrize(("first", "second", "ipv6"), [("one", "dual", []), ("dual", "one", ["2001:db8::4"])])
def test_a_member_that_is_reinstalled_changes_no_address_family(first: str, second: str, ipv6: list[str]) -> None:
    with published() as s:
        s.teams.apply(WEB, member="main", balancer=first)
        s.time.wait(90)
        s.teams.apply(NEXT, member="standby", role="idle", balancer=second)
        s.time.wait(60)
        s.teams.reinstall(WEB, WEB, pause=60)
        s.time.wait(400)
        assert s.answer("www", "AAAA") == ipv6
        s.teams.delete(WEB)
        s.time.wait(400)
        assert s.answer("www", "AAAA") != ipv6


def delete_the_only_member_without_ipv6(s: SourcesSimulation) -> None:
    s.teams.apply("Ingress/team-a/web", member="main", role="heavy")
    s.time.wait(60)
    s.teams.apply("Ingress/team-a/standby", member="standby", role="idle", balancer="dual")
    s.time.wait(60)
    s.teams.delete("Ingress/team-a/web")
    s.time.wait(30)


def test_a_standby_gets_no_ipv6_if_the_sources_restart_while_the_main_member_waits() -> None:
    with SourcesSimulation("route53", pipeline="cluster", protected=True) as s:
        delete_the_only_member_without_ipv6(s)
        s.machine.kill("sources")
        s.time.wait(150)
        s.teams.apply("Ingress/team-a/web", member="main", role="heavy")
        s.time.wait(400)
        assert s.answer("www", "AAAA") == []


def test_a_standby_gets_ipv6_after_a_restart_when_the_main_member_has_gone() -> None:
    with SourcesSimulation("route53", pipeline="cluster", protected=True) as s:
        delete_the_only_member_without_ipv6(s)
        s.machine.kill("sources")
        s.time.wait(400)
        assert s.answer("www", "AAAA") != []


def test_a_standby_gets_no_ipv6_while_the_main_member_stays_beyond_its_delay() -> None:
    with SourcesSimulation("route53", pipeline="cluster", protected=True) as s:
        delete_the_only_member_without_ipv6(s)
        s.machine.kill("core", down_for=500)
        s.time.wait(450)
        s.teams.apply("Ingress/team-a/web", member="main", role="heavy")
        s.time.wait(400)
        assert s.answer("www", "AAAA") == []


def test_a_kept_name_with_both_families_passes_to_a_namespace_that_has_only_ipv4() -> None:
    with SourcesSimulation("route53", pipeline="cluster", policy="upsert-only", protected=True) as s:
        s.pipeline.apply(namespaceHandover=True)
        s.teams.apply("Ingress/team-b/web", balancer="dual")
        s.time.wait(60)
        s.teams.move("Ingress/team-b/web", "Ingress/team-a/web", balancer="one")
        for _ in range(1600):
            s.time.wait(0.5)
            assert s.answer("www") != []
        assert (s.answer("www"), s.answer("www", "AAAA")) == (["192.0.2.1"], [])
