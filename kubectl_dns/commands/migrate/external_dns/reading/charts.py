"""The values of ExternalDNS's two Helm charts that become flags, and their defaults."""

from collections.abc import Mapping
from dataclasses import dataclass

from kubectl_dns.commands.migrate.external_dns.request import BITNAMI, OFFICIAL
from kubectl_dns.commands.migrate.external_dns.table import clouds


@dataclass(frozen=True, slots=True)
class Chart:
    """How a chart turns its values into flags."""

    title: str
    flags: Mapping[str, str]
    """The flag for each path of the values."""
    others: frozenset[str]
    """Further keys that decide flags or variables; `helm_values` reads them."""
    defaults: Mapping[str, list[str]]

    @property
    def keys(self) -> set[str]:
        """The top-level keys of the values that the chart reads."""
        return {path.partition(".")[0] for path in self.flags} | self.others


_FLAGS = {
    "annotationFilter": "annotation-filter",
    "domainFilters": "domain-filter",
    "excludeDomains": "exclude-domains",
    "fqdnTemplates": "fqdn-template",
    "interval": "interval",
    "labelFilter": "label-filter",
    "logFormat": "log-format",
    "logLevel": "log-level",
    "policy": "policy",
    "registry": "registry",
    "sources": "source",
    "triggerLoopOnEvent": "events",
    "txtOwnerId": "txt-owner-id",
    "txtPrefix": "txt-prefix",
    "txtSuffix": "txt-suffix",
}
_OTHERS = frozenset({"provider", "extraArgs", "serviceAccount", "podAnnotations", "extraVolumeMounts"})
_DEFAULTS = {"provider": ["aws"], "source": ["service", "ingress"], "policy": ["upsert-only"], "registry": ["txt"]}

CHARTS = {
    OFFICIAL: Chart(
        "the official chart",
        {
            **_FLAGS,
            "annotationPrefix": "annotation-prefix",
            "enableGatewayListenerSets": "gateway-listener-sets",
            "eventsEmit": "events-emit",
            "gatewayNamespace": "gateway-namespace",
            "managedRecordTypes": "managed-record-types",
        },
        _OTHERS | {"env", "namespaced", "sourceNamespace", "extraContainers", "secretConfiguration"},
        _DEFAULTS,
    ),
    BITNAMI: Chart(
        "Bitnami's chart",
        {
            **_FLAGS,
            "aws.apiRetries": "aws-api-retries",
            "aws.assumeRoleArn": "aws-assume-role",
            "aws.batchChangeSize": "aws-batch-change-size",
            "aws.dynamodbRegion": "dynamodb-region",
            "aws.dynamodbTable": "dynamodb-table",
            "aws.evaluateTargetHealth": "aws-evaluate-target-health",
            "aws.preferCNAME": "aws-prefer-cname",
            "aws.roleArn": "aws-assume-role",
            "aws.zoneMatchParent": "aws-zone-match-parent",
            "aws.zonesCacheDuration": "aws-zones-cache-duration",
            "aws.zoneTags": "aws-zone-tags",
            "aws.zoneType": "aws-zone-type",
            "cloudflare.dnsRecordsPerPage": "cloudflare-dns-records-per-page",
            "cloudflare.proxied": "cloudflare-proxied",
            "combineFQDNAnnotation": "combine-fqdn-annotation",
            "crd.apiversion": "crd-source-apiversion",
            "crd.kind": "crd-source-kind",
            "dryRun": "dry-run",
            "ignoreHostnameAnnotation": "ignore-hostname-annotation",
            "ingressClassFilters": "ingress-class",
            "managedRecordTypesFilters": "managed-record-types",
            "namespace": "namespace",
            "publishHostIP": "publish-host-ip",
            "publishInternalServices": "publish-internal-services",
            "regexDomainExclusion": "regex-domain-exclusion",
            "regexDomainFilter": "regex-domain-filter",
            "rfc2136.host": "rfc2136-host",
            "rfc2136.hosts": "rfc2136-host",
            "rfc2136.kerberosRealm": "rfc2136-kerberos-realm",
            "rfc2136.minTTL": "rfc2136-min-ttl",
            "rfc2136.port": "rfc2136-port",
            "rfc2136.rfc3645Enabled": "rfc2136-gss-tsig",
            "rfc2136.tsigAxfr": "rfc2136-tsig-axfr",
            "rfc2136.tsigKeyname": "rfc2136-tsig-keyname",
            "rfc2136.tsigSecretAlg": "rfc2136-tsig-secret-alg",
            "rfc2136.zone": "rfc2136-zone",
            "rfc2136.zones": "rfc2136-zone",
            "serviceTypeFilter": "service-type-filter",
            "traefik.disableLegacy": "traefik-disable-legacy",
            "traefik.disableNew": "traefik-disable-new",
            "txtEncrypt.enabled": "txt-encrypt-enabled",
            "txtNewFormatOnly": "txt-new-format-only",
            "zoneIdFilters": "zone-id-filter",
            "zoneNameFilters": "zone-name-filter",
            **clouds.BITNAMI,
        },
        _OTHERS
        | {"args", "command", "extraEnvVars", "extraEnvVarsCM", "extraEnvVarsSecret", "sidecars"}
        | {"useDaemonset", "watchReleaseNamespace"},
        _DEFAULTS,
    ),
}
OFFICIAL_WITHOUT_FLAG = frozenset(
    {
        *("affinity", "automountServiceAccountToken", "commonLabels", "deploymentAnnotations", "deploymentStrategy"),
        *("dnsConfig", "dnsPolicy", "enabled", "extraVolumes", "fullnameOverride", "global", "hostAliases"),
        *("hostUsers", "image", "imagePullSecrets", "initContainers", "livenessProbe", "nameOverride"),
        *("namespaceOverride", "nodeSelector", "podLabels", "podSecurityContext", "priorityClassName", "rbac"),
        *("readinessProbe", "replicaCount", "resources", "revisionHistoryLimit", "securityContext", "service"),
        *("serviceMonitor", "shareProcessNamespace", "terminationGracePeriodSeconds", "tolerations"),
        "topologySpreadConstraints",
    }
)
"""The other top-level keys of the official chart."""
BITNAMI_DEFAULTS = {
    "cloudflare": {"cloudflare-proxied": ["true"]},
    "rfc2136": {
        "rfc2136-port": ["53"],
        "rfc2136-tsig-axfr": ["true"],
        "rfc2136-tsig-keyname": ["rfc2136_tsig_secret"],
        "rfc2136-tsig-secret-alg": ["hmac-sha256"],
    },
}
"""Further defaults of Bitnami's chart, by provider."""
