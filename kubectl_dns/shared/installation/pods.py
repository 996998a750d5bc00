"""What `kubectl dns check` learns from pods and the webhook's configuration: versions, and the age of certificates."""

import base64
import re
import ssl
from collections.abc import Iterator, Sequence

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.client.gaps import GapCause
from kubectl_dns.objects import reading
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.finding import Finding
from kubectl_dns.shared.installation.kinds import Pod, WebhookConfiguration
from kubectl_dns.terminal import manual
from kubectl_dns.terminal.commands import spell_kubectl
from libdnsapi import __version__
from libdnsapi.api.names import GROUP

SELECTOR = "app.kubernetes.io/name=dnsapi"
COMPONENT = "app.kubernetes.io/component"
VERSION = "app.kubernetes.io/version"
DAY = 86400
SHORT = 7
"""Warn if a certificate is valid for fewer days than this. The alert uses the same limit."""
_STARTING = (None, "ContainerCreating", "PodInitializing")
_NUMBERS = re.compile(r"v?(?P<major>\d+)\.(?P<minor>\d+)")


def findings(cluster: Cluster) -> Iterator[Finding]:
    """Yield the versions, the pods that cannot start, and how long the webhook's authority is valid."""
    pods = _list_pods(cluster)
    yield from _compare_versions(pods)
    yield from failed_starts(pods)
    yield from _check_certificate(cluster)


def _compare_versions(pods: Sequence[Pod]) -> Iterator[Finding]:
    versions = sorted({pod.metadata.labels.get(VERSION, "") for pod in pods} - {""})
    if not versions:
        return
    are_near = all(near(version, __version__) for version in versions)
    result = ExplanationResult.OK if are_near else ExplanationResult.WAIT
    yield Finding("version", result, f"dnsapi {', '.join(versions)} runs here; this program is {__version__}")


def _check_certificate(cluster: Cluster) -> Iterator[Finding]:
    configurations = reading.list_or_explain_gap(cluster, WebhookConfiguration)
    if isinstance(configurations, GapCause):
        message = f"{configurations} read the webhook's configuration"
        yield Finding("certificate", ExplanationResult.UNKNOWN, message)
        return

    days = _read_authority_days(configurations, cluster.now().timestamp())
    if days is None:
        return

    message = f"the webhook's authority is valid for {days:.0f} days"
    if days >= SHORT:
        yield Finding("certificate", ExplanationResult.OK, message)
    else:
        yield Finding(
            "certificate", ExplanationResult.WAIT, message, manual.locate_alert("DnsapiWebhookCertificateExpires")
        )


def failed_starts(pods: Sequence[Pod]) -> Iterator[Finding]:
    """Warn of containers that cannot start. After a bad upgrade, the old pods still serve and hide this."""
    for pod in pods:
        for container in (*pod.status.init_container_statuses, *pod.status.container_statuses):
            reason = container.state.waiting.reason
            if reason not in _STARTING:
                command = spell_kubectl("describe", "pod", pod.metadata.name, "--namespace", pod.metadata.namespace)
                yield Finding("pods", ExplanationResult.WAIT, f"a container cannot start ({reason}); see `{command}`")


def near(version: str, other: str) -> bool:
    """Return whether two versions are at most one minor version apart: such programs work together."""
    first = _NUMBERS.match(version)
    second = _NUMBERS.match(other)
    if first is None or second is None:
        return True
    return int(first["major"]) == int(second["major"]) and abs(int(first["minor"]) - int(second["minor"])) <= 1


def _read_authority_days(configurations: Sequence[WebhookConfiguration], now: float) -> float | None:
    """Return for how many days the webhook's CA is valid, or None if the configuration has no CA."""
    bundle = _find_bundle(configurations)
    if not bundle:
        return None
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    try:
        context.load_verify_locations(cadata=base64.b64decode(bundle).decode())
    except ssl.SSLError, ValueError:
        return None
    ends = [ssl.cert_time_to_seconds(str(certificate["notAfter"])) for certificate in context.get_ca_certs()]
    return (max(ends) - now) / DAY if ends else None


def _find_bundle(configurations: Sequence[WebhookConfiguration]) -> str:
    for configuration in configurations:
        for entry in configuration.webhooks:
            if entry.name.endswith(GROUP) and entry.client_config.ca_bundle:
                return entry.client_config.ca_bundle
    return ""


def _list_pods(cluster: Cluster) -> list[Pod]:
    """Return our pods, or none if they may not be read."""
    pods = reading.list_or_explain_gap(cluster, Pod, SELECTOR)
    return [] if isinstance(pods, GapCause) else pods
