"""Accidents in protected Zones cost no answer: with a real API server, at Route 53's emulator and on BIND.

A scenario has a Zone of its own, and waits for the others at each `yield`. In the variant `killed`, all controllers are
killed at each `yield` but the first.
"""

import json
import os
import shutil
import time
from collections.abc import Iterator
from datetime import UTC, datetime

import pytest

from e2e.claims import verdict
from e2e.polling import eventually
from e2e.suite import manifests
from e2e.suite.sources import EXTERNAL_DNS, Implementer, document
from e2e.switch.zones import BindZone, Record
from e2e.toolchain.helm import find_helm, find_oldest_helm
from tests.acceptance.team import ADDRESS, TARGET, Team

Steps = Iterator[None]
DELAY = 15
"""Seconds, for the scenarios in which the delay ends."""
WWW = ("www", "A")


def delete_and_apply_again(team: Team) -> Steps:
    team.begin(www := team.record())
    yield
    with team.untouched(www):
        team.cluster.delete(www, wait=False)
        yield
        eventually(lambda: team.cluster.is_gone(www))
        team.await_deletions(waiting=1)
        team.cluster.apply(www)
        yield
        team.settled(www)


def replace_by_force(team: Team) -> Steps:
    if (kubectl := shutil.which("kubectl")) is None and "GITHUB_ACTIONS" not in os.environ:
        pytest.skip("kubectl is not installed")
    team.begin(www := team.record())
    yield
    with team.untouched(www):
        team.run(kubectl, "replace", "--force", "--filename=-", stdin=json.dumps(www))
        yield
        team.settled(www)


def uninstall_and_install(team: Team) -> Steps:
    team.begin()
    team.run(team.helm, "install", "app", team.chart(www := team.record()))
    yield
    with team.untouched(www):
        team.run(team.helm, "uninstall", "app")
        yield
        eventually(lambda: team.cluster.is_gone(www))
        team.run(team.helm, "install", "app", team.chart(www))
        yield
        team.settled(www)


def roll_back_a_blocked_change_of_type(team: Team) -> Steps:
    old, new = team.record(), team.record(type_="CNAME")
    team.provider.put({("www", "TXT"): Record('"excludes a CNAME"', 60)})
    team.begin()
    team.run(team.helm, "install", "app", team.chart(old))
    yield
    with team.untouched(old):
        team.run(team.helm, "upgrade", "app", team.chart(new))
        yield
        team.cluster.having(new, "Programmed", "False/ProviderConflict")
        eventually(lambda: team.cluster.is_gone(old))
        team.run(team.helm, "rollback", "app")
        yield
        team.settled(old)


def prune_then_create_under_another_name(team: Team) -> Steps:
    team.begin(old := team.record())
    yield
    with team.untouched(old):
        team.cluster.delete(old)
        yield
        team.cluster.apply(new := team.record(called="renamed"))
        yield
        team.settled(new)


def prune_then_create_with_another_type(team: Team) -> Steps:
    old = team.record(), team.record("shop", "CNAME", called="same")
    new = team.record(type_="CNAME"), team.record("shop", called="same")
    team.begin(*old)
    yield
    with team.always_answers(*old):
        team.cluster.delete(*old)
        yield
        team.cluster.apply(*new)
        yield
        team.settled(*new)
    assert team.provider.records() == {("www", "CNAME"): Record(TARGET, 60), ("shop", "A"): Record(ADDRESS, 60)}


def recreate_an_ingress_that_gets_its_address_later(team: Team) -> Steps:
    spec = {"type": "dns-api", "zones": {"refs": [team.zone["metadata"]]}, "namespaces": [team.name]}
    pipeline = {"apiVersion": EXTERNAL_DNS, "kind": "ClusterDNSProvider", "metadata": {"name": team.name}, "spec": spec}
    rules = [{"host": f"www.{team.provider.domain}"}]
    team.begin(pipeline, ingress := document("networking.k8s.io/v1", "Ingress", team.name, "web", {"rules": rules}))
    balancer = Implementer(team.cluster.kube)
    balancer.implement(ingress)
    yield
    with team.untouched(*eventually(team.record_sets)):
        team.cluster.delete(ingress)
        eventually(team.record_sets, [].__eq__)
        team.cluster.apply(ingress)
        yield
        team.await_deletions(waiting=1)
        balancer.implement(ingress)
        yield
        team.settled(*eventually(team.record_sets))


