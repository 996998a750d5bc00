# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The example split-horizon: Route 53 answers outside and a BIND inside, both asked with real queries."""

from collections.abc import Iterator, Mapping
from pathlib import Path

import dns.message
import dns.query
import pytest

from e2e.kube import Document, load_documents
from e2e.nameservers.bind import Bind
from e2e.nameservers.server import HOST, running
from e2e.polling import eventually
from e2e.protection import unprotect
from e2e.stack import Stack
from e2e.stack.layout import ROOT
from e2e.stack.providers import rfc2136 as dns_servers
from e2e.suite import sources_examples
from e2e.suite.cluster import Cluster
from e2e.suite.sources_examples import Answer, Applied, Records, load, promised, zone

pytest_plugins = ("e2e.suite.sources_process",)
pytestmark = pytest.mark.usefixtures("sources")

DOMAIN = "corp.example.com"
NOTHING: Answer = (None, ())


@pytest.fixture
def inside(cluster: Cluster, stack: Stack, tmp_path: Path) -> Iterator[str]:
    """Yield the address of a BIND with the domain, which the class `inside` publishes on."""
    with running(Bind(tmp_path / "bind", zones=[DOMAIN])) as server, dns_servers.controller(stack):
        platform = dns_servers.platform(server)
        cluster.apply(*platform)
        yield f"{HOST}:{server.port}"
        cluster.delete(*reversed(platform))


def internal_zone() -> Document:
    """Return the Zone that `examples/rfc2136` shows, with the class of the test's server."""
    documents = load_documents((ROOT / "examples" / "rfc2136" / "zone.yaml").read_text())
    (found,) = (one for one in documents if one["kind"] == "Zone")
    found["spec"]["zoneClassRef"] = {"namespace": dns_servers.NAMESPACE, "name": dns_servers.CLASS}
    return found


def ask(server: str, name: str, type_: str) -> Answer:
    """Return TTL and values that a name server gives, NOTHING where it has none."""
    host, _, port = server.rpartition(":")
    answer = dns.query.udp(dns.message.make_query(name, type_), host, port=int(port), timeout=30)
    if not answer.answer:
        return NOTHING
    (found,) = answer.answer
    return found.ttl, tuple(sorted(value.to_text() for value in found))


def await_answers(servers: Mapping[str, str], wanted: Mapping[str, Records]) -> None:
    """Wait until the name server of each Zone gives these answers."""
    eventually(
        lambda: {one: {key: ask(servers[one], *key) for key in records} for one, records in wanted.items()},
        lambda found: found == wanted,
        what=f"the answers {wanted}",
    )


@pytest.mark.spec("ROUTE-GO-008")
def test_one_route_has_an_address_of_its_own_inside_and_outside(
    cluster: Cluster, inside: str, applied: Applied
) -> None:
    cluster.apply(*sources_examples.platform(cluster.account_id))
    servers = {"corp-outside": cluster.emulator.dns, "corp-inside": inside}
    wanted = promised("split-horizon")
    assert wanted.keys() == servers.keys()

    applied.apply(zone("corp-outside", DOMAIN), internal_zone(), *load("split-horizon"))
    await_answers(servers, wanted)

    unprotect(cluster.kube, *applied.documents)
    cluster.kube.delete("gateway.networking.k8s.io/v1", "HTTPRoute", "team-a", "app")
    await_answers(servers, {one: dict.fromkeys(records, NOTHING) for one, records in wanted.items()})
