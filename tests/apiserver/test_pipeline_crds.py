"""What the CRDs of DNSProvider and ClusterDNSProvider alone accept and refuse, with no webhook installed."""

import pytest

from e2e.kube import Kube, KubeError
from tests.apiserver.definitions import install
from tests.apiserver.manifests import Document
from tests.webhook.objects import cluster_dns_provider, dns_provider

NAMESPACE = "pipelines"
SELECTED: Document = {"refs": [{"name": "example-com"}]}


@pytest.fixture(scope="module", autouse=True)
def installed(kube: Kube) -> None:
    install(kube, namespaces=(NAMESPACE,))


def _placed(document: Document) -> Document:
    metadata = document["metadata"]
    return {**document, "metadata": {**metadata, "namespace": NAMESPACE} if "namespace" in metadata else metadata}


ACCEPTED = {
    "a managed pipeline of a namespace": dns_provider(),
    "a selecting pipeline of a namespace": dns_provider(spec__zones=SELECTED, spec__credentialsRef=None),
    "one for any provider": dns_provider(spec__type="dns-api", spec__zones={"selector": {}}),
    "a managed pipeline of the cluster": cluster_dns_provider(),
    "with everything": cluster_dns_provider(
        spec__registry={"type": "ledger", "txtOwnerId": "x"},
        spec__policy="create-only",
        spec__defaults={"ttl": 60},
        spec__adoption="Matching",
        spec__allowedRecords={"name": {"pattern": ".*"}, "types": ["A"]},
    ),
    "one that selects Gateways, classes and networks": cluster_dns_provider(
        spec__gateways={
            "selector": {"matchLabels": {"horizon": "inside"}},
            "refs": [{"namespace": "ingress", "name": "internal"}],
            "classNames": ["internal"],
        },
        spec__ingressClassNames=["nginx-internal"],
        spec__targetNetFilter={"include": ["10.0.0.0/8", "fd00::/8"], "exclude": ["10.1.0.0/16"]},
    ),
    "one with the filters of a deployment": cluster_dns_provider(
        spec__domainFilter={"include": [], "regexInclude": "example[.]com$", "regexExclude": "^staging"},
        spec__zoneIDFilter=["/hostedzone/Z1"],
        spec__sources=["ingress"],
        spec__namespaces=["apps"],
        spec__labelFilter="dns=public",
        spec__annotationFilter="!internal",
        spec__managedRecordTypes=["A", "AAAA"],
        spec__excludeRecordTypes=["AAAA"],
        spec__ignoreIngressTLSSpec=True,
    ),
    "a managed one at Cloudflare": dns_provider(spec__type="cloudflare", spec__config=None),
    "one of a DNS server": dns_provider(
        spec__type="rfc2136",
        spec__zones={"refs": [{"name": "inside"}]},
        spec__config={"rfc2136-host": "ns1.example.com"},
    ),
    "one of a namespace that selects a Gateway beside it": dns_provider(
        spec__gateways={"refs": [{"name": "internal"}]}
    ),
}

