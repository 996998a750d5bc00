# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""One DNSProvider and a Secret are enough to publish at Cloudflare or on a DNS server."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from e2e.claims import DNS
from e2e.emulators.cloudflare.remote import Remote
from e2e.kube import Document
from e2e.nameservers.bind import Bind
from e2e.nameservers.queries import ask
from e2e.nameservers.server import HOST, running
from e2e.stack import Stack
from e2e.stack.providers import cloudflare
from e2e.stack.providers import rfc2136 as dns_servers
from e2e.suite.cluster import Cluster
from e2e.suite.managed_pipelines import ADDRESS, DOMAIN, NAME, published
from e2e.suite.sources import document

pytest_plugins = ("e2e.suite.sources_process",)
pytestmark = pytest.mark.usefixtures("sources")


def test_one_object_publishes_on_a_dns_server(cluster: Cluster, stack: Stack, tmp_path: Path) -> None:
    with running(Bind(tmp_path / "bind", zones=[DOMAIN])) as server, dns_servers.controller(stack):
        config = {
            "rfc2136-host": HOST,
            "rfc2136-port": str(server.port),
            "rfc2136-zone": f"{DOMAIN}.",
            "rfc2136-tsig-keyname": server.key.name,
        }
        spec = {"type": "rfc2136", "config": config}
        with published(cluster, dns_servers.NAMESPACE, spec, {"secret": server.key.secret}):
            assert ask(server, f"{NAME}.", "A") == (ADDRESS,)
        assert ask(server, f"{NAME}.", "A") == ()


@pytest.fixture
def emulator(cluster: Cluster, stack: Stack) -> Iterator[Remote]:
    """Run Cloudflare's emulator and the controller for it."""
    with cloudflare.running(stack, cluster.kube) as remote:
        yield remote


def test_one_object_publishes_at_cloudflare_and_leaves_the_zone_as_it_was(cluster: Cluster, emulator: Remote) -> None:
    emulator.put(emulator.add_zone(DOMAIN), name=f"old.{DOMAIN}", type="A", content="192.0.2.1", ttl=300)
    (before,) = emulator.zones()
    spec = {"type": "cloudflare", "domainFilter": {"include": [DOMAIN]}, "config": {"cloudflare-proxied": "true"}}
    with published(cluster, cloudflare.NAMESPACES[0], spec, {"token": cloudflare.TOKEN}):
        (zone,) = emulator.zones()
        assert [(one["content"], one["proxied"]) for one in zone["records"] if one["name"] == NAME] == [(ADDRESS, True)]
    assert emulator.zones() == [before]


def test_a_record_at_cloudflare_is_adopted_moved_and_handed_to_a_pipeline_without_a_write(
    cluster: Cluster, emulator: Remote
) -> None:
    emulator.put(emulator.add_zone(DOMAIN), name=NAME, type="A", content=ADDRESS, proxied=True)
    namespace = cloudflare.NAMESPACES[0]
    spec = {"type": "cloudflare", "domainFilter": {"include": [DOMAIN]}, "config": {"cloudflare-proxied": "true"}}

    def hand_over(generated: Document) -> None:
        cluster.having(generated, "Programmed", "False/ProviderConflict")
        adopting = {**generated["spec"], "adoption": {"enabled": True}}
        own = document(DNS, "RecordSet", namespace, "own", adopting)
        cluster.apply(own)
        cluster.kube.delete(DNS, "RecordSet", namespace, generated["metadata"]["name"])
        cluster.programmed(own)
        cluster.having(generated, "Accepted", "False/RecordSetConflict")
        cluster.delete(own)

    with published(cluster, namespace, spec, {"token": cloudflare.TOKEN}, hand_over):
        assert "change_records" not in emulator.calls()
