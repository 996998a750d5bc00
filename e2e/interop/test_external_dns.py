# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""A real ExternalDNS writes the zone, dnsapi takes it over, and ExternalDNS gets it back."""

import json
from collections.abc import Iterator
from dataclasses import replace

import botocore.session
import pytest

from e2e.claims import verdict
from e2e.interop.external_dns import run_once
from e2e.kube import Document
from e2e.polling import eventually
from e2e.stack.installation import definitions
from e2e.stack.layout import DUMMY_CREDENTIALS
from e2e.suite.cluster import Cluster
from e2e.suite.endpoint_chart import upgrade_and_wait
from e2e.suite.sources_examples import Applied
from e2e.switch.installation import LOAD_BALANCER, NAME, Installation
from e2e.switch.providers import PROVIDERS
from e2e.switch.proxy import SOURCES, publish_with_options, switch_and_move, without_default_proxy
from e2e.switch.queries import same_answers
from e2e.switch.reader import Reader
from e2e.switch.steps import (
    NOT_MARKED,
    PROGRAMMED,
    await_verdicts,
    leave,
    pipeline_label,
    preview,
    previews,
    record_sets,
    ttl_corrections,
    verdicts,
    written_records,
    zones_of,
)
from e2e.switch.workloads import publish, publish_usual
from e2e.switch.zones import Route53Zone
from e2e.toolchain import externaldns

pytest_plugins = ("e2e.suite.sources_process", "e2e.switch.fixtures")
pytestmark = pytest.mark.usefixtures("sources")

SOURCE = "--source=ingress"
SHORT_DELAY = json.dumps({"spec": {"protection": {"deletionDelay": "1s"}}})


@pytest.mark.parametrize("installation", PROVIDERS, indirect=True)
def test_external_dns_finds_its_records_as_it_left_them(
    cluster: Cluster, applied: Applied, team: str, installation: Installation, reader: Reader
) -> None:
    zone, kubeconfig = installation.zone, cluster.kube.kubeconfig
    usual = publish_usual(applied, team, installation)
    run_once(installation, kubeconfig, SOURCE)
    before, since = zone.records(), zone.writes()
    assert {key: one for key, one in before.items() if key[1] != "TXT"} == usual

    with same_answers(zone, usual):
        cluster.apply(*installation.manifests(SOURCE))
        preview(cluster, reader, previews(usual))
        reader.follow("Read the preview")
        assert zone.writes() == since
        reader.follow("Switch")
        await_verdicts(cluster, dict.fromkeys(usual, PROGRAMMED))
        leave(cluster, reader, "Go back")
        assert written_records(zone, since) == ttl_corrections(usual).keys()
        assert zone.records() == before | ttl_corrections(usual)

        since = zone.writes()
        assert "All records are already up to date" in run_once(installation, kubeconfig, SOURCE)
        assert zone.writes() == since

    # ExternalDNS changes and deletes only records that it owns.
    publish(applied, team, f"www.{zone.domain}", "192.0.2.99")
    run_once(installation, kubeconfig, SOURCE)
    assert zone.records()["www", "A"].value == "192.0.2.99"
    assert ("www", "AAAA") not in zone.records()


