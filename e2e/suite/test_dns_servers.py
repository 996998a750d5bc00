# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""Zones on BIND, Knot DNS and PowerDNS: claims in, real queries out, and what happens to servers, zones and keys."""

import os
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import dns.query
import dns.rcode
import dns.tsig
import dns.update
import pytest

from e2e.claims import DNS
from e2e.kube import Document, load_documents
from e2e.nameservers.bind import Bind
from e2e.nameservers.knot import Knot
from e2e.nameservers.powerdns import PowerDns
from e2e.nameservers.queries import ask
from e2e.nameservers.server import HOST, Key, NameServer, running
from e2e.polling import eventually
from e2e.protection import unprotect
from e2e.stack import Stack, demo
from e2e.stack.providers import rfc2136 as dns_servers
from e2e.stack.providers.rfc2136 import NAMESPACE, PROVIDER, RFC2136
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from libdnsapi.api.names import RECONCILE_REQUEST_ANNOTATION, RECREATE_ZONE_ANNOTATION

DOMAIN = "servers.example.com"
DELEGATION = Path(__file__).parents[2] / "examples" / "delegation" / "zones.yaml"
OPTIONS = ("--credential-retry-interval=1s", "--retry-max=2s", "--drift-interval=5s", "--serial-interval=1s")
KINDS: dict[str, Callable[..., NameServer]] = {"bind": Bind, "knot": Knot, "powerdns": PowerDns}

pytestmark = pytest.mark.usefixtures("stack")


@pytest.fixture(scope="module", autouse=True)
def controller(cluster: Cluster) -> Iterator[None]:
    """Run the controller for DNS servers beside the local stack."""
    del cluster
    directory = os.environ.get("DNSAPI_STACK")
    if not directory:
        pytest.skip("not a local stack: DNSAPI_STACK is not set")
    with dns_servers.controller(Stack.open(Path(directory)), *OPTIONS):
        yield


@pytest.fixture
def servers(cluster: Cluster, team: str, tmp_path: Path) -> Iterator[dict[str, NameServer]]:
    """Run all servers, by their names; the zone of each is a Zone of the test's namespace, with the same name."""
    with ExitStack() as started:
        found = {
            name: started.enter_context(running(kind(tmp_path / name, zones=[DOMAIN]))) for name, kind in KINDS.items()
        }
        platform = [one for name, server in found.items() for one in dns_servers.platform(server, name)]
        zones = [zone(team, name) for name in found]
        cluster.apply(*platform, *zones)
        cluster.programmed(*zones)
        yield found
        cluster.clean(team)
        cluster.delete(*reversed(platform))


def zone(namespace: str, name: str, domain: str = DOMAIN) -> Document:
    """Return the Zone of a server, for RecordSets of its own namespace."""
    made = manifests.zone(namespace, name, domain)
    made["spec"] |= {"provider": PROVIDER, "zoneClassRef": {"namespace": NAMESPACE, "name": name}}
    return made


def record(namespace: str, zone_name: str, name: str, address: str) -> Document:
    """Return an A RecordSet."""
    made = manifests.a_record(namespace, name, zone_name, (address,))
    made["metadata"]["name"] = f"{zone_name}-{name}"
    made["spec"] |= {"provider": PROVIDER}
    return made


def answers(server: NameServer, name: str, type_: str = "A") -> tuple[str, ...]:
    """Return what the server answers for a name of the zone."""
    return ask(server, f"{name}.{DOMAIN}.", type_)


def edit(server: NameServer, name: str, address: str) -> None:
    """Write an address as somebody else with the key would; "" deletes it."""
    key = dns.tsig.Key(server.key.name, server.key.secret, server.key.algorithm)
    update = dns.update.UpdateMessage(DOMAIN, keyring=key)
    update.delete(name, "A")
    if address:
        update.add(name, 60, "A", address)
    assert dns.query.tcp(update, HOST, port=server.port, timeout=30).rcode() == dns.rcode.NOERROR


def test_the_quickstart_works_on_a_real_dns_server(cluster: Cluster, tmp_path: Path) -> None:
    (example,) = (one for one in demo.documents() if one["kind"] == "Zone")
    with running(Bind(tmp_path / "bind", zones=[example["spec"]["domainName"]])) as started:
        result = dns_servers.run(cluster.kube, started, print)
        assert result.missing == ()
        assert {row.type for row in result.rows} == {"zone", "A", "AAAA", "TXT", "CNAME", "MX", "CAA", "NS"}
        demo.remove(cluster.kube, dns_servers.documents(started), print)


