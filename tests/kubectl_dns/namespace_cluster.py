"""A cluster of many teams that answers the plugin from memory, and counts its requests.

Each team has healthy RecordSets, refused ones, Ingresses and a route with problems, and a grant. Every fifth team also
has a Zone of its own, with a quota and unmanaged records.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator
from contextlib import contextmanager, nullcontext
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.inputs import options
from libdnsapi.api.meta import ObjectKey, ResourceType
from libdnsapi.api.names import RECORDSET_FINALIZER
from tests.kubectl_dns.connection.connection import Connection
from tests.kubectl_dns.connection.kinds import BUILT_IN, INSTALLED, make_kinds
from tests.kubectl_dns.connection.requests import read_request
from tests.kubectl_dns.connection.rights import ADMIN, Right
from tests.kubectl_dns.connection.stores import complete_object, read_key

TEAMS_PER_ZONE = 5
HOME = "dns"
_THEN = "2026-01-01T00:00:00Z"
_PROVIDER = {"name": "route53.dns.appthrust.io", "version": "v1alpha1"}
_SHARED = {"namespace": HOME, "name": "example.com"}
_NOW = datetime(2027, 1, 2, 12, tzinfo=UTC)
_SERVED = (
    *(kind for kind in INSTALLED if kind.kind != "DNSEndpoint"),
    *make_kinds("gateway.networking.k8s.io/v1", "Gateway", "HTTPRoute"),
)
KINDS = {kind.plural: kind for kind in (*BUILT_IN, *_SERVED)}


class _IndexedStore:
    """Reads cost nothing here, so that the benchmark measures the plugin. Nothing can be written."""

    def __init__(self, objects: list[tuple[str, Document]]) -> None:
        self._objects = defaultdict[tuple[str, str], list[Document]](list)
        """By resource and namespace. Each object is also under the namespace ""."""
        for resource, document in objects:
            key = ObjectKey(*read_key(document)[1:])
            completed = complete_object(KINDS[resource], key, document)
            for namespace in {"", key.namespace}:
                self._objects[resource, namespace].append(completed)

    def find(self, kind: ResourceType, key: ObjectKey) -> Document | None:
        found = self.list_objects(kind, key.namespace)
        return next((document for document in found if document["metadata"]["name"] == key.name), None)

    def list_objects(self, kind: ResourceType, namespace: str) -> list[Document]:
        return self._objects[kind.plural, namespace]


class ManyNamespaces:
    """The API server. A user with `readable` namespaces may read nothing else, and no cluster-scoped object."""

    def __init__(self, teams: int, readable: Collection[str] | None = None) -> None:
        """Store the objects of the platform and of each team."""
        stored = list(_make_platform())
        for number in range(teams):
            stored += _make_team(f"team-{number}")
            if number % TEAMS_PER_ZONE == 0:
                stored += _make_own_zone(f"team-{number}")
        rights = ADMIN if readable is None else [Right(namespace, but=["namespaces"]) for namespace in readable]
        self._connection = Connection(_IndexedStore(stored), rights=rights, served=_SERVED, writable=())

    @property
    def requests(self) -> Counter[str]:
        """The requests so far, by resource. The further pages of a list count as `pages`."""
        counts = Counter[str]()
        for path in self._connection.paths:
            request = read_request("GET", path, None, "")
            counts["pages" if "continue" in request.options else request.resource or "discovery"] += 1
        return counts

    @contextmanager
    def serving(self) -> Iterator[None]:
        """Answer all connections of the plugin in this process."""
        with (
            mock.patch.multiple(Cluster, request=self._connection.request, now=lambda _: _NOW),
            mock.patch.object(options, "connect", _connect),
            mock.patch.object(options, "subprocess", SimpleNamespace(run=_show_namespace)),
        ):
            yield


def _connect(_flags: object) -> nullcontext[Cluster]:
    return nullcontext(Cluster(Path("none")))


def _show_namespace(*_: object, **__: object) -> SimpleNamespace:
    """Answer in place of `kubectl config view`."""
    return SimpleNamespace(returncode=0, stdout=HOME)


def _make_object(kind: str, namespace: str, name: str, spec: Document, status: Document | None = None) -> Document:
    metadata = {"name": name, "uid": f"{kind}-{namespace}-{name}", "generation": 1, "creationTimestamp": _THEN}
    if namespace:
        metadata["namespace"] = namespace
    return {"kind": kind, "metadata": metadata, "spec": spec, "status": status or {}}


def _make_condition(type_: str, status: str = "True", reason: str = "") -> Document:
    verdict = {"type": type_, "status": status, "reason": reason or type_, "message": ""}
    return verdict | {"observedGeneration": 1, "lastTransitionTime": _THEN}


def _make_live_status() -> Document:
    return {"conditions": [_make_condition("Accepted"), _make_condition("Programmed")], "observedGeneration": 1}


def _make_zone(namespace: str, domain: str) -> Document:
    spec = {"domainName": domain, "provider": _PROVIDER, "zoneClassRef": {"name": "public"}}
    status = _make_live_status() | {"nameServers": ["ns.example.org"], "unmanagedRecordSets": 0}
    return _make_object("Zone", namespace, domain, spec, status)


def _make_record_set(team: str, name: str, zone: Document, refusal: str = "") -> Document:
    spec = {"zoneRef": zone, "provider": _PROVIDER, "type": "A", "name": name, "a": {"addresses": ["192.0.2.1"]}}
    if refusal:
        status = {"conditions": [_make_condition("Accepted", "False", refusal)], "observedGeneration": 1}
        return _make_object("RecordSet", team, name, spec | {"ttl": 300}, status)
    status = _make_live_status() | {"fqdn": f"{name}.{zone['name']}", "zone": {"ref": zone}}
    document = _make_object("RecordSet", team, name, spec | {"ttl": 300}, status)
    document["metadata"]["finalizers"] = [RECORDSET_FINALIZER]
    return document


def _make_ingress(team: str, name: str, host: str, *, has_address: bool = True) -> Document:
    status = {"loadBalancer": {"ingress": [{"ip": "192.0.2.2"}]}} if has_address else {}
    return _make_object("Ingress", team, name, {"rules": [{"host": host}]}, status)


def _make_platform() -> Iterator[tuple[str, Document]]:
    yield "namespaces", _make_object("Namespace", "", HOME, {})
    yield "zones", _make_zone(HOME, "example.com")
    pipeline = {"type": "dns-api", "zones": {"refs": [_SHARED]}}
    yield "clusterdnsproviders", _make_object("ClusterDNSProvider", "", "shared", pipeline)


def _make_team(team: str) -> Iterator[tuple[str, Document]]:
    yield "namespaces", _make_object("Namespace", "", team, {})
    allowed = {"name": {"pattern": rf".+\.{team}"}, "types": ["A"]}
    grant = {"zoneRef": _SHARED, "domainName": "example.com", "provider": _PROVIDER, "records": [allowed]}
    yield "zonegrants", _make_object("ZoneGrant", team, "dns.example.com", grant)

    for number in range(5):
        yield "recordsets", _make_record_set(team, f"r{number}.{team}", _SHARED)
    yield "recordsets", _make_record_set(team, f"not-{team}", _SHARED, "NotAllowedByZone")
    yield "recordsets", _make_record_set(team, "lost", {"namespace": team, "name": "missing"}, "ZoneNotResolved")

    yield "ingresses", _make_ingress(team, "foreign", f"{team}.other.test")
    yield "ingresses", _make_ingress(team, "misspelt", f"{team}.exampel.com")
    yield "ingresses", _make_ingress(team, "unpublished", f"web.{team}.example.com")
    yield "ingresses", _make_ingress(team, "waiting", f"new.{team}.example.com", has_address=False)

    listener = {"name": "web", "port": 80, "protocol": "HTTP"}
    yield "gateways", _make_object("Gateway", team, "own", {"gatewayClassName": "public", "listeners": [listener]})
    route = {"parentRefs": [{"name": "own"}], "hostnames": [f"route.{team}.example.com"]}
    yield "httproutes", _make_object("HTTPRoute", team, "unaccepted", route)


def _make_own_zone(team: str) -> Iterator[tuple[str, Document]]:
    domain = f"{team}.example"
    reference = {"namespace": team, "name": domain}
    zone = _make_zone(team, domain)
    zone["metadata"]["annotations"] = {"dns.appthrust.io/list-unmanaged": "true"}
    zone["spec"]["quotas"] = [{"name": "all", "namespaces": {"selector": {}}, "perNamespace": 100}]
    zone["status"]["unmanagedRecordSets"] = 1
    yield "zones", zone

    described = {"ref": reference, "domainName": domain, "zoneClassRef": {"namespace": team, "name": "public"}}
    ledger = {"provider": _PROVIDER, "zone": described | {"observedGeneration": 1}}
    yield "zoneunits", _make_object("ZoneUnit", team, domain, ledger)

    unmanaged = {"name": f"old.{domain}", "type": "A", "content": {"ttl": 300, "a": {"addresses": ["192.0.2.3"]}}}
    listing = {"zoneRef": {"name": domain}, "provider": _PROVIDER, "recordSets": [unmanaged]}
    page = _make_object("ZoneInventory", team, domain, listing | {"page": 1, "pages": 1, "omitted": 0})
    page["metadata"]["labels"] = {"dns.appthrust.io/inventory-of": domain}
    yield "zoneinventories", page

    yield "recordsets", _make_record_set(team, "www", reference)
    yield "ingresses", _make_ingress(team, "no-pipeline", f"shop.{domain}")
    yield "ingresses", _make_ingress(team, "answered", f"old.{domain}")
