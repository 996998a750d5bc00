"""A leader at Route 53, its follower at Cloudflare, and records in both."""

from kubectl_dns.client.cluster import Document
from libdnsapi.api.status.followers import COPY_LABEL, ORIGINAL_ANNOTATION, copy_name
from tests.apiserver.manifests import ABSENT, changed
from tests.kubectl_dns.histories import OLD_ZONE, at
from tests.kubectl_dns.memory_cluster import claim
from tests.kubectl_dns.teams import grant

CLOUDFLARE = {"name": "cloudflare.dns.appthrust.io", "version": "v1alpha1"}
RECORDS = [{"name": {"pattern": ".*"}, "types": ["A", "AAAA", "CNAME", "TXT"]}]
EVERYBODY = {"matchExpressions": [{"key": "kubernetes.io/metadata.name", "operator": "Exists"}]}
LEADER = changed(OLD_ZONE, spec__allowedRecordSets=[{"namespaces": {"selector": EVERYBODY}, "records": RECORDS}])
BEHIND = {
    "state": "Behind",
    "since": at(0),
    "equal": 412,
    "differing": 2,
    "examples": ["@ A: alias"],
    "message": "The leader is paused.",
    "nameServers": ["ns1.example.net", "ns2.example.org"],
}
FOLLOWER = changed(
    LEADER,
    metadata__name="second",
    spec__provider=CLOUDFLARE,
    spec__zoneClassRef={"name": "cloudflare"},
    spec__protection={},
    spec__follows={"name": "public"},
    status__nameServers=["ns2.example.org"],
    status__following=BEHIND,
)
GRANTS = (
    grant(),
    changed(grant(zone="second"), spec__provider=CLOUDFLARE, spec__follows={"name": "public"}, spec__records=RECORDS),
)
ORIGINAL, COPY_NAME = claim("www"), copy_name("second", "www", "A")
OVERRIDE = claim("own", "second", "192.0.2.7", spec__provider=CLOUDFLARE)
COPY = claim(
    COPY_NAME,
    "second",
    spec__provider=CLOUDFLARE,
    metadata__namespace="dns",
    metadata__labels={COPY_LABEL: "second"},
    metadata__annotations={ORIGINAL_ANNOTATION: "team-a/www"},
)


def alias(type_: str = "A", **changes: object) -> Document:
    target = {"dnsName": "lb.example.net.", "hostedZoneID": "Z35SXDOTRQ7X7K", "evaluateTargetHealth": False}
    made = claim(type_.lower(), spec__type=type_, spec__a=ABSENT, spec__ttl=ABSENT, spec__options={"alias": target})
    return changed(made, **changes)


def manifest(stored: Document) -> Document:
    metadata = {name: one for name, one in stored["metadata"].items() if name in {"namespace", "name", "annotations"}}
    return {name: stored[name] for name in ("apiVersion", "kind", "spec")} | {"metadata": metadata}
