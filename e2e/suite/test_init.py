# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""`kubectl dns init | kubectl apply` at every provider, followed by the commands that it prints."""

from collections.abc import Callable
from pathlib import Path

import pytest

from e2e.claims import DNS
from e2e.emulators import client
from e2e.emulators.azure.world import CLIENT, GROUP, SECRET, SUBSCRIPTION, TENANT
from e2e.emulators.google.tokens import key_file
from e2e.emulators.google.world import PROJECT
from e2e.nameservers.bind import Bind
from e2e.nameservers.queries import ask
from e2e.nameservers.server import HOST, running
from e2e.polling import eventually
from e2e.stack import Stack
from e2e.stack.providers import azure, bridge, cloudflare, google, processes, rfc2136
from e2e.suite.cluster import WITHIN, Cluster
from e2e.suite.sources import Implementer, document, hosted_zone
from e2e.suite.users import ADDRESS, NEW, OLD, User, run, user_of

pytest_plugins = ("e2e.suite.sources_process",)


def publish_in_both(user: User, zone_id: str, secret: str, zones: Callable[[], list[str]]) -> None:
    """Create the Secret after the first Zone and before the second. `zones` returns each zone's records as text."""
    user.init(NEW)
    if secret:
        user.follow("kubectl create secret", secret)
    user.publish(NEW)
    user.follow("kubectl wait")

    user.cluster.having(user.init(OLD), "Programmed", "False/ProviderConflict")
    user.init(f"{OLD} --zone-id {zone_id}")
    user.follow("kubectl wait")
    user.publish(OLD)
    assert [ADDRESS in one for one in zones() if "init.example" in one] == [True, True]


def test_route53_gets_a_new_zone_and_no_copy_of_an_existing_one(cluster: Cluster) -> None:
    def ids() -> list[str]:
        return [*cluster.zone_ids(NEW), *cluster.zone_ids(OLD)]

    zone_id = hosted_zone(cluster.emulator.http, OLD)
    with user_of(cluster, "e2e-init", f"--provider route53 --aws-account-id {cluster.account_id}") as user:
        publish_in_both(user, zone_id, "", lambda: [str(cluster.emulator.records(one)) for one in ids()])
        assert [line.split()[-1] for line in user.apply(NEW).stdout.splitlines()] == ["unchanged"] * 5

        identity = cluster.get(user.applied[1])
        assert "zoneClassRef" in user.apply(f"{NEW} --aws-account-id 999999999999").stderr
        assert cluster.get(identity)["spec"] == identity["spec"]
    retained = ids()
    assert len(retained) == len((NEW, OLD))
    for one in retained:
        cluster.emulator.delete_zone(one)


def test_a_zone_with_a_mistyped_account_is_deleted_with_its_record_and_namespace(cluster: Cluster) -> None:
    user = User(cluster, "--provider route53 --aws-account-id 999999999999 --no-pipeline -n e2e-init-typo")
    user.init(NEW)
    namespace, identity, zone_class, _ = user.applied
    assert run(f"kubectl dns create test.{NEW} A {ADDRESS} -n e2e-init-typo").returncode == 0
    eventually(lambda: ADDRESS in str(cluster.kube.list(DNS, "ZoneUnit", "e2e-init-typo")), what="the ledger's item")

    cluster.delete(identity, zone_class)
    cluster.delete(namespace)

    assert cluster.zone_ids(NEW) == []


@pytest.mark.nightly("It starts a further provider.")
def test_cloudflare_gets_a_new_zone_and_no_copy_of_an_existing_one(cluster: Cluster, stack: Stack) -> None:
    options = "--provider cloudflare --secret init"
    with cloudflare.running(stack, cluster.kube) as remote, user_of(cluster, cloudflare.NAMESPACES[0], options) as user:
        publish_in_both(user, remote.add_zone(OLD), cloudflare.TOKEN, lambda: [*map(str, remote.zones())])


