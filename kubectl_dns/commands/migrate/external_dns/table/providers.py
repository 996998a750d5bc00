"""The flags of single providers, and the variables that are not flags."""

from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.table import clouds
from kubectl_dns.commands.migrate.external_dns.table.rows import Row, Takes, coded

NOTHING, ONE, MANY = Takes
_UNSUPPORTED = SettingOutcome.UNSUPPORTED
_NOT_NEEDED = SettingOutcome.NOT_NEEDED
_TRANSLATED = SettingOutcome.TRANSLATED
_PACES = "dnsapi sizes, paces and repeats its calls itself"
_SECRET = "the Secret of spec.credentialsRef"  # noqa: S105 — words about a Secret
_NEW_KEY = (
    "updates must be signed with a TSIG key. Create one on the server, and add --set {}=false "
    "--set rfc2136-tsig-keyname=NAME"
)

AWS = (
    coded("aws-assume-role", "spec.config", only="aws"),
    coded("aws-assume-role-external-id", "spec.config", only="aws"),
    coded("aws-prefer-cname", "spec.config", NOTHING, "aws"),
    Row("aws-evaluate-target-health", _TRANSLATED, "spec.config", NOTHING, "aws", idle=("true",)),
    coded(
        "aws-zone-type",
        "spec.config",
        only="aws",
        remark="without the flag it is any, as in ExternalDNS, but a private zone's names get no new record in a "
        "public zone above it",
    ),
    Row(
        "aws-zone-tags",
        SettingOutcome.WIDER,
        "dnsapi uses hosted zones whatever their tags are. Add --set aws-zone-tags= --set zone-id-filter=ID",
        MANY,
        "aws",
    ),
    coded("aws-zone-match-parent", "spec.config", NOTHING, "aws"),
    Row(
        "aws-profile", _UNSUPPORTED, "a pipeline has one account and reads no profiles; write one for each", MANY, "aws"
    ),
    Row(
        "aws-api-retries aws-batch-change-interval aws-batch-change-size aws-batch-change-size-bytes "
        "aws-batch-change-size-values aws-zones-cache-duration",
        _NOT_NEEDED,
        _PACES,
    ),
)
CLOUDFLARE = (
    coded("cloudflare-proxied", "spec.config", NOTHING, "cloudflare"),
    coded("cloudflare-record-comment", "spec.config", only="cloudflare"),
    Row(
        "cloudflare-custom-hostnames cloudflare-regional-services",
        _UNSUPPORTED,
        "dnsapi manages only DNS records; custom hostnames and regional services stay as they are",
        NOTHING,
        "cloudflare",
    ),
    Row(
        "cloudflare-custom-hostnames-certificate-authority cloudflare-custom-hostnames-min-tls-version "
        "cloudflare-region-key",
        _UNSUPPORTED,
        "dnsapi manages only DNS records; custom hostnames and regional services stay as they are",
        only="cloudflare",
    ),
    Row("cloudflare-dns-records-per-page cloudflare-zones-per-page", _NOT_NEEDED, _PACES),
)
RFC2136 = (
    coded("rfc2136-host", "spec.config", MANY, "rfc2136", "one host only"),
    coded("rfc2136-port", "spec.config", only="rfc2136"),
    coded("rfc2136-zone", "spec.config", MANY, "rfc2136"),
    coded("rfc2136-tsig-keyname", "spec.config", only="rfc2136"),
    coded("rfc2136-tsig-secret-alg", "spec.config", only="rfc2136", remark="hmac-sha256, -sha384 or -sha512"),
    Row("rfc2136-tsig-secret", _TRANSLATED, _SECRET, only="rfc2136", is_secret=True),
    coded("rfc2136-min-ttl", "spec.defaults.ttl", only="rfc2136", remark="a lower TTL of an annotation is not raised"),
    Row(
        "rfc2136-insecure",
        SettingOutcome.REFUSED,
        _NEW_KEY.format("rfc2136-insecure"),
        NOTHING,
        "rfc2136",
        instead="false",
    ),
    Row(
        "rfc2136-gss-tsig",
        SettingOutcome.REFUSED,
        _NEW_KEY.format("rfc2136-gss-tsig"),
        NOTHING,
        "rfc2136",
        instead="false",
    ),
    Row(
        "rfc2136-use-tls",
        SettingOutcome.REFUSED,
        "updates and transfers are signed, but not encrypted. To accept that, add --set rfc2136-use-tls=false "
        "--set rfc2136-port=53",
        NOTHING,
        "rfc2136",
    ),
    Row("rfc2136-create-ptr", _UNSUPPORTED, "dnsapi derives no PTR records; write RecordSets", NOTHING, "rfc2136"),
    Row(
        "rfc2136-load-balancing-strategy",
        _UNSUPPORTED,
        "dnsapi sends all updates to one server",
        only="rfc2136",
        idle=("disabled",),
    ),
    Row("rfc2136-axfr rfc2136-tsig-axfr", _NOT_NEEDED, "dnsapi always reads zones by signed transfers", NOTHING),
    Row(
        "rfc2136-axfr-insecure",
        _UNSUPPORTED,
        "dnsapi signs its zone transfers, so the server must allow them for the key",
        NOTHING,
        "rfc2136",
    ),
    Row("rfc2136-batch-change-size", _NOT_NEEDED, _PACES),
    Row("rfc2136-skip-tls-verify", _NOT_NEEDED, "dnsapi uses no TLS to DNS servers", NOTHING),
    Row("tls-ca tls-client-cert tls-client-cert-key", _NOT_NEEDED, "dnsapi uses no TLS to DNS servers"),
    Row(
        "rfc2136-kerberos-password rfc2136-kerberos-realm rfc2136-kerberos-username",
        _NOT_NEEDED,
        "dnsapi uses no Kerberos",
    ),
)
_OF_EXTERNAL_DNS = (
    *("akamai-", "alibaba-cloud-", "aws-sd-", "azure-", "bluecat-", "coredns-", "digitalocean-", "dyn-", "exoscale-"),
    *("godaddy-", "google-", "ibmcloud-", "infoblox-", "inmemory-", "ns1-", "oci-", "ovh-", "pdns-", "pihole-"),
    *("plural-", "rcodezero-", "scaleway-", "tencent-cloud-", "transip-", "zone-name-filter"),
)
OTHER_PROVIDERS = tuple(
    name for name in _OF_EXTERNAL_DNS if name.removesuffix("-") not in {*clouds.NAMES, *clouds.FLAGS}
)
"""The flag prefixes of providers that only the bridge reaches."""
OF_ANOTHER = Row("", _NOT_NEEDED, "only for another provider", MANY)
UNKNOWN = Row("", SettingOutcome.WIDER, "not known here, so it may restrict what ExternalDNS publishes", MANY)

