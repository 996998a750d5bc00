"""The kinds of sources, by their names for `--source`. A new one needs a folder, a line here and in `settings.py`."""

from collections.abc import Callable, Mapping
from typing import Any

from libdnsapi.sources.kinds.dnsendpoint.source import dns_endpoints
from libdnsapi.sources.kinds.gateway.model import GRPC_ROUTE, HTTP_ROUTE, TCP_ROUTE, TLS_ROUTE, UDP_ROUTE
from libdnsapi.sources.kinds.gateway.source import routes
from libdnsapi.sources.kinds.ingress.source import ingresses
from libdnsapi.sources.kinds.istio.source import istio_gateways, virtual_services
from libdnsapi.sources.kinds.openshift.source import openshift_routes
from libdnsapi.sources.kinds.service.source import services
from libdnsapi.sources.kinds.traefik.source import ingress_routes
from libdnsapi.sources.objects.adapters import Adapter
from libdnsapi.sources.objects.sources import SourceWatches

KINDS: Mapping[str, Callable[[SourceWatches], Adapter[Any] | tuple[Adapter[Any], ...]]] = {
    "gateway-httproute": routes(HTTP_ROUTE),
    "gateway-grpcroute": routes(GRPC_ROUTE),
    "gateway-tlsroute": routes(TLS_ROUTE),
    "gateway-tcproute": routes(TCP_ROUTE),
    "gateway-udproute": routes(UDP_ROUTE),
    "service": services,
    "ingress": ingresses,
    "crd": dns_endpoints,
    "istio-gateway": istio_gateways,
    "istio-virtualservice": virtual_services,
    "traefik-proxy": ingress_routes,
    "openshift-route": openshift_routes,
}


def adapters_of(name: str, sources: SourceWatches) -> tuple[Adapter[Any], ...]:
    """Return an adapter for each kind that a name of `--source` stands for."""
    made = KINDS[name](sources)
    return made if isinstance(made, tuple) else (made,)
