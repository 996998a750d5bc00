"""The API server does not trust the webhook's certificate: deletions pass, and every creation is refused."""

from base64 import b64encode
from collections.abc import Iterator
from contextlib import contextmanager
from copy import deepcopy
from urllib.request import urlopen

import pytest

from e2e.claims import condition
from e2e.dns_client import asking
from e2e.kube import Document, KubeError
from e2e.polling import eventually
from e2e.stack import CORE, Stack
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.suite.sources import EXTERNAL_DNS, document
from e2e.suite.sources_examples import Applied

pytest_plugins = ("e2e.suite.sources_process",)
pytestmark = pytest.mark.usefixtures("sources")

ADDRESS = ("192.0.2.1",)
CONFIGURATIONS = ("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration")
REASON = "WebhookUnreachable"


@pytest.mark.nightly("It waits for deletion delays in real time.")
def test_no_name_is_lost_while_the_api_server_cannot_call_the_webhook(
    cluster: Cluster, stack: Stack, team: str, domain: str, applied: Applied
) -> None:
    """Core finds the outage when the short delay ends. `old` is deleted on purpose, and goes afterwards."""
    zone, www = manifests.zone(team, "zone", domain), manifests.a_record(team, "www", "zone")
    zone["spec"]["protection"] = {"deletionDelay": "2s"}
    pipeline = document(
        EXTERNAL_DNS, "DNSProvider", team, "main", {"type": "aws", "zones": {"refs": [{"name": "zone"}]}}
    )
    names = [f"{each}.{domain}" for each in ("www", "shop", "old")]
    shop, old = _ingress(team, "shop", names[1]), _ingress(team, "old", names[2])
    applied.apply(zone, pipeline, www, shop, old)
    cluster.programmed(zone, www)
    eventually(lambda: len(cluster.records(zone)) == len(names), what="all records")

    with asking(int(cluster.emulator.dns.rpartition(":")[2]), *names) as client:
        with _wrong_authority(cluster, stack, www):
            cluster.delete(shop, old, www)
            cluster.having(pipeline, "Ready", f"False/{REASON}")
            applied.apply(_ingress(team, "shop-v2", names[1]))
            with pytest.raises(KubeError, match="failed calling webhook"):
                cluster.apply(www)
            eventually(lambda: "zone.validate.dns.appthrust.io" in _warning(cluster, zone), what="the Zone's warning")
            assert ".validate." in condition(cluster.get(pipeline), "Ready")["message"]
            assert _gauge(stack) == 1
            assert client.missed() == []
        cluster.apply(www)
        cluster.programmed(www)
        cluster.having(pipeline, "Ready", "True/ProviderInitialized")
        eventually(client.missed, what="the end of the name that nobody asks for")
        assert list(client.answers().values()) == [[ADDRESS], [ADDRESS], [ADDRESS, ()]]
    assert (_warning(cluster, zone), _gauge(stack)) == ("", 0)


@contextmanager
def _wrong_authority(cluster: Cluster, stack: Stack, probe: Document) -> Iterator[None]:
    (found,) = (one for one in cluster.kube.list(*CONFIGURATIONS) if "dnsapi" in one["metadata"]["name"])
    name, wrong = found["metadata"]["name"], deepcopy(found["webhooks"])
    for hook in wrong:
        hook["clientConfig"]["caBundle"] = b64encode(stack.control_plane.authority.read_bytes()).decode()
    cluster.kube.merge_patch(*CONFIGURATIONS, "", name, {"webhooks": wrong})
    try:
        eventually(lambda: not _is_admitted(cluster, probe), what="the outage")
        yield
    finally:
        cluster.kube.merge_patch(*CONFIGURATIONS, "", name, {"webhooks": found["webhooks"]})
        eventually(lambda: _is_admitted(cluster, probe), what="the end of the outage")


def _is_admitted(cluster: Cluster, record: Document) -> bool:
    try:
        cluster.kube.apply({**record, "spec": {**record["spec"], "ttl": 61}}, dry_run=True)
    except KubeError as error:
        if "failed calling webhook" not in error.message:
            raise
        return False
    return True


def _ingress(team: str, name: str, host: str) -> Document:
    return document("networking.k8s.io/v1", "Ingress", team, name, {"rules": [{"host": host}]})


def _warning(cluster: Cluster, zone: Document) -> str:
    warnings = cluster.get(zone)["status"].get("warnings", ())
    return "".join(one["message"] for one in warnings if one["reason"] == REASON)


def _gauge(stack: Stack) -> float:
    with urlopen(stack.runner.metrics_url(CORE), timeout=30) as answer:  # noqa: S310 — a loopback address
        lines = answer.read().decode().splitlines()
    return float(next(line for line in lines if line.startswith("dnsapi_webhook_unreachable ")).split()[1])