def delete_a_namespace_with_all_records_and_apply_it_after_the_delay(team: Team) -> Steps:
    records = [team.record(f"host{number}") for number in range(12)]
    team.begin(*records, delay="5s")
    yield
    with team.untouched(*records):
        team.cluster.delete(team.namespace, wait=False)
        yield
        eventually(lambda: team.cluster.is_gone(team.namespace), what="the end of the namespace")
        due = max(datetime.fromisoformat(one["deletionDueAt"]) for one in team.items())
        eventually(lambda: datetime.now(UTC) > due)
        team.await_deletions(waiting=12, held=12)
        team.cluster.apply(team.namespace, *records)
        yield
        team.settled(*records)


def move_to_another_namespace_in_one_commit(team: Team) -> Steps:
    old, new = team.record(), team.record(namespace=f"{team.name}-b")
    team.begin(old, manifests.namespace(f"{team.name}-b", manifests.TEAM_LABEL), delay=f"{DELAY}s")
    yield
    with team.always_answers(old):
        due = int(time.time()) + DELAY
        team.cluster.delete(old, wait=False)
        team.cluster.apply(new)
        accepted = eventually(lambda: verdict(team.cluster.get(new), "Accepted"))
        assert accepted == "False/RecordSetConflict" or time.time() >= due
        yield
        team.settled(new)


def a_deleted_record_goes_when_it_is_due_and_a_strangers_replacement_stays(team: Team) -> Steps:
    replaced, deleted, other = team.record(), team.record("old"), team.record("other")
    team.begin(replaced, deleted, other, delay=f"{DELAY}s")
    yield
    team.cluster.programmed(replaced, deleted)
    with team.always_answers(other):
        due = int(time.time()) + DELAY
        team.cluster.delete(replaced, deleted)
        assert ("old", "A") in team.provider.records() or time.time() >= due
        if isinstance(team.provider, BindZone):
            team.provider.delete(WWW)
        team.provider.put({WWW: (theirs := Record("198.51.100.1", 60))})
        yield
        eventually(team.provider.records, lambda found: ("old", "A") not in found)
        assert time.time() >= due
        team.settled(other)
    assert team.provider.records() == {WWW: theirs, ("other", "A"): Record(ADDRESS, 60)}


SCENARIOS = [
    uninstall_and_install,
    roll_back_a_blocked_change_of_type,
    delete_and_apply_again,
    replace_by_force,
    prune_then_create_under_another_name,
    prune_then_create_with_another_type,
    recreate_an_ingress_that_gets_its_address_later,
    # Short delays come last, so that the kill falls into them.
    delete_a_namespace_with_all_records_and_apply_it_after_the_delay,
    move_to_another_namespace_in_one_commit,
    a_deleted_record_goes_when_it_is_due_and_a_strangers_replacement_stays,
]


@pytest.mark.apiserver
@pytest.mark.usefixtures("scenario", "provider", "helm", "controllers")
@pytest.mark.parametrize(
    ("provider", "helm", "controllers"),
    [
        ("route53", find_helm, "killed"),
        pytest.param("bind", find_oldest_helm, "killed", marks=pytest.mark.repetition),
        pytest.param("bind", find_helm, "running", marks=pytest.mark.repetition),
    ],
    ids=["route53-killed", "bind-killed", "bind-running"],
)
@pytest.mark.parametrize("scenario", SCENARIOS)
def test_no_answer_is_missed(errors: dict[str, BaseException | None], request: pytest.FixtureRequest) -> None:
    if error := errors[request.node.name]:
        raise error
