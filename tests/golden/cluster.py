"""Objects for the cluster of an earlier version, and ways to wait for it and read it."""

from itertools import count

from e2e.claims import DNS, ROUTE53, verdict
from e2e.kube import Document, Kube
from e2e.polling import eventually

SMALL = ("--inline-record-sets=5", "--record-sets-per-slice=5")
"""Options of core, so that few claims need slices."""
KINDS = (
    ("v1", "Namespace"),
    (DNS, "Provider"),
    *((DNS, kind) for kind in ("ZoneClass", "Zone", "RecordSet", "ZoneUnit", "ZoneUnitSlice")),
)
IDENTITIES = ((ROUTE53, "Route53Identity"),)
HISTORIES, GRANTS = (DNS, "ZoneHistory"), (DNS, "ZoneGrant")
INVENTORIES = (DNS, "ZoneInventory")
OURS = ("dns", "dns-system", "platform", "app", "other", "team-b", "")
PROVIDER = {"name": "route53.dns.appthrust.io", "version": "v1alpha1"}
ALL_TYPES = ["A", "AAAA", "TXT", "CNAME", "MX", "CAA", "NS"]
NAMESPACES: tuple[Document, ...] = (
    *({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}} for name in ("dns", "platform", "other")),
    {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "app", "labels": {"publishes": "yes"}}},
)
Kinds = tuple[tuple[str, str], ...]


def made(api_version: str, kind: str, namespace: str, name: str, spec: Document) -> Document:
    return {
        "apiVersion": api_version,
        "kind": kind,
        "metadata": {"namespace": namespace, "name": name},
        "spec": spec,
    }


def zone(name: str, domain: str, more_types: tuple[str, ...] = ()) -> Document:
    """Return a Zone at Route 53."""
    rule = {
        "namespaces": {"selector": {"matchLabels": {"publishes": "yes"}}},
        "records": [{"name": {"pattern": ".*"}, "types": [*ALL_TYPES, *more_types]}],
    }
    reference = {"namespace": "platform", "name": "public"}
    spec = {"domainName": domain, "zoneClassRef": reference, "provider": PROVIDER, "allowedRecordSets": [rule]}
    return made(DNS, "Zone", "dns", name, spec)


def claim(name: str, type_: str = "A", *, namespace: str = "app", ttl: int = 300, **more: object) -> Document:
    """Return a RecordSet at Route 53; `more` holds its body, and `at` its owner name where that is another one."""
    at = more.pop("at", name)
    body = more or {"a": {"addresses": ["192.0.2.1"]}}
    reference = {"namespace": "dns", "name": "example-com"}
    shared = {"zoneRef": reference, "provider": PROVIDER, "type": type_, "name": at}
    return made(DNS, "RecordSet", namespace, name, {**shared, **({"ttl": ttl} if ttl else {}), **body})


def await_word(kube: Kube, claim_: Document, expected: str) -> None:
    """Wait until one of a claim's conditions says something."""
    key = (claim_["metadata"]["namespace"], claim_["metadata"]["name"])

    def words() -> set[str]:
        found = kube.get(DNS, claim_["kind"], *key)
        return {verdict(found, "Programmed"), verdict(found, "Accepted")}

    eventually(words, lambda found: expected in found, what=f"{expected} of {key}")


def at_rest(kube: Kube, more: Kinds = IDENTITIES) -> list[Document]:
    """Return all objects once nothing is written any more, so that they are of one moment."""
    last: list[Document] = []
    since, polls = 0, count()

    def quiet() -> bool:
        nonlocal last, since
        if next(polls) % 10:  # lists are expensive, and a later one shows each write in between
            return False
        found = objects(kube, (*KINDS, *more))
        since = since + 1 if found == last else 0
        last = found
        return since > 3

    eventually(quiet, what="a moment without a write")
    return last


def objects(kube: Kube, kinds: Kinds) -> list[Document]:
    found = [one for api_version, kind in kinds for one in listed(kube, api_version, kind)]
    for one in found:
        one["metadata"].pop("managedFields", None)
    return [one for one in found if one["metadata"].get("namespace", "") in OURS and is_ours(one)]


def listed(kube: Kube, api_version: str, kind: str) -> list[Document]:
    return [{"apiVersion": api_version, "kind": kind, **one} for one in kube.list(api_version, kind)]


def is_ours(found: Document) -> bool:
    return found["kind"] != "Namespace" or found["metadata"]["name"] in OURS
