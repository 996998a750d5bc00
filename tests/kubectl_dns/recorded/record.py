"""Writes `cluster.json`: `python -m tests.kubectl_dns.recorded.record` fills a local stack, and saves its objects.

A new recording has other times and IDs, so all transcripts change with it. It is rarely needed.
"""

import json
import socket
import tempfile
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

from e2e.claims import DNS, ROUTE53
from e2e.emulators.route53.edits import RecordDocument, RecordEdits
from e2e.kube import Document, Kube, load_documents
from e2e.polling import eventually
from e2e.stack import Stack, sources, up
from e2e.stack.layout import ACCOUNT_ID
from e2e.suite.sources import EXTERNAL_DNS, Implementer, document, hosted_zone
from libdnsapi.api import names
from tests.golden.cluster import PROVIDER, await_word, listed, made
from tests.golden.dnssec import KMS_KEY
from tests.kubectl_dns.calls import called

FILE = Path(__file__).with_name("cluster.json")
NETWORKING = "networking.k8s.io/v1"
NAMESPACES = ("dns", "team-a", "team-b", "pr-1")
LIVE = "True/Programmed"
VALUES = {
    "core": {"settings": {"inlineRecordSets": 20}},
    "sources": {"enabled": True, "dnsEndpoints": {"enabled": True}},
    "route53": {"settings": {"maxDeleteCount": 2, "maxDeletePercent": 10}},
}
KINDS = (
    *(("v1", kind) for kind in ("Namespace", "Service", "Event")),
    *((DNS, kind) for kind in ("Provider", "ZoneClass", "Zone", "RecordSet", "ZoneGrant")),
    *((DNS, kind) for kind in ("ZoneUnit", "ZoneUnitSlice", "ZoneHistory", "ZoneInventory")),
    *((EXTERNAL_DNS, kind) for kind in ("ClusterDNSProvider", "DNSProvider", "DNSEndpoint")),
    (ROUTE53, "Route53Identity"),
    (NETWORKING, "Ingress"),
    ("coordination.k8s.io/v1", "Lease"),
)
TYPES = ["A", "AAAA", "CNAME", "TXT", "MX", "SRV", "CAA", "HTTPS"]
TEAMS = {"selector": {"matchLabels": {"publishes": "yes"}}}
PREVIEWS = {"selector": {"matchLabels": {"preview": "yes"}}}
OPEN_TO_TEAMS = [{"namespaces": TEAMS, "records": [{"name": {"pattern": ".*"}, "types": TYPES}]}]
PROTECTED = {"deletionDelay": "24h"}
ALIAS = {"dnsName": "shop-1.us-east-1.elb.amazonaws.com.", "hostedZoneID": "Z35SXDOTRQ7X7K"}
TAKE_OVER = {"txtOwnerId": "old"}
RETAIN = {names.DELETION_POLICY_ANNOTATION: "Retain"}


def main() -> None:
    with tempfile.TemporaryDirectory(prefix="dnsapi-recorded-") as folder:
        try:
            stack = up(Path(folder), print, chosen=VALUES)
            sources.follow_values(stack)
            with closing(stack.kube()) as kube:
                for step in STEPS:
                    step(stack, kube)
                save(kube)
        finally:
            Stack.down(Path(folder))


def make_class(name: str, **parameters: object) -> Document:
    spec = {"provider": PROVIDER, "controllerName": f"{PROVIDER['name']}/controller", "identityRef": {"name": "aws"}}
    spec |= {"parameters": parameters, "allowedZones": {"namespaces": {"from": "Same"}}}
    return made(DNS, "ZoneClass", "dns", name, spec)


def make_zone(name: str, domain: str = "", zone_class: str = "public", **more: object) -> Document:
    spec = {"domainName": domain or name, "provider": PROVIDER, "zoneClassRef": {"name": zone_class}}
    return made(DNS, "Zone", "dns", name, spec | {"allowedRecordSets": OPEN_TO_TEAMS} | more)


def make_record(key: str, name: str, type_: str = "A", zone: str = "example.com", **body: object) -> Document:
    spec = {"zoneRef": {"namespace": "dns", "name": zone}, "provider": PROVIDER, "type": type_, "name": name}
    if "alias" not in body.get("options", {}):
        spec["ttl"] = 300
    return made(DNS, "RecordSet", *key.split("/"), spec | body)


def make_address(key: str, name: str, address: str, zone: str = "example.com", **more: object) -> Document:
    return make_record(key, name, "A", zone, a={"addresses": [address]}, **more)


def annotated(manifest: Document, annotations: Document) -> Document:
    return manifest | {"metadata": manifest["metadata"] | {"annotations": annotations}}


