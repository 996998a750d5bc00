"""The kinds that can ask for a name, and where each has its names."""

from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.names import canonical
from libdnsapi.api._domains import is_subdomain
from libdnsapi.api.externaldns.names import ANNOTATION_PREFIXES, EXTERNALDNS_GROUP
from libdnsapi.dns._traefik_rules import RuleError, rule_hosts

GATEWAY_API, ISTIO, TRAEFIK = "gateway.networking.k8s.io", "networking.istio.io", "traefik.io"
ADDRESS_TYPES = ("A", "AAAA", "CNAME")


def items(parent: object, *path: str) -> list[Any]:
    """Return the values at a path, through all lists on the way. A CRD may let anything be stored."""
    if isinstance(parent, list):
        return [found for one in parent for found in items(one, *path)]
    if not path:
        return [] if parent in (None, "") else [parent]
    return items(parent.get(path[0]), *path[1:]) if isinstance(parent, dict) else []


def _traefik_hosts(spec: object) -> list[Any]:
    found = list[str]()
    for rule in items(spec, "routes", "match"):
        with suppress(RuleError):
            found += [host.name for host in rule_hosts(str(rule)) if not host.negated]
    return found


@dataclass(frozen=True, slots=True)
class Kind:
    """A kind of source object."""

    name: str
    group: str
    resource: str
    flag: str
    """Its name in the sources' `--source`."""
    hosts: Callable[[object], list[Any]] = lambda _: []
    """Returns the host names in a spec."""
    short_names: tuple[str, ...] = ()
    api_version: str = ""
    """Set for the kinds that every cluster serves."""

    def is_called(self, typed: str) -> bool:
        """Return True if kubectl takes this text for the kind, such as `ing` or `ingresses.networking.k8s.io`."""
        word, _, group = typed.lower().partition(".")
        is_group = not group or is_subdomain(group, self.group)
        return is_group and word in (self.name.lower(), self.resource, *self.short_names)


def _route(name: str) -> Kind:
    flag = f"gateway-{name.lower()}"
    return Kind(name, GATEWAY_API, f"{name.lower()}s", flag, lambda spec: items(spec, "hostnames"))


INGRESS = Kind(
    "Ingress",
    "networking.k8s.io",
    "ingresses",
    "ingress",
    lambda spec: items(spec, "rules", "host") + items(spec, "tls", "hosts"),
    ("ing",),
    "networking.k8s.io/v1",
)
SERVICE = Kind("Service", "", "services", "service", short_names=("svc",), api_version="v1")
DNS_ENDPOINT = Kind("DNSEndpoint", EXTERNALDNS_GROUP, "dnsendpoints", "crd")
CERTIFICATE = Kind(
    "Certificate",
    "cert-manager.io",
    "certificates",
    "",
    lambda spec: items(spec, "dnsNames") or items(spec, "commonName"),
    ("cert", "certs"),
)
OPENSHIFT_ROUTE = Kind("Route", "route.openshift.io", "routes", "openshift-route", lambda spec: items(spec, "host"))
KINDS = (
    INGRESS,
    SERVICE,
    *map(_route, ("HTTPRoute", "GRPCRoute", "TLSRoute", "TCPRoute", "UDPRoute")),
    DNS_ENDPOINT,
    CERTIFICATE,
    Kind(
        "VirtualService", ISTIO, "virtualservices", "istio-virtualservice", lambda spec: items(spec, "hosts"), ("vs",)
    ),
    Kind(
        "Gateway",
        ISTIO,
        "gateways",
        "istio-gateway",
        lambda spec: [str(host).rpartition("/")[2] for host in items(spec, "servers", "hosts")],
        ("gw",),
    ),
    *(
        Kind(name, TRAEFIK, f"{name.lower()}s", "traefik-proxy", _traefik_hosts)
        for name in ("IngressRoute", "IngressRouteTCP", "IngressRouteUDP")
    ),
    OPENSHIFT_ROUTE,
)


@dataclass(frozen=True, slots=True)
class SourceName:
    """Identifies a source object."""

    kind: str
    namespace: str
    name: str

    def __str__(self) -> str:
        """Return the object's name for messages."""
        return f"{self.kind} {self.namespace}/{self.name}"


@dataclass(frozen=True, slots=True)
class Source:
    """A source object."""

    kind: Kind
    document: Document

    @property
    def key(self) -> SourceName:
        """The kind, namespace and name."""
        return SourceName(self.kind.name, self.document["metadata"]["namespace"], self.document["metadata"]["name"])

    @property
    def target(self) -> str:
        """The annotation that replaces the object's own address, or ""."""
        return self.annotation("target") or self.annotation("target-from")

    def annotation(self, name: str) -> str:
        """Return an annotation of ExternalDNS under either prefix, or ""."""
        given = self.document["metadata"].get("annotations") or {}
        return next(filter(None, (given.get(prefix + name, "").strip() for prefix in ANNOTATION_PREFIXES)), "")

    def annotated(self, name: str) -> list[str]:
        """Return the host names in an annotation."""
        return [_canonical(one) for one in self.annotation(name).split(",") if one.strip()]

    def at(self, *path: str) -> list[Any]:
        """Return the values at a path."""
        return items(self.document, *path)


@dataclass(frozen=True, slots=True)
class Request:
    """One name that a source object asks for."""

    source: Source
    name: str
    type: str = ""
    """The record type, or "" if the object's address decides it."""
    index: int | None = None
    """The position of a DNSEndpoint's entry."""

    def fits(self, type_: str) -> bool:
        """Return True if the request can become a record of this type. An alias has another type than its entry."""
        return type_ == self.type or (type_ in ADDRESS_TYPES and self.type in ("", "CNAME"))


def requests_of(source: Source) -> list[Request]:
    """Return the names that are written in an object. Those of templates, listeners and pods are not."""
    if source.kind is DNS_ENDPOINT:
        return [*_entries(source)]
    hosts = [_canonical(one) for one in source.kind.hosts(source.document.get("spec"))]
    if source.kind is CERTIFICATE:
        return [Request(source, name, "TXT") for name in dict.fromkeys(map(token_name, hosts))]
    picked = source.annotation("ingress-hostname-source" if source.kind is INGRESS else "gateway-hostname-source")
    hosts = [] if picked.lower() == "annotation-only" else [one for one in hosts if "." in one]
    hosts += [] if picked.lower() == "defined-hosts-only" else source.annotated("hostname")
    hosts += source.annotated("internal-hostname") if source.kind is SERVICE else []
    return [Request(source, name) for name in dict.fromkeys(hosts)]


def token_name(host: str) -> str:
    """Return the name of the TXT record that proves a host name or its wildcard (RFC 8555, section 8.4)."""
    return f"_acme-challenge.{host.removeprefix('*.')}"


def _entries(source: Source) -> Iterator[Request]:
    for index, entry in enumerate(source.at("spec", "endpoints")):
        for name in items(entry, "dnsName")[:1]:
            yield Request(source, _canonical(name), str(entry.get("recordType") or ""), index)


def _canonical(name: object) -> str:
    try:
        return canonical(str(name))
    except ValueError:
        return str(name)