VARIABLES = (
    Row("AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY AWS_ACCESS_KEY AWS_SECRET_KEY", _TRANSLATED, _SECRET, only="aws"),
    Row(
        "AWS_SHARED_CREDENTIALS_FILE",
        _TRANSLATED,
        _SECRET,
        only="aws",
        remark="you copy the two keys from the file",
    ),
    Row("AWS_REGION AWS_DEFAULT_REGION", _TRANSLATED, "spec.config", only="aws"),
    Row("AWS_ROLE_ARN", _TRANSLATED, "route53.aws.roleARN", only="aws"),
    Row(
        "AWS_CONFIG_FILE AWS_PROFILE AWS_SESSION_TOKEN",
        _UNSUPPORTED,
        "dnsapi takes long-lived keys or a role. For the role of a profile, add --set aws-assume-role=ARN",
        only="aws",
    ),
    Row(
        "AWS_SDK_LOAD_CONFIG AWS_STS_REGIONAL_ENDPOINTS AWS_WEB_IDENTITY_TOKEN_FILE",
        _NOT_NEEDED,
        "the controller gets its own token, and chooses its endpoints",
    ),
    Row("CF_API_TOKEN", _TRANSLATED, _SECRET, only="cloudflare"),
    Row("CF_API_KEY CF_API_EMAIL", _UNSUPPORTED, "global API keys do not work; use an API token", only="cloudflare"),
    Row(
        "AWS_CA_BUNDLE AWS_ENDPOINT_URL AWS_ENDPOINT_URL_ROUTE_53 AWS_ENDPOINT_URL_STS CLOUDFLARE_BASE_URL "
        "HTTP_PROXY HTTPS_PROXY NO_PROXY SSL_CERT_DIR SSL_CERT_FILE",
        _UNSUPPORTED,
        "not copied. Set endpoints, proxies and certificates in the chart values of the provider's controller",
    ),
    *clouds.VARIABLES,
    Row("GOGC GOMAXPROCS GOMEMLIMIT TZ", _NOT_NEEDED, "it only tunes the process"),
)