def publish(kube: Kube, *manifests: Document, expected: str = LIVE, manager: str = "kubectl") -> None:
    for manifest in kube.apply_all(manifests, manager=manager):
        await_word(kube, manifest, expected)


def delete(kube: Kube, key: str) -> None:
    kube.delete(DNS, "RecordSet", *key.split("/"))
    eventually(lambda: not kube.find(DNS, "RecordSet", *key.split("/")), what=f"the end of {key}")


def annotate_zone(kube: Kube, name: str, annotations: Document) -> None:
    kube.merge_patch(DNS, "Zone", "dns", name, {"metadata": {"annotations": annotations}})


def put_at_provider(stack: Stack, domain: str, *records: tuple[str, str, str]) -> None:
    """Write records as a stranger does."""
    zone = next(zone for zone in stack.emulator.zones() if zone["name"].rstrip(".") == domain and not zone["private"])
    put = [RecordDocument(name=f"{name}.{domain}", type=type_, ttl=60, values=(text,)) for name, type_, text in records]
    stack.emulator.edit(RecordEdits(hosted_zone_id=zone["id"], put=tuple(put)))


def compare(kube: Kube, zone: str, request: str) -> None:
    annotate_zone(kube, zone, {names.RECONCILE_REQUEST_ANNOTATION: request})
    eventually(lambda: kube.get(DNS, "Zone", "dns", zone)["status"].get("handledReconcileRequest") == request)


def create_zones(stack: Stack, kube: Kube) -> None:
    stack.emulator.settings(apexTtl=5)  # so that the signed Zone settles soon
    labels = {"team-a": {"publishes": "yes"}, "team-b": {"publishes": "yes"}, "pr-1": {"preview": "yes"}}
    for name in NAMESPACES:
        metadata = {"name": name, "labels": labels.get(name, {})}
        kube.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata})

    identity = {"accountID": ACCOUNT_ID, "region": "us-east-1", "credentials": {"runtime": {}}}
    kube.apply(made(ROUTE53, "Route53Identity", "dns", "aws", identity))
    kube.apply(make_class("public"))
    kube.apply(make_class("signing", dnssec={"kmsKeyARN": KMS_KEY}))
    private = make_class("private", zoneType="Private", vpcs=[{"id": "vpc-0a1b2c3d", "region": "us-east-1"}])
    private["spec"]["allowedZones"]["domainNames"] = ["example.com"]
    kube.apply(private)

    rules = [
        {"namespaces": TEAMS, "records": [{"name": {"pattern": r"@|www|api|.*\.apps"}, "types": TYPES}]},
        {"namespaces": PREVIEWS, "records": [{"name": {"pattern": r".+\.{namespace}"}, "types": ["A"]}]},
    ]
    quotas = [
        {"name": "previews", "namespaces": PREVIEWS, "perNamespace": 2, "total": 4, "disposable": True},
        {"name": "teams", "namespaces": TEAMS, "perNamespace": 30},
    ]
    annotations = {f"{names.GROUP}/{name}": "true" for name in ("list-unmanaged", "keep-wildcard-answers")}
    annotations |= {names.ALLOW_RETAIN_ANNOTATION: "true", names.ALLOW_ADOPTION_ANNOTATION: "true"}
    publish(
        kube,
        annotated(make_zone("example.com", protection=PROTECTED, allowedRecordSets=rules, quotas=quotas), annotations),
        make_zone("child", "child.example.com", "signing", dnssec={"state": "Signed"}),
        make_zone("inside", "example.com", "private"),
        make_zone("example.org", protection=PROTECTED),
        make_zone("example.net", protection=PROTECTED, follows={"name": "example.org"}, allowedRecordSets=[]),
        make_zone("held.example"),
        make_zone("paused.example"),
        make_zone("active.example", activePassive={"group": "prod"}),
        annotated(make_zone("old.example"), {names.ALLOW_ADOPTION_ANNOTATION: "true"}),
    )
    kube.apply(make_zone("classless.example", zone_class="absent"))