@pytest.mark.nightly("It starts a further provider.")
def test_google_gets_a_new_zone_and_no_copy_of_an_existing_one(cluster: Cluster, stack: Stack) -> None:
    options = f"--provider google --google-project {PROJECT} --secret init"
    with google.running(stack, cluster.kube) as url, user_of(cluster, google.NAMESPACE, options) as user:
        client.control(url, "POST", "/zones", {"name": "old", "domain": OLD, "visibility": "public"})
        publish_in_both(user, "old", key_file(), lambda: [*map(str, client.state(url)["zones"])])


@pytest.mark.nightly("It starts a further provider.")
def test_azure_gets_a_new_zone_and_no_copy_of_an_existing_one(cluster: Cluster, stack: Stack) -> None:
    options = f"--provider azure --azure-subscription-id {SUBSCRIPTION} --azure-resource-group {GROUP}"
    options += f" --azure-tenant-id {TENANT} --azure-client-id {CLIENT} --secret init"
    zone_id = f"/subscriptions/{SUBSCRIPTION}/resourceGroups/{GROUP}/providers/Microsoft.Network/dnszones/{OLD}"
    processes.start_emulator(stack, azure.NAME, f"--zone={OLD}")
    with azure.running(stack, cluster.kube) as url, user_of(cluster, azure.NAMESPACE, options) as user:
        publish_in_both(user, zone_id, SECRET, lambda: [*map(str, client.state(url)["zones"])])


@pytest.mark.nightly("It starts a further provider.")
def test_a_dns_server_gets_a_record(cluster: Cluster, stack: Stack, tmp_path: Path) -> None:
    with running(Bind(tmp_path / "bind", zones=[OLD])) as server, rfc2136.controller(stack):
        options = f"--provider rfc2136 --public --rfc2136-host {HOST} --rfc2136-port {server.port} --secret init"
        with user_of(cluster, rfc2136.NAMESPACE, f"{options} --rfc2136-tsig-keyname {server.key.name}") as user:
            user.init(OLD)
            user.follow("kubectl create secret", server.key.secret)
            user.publish(OLD)
            user.follow("kubectl wait")
            assert ask(server, f"test.{OLD}.", "A") == (ADDRESS,)


@pytest.mark.nightly("It starts a further provider.")
def test_two_zones_of_one_instance_of_the_bridge_get_records(cluster: Cluster, stack: Stack) -> None:
    options = f"--provider bridge --webhook-instance {bridge.INSTANCE} --witness _dnsapi/TXT"
    with bridge.running(stack, cluster.kube) as url, user_of(cluster, bridge.NAMESPACE, options) as user:
        client.control(url, "POST", "/zones", {"domain": OLD})
        for domain in (bridge.DOMAIN, OLD):
            user.init(domain)
            user.publish(domain)
            user.follow("kubectl wait")
        names = {one["dnsName"] for one in client.state(url)["records"] if one["targets"] == [ADDRESS]}
        assert names == {f"test.{bridge.DOMAIN}", f"test.{OLD}"}


@pytest.mark.usefixtures("sources")
def test_a_team_publishes_an_ingress_and_no_name_of_others(cluster: Cluster, team: str, domain: str) -> None:
    host = f"shop.{team}.{domain}"
    ingress = document("networking.k8s.io/v1", "Ingress", team, "shop", {"rules": [{"host": host}]})
    with user_of(cluster, "e2e-init-team", f"--provider route53 --aws-account-id {cluster.account_id}") as user:
        (zone,) = cluster.programmed(user.init(f"{domain} --owner {team}"))
        try:
            cluster.apply(ingress)
            Implementer(cluster.kube).implement(ingress)
            eventually(lambda: (f"{host}.", "A") in cluster.records(zone), within=WITHIN, what="the Ingress's record")
            refused = run(f"kubectl dns create www.{domain} A {ADDRESS} -n {team}")
            assert (refused.returncode, "not allowed" in refused.stderr) == (1, True), refused.stderr
        finally:
            cluster.delete(ingress)
            eventually(lambda: not cluster.kube.list(DNS, "RecordSet", team), what="the end of the RecordSet")
            cluster.delete(user.applied[-1])
    cluster.emulator.delete_zone(*cluster.zone_ids(domain))
