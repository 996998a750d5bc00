"""The variables and Secrets that Bitnami's chart gives the container of ExternalDNS."""

from collections.abc import Iterator

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.reading import azure_file
from kubectl_dns.commands.migrate.external_dns.reading.charts import CHARTS
from kubectl_dns.commands.migrate.external_dns.reading.shapes import at, mapping, objects, text, texts
from kubectl_dns.commands.migrate.external_dns.request import BITNAMI
from kubectl_dns.commands.migrate.external_dns.table import clouds

GAP = (
    "Bitnami's chart builds the flags and Secrets of this provider itself. Translate the running Deployment, or the "
    "output of helm template"
)
_AZURE = "azure-config-file"
_READ = {
    "aws": {"credentials", "region"},
    "cloudflare": {"apiKey", "apiToken", "email", "secretName"},
    "google": {"serviceAccountKey", "serviceAccountSecret", "serviceAccountSecretKey"},
    "rfc2136": {"kerberosConfig", "kerberosPassword", "kerberosUsername", "secretName", "tsigSecret"},
}
"""The keys that become variables, by provider."""
_IN_FILE = {"azure": {"aadClientSecret", "secretName"}}
"""The keys that go into a file of credentials. The report says how to store them."""


def container(values: Document, name: str, provider: str) -> Document:
    """Return the container fields that Bitnami's chart sets. `name` names the Deployment and the chart's Secret."""
    sources = (("configMapRef", "extraEnvVarsCM"), ("secretRef", "extraEnvVarsSecret"))
    mounts = [{"name": _AZURE, "mountPath": azure_file.FOLDER}] if _azure_secret(values) else []
    return {
        "volumeMounts": [*mounts, *objects(values, "extraVolumeMounts")],
        "env": [*_variables(values, name, provider), *objects(values, "extraEnvVars")],
        "envFrom": [{kind: {"name": text(values, key)}} for kind, key in sources if values.get(key)],
        **{key: texts(values, key) for key in ("command", "args") if values.get(key)},
    }


def volumes(values: Document) -> list[Document]:
    """Return the pod volumes that Bitnami's chart sets, as far as their content is not in the values."""
    own = [{"name": _AZURE, "secret": {"secretName": name}}] if (name := _azure_secret(values)) else []
    return [*own, *objects(values, "extraVolumes")]


def _azure_secret(values: Document) -> str:
    return text(values, "azure.secretName") if str(values.get("provider")).startswith("azure") else ""


def unknown(values: Document) -> Iterator[str]:
    """Yield the paths of the provider-specific values of Bitnami's chart that the migration does not read."""
    for provider, known in {**{name: set() for name in clouds.NAMES}, **_READ, **_IN_FILE}.items():
        paths = (f"{provider}.{key}" for key in mapping(values, provider) if key not in known)
        yield from (path for path in paths if path not in CHARTS[BITNAMI].flags)


def _variables(values: Document, name: str, provider: str) -> Iterator[Document]:
    if provider not in _READ:
        return
    own = mapping(values, provider)
    secret = text(own, "secretName") or name
    if provider == "aws":
        yield from _aws(own)
    elif provider == "google":
        if own.get("serviceAccountSecret") or own.get("serviceAccountKey"):
            yield {"name": "GOOGLE_APPLICATION_CREDENTIALS", "value": "/etc/secrets/service-account/credentials.json"}
    elif provider == "rfc2136":
        yield _from_secret("EXTERNAL_DNS_RFC2136_TSIG_SECRET", {"name": secret, "key": "rfc2136_tsig_secret"})
    elif own.get("apiKey") and not own.get("apiToken"):
        yield _from_secret("CF_API_KEY", {"name": secret, "key": "cloudflare_api_key"})
    else:
        yield _from_secret("CF_API_TOKEN", {"name": secret, "key": "cloudflare_api_token"})


def _aws(own: Document) -> Iterator[Document]:
    if own.get("region"):
        yield {"name": "AWS_DEFAULT_REGION", "value": text(own, "region")}
    if at(own, "credentials.accessKeyIDSecretRef.name"):
        yield _from_secret("AWS_ACCESS_KEY_ID", mapping(own, "credentials.accessKeyIDSecretRef"))
        yield _from_secret("AWS_SECRET_ACCESS_KEY", mapping(own, "credentials.secretAccessKeySecretRef"))
    elif at(own, "credentials.secretName") or at(own, "credentials.secretKey"):
        yield {"name": "AWS_SHARED_CREDENTIALS_FILE", "value": "/.aws/credentials"}


def _from_secret(variable: str, reference: Document) -> Document:
    return {"name": variable, "valueFrom": {"secretKeyRef": reference}}
