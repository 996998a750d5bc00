"""`take-over` and `activate` take over existing records in a full quota, and a flood gains nothing from that."""

from unittest.mock import patch

import pytest

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from tests.kubectl_dns.connection.rights import make_owner_rights
from tests.simulation.actors.contents import MORE_NAMES
from tests.simulation.followers.simulation import PairSimulation
from tests.simulation.helpers import answers, publish, status
from tests.simulation.simulation import Cluster, Simulation
from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.quotas.records import list_refused
from tests.simulation.stories.sources.hosts import NEW
from tests.simulation.world.terminal import Terminal

OURS = ["192.0.1.1"]
OTHERS = ("cloudflare", "google", "azure", "rfc2136")


def leave_records(cluster: Cluster, *names: str) -> None:
    """These are from a lost cluster."""
    cluster.time.wait(30)
    for name in names:
        cluster.stranger.write("put", name, "A")
    cluster.owner.ask_for_comparison()
    cluster.time.wait(30)


def list_items(cluster: Cluster) -> list[str]:
    api = cluster.world.api
    names = []
    for kind in (ZONE_UNITS, ZONE_UNIT_SLICES):
        for key in api.keys(kind):
            names += [item["name"] for item in api.read(kind, key)["spec"].get("recordSets", ())]
    return names


@pytest.mark.parametrize(
    "provider", ["route53", *(pytest.param(name, marks=pytest.mark.repetition) for name in OTHERS)]
)
def test_a_takeover_lists_and_takes_over_each_name_that_has_a_record(provider: str) -> None:
    with Simulation(provider, protected=True) as s:
        s.quotas.limit(each=1)
        leave_records(s, "api", "mail", "www")
        publish(s, "api", "mail", "shop", "www")
        writes = s.world.api.writes()

        listed = Terminal(s.world).run("take-over", "--dry-run")

        assert s.world.api.writes() == writes
        assert ("3 to take over" in listed.out, listed.out.count("quota is full")) == (True, 2)
        assert "1 RecordSet waits for a quota" in listed.err
        s.recoveries.restore()
        assert [answers(s, name) for name in ("api", "mail", "www", "shop")] == [OURS, OURS, OURS, []]
        assert list_refused(s) == ["shop-a"]
        assert (
            "dns.appthrust.io/confirm-adoptions" not in s.world.api.read(ZONES, s.world.key)["metadata"]["annotations"]
        )


def test_activate_takes_over_each_name_that_has_a_record() -> None:
    with Simulation("route53", clusters=2) as s:
        publish(s, "api", "mail", "www")
        s.roles.join()
        s.time.wait(5)
        s.green.roles.join()
        s.green.quotas.limit(total=1)
        s.time.wait(60)
        for name in ("api", "mail", "shop", "www"):
            s.green.tenants.create("team-a", name, "A", series=2)
        s.time.wait(90)

        assert Terminal(s.green.world).run("take-over", "--dry-run").expect(0).out == ""
        s.green.recoveries.activate()

        assert "3 of 3 live" in s.green.recoveries.output
        assert "has no RecordSet here" not in s.green.recoveries.output
        assert [answers(s, name) for name in ("api", "mail", "www", "shop")] == [["192.0.2.1"]] * 3 + [[]]
        assert list_refused(s.green) == ["shop-a"]


@pytest.mark.parametrize("pipeline", ["managed", pytest.param("cluster", marks=pytest.mark.repetition)])
def test_a_rebuilt_cluster_gets_the_names_of_its_ingresses_back(pipeline: str) -> None:
    with SourcesSimulation("route53", pipeline=pipeline, protected=True) as s:
        s.teams.apply("Ingress/team-a/web", hosts="web api")
        s.time.wait(60)
        s.pipeline.limit(each=0)
        s.operator.rebuild()

        s.recoveries.restore()

        assert s.answer("web") == s.answer("api") == NEW


