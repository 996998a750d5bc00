# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The two guides, from Route 53 to Google (both emulated). Each command prints what the page shows."""

import json
from contextlib import ExitStack

import pytest

from e2e import first_zone, pages
from e2e.claims import DNS, is_true
from e2e.emulators.google.tokens import key_file
from e2e.emulators.google.world import PROJECT
from e2e.followers.clouds import start_google
from e2e.followers.guides import Guide
from e2e.followers.internet import lookup, no_missed_answer
from e2e.followers.site import NS_TTL, PAUSE, TTL, Site, outlast
from e2e.followers.twins import VPC
from e2e.kube import Document
from e2e.polling import eventually
from e2e.stack.sources import sources
from e2e.suite import manifests
from e2e.switch.reader import Reader
from libdnsapi.api.source_metadata.names import ANNOTATION_PREFIXES

HOW_TO = first_zone.PAGE.parent
LOAD_BALANCER = "shop-1234567890.us-east-1.elb.amazonaws.com"
GOOGLE = [f"ns-cloud-a{number}.googledomains.com" for number in range(1, 5)]
MOVING = {"example.com": "moved.example", "dns-platform": "dns-moving", "team-a": "team-m"}
"""The second guide runs beside the first."""


def record(name: str, **content: object) -> Document:
    zone = {"namespace": "dns-platform", "name": "example.com"}
    return manifests.record_set("team-a", name.partition(".")[0], zone, {"name": name, "type": "A", **content})


def prepare(site: Site, page: str, words: dict[str, str], *more: Document) -> tuple[Guide, Document]:
    """Publish the first Zone with www and more objects. Return the guide and that Zone."""
    port = start_google(site, ["dns-platform", MOVING["dns-platform"]])
    servers = {GOOGLE[0]: port, "10.0.0.2": site.stack.emulator.vpc_dns_port(VPC)}
    reader = Reader(site.kube.kubeconfig, site.folder, words | {"acme-dns-prod": PROJECT}, HOW_TO / page)
    guide = Guide(reader, servers)
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"namespace": "dns-platform", "name": "google-key"}}
    objects = [manifests.namespace("team-a"), secret | {"stringData": {"key.json": key_file()}}, *first_zone.objects()]
    objects += [record("www", ttl=300, a={"addresses": ["192.0.2.10"]}), *more]
    objects = json.loads(guide.own(json.dumps(objects)))
    site.apply(*objects)
    zone, *records = (one for one in objects if one["kind"] in {"Zone", "RecordSet"})
    site.program(zone, *records)
    return guide, zone


def test_the_guide_to_a_second_provider_a_twin_and_a_second_domain(site: Site) -> None:
    alias = {"dnsName": f"{LOAD_BALANCER}.", "hostedZoneID": "Z35SXDOTRQ7X7K", "evaluateTargetHealth": False}
    api = record("api.team-a", ttl=TTL, a={"addresses": ["192.0.2.20"]})
    private, _ = pages.manifests(HOW_TO / "child-zones.md", "Private zones")
    guide, _ = prepare(site, "followers.md", {}, private, api, record("shop.team-a", options={"alias": alias}))
    ports = (site.stack.emulator.dns_port, guide.servers[GOOGLE[0]])

    servers = {heading: [len(lookup(port, "example.com", "NS")) for port in ports] for heading in guide.sections()}

    assert servers["Answer from both providers"] == [8, 8]
    assert servers["Go back to one provider"] == [4, 4]
    assert [lookup(ports[1], f"www.example.{top}") for top in ("com", "org")] == [["192.0.2.10"], []]


def publish_ingress(site: Site, host: str, balancer: dict[str, str]) -> None:
    kind, namespace, name = ("networking.k8s.io/v1", "Ingress"), MOVING["team-a"], host.partition(".")[0]
    metadata = {
        "namespace": namespace,
        "name": name,
        "annotations": {f"{one}ttl": str(TTL) for one in ANNOTATION_PREFIXES},
    }
    site.apply({"apiVersion": kind[0], "kind": kind[1], "metadata": metadata, "spec": {"rules": [{"host": host}]}})
    site.kube.merge_patch(*kind, namespace, f"{name}/status", {"status": {"loadBalancer": {"ingress": [balancer]}}})


@pytest.mark.nightly("Real resolvers wait for TTLs.")
def test_the_guide_to_another_provider_misses_no_answer(site: Site) -> None:
    pipeline, *_ = pages.manifests(HOW_TO / "sources.md")
    pipeline["spec"] |= {"sources": ["ingress"], "type": "aws"}  # a type that the guide has to replace
    guide, old = prepare(site, "change-providers.md", MOVING, pipeline)
    domain, team, internet = MOVING["example.com"], MOVING["team-a"], site.internet
    site.started.enter_context(sources(site.stack, site.folder, "--source=ingress", "--no-leader-elect"))
    hosts = [f"app{number}.{team}.{domain}" for number in range(5)]  # enough for the old Zone's guard
    for host in hosts:
        publish_ingress(site, host, {"ip": "192.0.2.80"})
    publish_ingress(site, f"shop.{team}.{domain}", {"hostname": LOAD_BALANCER})

    def live() -> set[tuple[str, str]]:
        found = (one["spec"] for one in site.kube.list(DNS, "RecordSet", team) if is_true(one, "Programmed"))
        return {(one["zoneRef"]["name"], one["name"]) for one in found}

    before = eventually(live, lambda found: len(found) == len(hosts) + 2, pause=PAUSE)
    route53 = internet.connect(site.stack.emulator.dns_port, site.name_servers(old))
    internet.connect(guide.servers[GOOGLE[0]], GOOGLE)
    internet.delegate(domain, site.name_servers(old), NS_TTL)

    with no_missed_answer(internet.ports, hosts), ExitStack() as later:
        for heading in guide.sections():
            if heading == "2. Change the delegation":
                later.enter_context(
                    no_missed_answer([guide.servers[GOOGLE[0]]], [f"www.{domain}", f"shop.{team}.{domain}"])
                )
                internet.delegate(domain, GOOGLE, NS_TTL)
                outlast(2 * NS_TTL)
                route53.is_silent = True

    assert route53.is_silent
    assert live() == {(f"{domain}-google", name) for _, name in before}
