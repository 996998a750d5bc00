"""The flags of ExternalDNS for a webhook provider, and its built-in providers that the bridge reaches."""

from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.table.rows import Row, coded
from libdnsapi.api.externaldns.pipeline_types.bridge import TYPE

URL = "webhook-provider-url"
FLAGS = (
    coded(URL, "bridge.instances", only=TYPE, remark="it must be a container of the same pod"),
    Row(
        "webhook-provider-idle-timeout webhook-provider-max-body-size webhook-provider-read-header-timeout "
        "webhook-provider-read-timeout webhook-provider-write-timeout",
        SettingOutcome.NOT_NEEDED,
        "the bridge has its own limits",
    ),
)
VARIABLES: tuple[Row, ...] = ()
BITNAMI: dict[str, str] = {}
_NAMED_ALIKE = (
    *("akamai", "bluecat", "civo", "coredns", "designate", "digitalocean", "dnsimple", "dyn", "exoscale", "gandi"),
    *("godaddy", "ibmcloud", "infoblox", "inmemory", "linode", "ns1", "oci", "ovh", "pdns", "pihole", "plural"),
    *("rcodezero", "rdns", "safedns", "scaleway", "transip", "ultradns", "vinyldns", "vultr"),
)
SERVED = {
    **{name: f"{name}-" for name in _NAMED_ALIKE},
    "alibabacloud": "alibaba-cloud-",
    "skydns": "coredns-",
    "tencentcloud": "tencent-cloud-",
}
"""The providers of ExternalDNS 0.14 to 0.24 that ExternalDNS itself can serve, each with the prefix of its flags."""
OTHER_NAMES = dict.fromkeys(SERVED, TYPE)
