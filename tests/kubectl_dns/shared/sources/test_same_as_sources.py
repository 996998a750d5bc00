"""What `plan` says before an edit is what the real sources make of it, for every kind of source."""

import json
import random
from collections.abc import AsyncIterator, Callable
from pathlib import Path
from types import SimpleNamespace

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.wait import command as wait
from kubectl_dns.objects.source_kinds import CERTIFICATE, KINDS
from libdnsapi.api.meta import ResourceType
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.shared.sources import beside
from tests.kubectl_dns.shared.sources.beside import TEAM, Beside, manifest, resource_of
from tests.sources_controller.services import ELB
from tests.sources_controller.world import DNS_ENDPOINTS, GATEWAYS, HTTP_ROUTES, INGRESSES, SERVICES, gateway

Records = dict[tuple[str, str, str | None], tuple[int | None, list[str]]]
SOURCES = (INGRESSES, SERVICES, *beside.CUSTOM)
TARGETS = ("192.0.2.1", "192.0.2.2", "2001:db8::1", "cdn.example.net", ELB, "192.0.2.300")
ANNOTATIONS = {"ttl": ("60", "1.5h", "1d", "x"), "alias": ("true", "false"), "controller": ("other", "dns-controller")}
ENTRIES = (
    *(("A", "192.0.2.1"), ("A", "192.0.2.2"), ("A", "192.0.2.300"), ("A", ELB), ("AAAA", "2001:db8::1"), ("A",)),
    *(("CNAME", "a.example.net"), ("CNAME", "a.example.net", "b.example.net"), ("CNAME", ELB), ("", "192.0.2.3")),
    *(("TXT", "one"), ("TXT", "two"), ("MX", "10 mail.example.net"), ("MX", "mail"), ("SRV", "0 0 1 a.example.net")),
)
LISTENERS = [
    {"name": protocol.lower(), "port": port, "protocol": protocol}
    for port, protocol in enumerate(("HTTP", "TLS", "TCP", "UDP"), 80)
]
GATEWAY = gateway("gw", TEAM, listeners=LISTENERS) | {"apiVersion": GATEWAYS.api_version, "kind": "Gateway"}
ADDRESS = {"loadBalancer": {"ingress": [{"ip": "192.0.2.7"}]}}
MESH = manifest(SERVICES, "mesh", {"type": "LoadBalancer", "selector": {"istio": "in"}}) | {"status": ADDRESS}
ANY_HOST = manifest(beside.ISTIO_GATEWAYS, "any", {"selector": {"istio": "in"}, "servers": [{"hosts": ["*"]}]})


def make_entry(chance: random.Random, host: str) -> Document:
    type_, *targets = chance.choice(ENTRIES)
    entry = {"dnsName": host, "recordType": type_, "targets": targets}
    if chance.random() < 0.1:
        weight = {"name": "aws/weight", "value": chance.choice(("10", "90"))}
        entry |= {"setIdentifier": chance.choice(("blue", "green")), "providerSpecific": [weight]}
    return entry | ({"recordTTL": chance.choice((30, 600))} if chance.random() < 0.3 else {})


def make_object(chance: random.Random, resource: ResourceType, name: str) -> Document:
    """Return a manifest. Most of its names are its own, and one is shared with all others."""
    hosts = chance.sample([f"{label}.example.com" for label in (name, f"*.{name}", f"www.{name}", "shared")], 2)
    annotations = {key: chance.choice(values) for key, values in ANNOTATIONS.items() if chance.random() < 0.15}
    if resource in beside.TRAEFIK or chance.random() < 0.4:
        annotations["target"] = chance.choice(TARGETS)
    if resource.kind in {"Service", "TCPRoute", "UDPRoute", "IngressRouteUDP"}:
        annotations["hostname"] = ",".join(hosts)
    specs = {
        "Ingress": {"rules": [{"host": host} for host in hosts]},
        "Service": {"type": "LoadBalancer"},
        "DNSEndpoint": {"endpoints": [make_entry(chance, chance.choice(hosts)) for _ in range(3)]},
        "Gateway": {"selector": {"istio": "in"}, "servers": [{"hosts": hosts}]},
        "VirtualService": {"hosts": hosts, "gateways": ["any"]},
        "IngressRoute": {"routes": [{"match": f"Host(`{host}`)"} for host in hosts]},
        "IngressRouteTCP": {"routes": [{"match": f"HostSNI(`{host}`)"} for host in hosts]},
        "IngressRouteUDP": {"routes": []},
        "Route": {"host": f"{name}.example.com"},
    }
    route = {"parentRefs": [{"name": "gw"}]} | ({} if "hostname" in annotations else {"hostnames": hosts})
    return manifest(resource, name, specs.get(resource.kind, route), annotations)


