"""What `kubectl dns check` learns from pods and the webhook's configuration: versions, and the age of certificates."""

import base64
import re
import ssl
from collections.abc import Iterator, Sequence

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.finding import Finding
from kubectl_dns.terminal.commands import spell_kubectl
from kubectl_dns.terminal.errors import FORBIDDEN, RequestError
from libdnsapi import __version__
from libdnsapi.api.names import GROUP

SELECTOR = "app.kubernetes.io/name=dnsapi"
COMPONENT, VERSION = "app.kubernetes.io/component", "app.kubernetes.io/version"
DAY = 86400
SHORT = 7
"""Warn if a certificate is valid for fewer days than this. The alert uses the same limit."""
_STARTING = (None, "ContainerCreating", "PodInitializing")
_DAYS_LEFT = re.compile(r"^dnsapi_webhook_certificate_days_left (\S+)$", re.MULTILINE)


def findings(cluster: Cluster) -> Iterator[Finding]:
    """Yield the versions, the pods that cannot start, and how long the webhook's certificate is valid."""
    pods = _listed(cluster, "pods", "v1", SELECTOR)
    if found := sorted({version for one in pods or () if (version := one["metadata"]["labels"].get(VERSION))}):
        result = ExplanationResult.OK if all(near(one, __version__) for one in found) else ExplanationResult.WAIT
        yield Finding("version", result, f"dnsapi {', '.join(found)} runs here; this program is {__version__}")
    yield from failed_starts(pods or ())
    hooks = _listed(cluster, "validatingwebhookconfigurations", "admissionregistration.k8s.io/v1")
    if hooks is None:
        yield Finding("certificate", ExplanationResult.UNKNOWN, "you may not read the webhook's configuration")
        return
    days = _served(cluster, [one for one in pods or () if one["metadata"]["labels"].get(COMPONENT) == "webhook"])
    whose = "certificate" if days is not None else "authority"
    days = days if days is not None else authority(hooks, cluster.now().timestamp())
    if days is not None:
        message = f"the webhook's {whose} is valid for {days:.0f} days"
        page = "" if days >= SHORT else "runbooks/DnsapiWebhookCertificateExpires.md"
        yield Finding("certificate", ExplanationResult.WAIT if page else ExplanationResult.OK, message, page)


def failed_starts(pods: Sequence[Document]) -> Iterator[Finding]:
    """Warn of containers that cannot start. After a bad upgrade, the old pods still serve and hide this."""
    for pod in pods:
        status, metadata = pod.get("status") or {}, pod["metadata"]
        for container in (*status.get("initContainerStatuses", ()), *status.get("containerStatuses", ())):
            reason = container.get("state", {}).get("waiting", {}).get("reason")
            if reason not in _STARTING:
                command = spell_kubectl("describe", "pod", metadata["name"], "--namespace", metadata["namespace"])
                yield Finding("pods", ExplanationResult.WAIT, f"a container cannot start ({reason}); see `{command}`")


def near(one: str, other: str) -> bool:
    """Return whether two versions are at most one minor version apart: such programs work together."""
    found = [re.match(r"v?(\d+)\.(\d+)", version) for version in (one, other)]
    majors, minors = ([int(match[part]) for match in found if match] for part in (1, 2))
    return len(set(majors)) <= 1 and max(minors, default=0) - min(minors, default=0) <= 1


def authority(configurations: Sequence[Document], now: float) -> float | None:
    """Return for how many days the webhook's CA is valid, or None if the configuration has no CA."""
    hooks = (hook for one in configurations for hook in one.get("webhooks") or () if hook["name"].endswith(GROUP))
    bundle = next((found for hook in hooks if (found := hook["clientConfig"].get("caBundle"))), None)
    if bundle is None:
        return None
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    try:
        context.load_verify_locations(cadata=base64.b64decode(bundle).decode())
    except (ssl.SSLError, ValueError):
        return None
    ends = [ssl.cert_time_to_seconds(str(one["notAfter"])) for one in context.get_ca_certs()]
    return (max(ends) - now) / DAY if ends else None


def _served(cluster: Cluster, pods: Sequence[Document]) -> float | None:
    """Return for how many days the served certificate is valid, from the metrics of the webhook's pods."""
    for pod in pods:
        ports = (port for container in pod["spec"]["containers"] for port in container.get("ports") or ())
        for port in ports:
            if port.get("name") == "health":
                metadata = pod["metadata"]
                path = f"/api/v1/namespaces/{metadata['namespace']}/pods/{metadata['name']}:{port['containerPort']}"
                if found := _DAYS_LEFT.search(cluster.text(f"{path}/proxy/metrics")):
                    return float(found[1])
    return None


def _listed(cluster: Cluster, resource: str, group: str, selector: str = "") -> list[Document] | None:
    """Return the objects of a kind, None where they may not be read."""
    try:
        return cluster.list(resource, group=group, selector=selector)
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        return None
