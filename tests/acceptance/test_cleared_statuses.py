"""An ingress controller clears its statuses, with real controllers and a client that asks all the time."""

from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path
from urllib.request import urlopen

import pytest

from e2e.claims import DNS
from e2e.dns_client import asking
from e2e.kube import Document
from e2e.polling import eventually
from e2e.route53_records import Route53Reader
from e2e.stack import Stack, up
from e2e.stack.layout import ACCOUNT_ID
from e2e.stack.sources import Sources, sources
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.suite.sources import EXTERNAL_DNS, Implementer, balanced, document

TEAM, ADDRESS, NEW_ADDRESS = "team", "192.0.2.1", "192.0.2.2"
KEPT, ENDED, UNPROTECTED = HOSTS = "kept.example.com", "ended.example.com", "www.example.org"


@pytest.fixture
def running(tmp_path: Path) -> Iterator[tuple[Cluster, Sources]]:
    with ExitStack() as started:
        started.callback(Stack.down, tmp_path / "stack")
        stack = up(tmp_path / "stack", print)
        route53 = started.enter_context(closing(Route53Reader(stack.emulator.http)))
        cluster = Cluster(started.enter_context(closing(stack.kube())), stack.emulator, route53, ACCOUNT_ID)
        cluster.apply(manifests.namespace(manifests.PLATFORM), manifests.identity(ACCOUNT_ID))
        cluster.apply(manifests.zone_class(manifests.DELETE, "Delete"), manifests.namespace(TEAM, manifests.TEAM_LABEL))
        process = sources(stack, tmp_path, "--source", "ingress", module="tests.acceptance.short_grace")
        yield cluster, started.enter_context(process)


def metrics(process: Sources) -> str:
    with urlopen(f"{process.health}/metrics", timeout=30) as answer:  # noqa: S310 — a loopback URL of ours
        return answer.read().decode()


def publish(cluster: Cluster) -> tuple[Document, dict[str, Document]]:
    """Return the pipeline and the Ingress of each host. No deletion delay hides a deletion from the client."""
    protected, unprotected = (manifests.zone(TEAM, top, f"example.{top}") for top in ("com", "org"))
    protected["spec"]["protection"] = {"deletionDelay": "0s"}
    unprotected["spec"].pop("protection", None)
    pipeline = document(EXTERNAL_DNS, "DNSProvider", TEAM, "main", {"type": "aws", "zones": {"selector": {}}})
    ingresses = {
        one: document("networking.k8s.io/v1", "Ingress", TEAM, one, {"rules": [{"host": one}]}) for one in HOSTS
    }
    cluster.apply(protected, unprotected, pipeline, *ingresses.values())
    cluster.programmed(protected, unprotected)
    for one in ingresses.values():
        Implementer(cluster.kube, (ADDRESS,)).implement(one)
    made = eventually(lambda: cluster.kube.list(DNS, "RecordSet", TEAM), lambda some: len(some) == 3, what="RecordSets")
    cluster.programmed(*({**one, "apiVersion": DNS, "kind": "RecordSet"} for one in made))
    return pipeline, ingresses


@pytest.mark.nightly("It waits for the grace time in real time.")
def test_a_protected_zone_answers_until_the_address_is_back_or_a_person_ends_it(
    running: tuple[Cluster, Sources],
) -> None:
    cluster, process = running
    pipeline, ingresses = publish(cluster)
    controller = Implementer(cluster.kube)

    def await_held(count: int) -> None:
        line = f"dnsapi_sources_held {count}.0"
        eventually(lambda: line in metrics(process), what=line)

    with asking(cluster.emulator.dns_port, *HOSTS) as client:
        for one in ingresses.values():
            controller.put_status(one, balanced())
        eventually(lambda: UNPROTECTED in client.missed(), what="the end of the grace time")
        eventually(lambda: KEPT in cluster.get(pipeline)["status"]["conditions"][0]["message"], what="a warning")
        await_held(2)
        assert client.missed() == [UNPROTECTED]

        (ended,) = (one for one in cluster.kube.list(DNS, "RecordSet", TEAM) if one["spec"]["name"] == "ended")
        cluster.kube.delete(DNS, "RecordSet", TEAM, ended["metadata"]["name"])
        controller.put_status(ingresses[KEPT], balanced(NEW_ADDRESS))
        expected = {KEPT: [(ADDRESS,), (NEW_ADDRESS,)], ENDED: [(ADDRESS,), ()], UNPROTECTED: [(ADDRESS,), ()]}
        eventually(client.answers, expected.__eq__, what="the new address, and the end of the deleted name")
        await_held(0)
