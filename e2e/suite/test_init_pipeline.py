# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""What the rules and the pipeline of `kubectl dns init` publish, also when they replace those of the last release."""

from pathlib import Path

import pytest

from e2e.claims import DNS, verdict
from e2e.kube import Document, load_documents
from e2e.polling import eventually
from e2e.repetitions import repeated
from e2e.stack import Stack, charts, demo, installation
from e2e.stack.providers import cloudflare
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.suite.sources import EXTERNAL_DNS, document
from e2e.suite.users import ADDRESS, ROUTE53, await_live, deployed, ingress, run, user_of

pytest_plugins = ("e2e.suite.sources_process",)
pytestmark = pytest.mark.usefixtures("sources")
RELEASED = Path(__file__).parent / "fixtures" / "init-0.6.0.yaml"
BALANCER = "shop-1234567890.us-east-1.elb.amazonaws.com"


def apply_cleanly(command: str, text: str) -> None:
    done = run(f"{command} -f -", text)
    assert (done.returncode, done.stderr) == (0, "")


@pytest.mark.parametrize("command", repeated(["kubectl apply", "kubectl apply --server-side"], first=["kubectl apply"]))
def test_the_output_applies_over_that_of_the_last_release_and_only_adds_services(
    cluster: Cluster, command: str
) -> None:
    domain = "upgrade.init.example"
    team = "e2e-init-shop"
    printed = run(f"kubectl dns init {domain} {ROUTE53} --owner {team} -n e2e-init-upgrade").stdout
    balancer = {"type": "LoadBalancer", "ports": [{"port": 8883}]}
    service = document("v1", "Service", team, "mqtt", balancer, hostname=f"mqtt.{team}.{domain}")
    try:
        cluster.apply(manifests.namespace(team))
        apply_cleanly(command, RELEASED.read_text())
        with (
            deployed(cluster, ADDRESS, service, ingress(team, f"www.{team}.{domain}")),
            deployed(cluster, BALANCER, ingress(team, f"alias.{team}.{domain}")),
        ):
            before = await_live(cluster, team, 2)
            last_batch = cluster.emulator.log()[-1].sequence

            apply_cleanly(command, printed)

            assert before < await_live(cluster, team, 3)
            batches = [batch for batch in cluster.emulator.log(last_batch) if batch.zone.startswith(domain)]
            changes = [(change.action, change.record_set.name) for batch in batches for change in batch.changes]
            assert changes == [("CREATE", f"mqtt.{team}.{domain}.")]
    finally:
        remove_zone(cluster, team, load_documents(printed))
        demo.remove(cluster.kube, [manifests.namespace(team)], print)
    cluster.emulator.delete_zone(*cluster.zone_ids(domain))


def remove_zone(cluster: Cluster, team: str, printed: list[Document]) -> None:
    """Remove what `init` has printed, once the team's objects have taken their RecordSets with them."""
    eventually(lambda: not cluster.kube.list(DNS, "RecordSet", team), what="the end of the RecordSets")
    demo.remove(cluster.kube, printed, print)


def test_all_namespaces_are_admitted_to_host_names_and_to_nothing_else(
    cluster: Cluster, team: str, domain: str
) -> None:
    def create(record: str) -> str:
        done = run(f"kubectl dns create {record} -n {team} --dry-run=server")
        return done.stdout + done.stderr

    with user_of(cluster, "e2e-init-all", ROUTE53) as user:
        cluster.programmed(user.init(f"{domain} --all-namespaces --owner other"))
        try:
            with deployed(cluster, ADDRESS, ingress(team, f"www.{domain}")):
                await_live(cluster, team, 1)

            for name in (domain, f"'*.{domain}'"):
                assert "name is not allowed" in create(f"{name} A {ADDRESS}")
            assert "name is not allowed" in create(f"_acme-challenge.www.{domain} CNAME example.net")
            assert "type is not allowed" in create(f"mail.{domain} TXT text")
        finally:
            cluster.delete(user.applied[-1])
    cluster.emulator.delete_zone(*cluster.zone_ids(domain))


@pytest.mark.parametrize("shared", repeated(["--all-namespaces", ""], first=["--all-namespaces"]))
def test_the_owner_of_the_apex_and_the_wildcard_gets_no_other_teams_name(
    cluster: Cluster, team: str, domain: str, shared: str
) -> None:
    edge = f"{team}-edge"
    host = f"www.{domain}"

    def create(record: str) -> str:
        done = run(f"kubectl dns create {record} -n {edge} --dry-run=server")
        return done.stdout + done.stderr

    def read_edges_verdicts() -> list[str]:
        return [verdict(record_set, "Accepted") for record_set in cluster.kube.list(DNS, "RecordSet", edge)]

    cluster.apply(manifests.namespace(edge))
    with user_of(cluster, "e2e-init-edge", ROUTE53) as user:
        cluster.programmed(user.init(f"{domain} {shared} --owner {team}=www --owner '{edge}=@,*'"))
        try:
            with deployed(cluster, "192.0.2.61", ingress(edge, host)):
                eventually(lambda: "NotAllowedByZone" in str(read_edges_verdicts()), what="the refusal of edge")
                with deployed(cluster, ADDRESS, ingress(team, host)):
                    await_live(cluster, team, 1)

            for name in (domain, f"'*.{domain}'"):
                assert "created" in create(f"{name} A {ADDRESS}")
            for name in ("_dmarc", "_acme-challenge.www"):
                assert "name is not allowed" in create(f"{name}.{domain} TXT text")
        finally:
            cluster.delete(user.applied[-1])
            demo.remove(cluster.kube, [manifests.namespace(edge)], print)
    cluster.emulator.delete_zone(*cluster.zone_ids(domain))


def test_the_proxy_is_the_default_for_addresses_but_not_for_mail(
    cluster: Cluster, stack: Stack, team: str, tmp_path: Path
) -> None:
    domain = "proxied.init.example"
    name = f"{team}.{domain}"
    rendered = charts.render({"sources": {"dnsEndpoints": {"enabled": True}}}, tmp_path / "values.json")
    installation.definitions(cluster.kube, rendered.definitions())
    entries = [
        {"dnsName": name, "recordType": "MX", "targets": ["10 mail.example.net"]},
        {"dnsName": name, "recordType": "TXT", "targets": ["v=spf1 -all"]},
    ]
    objects = (
        document(EXTERNAL_DNS, "DNSEndpoint", team, "mail", {"endpoints": entries}),
        ingress(team, f"www.{name}"),
        ingress(team, f"direct.{name}", cloudflare_proxied="false"),
    )
    with (
        cloudflare.running(stack, cluster.kube) as remote,
        user_of(cluster, cloudflare.NAMESPACES[0], "--provider cloudflare --secret init") as user,
    ):
        user.init(f"{domain} --zone-id {remote.add_zone(domain)} --owner {team} --cloudflare-proxied")
        user.follow("kubectl create secret", cloudflare.TOKEN)
        try:
            with deployed(cluster, ADDRESS, *objects):
                await_live(cluster, team, 4)
                (zone,) = (zone for zone in remote.zones() if zone["name"] == domain)
        finally:
            eventually(lambda: not cluster.kube.list(DNS, "RecordSet", team), what="the end of the RecordSets")
            cluster.delete(user.applied[-1])

    assert {(record["name"], record["type"]): record["proxied"] for record in zone["records"]} == {
        (f"www.{name}", "A"): True,
        (f"direct.{name}", "A"): False,
        (name, "MX"): False,
        (name, "TXT"): False,
    }
