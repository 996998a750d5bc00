"""The kinds that can ask for a name, as people type them."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from itertools import chain
from typing import TYPE_CHECKING, Any

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.names import canonical
from libdnsapi.api.domains import is_subdomain
from libdnsapi.api.source_metadata.names import EXTERNALDNS_GROUP

if TYPE_CHECKING:
    from libdnsapi.sources.forecast.outcomes import Outcome
    from libdnsapi.sources.objects.annotations import SourceFinding

GATEWAY_API = "gateway.networking.k8s.io"
ISTIO = "networking.istio.io"
TRAEFIK = "traefik.io"
ADDRESS_TYPES = ("A", "AAAA", "CNAME")


def items(parent: object, *path: str) -> list[Any]:
    """Return the values at a path, through all lists on the way. A CRD may let anything be stored."""
    if isinstance(parent, list):
        return list(chain.from_iterable(items(entry, *path) for entry in parent))
    if not path:
        return [] if parent in (None, "") else [parent]
    return items(parent.get(path[0]), *path[1:]) if isinstance(parent, dict) else []


@dataclass(frozen=True, slots=True)
class Kind:
    """A kind of source object."""

    name: str
    group: str
    resource: str
    flag: str
    """Its name in a pipeline's `spec.sources`, and in the chart's list of sources."""
    short_names: tuple[str, ...] = ()

    def is_called(self, typed: str) -> bool:
        """Return True if kubectl takes this text for the kind, such as `ing` or `ingresses.networking.k8s.io`."""
        word, _, group = typed.lower().partition(".")
        is_group = not group or is_subdomain(group, self.group)
        return is_group and word in (self.name.lower(), self.resource, *self.short_names)


def _route(name: str) -> Kind:
    return Kind(name, GATEWAY_API, f"{name.lower()}s", f"gateway-{name.lower()}")


INGRESS = Kind("Ingress", "networking.k8s.io", "ingresses", "ingress", ("ing",))
SERVICE = Kind("Service", "", "services", "service", ("svc",))
DNS_ENDPOINT = Kind("DNSEndpoint", EXTERNALDNS_GROUP, "dnsendpoints", "crd")
CERTIFICATE = Kind("Certificate", "cert-manager.io", "certificates", "", ("cert", "certs"))
GATEWAY = Kind("Gateway", GATEWAY_API, "gateways", "", ("gtw",))
"""It is no source. It only gives its routes their addresses."""
CHART_KINDS = (INGRESS, SERVICE, *map(_route, ("HTTPRoute", "GRPCRoute", "TLSRoute", "TCPRoute", "UDPRoute")))
"""The kinds that the chart's sources read by default."""
KINDS = (
    *CHART_KINDS,
    DNS_ENDPOINT,
    CERTIFICATE,
    Kind("VirtualService", ISTIO, "virtualservices", "istio-virtualservice", ("vs",)),
    Kind("Gateway", ISTIO, "gateways", "istio-gateway", ("gw",)),
    *(
        Kind(name, TRAEFIK, f"{name.lower()}s", "traefik-proxy")
        for name in ("IngressRoute", "IngressRouteTCP", "IngressRouteUDP")
    ),
    Kind("Route", "route.openshift.io", "routes", "openshift-route"),
)
BY_NAME = {kind.name: kind for kind in KINDS}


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
    def uid(self) -> str:
        """The uid by which Events name the object."""
        return str(self.document["metadata"].get("uid", ""))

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
    outcome: Outcome | None = None
    """What the sources make of it. None for a Certificate, and for an object without a name."""
    siblings: Collection[str] = ()
    """All names that the object asks for."""
    remarks: Sequence[SourceFinding] = ()
    """What the sources say of the whole object, such as that an annotation is ignored."""

    def fits(self, type_: str) -> bool:
        """Return True if the request can become a record of this type. An alias has another type than its entry."""
        return type_ == self.type or (type_ in ADDRESS_TYPES and self.type in ("", "CNAME"))


def token_requests(certificate: Source) -> list[Request]:
    """Return the names of the tokens that a Certificate needs."""
    hosts = certificate.at("spec", "dnsNames") or certificate.at("spec", "commonName")
    return [Request(certificate, name, "TXT") for name in dict.fromkeys(token_name(_canonical(host)) for host in hosts)]


def token_name(host: str) -> str:
    """Return the name of the TXT record that proves a host name or its wildcard (RFC 8555, section 8.4)."""
    return f"_acme-challenge.{host.removeprefix('*.')}"


def _canonical(name: object) -> str:
    try:
        return canonical(str(name))
    except ValueError:
        return str(name)
