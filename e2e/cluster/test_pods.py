# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""Every image in a pod, under the chart's rights and NetworkPolicies. `python -m e2e.cluster suite` runs this.

The Zones stay, so that the uninstall has records of these providers to delete. They collide with examples of
the end-to-end suite, so a second run of that suite needs a new cluster.
"""

import json
import socket
from collections.abc import Iterator
from contextlib import closing

import pytest

from e2e.cluster import acme, backends, images
from e2e.cluster.layout import ADDRESS, BIND_PORT, CLOUDFLARE_PORT, SYSTEM, Layout
from e2e.cluster.release import DEPLOYED, kubectl
from e2e.conditions import has_condition
from e2e.emulators.cloudflare.remote import Remote
from e2e.emulators.program import HOST
from e2e.kube import Document, Kube
from e2e.nameservers.queries import ask
from e2e.polling import eventually
from e2e.stack import demo
from e2e.stack.providers import bridge, cloudflare
from e2e.stack.providers import rfc2136 as dns_servers
from e2e.suite import manifests

UNUSED_PORT = 8099
FETCH = """
import sys, urllib.request
print(urllib.request.urlopen(sys.argv[1], sys.argv[2].encode() or None).read().decode())
"""
CONNECT = """
import socket, sys
try:
    socket.create_connection((sys.argv[1], int(sys.argv[2])), timeout=5).close()
    print("connected")
except TimeoutError:
    print("dropped")
except ConnectionRefusedError:
    print("refused")
"""


@pytest.fixture(scope="module")
def visitor(layout: Layout) -> Iterator[Document]:
    """Yield a pod of the command line's image. It has the role `view` and no NetworkPolicy."""
    with closing(Kube(layout.kubeconfig("admin"))) as kube:
        name = "visitors"
        kube.apply(manifests.namespace(name))
        eventually(lambda: kube.get("v1", "ServiceAccount", name, "default"), what="the namespace's account")
        binding = {
            "apiVersion": "rbac.authorization.k8s.io/v1",
            "kind": "RoleBinding",
            "metadata": {"namespace": name, "name": "view"},
            "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "view"},
            "subjects": [{"kind": "ServiceAccount", "namespace": name, "name": "default"}],
        }
        container = {"name": "cli", "image": images.name(images.CLI), "imagePullPolicy": "Never"}
        spec = {"containers": [container | {"command": ["sleep", "infinity"]}], "terminationGracePeriodSeconds": 1}
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": name, "name": "cli"}, "spec": spec}
        kube.apply_all([binding, pod])
        yield eventually(lambda: kube.get("v1", "Pod", name, "cli"), is_ready, what="a pod of the command line")
        kube.delete("v1", "Pod", name, "cli")


def is_ready(pod: Document) -> bool:
    return has_condition(pod, "Ready")


def pods(kube: Kube, component: str) -> list[Document]:
    label = "app.kubernetes.io/component"
    return [one for one in kube.list("v1", "Pod", SYSTEM) if one["metadata"]["labels"].get(label) == component]


def output(layout: Layout, pod: Document, *command: str) -> str:
    return kubectl(layout, "exec", "--namespace", pod["metadata"]["namespace"], pod["metadata"]["name"], "--", *command)


def connection(layout: Layout, pod: Document, address: str, port: int) -> str:
    return output(layout, pod, "python", "-c", CONNECT, address, str(port)).strip()


def test_records_reach_cloudflare_through_its_pod(kube: Kube) -> None:
    result = cloudflare.run(kube, Remote(f"http://{HOST}:{CLOUDFLARE_PORT}"))

    assert result.missing == ()
    assert ("api.example.com", "AAAA", ("2001:db8::10",)) in [(row.name, row.type, row.values) for row in result.rows]


