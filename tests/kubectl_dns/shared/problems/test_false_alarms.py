"""While a name answers as its objects ask, no command reports a problem, and no object gets a Warning."""

from collections.abc import Callable
from pathlib import Path

import pytest
import yaml

from e2e.bulk_objects import zone_of
from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.plans import dry_run
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import NAMESPACES, ObjectKey
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.name_server import serving
from tests.kubectl_dns.shared.problems.installation import (
    ADDRESS,
    TEAM,
    Installation,
    document,
    gateway,
    ingress,
    route,
)
from tests.kubectl_dns.shared.problems.other_zones import InPrivateZone
from tests.kubectl_dns.whole_zone.running import ZONE, read_json, record_set, stranger
from tests.sources_controller.world import INGRESSES, SERVICES

pytestmark = pytest.mark.slow
Install = Callable[..., Installation]
Judge = Callable[..., dict[str, int]]
HOST = "app.example.com"
IN_CHILD = "app.dev.example.com"
HIDDEN = "HiddenByDelegation"
ELSEWHERE = stranger("dev", "NS", "ns1.example.net")
EDGE = "edge"
"""A namespace that the Zone does not admit."""
FINE = {"problems": 0, "wait": 0, "wait for the name": 0, "explain": 0, "explain the name": 0, "plan": 0}
BEHIND_INGRESS = document(SERVICES, "app", {"type": "ClusterIP", "clusterIP": "10.0.0.1"}, hostname=HOST)


