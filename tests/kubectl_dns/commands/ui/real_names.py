"""Objects for a cluster in memory, with the names and values that real zones have."""

from kubectl_dns.client.cluster import Document
from libdnsapi.api.names import INVENTORY_LABEL
from tests.apiserver.manifests import changed
from tests.kubectl_dns.commands.ui.records import refusal
from tests.kubectl_dns.histories import page, ref, write
from tests.kubectl_dns.memory_cluster import claim, zone
from tests.kubectl_dns.protected import DELAYING, ledger

DOMAIN, ZONE = "example.org", {"namespace": "dns-platform", "name": "example.org"}
DKIM = "v=DKIM1; k=rsa; p=" + "MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAu5oIUrFDWZK7F4thFxpZa2or6jBEX3cSL6b2" * 5
BALANCER = "k8s-ingress-nginx-5f3c9a1b2d-0123456789abcdef.elb.eu-central-1.amazonaws.com"
TEAMS = ("shop", "payments", "customer-portal", "data-science", "internal-tools")
LONG_TEAM = "customer-identity-platform-production-eu"
ACM = "_0f5e2992b1acf0412548e0b46c9ae700"
ACM_TARGET = "_9c1e5a7d3b8f4026a1d7c3e5b9f20846.xlfgrmvvlj.acm-validations.aws"
SES_TOKENS = (
    "4gq7xk2mzt5vbn3hj6wdr2ycfl7pase4",
    "n5b2vhx7qk3jw6tzr4mdc2yfg7lspe3a",
    "z7t3kq5xm2hv6bjw4ndr3cyg2flpas6e",
)
SHARED = changed(zone(DOMAIN, DOMAIN), metadata__namespace=ZONE["namespace"])


def record(namespace: str, name: str, record_type: str, body: Document, **changes: object) -> Document:
    """Return a live RecordSet with the object name that `kubectl dns create` would give it."""
    full_name = f"{name}.{DOMAIN}".removeprefix("@.")
    object_name = f"{full_name}-{record_type.lower()}".replace("_", "")
    made = claim(object_name, metadata__namespace=namespace, status__fqdn=full_name)
    made["spec"].pop("a")
    made["spec"] |= {"zoneRef": ZONE, "name": name, "type": record_type, record_type.lower(): body}
    return changed(made, **changes)


DEEPEST = record(
    LONG_TEAM,
    f"{'pull-request-4711-' * 3}checkout.api.blue.eu-central-1.preview.staging.identity",
    "CNAME",
    {"target": BALANCER},
    status__conditions=refusal("ExternalResourceNotMarked"),
)
"""A record that is as wide as possible in each column."""


def list_records(count: int) -> list[Document]:
    """Return the records of a usual zone, with one conflict, and fill it with the hosts of the teams."""
    lost = refusal("RecordSetConflict")
    records = [
        record("dns-platform", "@", "A", {"addresses": ["192.0.2.1", "192.0.2.2", "192.0.2.3"]}),
        record("dns-platform", "@", "MX", {"records": [{"preference": 10, "exchange": "mail.example.org"}]}),
        record("dns-platform", "@", "TXT", {"values": ["v=spf1 include:_spf.example.net -all", "verify=1"]}),
        record("dns-platform", "mail-2027._domainkey", "TXT", {"values": [DKIM]}),
        record("shop", "www", "CNAME", {"target": BALANCER}),
        record("shop", "*.pull-requests.staging.shop", "AAAA", {"addresses": ["2001:db8:85a3::8a2e:370:7334"]}),
        record("payments", "checkout", "A", {"addresses": ["203.0.113.10"]}),
        record("shop", "checkout", "A", {"addresses": ["198.51.100.50"]}, status__conditions=lost),
    ]
    for number in range(count - len(records)):
        team = TEAMS[number % len(TEAMS)]
        records.append(record(team, f"web-app-{number}.{team}", "A", {"addresses": [f"198.51.100.{number % 250}"]}))
    return records


def list_long_names() -> list[Document]:
    """Return a public and a private Zone of one domain, with long names in each list that the console has."""
    public = changed(
        SHARED,
        metadata__annotations={"dns.appthrust.io/list-unmanaged": "true"},
        spec__protection={},
        status__waitingDeletions=DELAYING["status"]["waitingDeletions"],
        status__unmanagedRecordSets=1,
    )
    private = changed(SHARED, metadata__name=f"{DOMAIN}-private", status__visibility="Private")
    inside = ZONE | {"name": private["metadata"]["name"]}
    refused = refusal("NotAllowedByZone", "RecordSet name is not allowed by the referenced Zone.")
    member = {"spec__setIdentifier": "production-eu-central-1-blue", "spec__options": {"weight": 90}}

    records = [
        record("dns-platform", ACM, "CNAME", {"target": ACM_TARGET}),
        record(LONG_TEAM, f"{ACM}.login.identity", "CNAME", {"target": ACM_TARGET}, status__conditions=refused),
        record(LONG_TEAM, "login.identity", "CNAME", {"target": BALANCER}, **member),
        record("shop", "www", "A", {"addresses": ["10.0.0.1"]}, spec__zoneRef=inside),
    ]
    for token in SES_TOKENS:
        target = f"{token}.dkim.amazonses.com"
        records.append(record("dns-platform", f"{token}._domainkey", "CNAME", {"target": target}))
    return [public, private, *list_records(9), *records, _make_history(), _make_ledger(), _make_inventory()]


def _alias(target: str) -> Document:
    return {"ttl": 300, "cname": {"target": target}}


def _make_history() -> Document:
    key = {"ttl": 300, "txt": {"values": [DKIM]}}
    owner = ref(f"{ACM[1:]}.{DOMAIN}-cname", namespace=LONG_TEAM)
    writes = (
        write(1, None, key, name=f"mail-2027._domainkey.{DOMAIN}", type="TXT"),
        write(2, _alias(BALANCER), _alias(ACM_TARGET), name=f"{ACM}.{DOMAIN}", type="CNAME", recordSet=owner),
    )
    return changed(page(*writes, zone=DOMAIN, domainName=DOMAIN), metadata__namespace=ZONE["namespace"])


def _make_ledger() -> Document:
    made = ledger({"recordSetNamespace": LONG_TEAM, "name": f"{ACM}.old", "type": "CNAME", **_alias(ACM_TARGET)})
    made["spec"]["recordSets"][0].pop("a")
    made["spec"]["zone"] |= {"ref": ZONE, "domainName": DOMAIN}
    return changed(made, metadata__namespace=ZONE["namespace"], metadata__name=DOMAIN)


def _make_inventory() -> Document:
    entry = {"name": f"{ACM}.legacy.{DOMAIN}", "type": "CNAME", "content": _alias(ACM_TARGET)}
    spec = {"zoneRef": {"name": DOMAIN}, "provider": SHARED["spec"]["provider"], "page": 1, "pages": 1, "omitted": 0}
    metadata = {"namespace": ZONE["namespace"], "name": DOMAIN, "labels": {INVENTORY_LABEL: DOMAIN}}
    return {"kind": "ZoneInventory", "metadata": metadata, "spec": spec | {"recordSets": [entry]}}