def test_records_follow_their_claims_and_strangers_keep_theirs(
    cluster: Cluster, servers: dict[str, NameServer], team: str
) -> None:
    for server in servers.values():
        edit(server, "taken", "198.51.100.1")
    www, taken = ([record(team, one, name, "192.0.2.1") for one in servers] for name in ("www", "taken"))
    cluster.apply(*www, *taken)
    cluster.programmed(*www)
    for one in taken:
        cluster.having(one, "Programmed", "False/ProviderConflict")
    assert all_answers(servers, "www") == {("192.0.2.1",)}
    assert all_answers(servers, "taken") == {("198.51.100.1",)}

    for server in servers.values():
        edit(server, "taken", "")
    cluster.programmed(*taken)

    changed = [record(team, one, "www", "192.0.2.2") for one in servers]
    cluster.apply(*changed)
    cluster.programmed(*changed)
    assert all_answers(servers, "www") == {("192.0.2.2",)}

    for server in servers.values():
        edit(server, "www", "198.51.100.2")
    await_answer(servers, "www", "192.0.2.2")

    cluster.delete(*www, *taken)
    assert all_answers(servers, "www") == all_answers(servers, "taken") == {()}


@pytest.mark.nightly("It waits for retries in real time.")
def test_each_trouble_is_named_and_passes_with_its_cause(
    cluster: Cluster, servers: dict[str, NameServer], team: str
) -> None:
    zones, kept = [zone(team, name) for name in servers], [record(team, name, "kept", "192.0.2.1") for name in servers]
    cluster.apply(*kept)
    cluster.programmed(*kept)

    for server in servers.values():
        server.stop()
    late = [record(team, name, "late", "192.0.2.2") for name in servers]
    cluster.apply(*late)
    all_having(cluster, late, "Programmed", "False/ProviderUnavailable")
    for server in servers.values():
        server.start()
    cluster.programmed(*zones, *kept, *late)

    restart_all(servers, key=None)
    platforms = [dns_servers.platform(server, name) for name, server in servers.items()]
    identities = [identity for _, identity, _ in platforms]
    all_having(cluster, identities, "Ready", "False/ProviderAccessDenied")
    cluster.apply(*(secret for secret, _, _ in platforms))
    all_having(cluster, identities, "Ready", "True/Ready")

    restart_all(servers, zones=["other.example.com"])
    all_having(cluster, zones, "Programmed", "False/ExternalResourceNotFound")
    restart_all(servers, zones=[DOMAIN])
    cluster.programmed(*zones)

    restart_all(servers, transfers=False)
    blocked = [record(team, name, "blocked", "192.0.2.3") for name in servers]
    cluster.apply(*blocked)
    all_having(cluster, zones, "Programmed", "False/ProviderAccessDenied")
    restart_all(servers, transfers=True)
    cluster.programmed(*zones, *blocked)

    for server in servers.values():
        server.stop()
        server.forget()
        server.start()
    await_answer(servers, "kept", "192.0.2.1")
    cluster.programmed(*zones, *kept, *late, *blocked)
    lost = {one["metadata"]["name"] for one in kept}
    eventually(lambda: drifted(cluster, team), lost.issubset, what="Events about the lost records")

    shown = [str(cluster.kube.list(*kind)) for kind in ((RFC2136, "Rfc2136Identity"), (DNS, "Zone"), (DNS, "ZoneUnit"))]
    assert not any(server.key.secret in text for server in servers.values() for text in shown)


def test_a_zone_moves_to_another_primary_as_the_manual_says(cluster: Cluster, team: str, tmp_path: Path) -> None:
    with running(Bind(tmp_path / "bind", zones=[DOMAIN])) as server:
        platform = dns_servers.platform(server, "moving")
        claims = [zone(team, "moving"), record(team, "moving", "www", "192.0.2.1")]
        cluster.apply(*platform, *claims)
        cluster.programmed(*claims)
        serial = server.serial(DOMAIN)

        server.stop()
        server.port = 0
        server.start()
        cluster.apply(*dns_servers.platform(server, "moving"))
        cluster.having(claims[0], "Accepted", "False/InvalidIdentityRef")

        kept = record(team, "moving", "www", "192.0.2.1")
        kept["metadata"]["annotations"] = {"dns.appthrust.io/deletion-policy": "Retain"}
        cluster.apply(kept)
        cluster.delete(kept)
        cluster.delete(claims[0])
        claims[1]["spec"]["adoption"] = {"enabled": True}
        cluster.apply(*claims)
        cluster.programmed(*claims)
        assert server.serial(DOMAIN) == serial

        cluster.delete(claims[1])
        assert answers(server, "www") == ()
        cluster.clean(team)
        cluster.delete(*reversed(platform))