@pytest.mark.parametrize("installation", PROVIDERS, indirect=True)
def test_a_host_comes_back_by_itself_and_the_status_lists_what_external_dns_does_not_resume(
    cluster: Cluster, applied: Applied, team: str, installation: Installation, reader: Reader
) -> None:
    zone, kubeconfig = installation.zone, cluster.kube.kubeconfig

    def ask_for(name: str, address: str) -> Document:
        return publish(applied, team, f"{name}.{zone.domain}", address)

    def read_addresses() -> dict[str, str]:
        return {key[0]: record.value for key, record in zone.records().items() if key[1] == "A"}

    def list_names_of(host: str) -> list[str]:
        return [key[0] for key in zone.records() if host in key[0]]

    ask_for("stays", "192.0.2.1")
    ingress = ask_for("wiki", "192.0.2.2")
    run_once(installation, kubeconfig, SOURCE)
    migrated = {key: record for key, record in zone.records().items() if key[1] == "A"}
    assert len(list_names_of("wiki")) > 1
    cluster.apply(*installation.manifests(SOURCE))
    preview(cluster, reader, previews(migrated))
    reader.follow("Switch")
    await_verdicts(cluster, dict.fromkeys(migrated, PROGRAMMED))
    assert "If you go back" not in reader.follow("Check")

    reader.run(f"kubectl patch clusterdnsprovider {NAME} --type merge --patch '{SHORT_DELAY}'")
    eventually(lambda: "1s" in str(zones_of(cluster, pipeline_label(cluster))[0]["spec"]), what="a short delay")
    cluster.delete(ingress)
    eventually(lambda: list_names_of("wiki"), [].__eq__, what="neither the record nor its markers", within=120)
    ask_for("wiki", "192.0.2.2")
    ask_for("new", "192.0.2.3")
    hosts = ("new", "stays", "wiki")
    await_verdicts(cluster, {(host, "A"): PROGRAMMED for host in hosts})

    status = json.loads(reader.run(f"kubectl dns migrate status {NAME} --output json 2>/dev/null"))
    listed = {row["name"].partition(".")[0] for row in status["notResumed"]}
    leave(cluster, reader, "Go back")
    for host in hosts:
        ask_for(host, "192.0.2.99")
    run_once(installation, kubeconfig, SOURCE)
    not_resumed = {name for name, address in read_addresses().items() if name in hosts and address != "192.0.2.99"}
    assert listed == not_resumed == {"new", "wiki"}


@pytest.mark.parametrize("installation", ["cloudflare"], indirect=True)
@pytest.mark.parametrize("has_default_proxy", [True, False])
def test_no_record_loses_its_proxy_comment_or_tags(
    applied: Applied, team: str, installation: Installation, reader: Reader, *, has_default_proxy: bool
) -> None:
    if not has_default_proxy:
        installation = without_default_proxy(installation)
    ours = publish_with_options(applied, team, installation, "192.0.2.1")
    run_once(installation, applied.cluster.kube.kubeconfig, *SOURCES)
    assert {key: record for key, record in installation.zone.records().items() if key[1] != "TXT"} == ours

    switch_and_move(applied, team, installation, reader, ours)


def test_helm_finishes_an_edit_of_a_migrated_dnsendpoint(
    cluster: Cluster, team: str, installation: Installation, reader: Reader
) -> None:
    zone, kubeconfig = installation.zone, cluster.kube.kubeconfig
    definitions(cluster.kube, externaldns.definitions())
    upgrade_and_wait(kubeconfig, reader.folder, team, f"www.{zone.domain}", "192.0.2.1")
    run_once(installation, kubeconfig, "--source=crd")
    (read,) = cluster.kube.list("externaldns.k8s.io/v1alpha1", "DNSEndpoint", team)
    assert read["status"] == {"observedGeneration": 1}

    cluster.apply(*installation.manifests("--source=crd"))
    preview(cluster, reader, {("www", "A"): "False/WouldAdopt"})
    reader.follow("Switch")
    await_verdicts(cluster, {("www", "A"): PROGRAMMED})
    eventually(lambda: not cluster.get(read).get("status"), what="no status of ExternalDNS")

    upgrade_and_wait(kubeconfig, reader.folder, team, f"www.{zone.domain}", "192.0.2.2")
    eventually(lambda: zone.records()["www", "A"].value, "192.0.2.2".__eq__, what="the new address")
    leave(cluster, reader, "Go back")
    cluster.delete(read)