def test_a_record_reaches_bind_through_its_pod(layout: Layout, kube: Kube) -> None:
    server, namespace = backends.bind(layout), dns_servers.NAMESPACE
    zone = manifests.zone(namespace, "zone", server.zones[0])
    zone["spec"] |= {"provider": dns_servers.PROVIDER, "zoneClassRef": {"name": dns_servers.CLASS}}
    record = manifests.a_record(namespace, "www", "zone", ["192.0.2.7"])
    record["spec"]["provider"] = dns_servers.PROVIDER

    demo.apply_and_wait(kube, [*dns_servers.platform(server, host=ADDRESS), zone, record])

    assert ask(server, f"www.{server.zones[0]}.", "A") == ("192.0.2.7",)


def test_records_reach_the_second_container_of_the_bridge(layout: Layout, kube: Kube) -> None:
    (pod,) = pods(kube, "bridge")
    control = f"http://{HOST}:{backends.SIDECAR_PORT}/_control"
    output(layout, pod, "python", "-c", FETCH, f"{control}/zones", json.dumps({"domain": bridge.DOMAIN}))

    demo.apply_and_wait(kube, demo.documents(bridge.EXAMPLE))

    records = json.loads(output(layout, pod, "python", "-c", FETCH, f"{control}/state", ""))["records"]
    assert (f"www.{bridge.DOMAIN}", ["192.0.2.10"]) in [(one["dnsName"], one["targets"]) for one in records]


def test_only_the_first_container_of_the_bridge_has_a_token_of_the_cluster(layout: Layout, kube: Kube) -> None:
    (pod,) = pods(kube, "bridge")
    run = ("exec", "--namespace", SYSTEM, pod["metadata"]["name"], "--container")

    assert "serviceaccount" in kubectl(layout, *run, "bridge", "--", "cat", "/proc/mounts")
    assert "serviceaccount" not in kubectl(layout, *run, "webhook", "--", "cat", "/proc/mounts")


def test_a_challenge_is_solved_through_the_api_service(layout: Layout, kube: Kube) -> None:
    acme.solve(layout, kube)


def test_the_command_line_asks_the_cluster_with_the_account_of_its_pod(layout: Layout, visitor: Document) -> None:
    answer = json.loads(output(layout, visitor, "kubectl", "dns", "zones", "--output", "json"))

    assert (answer["apiVersion"], answer["items"]) == ("cli.dns.appthrust.io/v1", [])


@pytest.mark.parametrize("component", DEPLOYED)
def test_pods_are_ready_and_never_restarted_or_lacked_a_right(layout: Layout, kube: Kube, component: str) -> None:
    found = pods(kube, component)

    assert [is_ready(pod) for pod in found] == [True] * (1 if component == "bridge" else 2)
    for pod in found:
        assert {one["restartCount"] for one in pod["status"]["containerStatuses"]} == {0}
        assert "is forbidden" not in kubectl(layout, "logs", "--namespace", SYSTEM, pod["metadata"]["name"])


@pytest.mark.parametrize("component", DEPLOYED)
def test_a_pod_connects_only_where_its_policy_allows(
    layout: Layout, kube: Kube, visitor: Document, component: str
) -> None:
    pod = pods(kube, component)[0]
    with socket.create_server((ADDRESS, UNUSED_PORT)):
        assert connection(layout, visitor, ADDRESS, UNUSED_PORT) == "connected"
        assert connection(layout, pod, ADDRESS, UNUSED_PORT) == "dropped"
    assert connection(layout, pod, ADDRESS, BIND_PORT) == "connected"


@pytest.mark.parametrize("component", DEPLOYED)
def test_a_pod_is_reached_only_where_its_policy_allows(
    layout: Layout, kube: Kube, visitor: Document, component: str
) -> None:
    pod = pods(kube, component)[0]
    address, health = pod["status"]["podIP"], pod["spec"]["containers"][0]["ports"][0]["containerPort"]

    assert connection(layout, visitor, address, health) == "connected"
    assert connection(layout, visitor, address, UNUSED_PORT) == "dropped"  # without a policy: refused