def test_a_flood_adds_no_item_and_costs_no_call() -> None:
    with Simulation("route53") as s:
        s.quotas.limit(each=1)
        s.owner.allow_adoption(allowed=True)
        publish(s, "www")
        leave_records(s, "theirs")

        with patch.object(s.world.network, "send", wraps=s.world.network.send) as send:
            for name in MORE_NAMES[1:]:
                s.tenants.create("team-a", name, "AAAA")
                s.tenants.take_over(f"team-a/{name}-a")
            s.time.wait(60)

        assert len(list_refused(s)) == 2 * len(MORE_NAMES[1:])
        assert list_items(s) == ["www"]
        assert {call.args[0] for call in send.call_args_list} == {"core"}


def test_a_record_that_is_newer_than_the_last_comparison_is_found() -> None:
    with Simulation("route53") as s:
        s.quotas.limit(each=0)
        s.time.wait(30)
        s.stranger.write("put", "www", "A")
        publish(s, "www")

        s.recoveries.restore()

        assert answers(s) == OURS


def test_an_owner_who_sees_no_record_sets_gets_the_same_list() -> None:
    with Simulation("route53") as s:
        s.quotas.limit(each=0)
        leave_records(s, "www")
        publish(s, "www")
        terminal = Terminal(s.world, make_owner_rights("dns"))

        code = terminal.run("take-over", "--dry-run", "-n=dns").out.splitlines()[1].split()[0]

        assert terminal.run("take-over", f"--confirm={code}", "-n=dns").status == 0
        assert answers(s) == OURS


def test_a_confirmation_that_was_left_behind_lets_nothing_else_in() -> None:
    with Simulation("route53") as s:
        s.quotas.limit(each=0)
        leave_records(s, "api", "www")
        publish(s, "api", "www")
        s.owner.list_takeovers()
        s.tenants.edit("team-a/api-a", series=2)
        s.owner.confirm_takeovers()
        s.time.wait(60)
        assert answers(s) == OURS

        s.tenants.delete("team-a/www-a")
        s.time.wait(60)
        publish(s, "www", "shop")

        assert sorted(list_refused(s)) == ["api-a", "shop-a", "www-a"]


def test_a_record_that_two_refused_teams_want_needs_its_own_confirmation() -> None:
    with Simulation("route53") as s:
        s.quotas.limit(each=0)
        leave_records(s, "www")
        publish(s, "www")
        s.tenants.create("team-b", "www", "A", series=2)
        s.time.wait(30)

        listed = Terminal(s.world).run("take-over", "--dry-run")

        assert (listed.status, "also wanted by team-b/www-a" in listed.out) == (0, True)


def test_a_takeover_is_not_done_while_the_follower_has_the_old_record() -> None:
    with PairSimulation("route53", follower="rfc2136") as s:
        s.follower.follow()
        s.quotas.limit(each=0)
        leave_records(s, "www")
        leave_records(s.follower, "www")
        publish(s, "www")

        s.recoveries.restore()

        assert answers(s) == answers(s.follower) == OURS, s.recoveries.output


def test_each_member_that_has_a_record_is_taken_over() -> None:
    with Simulation("route53") as s:
        s.quotas.limit(each=0)
        s.time.wait(30)
        for member in ("blue", "green"):
            s.stranger.write_member("put", "www", "A", member, weight=1)
        leave_records(s, "any", "apex")
        for member in ("blue", "green", "red"):
            s.tenants.join(f"team-a/www-a-{member}", weight=1)
        publish(s, "any", "apex")
        assert sorted(list_items(s)) == ["*", "@", "www", "www"]
        terminal = Terminal(s.world)

        code = terminal.run("take-over", "--dry-run").err.partition("--confirm ")[2].split()[0]

        assert "Took over 4 of 4" in terminal.run("take-over", f"--confirm={code}").err
        assert list_refused(s) == ["www-a-red"]


def test_an_adoption_passes_with_a_providers_controller_that_reports_no_filter() -> None:
    without_filter = patch("libdnsapi.engine.zone.plan.render._render_unmanaged_filter", return_value={})
    with without_filter, Simulation("route53") as s:
        s.quotas.limit(each=0)
        s.owner.allow_adoption(allowed=True)
        leave_records(s, "api", "www")
        s.tenants.adopt("team-a", "www", "A")
        publish(s, "api")
        assert status(s).startswith("Programmed")

        done = Terminal(s.world).run("take-over", "--dry-run", "--timeout=10s")

        assert (done.status, "not fully compared" in done.err) == (4, True)
