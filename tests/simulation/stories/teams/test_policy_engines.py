"""Stories in which a policy engine or a quota hangs, refuses or mutates in one namespace, or etcd is full."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from unittest.mock import patch

import pytest

from kubectl_dns.objects import claims
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.diagnosis.record_steps import list_steps
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.source_metadata.names import MANAGED_BY_LABEL
from libdnsapi.runtime.leader import LEASES
from libdnsapi.testing.faults import Fault, refused
from tests.simulation.helpers import WWW, answers, publish, status
from tests.simulation.simulation import Simulation
from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.protection.zones import OLD, delete_www, protected, ready, warnings
from tests.simulation.stories.sources.hosts import ANSWERS, WEB
from tests.simulation.world import process
from tests.simulation.world.admission import DENIED, Policy

NAMES = [f"n{number}" for number in range(12)]
OTHER = "team-b/api-a"
FULL = "exceeded quota: dns, requested: count/recordsets.dns.appthrust.io=1"


@contextmanager
def in_team_a(s: Simulation, policy: Policy, seconds: float) -> Iterator[Policy]:
    """Install a policy, and tell the judge for how long."""
    s.world.network.admission.policies["team-a"] = policy
    s.world.network.out_of_order(seconds)
    yield policy
    s.world.network.admission.policies.clear()


def expect_closure(s: Simulation, seconds: float) -> None:
    now = s.world.clock.monotonic()
    s.world.network.admission.closures.append(("team-a", now, now + seconds))


def time_change(s: Simulation, read: Callable[[], object]) -> float:
    before, start = read(), s.world.clock.monotonic()
    while read() == before and s.world.clock.monotonic() < start + 70:
        s.time.wait(0.05)
    return s.world.clock.monotonic() - start


def time_edit(s: Simulation, series: int) -> float:
    s.tenants.edit(OTHER, series=series)
    return time_change(s, lambda: answers(s, "api"))


@pytest.mark.sample(1)
@pytest.mark.parametrize("after", [0.1, 12])
def test_finalizers_that_hang_delay_no_edit_of_another_namespace(after: float) -> None:
    with protected() as s:
        s.tenants.create("team-b", "api", "A")
        publish(s, *NAMES)
        usual = time_edit(s, 2)
        s.time.wait(30)
        with in_team_a(s, Policy(hangs_for=10), 100):
            s.tenants.delete(*(each for each in s.claims if each != OTHER))
            s.time.wait(after)
            took = time_edit(s, 3)
            assert took < usual + 0.3
        s.time.wait(60)
        assert s.claims == [OTHER]


def test_creations_that_hang_delay_no_ingress_of_another_namespace() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:

        def time_address(balancer: str) -> float:
            s.teams.apply("Ingress/team-b/web", balancer=balancer)
            took = time_change(s, lambda: s.answer("www"))
            s.time.wait(90)
            return took

        time_address("one")
        usual = time_address("two")
        with in_team_a(s, Policy(hangs_for=10), 200):
            s.teams.apply(WEB, hosts=" ".join(NAMES))
            s.time.wait(0.05)
            took = time_address("one")
            assert took < usual + 0.3
            assert ready(s) == "ProviderInitialized"
        s.time.wait(60)
        assert all(map(s.answer, NAMES))


@pytest.mark.parametrize("verb", ["create", "merge_patch"])
def test_only_the_delays_of_the_namespace_with_the_unreachable_policy_engine_stop(verb: str) -> None:
    with protected() as s:
        s.tenants.create("team-b", "api", "A")
        publish(s, "www")
        with in_team_a(s, Policy((verb,), hangs_for=10), 400):
            s.tenants.delete(WWW, OTHER)
            s.time.wait(320)
            assert (answers(s), answers(s, "api"), warnings(s)) == (OLD, [], ["WebhookUnreachable"])
        s.time.wait(290)
        assert (answers(s), warnings(s)) == (OLD, [])
        s.time.wait(330)
        assert answers(s) == []


def test_a_policy_engine_that_hangs_just_before_a_record_is_due_keeps_it() -> None:
    with protected() as s:
        delete_www(s)
        s.time.wait(286)
        expect_closure(s, 60)
        with in_team_a(s, Policy(hangs_for=10), 100):
            s.time.wait(60)
            assert answers(s) == OLD


def test_denied_finalizers_are_reported_and_tried_one_at_a_time() -> None:
    with protected() as s:
        s.tenants.create("team-b", "api", "A")
        publish(s, "www", *NAMES[:1])
        with in_team_a(s, Policy(("merge_patch",), denial=DENIED), 500) as policy:
            s.tenants.delete(*(each for each in s.claims if each != OTHER))
            s.time.wait(400)
            assert answers(s) == []
            assert status(s).startswith("ReconcileError: The API server refuses to remove core's finalizer")
            assert [each.type for each in s.world.events if each.reason == "ReconcileError"] == ["Warning"] * 2
            policy.calls = 0
            for series in (2, 3, 1):
                time_edit(s, series)
            assert policy.calls <= 1
        s.time.wait(35)
        assert s.claims == [OTHER]


@pytest.mark.parametrize("is_new", [True, pytest.param(False, marks=pytest.mark.repetition)])
@pytest.mark.parametrize(("hangs_for", "within"), [(None, 5), (10, 150)])
def test_explain_names_the_webhook_that_stops_a_finalizer(hangs_for: int | None, within: int, is_new: bool) -> None:
    with protected() as s:
        publish(s, "api" if is_new else "www")
        with in_team_a(s, Policy(("merge_patch",), hangs_for, DENIED), 200):
            s.tenants.create("team-a", "www", "A") if is_new else s.tenants.delete(WWW)
            s.time.wait(within)
            claim = RecordSet.read(s.world.judge.objects.claims["team-a", "www-a"].document)
            steps = list_steps(claim, claims.describe_record(claim, {}), None)
            assert any('"policy.example.com"' in step.message for step in steps)


def test_names_follow_within_a_minute_when_the_quota_has_room() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.time.wait(60)
        with in_team_a(s, Policy(("create",), denial=FULL), 150) as policy:
            s.teams.apply(WEB, hosts="www api shop")
            s.time.wait(60)
            assert policy.calls <= 3 + 4
        s.time.wait(40)
        assert all(map(s.answer, ("www", "api", "shop")))


@pytest.mark.parametrize(
    ("spec", "labels", "events"), [({"ttl": 600}, {}, True), ({}, {MANAGED_BY_LABEL: "platform"}, False)]
)
def test_a_mutated_record_set_follows_its_ingress_without_a_fight(
    spec: dict[str, int], labels: dict[str, str], events: bool
) -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        policy = Policy(
            mutation=lambda: {"spec": spec, "metadata": {"labels": labels, "annotations": {"n": str(policy.calls)}}}
        )
        s.time.wait(60)
        s.world.network.admission.policies["team-a"] = policy
        for balancer in ("one", "two"):
            s.teams.apply(WEB, balancer=balancer)
            s.time.wait(5)
            assert policy.calls <= 8
            s.time.wait(90)
            assert s.answer("www") == ANSWERS[balancer]
        assert any(each.reason == "RecordSetMutated" for each in s.world.events) is events
        s.world.network.admission.policies.clear()
        s.teams.delete(WEB)
        s.time.wait(90)
        assert not s.world.api.keys(RECORD_SETS)


def test_a_pipeline_adds_its_labels_and_copies_only_the_listed_ones() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        for copied, tier, expected in (([], "public", "none"), (["tier"], "public", "public"), (["tier"], "b", "b")):
            s.pipeline.apply(defaults={"labels": {"team": "dns", "tier": "none"}, "copyLabels": copied})
            s.teams.apply(WEB, tier=tier)
            s.time.wait(90)
            (key,) = s.world.api.keys(RECORD_SETS)
            labels = s.world.api.read(RECORD_SETS, key)["metadata"]["labels"]
            assert (labels["team"], labels["tier"]) == ("dns", expected)


def lose_leader(full_for: int, expected: list[str]) -> None:
    """Run core with a real Lease, which cannot be written for a while."""
    settings = process._core_settings().model_copy(update={"leader_elect": True})
    with protected() as s:
        s.owner.protect("40s")
        s.time.wait(1)
        with patch.object(process, "_core_settings", lambda: settings):
            s.machine.kill("core")
            delete_www(s)
            full = Fault(refused(500, "Unknown", "database space exceeded"), "replace", LEASES, times=999)
            s.world.api.fail(full)
            if full_for:
                expect_closure(s, full_for)
            s.machine.kill("core")
            s.time.wait(full_for + 1)
            full.times = 0
            s.time.wait(39)
            assert answers(s) == expected
            s.time.wait(60)
            assert answers(s) == []
        s.machine.kill("core")


def test_people_get_time_after_a_full_etcd() -> None:
    lose_leader(50, OLD)


def test_a_change_of_leader_postpones_no_deletion() -> None:
    lose_leader(0, [])
