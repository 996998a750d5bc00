"""DNSEndpoints as sources."""

from libdnsapi.api.externaldns.open_endpoints import BoundedDNSEndpoint
from libdnsapi.api.source_metadata.names import EXTERNALDNS_GROUP
from libdnsapi.sources.kinds.dnsendpoint.evaluation import evaluate_dns_endpoint
from libdnsapi.sources.objects.adapters import Adapter
from libdnsapi.sources.objects.sources import SourceWatches
from libdnsapi.sources.objects.watches import WatchedKind

DNS_ENDPOINTS = WatchedKind("DNSEndpoint", EXTERNALDNS_GROUP, "dnsendpoints", BoundedDNSEndpoint)


def dns_endpoints(sources: SourceWatches) -> Adapter[BoundedDNSEndpoint]:
    """Return the source for DNSEndpoints. They depend on no other kind."""
    return Adapter(
        sources.watch_sources(DNS_ENDPOINTS),
        sources.claimants,
        evaluate_dns_endpoint,
        detach=lambda _: evaluate_dns_endpoint,
    )
