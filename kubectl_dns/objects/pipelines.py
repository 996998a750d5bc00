"""The models of pipelines. They take long to import, so they are not in `models.py`."""

from kubectl_dns.objects.models import Stored
from libdnsapi.api.externaldns import dnsprovider


class DNSProvider(dnsprovider.DNSProvider, Stored):
    """A pipeline of one namespace."""

    resource = dnsprovider.DNS_PROVIDERS


class ClusterDNSProvider(dnsprovider.ClusterDNSProvider, Stored):
    """A pipeline of the whole cluster."""

    resource = dnsprovider.CLUSTER_DNS_PROVIDERS


type Pipeline = DNSProvider | ClusterDNSProvider