def with_status(document: Document, *, has_address: bool) -> Document:
    """Add what other controllers report. A Gateway accepts its routes at once, and a load balancer takes time."""
    if resource_of(document) in beside.ROUTES:
        accepted = {"parentRef": {"name": "gw"}, "conditions": [{"type": "Accepted", "status": "True"}]}
        return document | {"status": {"parents": [accepted]}}
    if has_address and document["kind"] == "Route":
        router = {"host": document["spec"]["host"], "routerCanonicalHostname": "router.example.net"}
        return document | {"status": {"ingress": [router | {"conditions": [{"type": "Admitted", "status": "True"}]}]}}
    return document | {"status": ADDRESS} if has_address and document["kind"] in {"Ingress", "Service"} else document


def read_records() -> Records:
    items = json.loads(called("records", f"--namespace={TEAM}", "-ojson").out)["items"]
    return {(one["name"], one["type"], one.get("setIdentifier")): (one["ttl"], sorted(one["values"])) for one in items}


def read_plan(folder: Path, new: list[Document], old: list[Document] | None = None) -> list[Document]:
    for name, documents in (("new", new), ("old", old or new)):
        (folder / f"{name}.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": documents}))
    ended = called("plan", f"--namespace={TEAM}", "-f", folder / "new.json", f"--old={folder / 'old.json'}", "-ojson")
    return json.loads(ended.out)["changes"]


def after(records: Records, changes: list[Document]) -> Records:
    """Return the records as a plan says that they will be."""
    expected = dict(records)
    for change in changes:
        key = change["name"], change["type"], change["setIdentifier"]
        if change["verdict"] != "accepted" or change["action"] == "none" or not change["addressKnown"]:
            continue
        if change["after"]:
            expected[key] = change["after"]["ttl"], sorted(change["after"]["values"])
        else:
            del expected[key]
    return expected


def without(records: Records, names: set[str]) -> Records:
    return {key: content for key, content in records.items() if key[0] not in names}


@pytest.fixture
async def start(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Callable[..., Beside]]:
    started = []
    yield lambda **pipeline: started.append(Beside(monkeypatch, **pipeline)) or started[0]
    await started[0].world.stop()


def test_every_kind_is_generated() -> None:
    assert {(one.group, one.kind) for one in SOURCES} == {(x.group, x.name) for x in KINDS if x is not CERTIFICATE}


PIPELINES = (
    {},
    {"rdataTypes": []},
    {"defaults": {"ttl": 120}, "config": {"aws-routing-policies": "false"}},
    {"policy": "upsert-only"},
)


@pytest.mark.parametrize("seed", range(4))
async def test_a_plan_of_random_edits_comes_true(seed: int, start: Callable[..., Beside], tmp_path: Path) -> None:
    chance, pipeline = random.Random(seed), PIPELINES[seed % len(PIPELINES)]  # noqa: S311 — repeatable, and no secret
    cluster, resources = start(**pipeline), dict(enumerate((*SOURCES, *[DNS_ENDPOINTS] * 4)))
    old = [make_object(chance, one, f"o{number}") for number, one in resources.items() if chance.random() < 0.7]
    new = [make_object(chance, one, f"o{number}") for number, one in resources.items() if chance.random() < 0.9]
    await cluster.apply(GATEWAY, MESH, ANY_HOST, *(with_status(one, has_address=True) for one in old))
    before, as_admin = read_records(), read_plan(tmp_path, new, old)
    cluster.tenant = TEAM
    as_tenant = read_plan(tmp_path, new, old)

    for document in old:
        if document["metadata"]["name"] not in {one["metadata"]["name"] for one in new}:
            await cluster.world.delete(resource_of(document), TEAM, document["metadata"]["name"])
    await cluster.apply(*(with_status(one, has_address=False) for one in new))

    assert after(before, as_admin) == read_records() != before
    assert (any(one["assumed"] for one in as_admin), all(one["assumed"] for one in as_tenant)) == (False, True)
    untold = {one["name"] for one in as_tenant if one["verdict"] == "unknown" or not one["addressKnown"]}
    assert pipeline or without(after(before, as_tenant), untold) == without(read_records(), untold)


def endpoint(*entries: Document, **annotations: str) -> Document:
    given = {key.replace("_", "-"): value for key, value in annotations.items()}
    return manifest(DNS_ENDPOINTS, "web", {"endpoints": [{"dnsName": "a.example.com"} | one for one in entries]}, given)