def drifted(cluster: Cluster, namespace: str) -> set[str]:
    """Return the RecordSets with an Event that their record was changed or lost."""
    events = cluster.kube.list("events.k8s.io/v1", "Event", namespace)
    return {one["regarding"]["name"] for one in events if one["reason"] == "ExternalResourceDrifted"}


def restart_all(servers: dict[str, NameServer], **fields: object) -> None:
    """Start all servers again with other fields; `key=None` gives each a new secret."""
    for server in servers.values():
        for name, value in fields.items():
            setattr(server, name, Key() if name == "key" else value)
        server.restart()


def all_having(cluster: Cluster, documents: list[Document], kind: str, expected: str) -> None:
    """Wait until all objects have a condition."""
    for one in documents:
        cluster.having(one, kind, expected)


def all_answers(servers: dict[str, NameServer], name: str) -> set[tuple[str, ...]]:
    """Return the different answers of all servers."""
    return {answers(server, name) for server in servers.values()}


def await_answer(servers: dict[str, NameServer], name: str, address: str) -> None:
    """Wait until all servers answer with an address."""
    eventually(lambda: all_answers(servers, name), lambda found: found == {(address,)}, what=f"{name} {address}")


def test_the_delegation_of_the_example_follows_its_zone_at_route_53(
    cluster: Cluster, team: str, tmp_path: Path
) -> None:
    parent, child, delegation = load_documents(
        DELEGATION.read_text().replace("namespace: team-a", f"namespace: {team}")
    )
    parent["spec"]["allowedRecordSets"][0]["namespaces"]["selector"]["matchLabels"] = manifests.TEAM_LABEL
    parent["metadata"]["namespace"] = delegation["spec"]["zoneRef"]["namespace"] = NAMESPACE
    child["spec"]["zoneClassRef"] = {"namespace": manifests.PLATFORM, "name": manifests.DELETE}
    name = child["spec"]["domainName"]
    with running(Bind(tmp_path / "bind", zones=[parent["spec"]["domainName"]])) as server:
        platform = dns_servers.platform(server, parent["spec"]["zoneClassRef"]["name"])
        cluster.apply(*platform, delegation, parent, child)
        cluster.programmed(child, delegation)
        first = tuple(sorted(cluster.route53.name_servers(cluster.hosted_zone_id(child))))
        assert ask(server, f"{name}.", "NS") == absolute(first)

        cluster.emulator.delete_zone(cluster.hosted_zone_id(child))
        cluster.apply(annotated(child, RECONCILE_REQUEST_ANNOTATION, "1"))
        lost = cluster.having(child, "Programmed", "False/ExternalResourceNotFound")
        token = str(lost["status"]["conditions"]).partition("recreate-zone=")[2].split(" ")[0]
        cluster.apply(annotated(child, RECREATE_ZONE_ANNOTATION, token))
        cluster.programmed(child)
        second = tuple(sorted(cluster.route53.name_servers(cluster.hosted_zone_id(child))))
        assert second != first
        eventually(lambda: ask(server, f"{name}.", "NS") == absolute(second), what="the new name servers")
        cluster.programmed(delegation)

        cluster.delete(child)
        assert (ask(server, f"{name}.", "NS"), cluster.zone_ids(name)) == ((), [])
        cluster.having(delegation, "Accepted", "Unknown/ZoneNotResolved")
        unprotect(cluster.kube, parent)
        cluster.delete(delegation, parent)
        cluster.delete(*reversed(platform))


def annotated(document: Document, name: str, value: str) -> Document:
    """Return a document with one annotation."""
    return document | {"metadata": document["metadata"] | {"annotations": {name: value}}}


def absolute(names: tuple[str, ...]) -> tuple[str, ...]:
    """Return names with a final dot."""
    return tuple(f"{name.removesuffix('.')}." for name in names)
