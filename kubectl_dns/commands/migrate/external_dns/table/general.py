"""The flags that do not belong to one provider."""

from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.table.rows import Row, Takes, coded, copied
from libdnsapi.api.provider_table import PIPELINE_PROVIDERS

NOTHING, ONE, MANY = Takes
_WIDER = SettingOutcome.WIDER
_UNSUPPORTED = SettingOutcome.UNSUPPORTED
_NOT_NEEDED = SettingOutcome.NOT_NEEDED
_SETTINGS = "sources.settings"
WITHOUT_MARKERS = (
    "To take over equal records instead, regardless of who created them, add --set {}, and replace takeOver by "
    "`adoption: Matching` in the result. Its Zones then need the annotation allow-adoption"
)

NAMES = (
    coded("provider", "spec.type", remark=f"{', '.join(PIPELINE_PROVIDERS)}; other built-in providers become webhook"),
    coded("domain-filter", "spec.domainFilter", MANY),
    coded("exclude-domains", "spec.domainFilter", MANY),
    coded("regex-domain-filter", "spec.domainFilter.regexInclude"),
    coded("regex-domain-exclusion", "spec.domainFilter.regexExclude"),
    coded(
        "zone-id-filter", "spec.zoneIDFilter", MANY, remark="also a zone's name at Google and its resource id at Azure"
    ),
    copied("policy", "spec.policy"),
    coded("managed-record-types", "spec.managedRecordTypes", MANY),
    coded("exclude-record-types", "spec.excludeRecordTypes", MANY),
    coded("min-ttl", "spec.defaults.ttl"),
    Row("dry-run", _WIDER, "ExternalDNS wrote nothing; dnsapi writes once the preview ends", NOTHING),
    Row("create-ptr", _UNSUPPORTED, "dnsapi derives no PTR records; write RecordSets for them", NOTHING),
    Row("nat64-networks", _UNSUPPORTED, "dnsapi derives no A records from AAAA records", MANY),
    Row("prefer-alias", _UNSUPPORTED, "a CNAME becomes an alias only for AWS targets or by annotation", NOTHING, "aws"),
)
MARKERS = (
    copied("txt-owner-id", "spec.takeOver.txtOwnerId"),
    copied("txt-prefix", "spec.takeOver.txtPrefix"),
    copied("txt-suffix", "spec.takeOver.txtSuffix"),
    copied("txt-wildcard-replacement", "spec.takeOver.txtWildcardReplacement"),
    Row(
        "registry",
        SettingOutcome.REFUSED,
        f"only the registry txt has markers that dnsapi can read. {WITHOUT_MARKERS.format('registry=txt')}",
        idle=("txt",),
        instead="txt",
    ),
    Row(
        "txt-encrypt-enabled",
        SettingOutcome.REFUSED,
        f"dnsapi cannot read encrypted markers. {WITHOUT_MARKERS.format('txt-encrypt-enabled=false')}",
        NOTHING,
        instead="false",
    ),
    Row("txt-encrypt-aes-key", _UNSUPPORTED, "records with an encrypted marker are not taken over", is_secret=True),
    Row("migrate-from-txt-owner", _UNSUPPORTED, "records that still have the old owner id are not taken over"),
    Row("txt-new-format-only", _NOT_NEEDED, "dnsapi reads both formats of markers", NOTHING),
    Row("crd-registry-namespace dynamodb-region dynamodb-table", _NOT_NEEDED, "dnsapi has its own ledger"),
)
SOURCES = (
    coded("source", "spec.sources", MANY, remark=f"also {_SETTINGS}.source"),
    coded("namespace", "spec.namespaces", MANY),
    copied("label-filter", "spec.labelFilter"),
    copied("annotation-filter", "spec.annotationFilter"),
    copied("ingress-class", "spec.ingressClassNames", MANY, "ingress"),
    copied("ignore-ingress-tls-spec", "spec.ignoreIngressTLSSpec", NOTHING, "ingress"),
    coded("gateway-name", "spec.gateways", only="gateway-"),
    coded("gateway-namespace", "spec.gateways", only="gateway-"),
    coded("gateway-label-filter", "spec.gateways", only="gateway-"),
    coded("target-net-filter", "spec.targetNetFilter.include", MANY),
    coded("exclude-target-net", "spec.targetNetFilter.exclude", MANY),
    copied("default-targets", "spec.defaults.targets", MANY),
    copied(
        "force-default-targets",
        "spec.defaults.forceTargets",
        NOTHING,
        remark="dnsapi also publishes names whose load balancer has no address",
    ),
    coded(
        "fqdn-template",
        f"{_SETTINGS}.fqdnTemplate",
        MANY,
        remark="it cannot read ports or a route's rules, and has no `isSource`",
    ),
    copied("combine-fqdn-annotation", f"{_SETTINGS}.combineFqdnAnnotation", NOTHING),
    copied("ignore-hostname-annotation", f"{_SETTINGS}.ignoreHostnameAnnotation", NOTHING),
    copied("openshift-router-name", f"{_SETTINGS}.openshiftRouterName", only="openshift-route"),
    copied("traefik-enable-legacy", f"{_SETTINGS}.traefikEnableLegacy", NOTHING, "traefik-proxy"),
    copied("traefik-disable-new", f"{_SETTINGS}.traefikDisableNew", NOTHING, "traefik-proxy"),
    Row("traefik-disable-legacy", _NOT_NEEDED, "dnsapi reads traefik.containo.us only on request", NOTHING),
    Row("enable-legacy-annotation-prefix", _NOT_NEEDED, "dnsapi always reads both standard prefixes", NOTHING),
    Row(
        "annotation-validation-mode",
        _WIDER,
        "dnsapi warns of an invalid annotation, and can still publish the object",
        idle=("off", "warn"),
    ),
    Row("gateway-listener-sets", _NOT_NEEDED, "dnsapi always reads ListenerSets", NOTHING),
    Row(
        "annotation-prefix",
        _WIDER,
        "dnsapi reads only the two standard prefixes: it misses your annotations, and follows those meant for other "
        "instances",
        idle=("external-dns.kubernetes.io/", "external-dns.alpha.kubernetes.io/"),
    ),
    Row(
        "service-type-filter",
        _WIDER,
        "dnsapi publishes Services of all types; select them by spec.labelFilter or spec.annotationFilter",
        MANY,
        "service",
    ),
    Row(
        "ignore-ingress-rules-spec",
        _WIDER,
        "dnsapi publishes the hosts of spec.rules, unless an Ingress has `ingress-hostname-source: annotation-only`",
        NOTHING,
        "ingress",
    ),
    Row(
        "crd-source-apiversion crd-source-kind",
        _WIDER,
        "dnsapi reads the standard DNSEndpoints instead of your kind",
        only="crd",
        idle=("externaldns.k8s.io/v1alpha1", "DNSEndpoint"),
    ),
    Row("target-template fqdn-target-template", _WIDER, "dnsapi publishes the objects' own addresses instead", MANY),
    Row(
        "publish-internal-services",
        _UNSUPPORTED,
        "a ClusterIP Service is published only with the annotation internal-hostname",
        NOTHING,
        "service",
    ),
    Row(
        "publish-host-ip",
        _WIDER,
        "headless Services publish the addresses of pods, unless they have `endpoints-type: HostIP`",
        NOTHING,
        "service",
    ),
    Row(
        "always-publish-not-ready-addresses",
        _UNSUPPORTED,
        "pods that are not ready are published only if their Service has publishNotReadyAddresses",
        NOTHING,
        "service",
    ),
    Row(
        "resolve-service-load-balancer-hostname",
        _UNSUPPORTED,
        "the name of a load balancer is published as a CNAME or an alias, not as its addresses",
        NOTHING,
        "service",
    ),
    Row("compatibility", _UNSUPPORTED, "annotations of mate, molecule and kOps are not read"),
    copied("expose-internal-ipv6", "spec.compatibility.exposeInternalIPv6", NOTHING, "service"),
    Row(
        "exclude-unschedulable",
        SettingOutcome.TRANSLATED,
        "spec.compatibility.excludeUnschedulable",
        NOTHING,
        "service",
        ("true",),
    ),
    Row("ignore-non-host-network-pods", _NOT_NEEDED, "only for the source pod, which is not supported", NOTHING),
    Row(
        "cf-api-endpoint cf-password cf-username connector-source-server contour-load-balancer gloo-namespace "
        "pod-source-domain skipper-routegroup-groupversion unstructured-resource webhook-source-max-body-size "
        "webhook-source-timeout webhook-source-url",
        _NOT_NEEDED,
        "only for sources that are not supported",
        MANY,
    ),
)
PROCESS = (
    Row("kubeconfig server", _WIDER, "dnsapi publishes the objects of the cluster that it runs in; install it there"),
    Row("webhook-server", SettingOutcome.REFUSED, "this process only serves a provider; translate its client", NOTHING),
    Row("once", _UNSUPPORTED, "dnsapi keeps running, and publishes each change", NOTHING),
    Row("events listen-endpoint-events", _NOT_NEEDED, "dnsapi always watches for changes", NOTHING),
    Row(
        "interval min-event-sync-interval provider-cache-time txt-cache-interval",
        _NOT_NEEDED,
        "dnsapi watches for changes, and has its own caches",
    ),
    Row("batch-change-interval batch-change-size", _NOT_NEEDED, "dnsapi sizes and paces its batches itself"),
    Row("events-emit", _NOT_NEEDED, "dnsapi always writes Events", MANY),
    Row(
        "kube-api-burst kube-api-qps kube-api-request-timeout log-format log-level metrics-address request-timeout",
        _NOT_NEEDED,
        "dnsapi's chart has its own settings for logs, metrics and the API server",
    ),
    Row("version", _NOT_NEEDED, "it only prints the version", NOTHING),
)