def test_dual_stack_aliases_with_markers_need_no_command_and_those_of_the_apex_need_two(
    cluster: Cluster, applied: Applied, team: str, installation: Installation, reader: Reader
) -> None:
    zone = installation.zone
    hosts = (zone.domain, f"www.{zone.domain}")
    for host in hosts:
        publish(applied, team, host, LOAD_BALANCER)
    run_once(installation, cluster.kube.kubeconfig, SOURCE)
    apex, www = installation.load_balancer("@"), installation.load_balancer("www")
    assert {key: record for key, record in zone.records().items() if key[1] != "TXT"} == apex | www
    since = zone.writes()

    cluster.apply(*installation.manifests(SOURCE))
    preview(cluster, reader, previews(www) | {("@", "A"): NOT_MARKED})
    reader.follow("Switch")
    await_verdicts(cluster, dict.fromkeys(www, PROGRAMMED) | {("@", "A"): NOT_MARKED})

    for type_ in ("A", "AAAA"):
        eventually(lambda: NOT_MARKED in verdicts(cluster).values(), what=f"the apex's {type_} without a marker")
        (status,) = map(reader.type, reader.commands("Check"))
        (step,) = (line for line in status.stdout.splitlines() if "--confirm" in line)
        assert step.endswith(f" {type_}")
        reader.type(step)
    await_verdicts(cluster, dict.fromkeys(apex | www, PROGRAMMED))
    assert written_records(zone, since) == set()

    moved = LOAD_BALANCER.replace("web-", "next-")
    for host in hosts:
        publish(applied, team, host, moved)
    eventually(lambda: set(zone.answers(apex | www).values()), {moved}.__eq__, what="aliases that follow")


@pytest.fixture
def private(cluster: Cluster, domain: str) -> Iterator[Route53Zone]:
    """Yield a private hosted zone of the test's domain."""
    client = botocore.session.Session().create_client(
        "route53",
        region_name="us-east-1",
        endpoint_url=cluster.emulator.http,
        aws_access_key_id=DUMMY_CREDENTIALS["AWS_ACCESS_KEY_ID"],
        aws_secret_access_key=DUMMY_CREDENTIALS["AWS_SECRET_ACCESS_KEY"],
    )
    vpc = {"VPCRegion": "us-east-1", "VPCId": "vpc-0a1b2c3d"}
    created = client.create_hosted_zone(Name=domain, CallerReference=domain, VPC=vpc)["HostedZone"]
    client.close()
    yield Route53Zone(domain, cluster.emulator, created["Id"].rpartition("/")[2])
    cluster.emulator.delete_zone(created["Id"])


def members(zone: Route53Zone) -> dict[tuple[str, str], int | None]:
    """Return the weights by type and set identifier."""
    return {(one.type, one.set_identifier): one.weight for one in zone.emulator.records(zone.id) if one.set_identifier}


def test_weighted_members_in_a_public_and_a_private_zone_are_taken_over_beside_those_of_another_owner(
    private: Route53Zone, applied: Applied, team: str, installation: Installation, reader: Reader
) -> None:
    assert isinstance(installation.zone, Route53Zone)
    cluster, host, zones = applied.cluster, f"shop.{private.domain}", (installation.zone, private)
    theirs = publish(applied, team, host, "192.0.2.3", set_identifier="theirs", aws_weight="1")
    run_once(replace(installation, owner="green"), cluster.kube.kubeconfig, SOURCE)
    cluster.delete(theirs)
    publish(applied, team, host, "192.0.2.1", set_identifier="stable", aws_weight="90")
    publish(applied, team, host, "192.0.2.2", set_identifier="canary", aws_weight="10")
    run_once(installation, cluster.kube.kubeconfig, SOURCE)
    weights = {"theirs": 1, "stable": 90, "canary": 10}
    written = {(type_, identifier): weight for type_ in ("A", "TXT") for identifier, weight in weights.items()}
    assert [members(zone) for zone in zones] == [written, written]
    since = [zone.writes() for zone in zones]

    def conditions() -> list[str]:
        return [verdict(one, "Programmed") for one in record_sets(cluster)]

    cluster.apply(*installation.manifests(SOURCE))
    preview(cluster, reader, {("shop", "A"): "False/WouldAdopt"})
    assert "4 taken over as it is." in reader.follow("Read the preview")
    reader.follow("Switch")
    eventually(conditions, ([PROGRAMMED] * 4).__eq__, what="two members in each Zone")
    assert [written_records(zone, before) for zone, before in zip(zones, since, strict=True)] == [set(), set()]
    assert "All records are already up to date" in run_once(installation, cluster.kube.kubeconfig, SOURCE)

    reader.follow("Finish")
    publish(applied, team, host, "192.0.2.2", set_identifier="canary", aws_weight="50")
    left = {("A", "theirs"): 1, ("TXT", "theirs"): 1, ("A", "stable"): 90, ("A", "canary"): 50}
    eventually(lambda: [members(zone) for zone in zones], [left, left].__eq__, what="the new weight, one marker")