REFUSED = {
    "a regular expression beside a list of domains": (
        dns_provider(spec__domainFilter={"include": ["example.com"], "regexExclude": "^staging"}),
        "spec.domainFilter",
        "ExternalDNS ignores the lists beside a regular expression",
    ),
    "ids of zones on a DNS server": (
        dns_provider(spec__type="rfc2136", spec__zones=SELECTED, spec__zoneIDFilter=["Z1"]),
        "spec.zoneIDFilter",
        "zones on a DNS server have no id",
    ),
    "an unknown type": (dns_provider(spec__type="oci"), "spec.type", "Unsupported value"),
    "no zones to choose": (dns_provider(spec__zones={}), "spec.zones", "name Zones by selector, by refs, or by both"),
    "protection for Zones of others": (
        dns_provider(spec__zones={"refs": [{"name": "a"}]}, spec__protection={}),
        "spec.protection",
        "set spec.protection in those Zones",
    ),
    "a wrong delay": (dns_provider(spec__protection={"deletionDelay": "1d"}), "spec.protection.deletionDelay", "168h"),
    "any provider without zones": (
        dns_provider(spec__type="dns-api"),
        "spec.zones",
        "zones is required when type is dns-api",
    ),
    "a DNS server without zones and without a key": (
        cluster_dns_provider(spec__type="rfc2136"),
        "spec.credentialsRef",
        "can use the controller's own credentials",
    ),
    "the secret of a key": (
        dns_provider(spec__config={"rfc2136-tsig-secret": "x"}),
        "spec.config",
        "store it in the Secret that credentialsRef or the identity names",
    ),
    "the role of the controller for a namespace": (
        dns_provider(spec__credentialsRef=None),
        "spec.credentialsRef",
        "a DNSProvider may not use the controller's own role",
    ),
    "an unknown setting": (
        dns_provider(spec__config={"aws-profile": "x"}),
        "spec.config",
        "known settings are aws-account-id, aws-assume-role,",
    ),
    "an unknown type of zones": (
        dns_provider(spec__config={"aws-zone-type": "both"}),
        "spec.config",
        "aws-zone-type must be public, private or any",
    ),
    "routing policies that are neither on nor off": (
        dns_provider(spec__config={"aws-routing-policies": "yes"}),
        "spec.config",
        "aws-routing-policies must be",
    ),
    "a registry of TXT records": (
        dns_provider(spec__registry={"type": "txt"}),
        "spec.registry.type",
        "run kubectl dns migrate external-dns",
    ),
    "a prefix of TXT records": (
        dns_provider(spec__registry={"txtPrefix": "edns-"}),
        "spec.registry.txtPrefix",
        "no TXT records are written",
    ),
    "no Gateways to choose": (dns_provider(spec__gateways={}), "spec.gateways", "select Gateways by selector"),
    "matchAll without a field": (
        cluster_dns_provider(spec__gateways={"matchAll": True}),
        "spec.gateways",
        "select Gateways by",
    ),
    "no name of a class": (
        dns_provider(spec__ingressClassNames=["Nginx_1"]),
        "spec.ingressClassNames[0]",
        "must be the name of a class",
    ),
    "an address as a network": (
        dns_provider(spec__targetNetFilter={"include": ["10.0.0.1/8"]}),
        "spec.targetNetFilter.include[0]",
        "must be a network such as 10.0.0.0/8",
    ),
    "an unknown policy": (dns_provider(spec__policy="delete"), "spec.policy", "Unsupported value"),
    "a ttl of zero": (dns_provider(spec__defaults={"ttl": 0}), "spec.defaults.ttl", "greater than or equal to 1"),
    "managed zones that admit nobody in particular": (
        cluster_dns_provider(spec__allowedNamespaces=None),
        "spec.allowedNamespaces",
        "allowedNamespaces and allowedRecords are required without spec.zones",
    ),
    "managed zones that admit anything": (
        cluster_dns_provider(spec__allowedRecords=None),
        "spec.allowedNamespaces",
        "allowedNamespaces and allowedRecords are required without spec.zones",
    ),
    "managed zones that admit everybody": (
        cluster_dns_provider(spec__allowedNamespaces={"selector": {}}),
        "spec.allowedNamespaces.selector",
        "name at least one label",
    ),
}


@pytest.mark.parametrize("document", ACCEPTED.values(), ids=ACCEPTED.keys())
@pytest.mark.spec("ROUTE-GO-013")
def test_a_valid_pipeline_is_accepted(kube: Kube, document: Document) -> None:
    kube.apply(_placed(document), dry_run=True)


@pytest.mark.parametrize(("document", "field", "message"), REFUSED.values(), ids=REFUSED.keys())
@pytest.mark.spec("ROUTE-GO-014")
def test_an_invalid_pipeline_is_refused_with_the_field_and_the_rule(
    kube: Kube, document: Document, field: str, message: str
) -> None:
    with pytest.raises(KubeError) as caught:
        kube.apply(_placed(document), dry_run=True)
    assert field in {cause["field"] for cause in caught.value.details["causes"]}
    assert message in caught.value.message