def publish_records(stack: Stack, kube: Kube) -> None:
    strangers = [("legacy.apps", "A", "203.0.113.1"), ("taken.apps", "A", "203.0.113.2"), ("_note", "TXT", '"hand"')]
    put_at_provider(stack, "example.com", *strangers, ("adopted.apps", "A", "192.0.2.77"))
    compare(kube, "example.com", "first")
    mail = {"records": [{"preference": 10, "exchange": "mail.example.net"}]}
    authority = {"records": [{"flags": 0, "tag": "issue", "value": "ca.example.net"}]}
    publish(
        kube,
        make_record("dns/mail", "@", "MX", mx=mail),
        make_record("dns/caa", "@", "CAA", caa=authority),
        make_record("dns/spf", "@", "TXT", txt={"values": ["v=spf1 mx -all", 'a "quoted" text']}),
        make_record("dns/sip", "_sip._tcp", "SRV", rdata={"values": ["10 5 5060 sip.example.net."]}),
        make_record("dns/child", "child", "NS", ns={"fromZone": {"name": "child"}}),
        make_address("team-a/www", "www", "192.0.2.1"),
        make_record("team-a/www-v6", "www", "AAAA", aaaa={"addresses": ["2001:db8::1"]}),
        make_record("team-a/docs", "docs.apps", "CNAME", cname={"target": "www.example.com"}),
        make_record("team-a/dangling", "dangling.apps", "CNAME", cname={"target": "nothing.example.com"}),
        make_record("team-a/alias", "alias.apps", options={"alias": ALIAS | {"evaluateTargetHealth": True}}),
        make_address("team-a/blue", "api", "192.0.2.10", setIdentifier="blue", options={"weight": 90}),
        make_address("team-a/green", "api", "192.0.2.11", setIdentifier="green", options={"weight": 10}),
        make_address("team-a/adopted", "adopted.apps", "192.0.2.77", ttl=60, adoption={"enabled": True}),
        make_address("team-a/gone", "gone.apps", "192.0.2.20"),
        annotated(make_address("team-a/kept", "kept.apps", "192.0.2.21"), RETAIN),
        make_address("team-b/blog", "blog.apps", "192.0.2.30"),
        make_address("team-b/gone", "retired.apps", "192.0.2.31"),
        make_address("team-b/any", "*.b.apps", "192.0.2.32"),
        *(make_address(f"pr-1/{name}", f"{name}.pr-1", "192.0.2.40") for name in ("web", "api")),
        make_address("team-a/inside", "www", "10.0.0.1", "inside"),
        make_address("team-a/child", "www", "192.0.2.50", "child", ttl=5),
        make_address("team-a/org", "www", "192.0.2.60", "example.org"),
        make_address("team-a/active", "www", "192.0.2.70", "active.example"),
        make_address("team-a/paused", "www", "192.0.2.80", "paused.example"),
        *(make_address(f"team-a/held-{index}", f"host-{index}", "192.0.2.90", "held.example") for index in range(4)),
    )
    publish(kube, make_address("team-a/gitops", "gitops.apps", "192.0.2.5"), manager="kustomize-controller")


def publish_sources(stack: Stack, kube: Kube) -> None:
    """One pipeline is live. The other previews the records of an ExternalDNS."""
    arguments = ["example.com", "--provider=route53", f"--aws-account-id={ACCOUNT_ID}", "--namespace=dns"]
    pipeline = load_documents(called("init", *arguments, "--owner=team-a=**").out)[-1]
    kube.apply(pipeline)

    marker = '"heritage=external-dns,external-dns/owner=old,external-dns/resource=ingress/team-a/old"'
    records = [("same", "A", "192.0.2.1"), ("other", "A", "203.0.113.9"), ("left", "A", "203.0.113.10")]
    put_at_provider(stack, "old.example", *records, *((f"a-{name}", "TXT", marker) for name, _, _ in records))
    compare(kube, "old.example", "first")
    spec = pipeline["spec"] | {"zones": {"refs": [{"namespace": "dns", "name": "old.example"}]}}
    spec |= {"preview": True, "takeOver": TAKE_OVER}
    kube.apply(pipeline | {"metadata": {"name": "old"}, "spec": spec})

    ingresses = {
        ("team-a", "shop"): ["shop.apps.example.com"],
        ("team-a", "wrong"): ["forbidden.example.com", "shop.unknown.example"],
        ("team-a", "old"): ["same.old.example", "other.old.example", "new.old.example"],
        ("team-b", "shop"): ["store.apps.example.com"],
    }
    for key, hosts in ingresses.items():
        ingress = document(NETWORKING, "Ingress", *key, {"rules": [{"host": host} for host in hosts]})
        Implementer(kube).implement(kube.apply(ingress))
    kube.apply(document(NETWORKING, "Ingress", "team-a", "early", {"rules": [{"host": "early.apps.example.com"}]}))
    balancer = {"type": "LoadBalancer", "ports": [{"port": 5432}]}
    service = document("v1", "Service", "team-a", "db", balancer, hostname="db.apps.example.com")
    Implementer(kube, ("192.0.2.6",)).implement(kube.apply(service))
    entry = {"dnsName": "note.apps.example.com", "recordType": "TXT", "targets": ["hello"]}
    kube.apply(document(EXTERNAL_DNS, "DNSEndpoint", "team-a", "note", {"endpoints": [entry]}))
    eventually(lambda: "note.apps" in str(kube.list(DNS, "RecordSet")), what="the record of the DNSEndpoint")


