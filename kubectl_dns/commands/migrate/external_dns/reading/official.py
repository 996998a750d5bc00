"""The containers and volumes that the official chart gives the pod of ExternalDNS."""

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.reading.shapes import at, mapping, merged, objects, text

WEBHOOK = "webhook"
"""The name of the provider that is a sidecar, and of its container."""
_REPOSITORY = "registry.k8s.io/external-dns/external-dns"
_SECRETS = "secrets"
_PORTS = ("http-webhook", "http-wh-metrics", "http-webhook-metrics")
"""The names that versions of the chart gave the port for health and metrics."""
_PROBE = {"httpGet": {"path": "/healthz", "port": "http-webhook"}, "timeoutSeconds": 5}


def container(values: Document) -> Document:
    """Return the fields that the official chart sets in the container of ExternalDNS."""
    mounts = objects(values, "extraVolumeMounts")
    if at(values, "secretConfiguration.enabled"):
        paths = {key: text(values, f"secretConfiguration.{key}") for key in ("mountPath", "subPath")}
        mounts = [*mounts, {"name": _SECRETS} | {key: path for key, path in paths.items() if path}]
    return {**_members(values, _REPOSITORY), "volumeMounts": mounts}


def sidecars(values: Document, provider: str) -> list[Document]:
    """Return the containers that the official chart runs beside ExternalDNS: the webhook and `extraContainers`."""
    own = mapping(values, "provider.webhook")
    if provider != WEBHOOK or not own:
        return objects(values, "extraContainers")
    probes = {key: merged(_PROBE, mapping(own, key)) for key in ("livenessProbe", "readinessProbe")}
    members = {"name": WEBHOOK, "args": own.get("args"), "volumeMounts": own.get("extraVolumeMounts")}
    ports = [{"name": name, "containerPort": 8080} for name in _PORTS]
    return [{**_members(own, ""), **members, **probes, "ports": ports}, *objects(values, "extraContainers")]


def volumes(values: Document, name: str) -> list[Document]:
    """Return the pod volumes that the official chart sets. `name` names the Deployment and the chart's Secret."""
    own = [{"name": _SECRETS, "secret": {"secretName": name}}] if at(values, "secretConfiguration.enabled") else []
    return [*own, *objects(values, "extraVolumes")]


def secrets(values: Document, name: str) -> list[Document]:
    """Return the Secret that the official chart makes from its values."""
    if not at(values, "secretConfiguration.enabled"):
        return []
    return [{"kind": "Secret", "metadata": {"name": name}, "stringData": mapping(values, "secretConfiguration.data")}]


def _members(values: Document, repository: str) -> Document:
    repository = text(values, "image.repository") or repository
    tag = text(values, "image.tag")
    return {
        "image": f"{repository}:{tag}" if tag and repository else repository,
        "imagePullPolicy": at(values, "image.pullPolicy"),
        "env": objects(values, "env"),
        **{key: values.get(key) for key in ("resources", "securityContext")},
    }