@pytest.fixture
def judge(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Judge:
    """Return a function that asks all commands about an object: the number of problems, and their exit statuses."""
    monkeypatch.setattr(dry_run, "has_webhook", lambda *_: False)

    def ask(cluster: Installation, source: Document, host: str = HOST) -> dict[str, int]:
        monkeypatch.setattr("time.sleep", lambda seconds: cluster.run(seconds=seconds))
        namespace = f"--namespace={source['metadata']['namespace']}"
        typed = f"{source['kind'].lower()}/{source['metadata']['name']}"
        file = tmp_path / "source.yaml"
        file.write_text(yaml.safe_dump(source))
        return {
            "problems": len(read_json("records", "--problems", namespace)["problems"]),
            "wait": called("wait", typed, namespace, "--timeout=0s").status,
            "wait for the name": called("wait", host, namespace, "--timeout=0s").status,
            "explain": called("explain", typed, namespace, "--no-dns").status,
            "explain the name": called("explain", host, namespace, "--no-dns").status,
            "plan": called("plan", "-f", file, namespace).status,
        }

    return ask


def start(cluster: Installation) -> Installation:
    cluster.api.seed(NAMESPACES, {"metadata": {"name": EDGE}})
    cluster.run_sources(["ingress", "gateway-httproute", "service"])
    cluster.add_pipeline(sources=["ingress", "gateway-httproute", "service"])
    return cluster


def list_warnings(cluster: Installation) -> list[str]:
    """Return the reasons of the Warnings that source objects have got."""
    of_sources = [event for event in cluster.events if event.regarding.kind in {"Ingress", "Service", "HTTPRoute"}]
    return [event.reason for event in of_sources if event.type == "Warning"]


@pytest.mark.parametrize("tenant", ["", TEAM])
def test_a_service_behind_an_ingress_needs_no_address(install: Install, judge: Judge, tenant: str) -> None:
    cluster = start(install())
    cluster.put(ingress(HOST), BEHIND_INGRESS)
    cluster.tenant = tenant

    assert (judge(cluster, BEHIND_INGRESS), list_warnings(cluster)) == (FINE, [])


@pytest.mark.parametrize("tenant", ["", TEAM])
@pytest.mark.parametrize("publisher", [ingress(HOST), record_set(TEAM, "app", "A", ADDRESS)])
def test_a_wait_for_a_live_name_ends_at_once_beside_a_service_without_an_address(
    install: Install, monkeypatch: pytest.MonkeyPatch, publisher: Document, tenant: str
) -> None:
    cluster = start(install())
    cluster.put(publisher, BEHIND_INGRESS)
    cluster.tenant = tenant
    monkeypatch.setattr("time.sleep", lambda _: pytest.fail("there is nothing to wait for"))

    assert called("wait", HOST, f"--namespace={TEAM}").status == 0
    assert read_json("records", "--problems", f"--namespace={TEAM}")["problems"] == []


def test_a_service_is_warned_when_its_ingress_goes(install: Install) -> None:
    cluster = start(install())
    cluster.put(ingress(HOST), BEHIND_INGRESS)
    cluster.run(cluster.api.delete(INGRESSES, ObjectKey(TEAM, "app")), seconds=60)
    assert "NoTarget" in list_warnings(cluster)


def test_a_service_without_an_address_is_a_problem_until_an_ingress_has_its_name(
    install: Install, judge: Judge
) -> None:
    cluster = start(install())
    cluster.put(BEHIND_INGRESS)
    assert all(judge(cluster, BEHIND_INGRESS).values())
    assert list_warnings(cluster) == ["NoTarget"]

    cluster.put(ingress(HOST))
    cluster.run(seconds=3600)
    assert (judge(cluster, BEHIND_INGRESS), list_warnings(cluster)) == (FINE, ["NoTarget"])


@pytest.mark.parametrize("host_name", ["nb-1.balancer.example", "web-123.eu-central-1.elb.amazonaws.com", HOST])
def test_a_status_may_have_an_address_and_a_host_name(install: Install, judge: Judge, host_name: str) -> None:
    cluster = start(install())
    both = ingress(HOST) | {"status": {"loadBalancer": {"ingress": [{"ip": ADDRESS, "hostname": host_name}]}}}
    cluster.put(both)

    assert (cluster.answer(HOST), list_warnings(cluster)) == ([ADDRESS], [])
    assert judge(cluster, both) == FINE


def test_a_person_who_asks_for_an_address_and_a_host_name_is_warned(install: Install) -> None:
    cluster = start(install())
    cluster.put(ingress(HOST, target=f"{ADDRESS},nb-1.balancer.example"))
    assert list_warnings(cluster) == ["RecordTypesConflict"]


def test_a_route_that_the_zone_refuses_needs_no_record_while_the_name_has_its_values(
    install: Install, judge: Judge
) -> None:
    cluster = start(install())
    redirect = route(HOST)
    redirect["metadata"]["namespace"] = EDGE
    cluster.put(gateway(ADDRESS), ingress(HOST), redirect)
    assert (judge(cluster, redirect), list_warnings(cluster)) == (FINE, [])

    cluster.put(ingress(HOST, "192.0.2.99"))
    assert judge(cluster, redirect) == dict.fromkeys(FINE, 1) | {"explain the name": 0}
    assert list_warnings(cluster) == ["NotAllowedByZone"]


def test_only_a_reader_of_both_learns_that_a_refused_name_has_the_same_private_values(
    install: Install, judge: Judge
) -> None:
    cluster = start(install(at=InPrivateZone))
    refused = ingress(HOST, namespace=EDGE)
    cluster.put(ingress(HOST), refused)

    assert (judge(cluster, refused), list_warnings(cluster)) == (FINE, ["NotAllowedByZone"])


def add_child(cluster: Installation) -> Callable[[], None]:
    """Add a child Zone with its own pipeline, and return what delegates it."""
    hosted = cluster.route53.add_zone("dev.example.com")
    child = zone_of("child", hosted.name)
    rules = cluster.api.read(ZONES, ZONE)["spec"]["allowedRecordSets"]
    child["spec"] |= {"adoption": {"hostedZoneId": hosted.id}, "allowedRecordSets": rules}
    cluster.api.seed(ZONES, child)
    spec = {"type": "dns-api", "zones": {"refs": [{"namespace": ZONE.namespace, "name": "child"}]}}
    cluster.put(document(CLUSTER_DNS_PROVIDERS, "child", spec | {"sources": ["ingress"]}, namespace=""))

    def delegate() -> None:
        cluster.route53.put(cluster.zone_id, stranger("dev", "NS", *hosted.name_servers))
        cluster.compare()

    return delegate


@pytest.mark.parametrize("tenant", ["", TEAM])
@pytest.mark.parametrize("record_sets", [1, 2], ids=["delegated first", "published first"])
def test_a_host_of_a_delegated_child_is_no_problem(
    install: Install, judge: Judge, record_sets: int, tenant: str
) -> None:
    cluster = start(install())
    delegate = add_child(cluster)
    if record_sets == 1:
        delegate()
    cluster.put(ingress(IN_CHILD))
    delegate()
    cluster.tenant = tenant

    assert len(cluster.api.keys(RECORD_SETS)) == record_sets
    assert (judge(cluster, ingress(IN_CHILD), IN_CHILD), list_warnings(cluster)) == (FINE, [])
    assert HIDDEN not in called("records", f"--namespace={TEAM}").expect(0).out


@pytest.mark.parametrize("tenant", [TEAM, pytest.param("", marks=pytest.mark.repetition)])
@pytest.mark.parametrize("is_removed", [False, True], ids=["corrected", "removed"])
def test_a_host_is_a_problem_while_its_delegation_leads_past_the_child(
    install: Install, judge: Judge, tenant: str, *, is_removed: bool
) -> None:
    cluster = start(install(ELSEWHERE))
    delegate = add_child(cluster)
    cluster.put(ingress(IN_CHILD))
    cluster.tenant = tenant
    namespace = f"--namespace={TEAM}"

    assert HIDDEN in list_warnings(cluster)
    assert HIDDEN in [problem["reason"] for problem in read_json("records", "--problems", namespace)["problems"]]
    assert HIDDEN in called("records", namespace).out
    assert f"Failed, {HIDDEN}" in called("wait", "ingress/app", namespace, "--timeout=0s").out
    explained = called("explain", "ingress/app", namespace, "--no-dns")
    assert "is delegated to other name servers" in " ".join(explained.out.split())

    if is_removed:
        cluster.route53.remove(cluster.zone_id, ELSEWHERE.key)
        cluster.compare()
        assert cluster.answer(IN_CHILD) == [ADDRESS]
    else:
        delegate()
        assert judge(cluster, ingress(IN_CHILD), IN_CHILD) == FINE
    assert HIDDEN not in called("records", namespace).expect(0).out


@pytest.mark.parametrize("is_in_the_way", [False, True])
def test_the_record_set_of_a_delegation_counts_unless_another_delegation_is_in_its_way(
    install: Install, *, is_in_the_way: bool
) -> None:
    cluster = start(install(ELSEWHERE) if is_in_the_way else install())
    add_child(cluster)
    cluster.put(ingress(IN_CHILD))
    delegation = record_set(ZONE.namespace, "dev", "A", ADDRESS)
    del delegation["spec"]["a"]
    delegation["spec"] |= {"type": "NS", "ns": {"fromZone": {"name": "child"}}}
    cluster.apply(delegation)
    cluster.tenant = TEAM

    assert (HIDDEN in list_warnings(cluster)) == is_in_the_way
    assert (HIDDEN in called("records", f"--namespace={TEAM}").out) == is_in_the_way


@pytest.mark.parametrize("spec", [{}, {"protection": {}}], ids=["unprotected", "protected"])
def test_the_owner_may_delete_the_parents_record_set_of_a_delegated_name(
    install: Install, judge: Judge, spec: Document
) -> None:
    cluster = start(install(**spec))
    delegate = add_child(cluster)
    cluster.put(ingress(IN_CHILD))
    delegate()
    keys = cluster.api.keys(RECORD_SETS)
    (in_parent,) = (key for key in keys if cluster.api.read(RECORD_SETS, key)["spec"]["name"] == "app.dev")

    cluster.run(cluster.api.delete(RECORD_SETS, in_parent), seconds=600)

    assert len(cluster.api.keys(RECORD_SETS)) == 1
    assert (judge(cluster, ingress(IN_CHILD), IN_CHILD), list_warnings(cluster)) == (FINE, [])


def test_nobody_waits_for_the_parents_name_servers_to_answer_for_a_delegated_name(install: Install) -> None:
    cluster = start(install())
    delegate = add_child(cluster)
    cluster.put(ingress(IN_CHILD))
    delegate()

    with serving({(IN_CHILD, "A"): [ADDRESS]}) as server:
        options = ("--for=resolvable", f"--name-server={server}", "--timeout=0s", f"--namespace={TEAM}")
        waited = called("wait", "ingress/app", *options)

    assert (waited.status, waited.out.count("a Zone further down answers")) == (0, 1), waited