A = {"recordType": "A", "targets": ["192.0.2.1"]}
SRV = {"dnsName": "_a._tcp.example.com", "recordType": "SRV", "targets": ["0 0 1 a.example.net"]}
BLUE = A | {"setIdentifier": "blue", "providerSpecific": [{"name": "aws/weight", "value": "90"}]}
FROM_THE_FIELD = {
    # the pipeline, the object, the TTL and the value of its record or else the cause, and the verdict for a tenant
    "weights": ({}, endpoint(BLUE), (300, ["192.0.2.1"]), "accepted"),
    "refused weights": ({"config": {"aws-routing-policies": "false"}}, endpoint(BLUE), "is refused", "accepted"),
    "no policy": ({}, endpoint(A | {"setIdentifier": "blue"}), "needs a routing policy", "refused"),
    "a misspelt pipeline": ({}, endpoint(A, cluster_provider="pubilc"), "ClusterDNSProvider pubilc", "unknown"),
    "another hosted zone": ({}, endpoint(A, aws_hosted_zone_id="Z0000000000001"), "Z0000000000001", "unknown"),
    "an alias": ({}, endpoint(A | {"targets": [ELB]}, alias="true"), (None, [f"ALIAS {ELB}"]), "accepted"),
    "two targets of a CNAME": (
        {},
        endpoint({"recordType": "CNAME", "targets": ["a.example.net", "b.example.net"]}),
        (300, ["a.example.net"]),
        "accepted",
    ),
    "a TTL in days": ({}, endpoint(A, ttl="1d"), (300, ["192.0.2.1"]), "accepted"),
    "a TTL with a fraction": ({}, endpoint(A, ttl="1.5h"), (5400, ["192.0.2.1"]), "accepted"),
    "the pipeline's TTL": ({"defaults": {"ttl": 60}}, endpoint(SRV), (60, ["0 0 1 a.example.net."]), "accepted"),
    "a type that the pipeline lacks": ({"rdataTypes": []}, endpoint(SRV), "spec.endpoints[0].recordType: ", "accepted"),
    "a kind that the pipeline lacks": ({"sources": ["ingress"]}, endpoint(A), "spec.endpoints[0]", "accepted"),
}


@pytest.mark.parametrize(("pipeline", "document", "expected", "verdict"), FROM_THE_FIELD.values(), ids=FROM_THE_FIELD)
async def test_plan_and_wait_agree_with_the_sources(  # noqa: PLR0913, PLR0917 — a row of the table, and two fixtures
    pipeline: Document,
    document: Document,
    expected: object,
    verdict: str,
    start: Callable[..., Beside],
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    cluster, pauses = start(**pipeline), list[float]()
    monkeypatch.setattr(wait, "time", SimpleNamespace(monotonic=lambda: sum(pauses), sleep=pauses.append))
    (as_admin,) = read_plan(tmp_path, [document])
    cluster.tenant = TEAM
    (as_tenant,) = read_plan(tmp_path, [document])
    await cluster.apply(document)
    cluster.tenant = ""
    waited = called("wait", "dnsendpoint/web", f"--namespace={TEAM}", "--timeout=30s")

    assert (as_tenant["verdict"], as_tenant["assumed"]) == (verdict, True)
    if isinstance(expected, str):
        assert (read_records(), as_admin["verdict"], waited.status) == ({}, "refused", 1)
        assert (expected in " ".join(as_admin["notes"]), expected in waited.out) == (True, True)
    else:
        assert [*read_records().values()] == [*after({}, [as_admin]).values()] == [expected]
        assert waited.status == 0


async def test_a_plan_knows_the_default_gateways_of_a_route_once_they_have_answered(
    start: Callable[..., Beside], tmp_path: Path
) -> None:
    cluster = start()
    await cluster.apply(GATEWAY | {"spec": GATEWAY["spec"] | {"defaultScope": "All"}})
    spec = {"useDefaultGateways": "All", "hostnames": ["a.example.com"]}
    route = manifest(HTTP_ROUTES, "web", spec)

    (new,) = read_plan(tmp_path, [route])
    assert (new["action"], new["verdict"], new["addressKnown"]) == ("create", "accepted", False)

    await cluster.apply(with_status(route, has_address=True))
    with_mesh = route | {"spec": spec | {"parentRefs": [{"group": "", "kind": "Service", "name": "web"}]}}
    assert [change["action"] for change in read_plan(tmp_path, [with_mesh])] == ["none"]


async def test_a_plan_says_that_an_address_is_not_known_yet(start: Callable[..., Beside], tmp_path: Path) -> None:
    await start().apply()

    (change,) = read_plan(tmp_path, [manifest(INGRESSES, "web", {"rules": [{"host": "a.example.com"}]})])

    assert (change["action"], change["name"], change["addressKnown"]) == ("create", "a.example.com", False)
    assert change["after"]["values"] == []


async def test_a_first_plan_does_not_call_a_bad_host_unchanged(start: Callable[..., Beside], tmp_path: Path) -> None:
    cluster = start()
    await cluster.apply()
    cluster.tenant = TEAM
    ingress = manifest(INGRESSES, "web", {"rules": [{"host": "a.example.com"}]}, {"target": "a.example.com"})
    (tmp_path / "new.json").write_text(json.dumps(ingress))

    done = called("plan", f"--namespace={TEAM}", "-f", tmp_path / "new.json")

    assert (done.status, done.err) == (0, "1 may be refused, 0 unchanged.\n")
    assert "? a.example.com" in done.out
    comment = called("plan", f"--namespace={TEAM}", "-f", tmp_path / "new.json", "-o=markdown").out
    assert ("**May be refused**" in comment, "Unchanged" in comment) == (True, False)