def join_as_passive(stack: Stack, kube: Kube) -> None:
    hosted_zone(stack.emulator.http, "passive.example")
    active = ("_dnsapi-active-prod", "TXT", '"v=1 ledger=0123456789abcdef turn=1 name=blue"')
    put_at_provider(stack, "passive.example", active, ("www", "A", "203.0.113.2"))
    kube.apply(make_zone("passive.example", activePassive={"group": "prod"}))
    differing = make_address("team-a/passive", "www", "192.0.2.71", "passive.example")
    new = make_address("team-a/passive-new", "new", "192.0.2.72", "passive.example")
    publish(kube, differing, new, expected="False/Passive")


def cause_trouble(stack: Stack, kube: Kube) -> None:
    publish(kube, make_address("team-a/www", "www", "192.0.2.2"))
    publish(kube, make_address("team-a/taken", "taken.apps", "192.0.2.3"), expected="False/ProviderConflict")
    publish(kube, make_address("pr-1/third", "third.pr-1", "192.0.2.41"), expected="False/QuotaExceeded")
    kube.apply(make_address("team-a/lost", "www", "192.0.2.4", "absent"))
    kube.apply(make_address("team-a/blog", "blog.apps", "192.0.2.7"))
    kube.apply(make_address("team-a/admin", "admin", "192.0.2.8"))
    for key in ("team-a/gone", "team-b/gone", "team-a/kept"):
        delete(kube, key)
    put_at_provider(stack, "example.com", ("blog.apps", "A", "203.0.113.66"))
    compare(kube, "example.com", "second")

    for index in range(1, 4):
        kube.delete(DNS, "RecordSet", "team-a", f"held-{index}")
    annotate_zone(kube, "paused.example", {names.PAUSED_ANNOTATION: "true"})
    eventually(lambda: "Paused" in str(kube.get(DNS, "Zone", "dns", "paused.example")["status"]), what="the pause")
    kube.apply(make_address("team-a/paused", "www", "192.0.2.81", "paused.example"), manager="kubectl")


def list_markers(_: Stack, kube: Kube) -> None:
    """Leave the report that `migrate status` asks for."""
    settings = kube.get(EXTERNAL_DNS, "ClusterDNSProvider", "", "old")["spec"]["takeOver"]
    annotate_zone(
        kube,
        "old.example",
        {names.LIST_MARKERS_ANNOTATION: json.dumps(settings, sort_keys=True, separators=(",", ":"))},
    )
    compare(kube, "old.example", "second")


STEPS = (create_zones, publish_records, publish_sources, join_as_passive, cause_trouble, list_markers)


def read_objects(kube: Kube) -> list[Document]:
    kept = []
    for api_version, kind in KINDS:
        for stored in listed(kube, api_version, kind):
            metadata = stored["metadata"]
            namespace = metadata["name"] if kind == "Namespace" else metadata.get("namespace", "dns")
            is_unused = kind == "Provider" and metadata["name"] != PROVIDER["name"]
            if not is_unused and (namespace in NAMESPACES or (kind == "Lease" and namespace != "kube-system")):
                kept.append(stored)
    return kept


def save(kube: Kube) -> None:
    """Write one object on each line, as soon as nothing has changed for fifteen seconds."""
    seen = []

    def is_quiet() -> bool:
        seen.append([stored for stored in read_objects(kube) if stored["kind"] != "Lease"])
        return seen[-4:] == [seen[-1]] * 4

    eventually(is_quiet, within=300, pause=5, what="a moment without a write")
    objects = read_objects(kube)
    for stored in objects:
        if stored["kind"] == "Event":
            del stored["metadata"]["managedFields"]
        # Commands only ask who has written which part, and when.
        for entry in stored["metadata"].get("managedFields", ()):
            entry["fieldsV1"] = {part: {} for part in entry["fieldsV1"]}
    lines = ",\n".join(json.dumps(stored, separators=(",", ":")) for stored in objects)
    lines = lines.replace(f"{socket.gethostname()}_", "pod_")
    now = datetime.now(UTC).isoformat(timespec="seconds")
    FILE.write_text(f'{{"recordedAt": "{now}", "objects": [\n{lines}\n]}}\n')


if __name__ == "__main__":
    main()
