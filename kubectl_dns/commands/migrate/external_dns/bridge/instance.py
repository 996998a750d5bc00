"""The chart values of one instance of the bridge. Pure."""

import json
import re
from collections.abc import Iterator

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.bridge import settings, volumes
from kubectl_dns.commands.migrate.external_dns.bridge.copies import Copies
from kubectl_dns.commands.migrate.external_dns.bridge.sidecar import PORT
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.installation import OF_POD, missing_variables, unresolved
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.reading.shapes import at, mapping, objects, text
from libdnsapi.api.externaldns.dnsprovider import short_hash
from libdnsapi.api.provider_table import INSTANCE_PATTERN

_IMAGE = re.compile(r"(?P<repository>[^@\s]+?)(?::(?P<tag>[^/:@\s]+))?(?:@(?P<digest>sha256:[0-9a-f]{64}))?")
_SHORT_NAME = re.compile(r"://(?!localhost\b)([a-z][-a-z0-9]{0,62})(?=[:/,]|$)")
_IDENTITIES = ("eks.amazonaws.com/role-arn", "iam.gke.io/gcp-service-account", "azure.workload.identity/client-id")


def name_of(pipeline: str) -> str:
    """Return the bridge instance's name: the pipeline's name if that is valid, or else a short form with a hash."""
    if re.fullmatch(INSTANCE_PATTERN, pipeline):
        return pipeline
    short = re.sub(r"[^a-z0-9]+", "-", pipeline.replace("external-dns", "")).lstrip("-0123456789")[:13].rstrip("-")
    return f"{short or 'dns'}-{short_hash(pipeline)[:6]}"


def values(draft: Draft, container: Document, original: Document, port: int) -> Document:
    """Return a bridge instance's chart values, and add a step to copy credentials from the `original` container."""
    copies = Copies(draft, original, f"bridge-{name_of(draft.name)}")
    command, arguments = settings.words(container, copies)
    mounts, mounted = volumes.mounted(draft, container, copies)
    own = {
        "image": _image(draft, container),
        "command": command,
        "args": arguments,
        "env": [*settings.variables(container, copies), *copies.of_flags],
        "envFrom": [*settings.variable_sources(container, copies)],
        "resources": mapping(container, "resources"),
        "securityContext": mapping(container, "securityContext"),
        "port": port if port != PORT else None,
        "extraVolumeMounts": mounts,
    }
    webhook: Document = {key: value for key, value in own.items() if value} | dict(_probes(draft, container))
    found = {"identityNamespaces": [draft.home], "webhook": webhook} | ({"extraVolumes": mounted} if mounted else {})
    if problem := unresolved(printed := json.dumps(found).replace("$(", "")):
        draft.note(SettingOutcome.REFUSED, "the provider's container", problem, *missing_variables(printed))
    _check_pod(draft, container)
    _short_names(draft, [*arguments, *(text(variable, "value") for variable in webhook.get("env", ()))])
    draft.steps += copies.steps()
    return found


def _image(draft: Draft, container: Document) -> Document:
    if (match := _IMAGE.fullmatch(text(container, "image"))) is None:
        draft.note(SettingOutcome.REFUSED, "the provider's container", "its image is missing or not valid")
        return {}
    found = {**match.groupdict(), "pullPolicy": text(container, "imagePullPolicy")}
    found["tag"] = match["tag"] or ("" if match["digest"] else "latest")
    return {key: value for key, value in found.items() if value}


def _probes(draft: Draft, container: Document) -> Iterator[tuple[str, Document]]:
    """Yield the probes, with numbers for named ports. An empty one turns off the chart's default."""
    ports = {text(port, "name"): port.get("containerPort") for port in objects(container, "ports") if port.get("name")}
    for key in ("livenessProbe", "readinessProbe", "startupProbe"):
        probe = mapping(container, key)
        if "exec" in probe or at(probe, "httpGet.httpHeaders"):
            draft.note(
                SettingOutcome.UNSUPPORTED, key, "is not copied, because its command or headers may have a secret"
            )
            probe = {}
        for kind in ("httpGet", "tcpSocket"):
            port = text(probe, f"{kind}.port")
            if number := int(port) if port.isdecimal() else ports.get(port):
                probe = probe | {kind: probe[kind] | {"port": number}}
            elif port:
                draft.note(
                    SettingOutcome.UNSUPPORTED, key, f"is not copied, because the container has no port {port[:63]}"
                )
                probe = {}
        if probe or key != "startupProbe":
            yield key, probe


def _check_pod(draft: Draft, container: Document) -> None:
    found = draft.installation
    if at(container, "securityContext.privileged"):
        draft.note(
            SettingOutcome.REFUSED, "the provider's container", "is privileged, and could read the token of dnsapi"
        )
    for key in (key for key in OF_POD if found.pod.get(key) not in (None, False, [], {}, "ClusterFirst")):
        draft.note(
            SettingOutcome.UNSUPPORTED, f"the pod's {key}", "not copied. Check that the provider works without it"
        )
    for key in found.annotations.keys() & _IDENTITIES:
        words = "not copied: the provider's container gets no token of the cluster, so give it a key"
        draft.note(SettingOutcome.UNSUPPORTED, key, words)


def _short_names(draft: Draft, printed: list[str]) -> None:
    """Name the hosts that mean a Service of the pod's own namespace."""
    if (own := draft.installation.namespace) != draft.release_namespace:
        for host in dict.fromkeys(host for value in printed for host in _SHORT_NAME.findall(value)):
            words = f"is now looked up in {draft.release_namespace}. For a Service, write {host}.{own or 'NAMESPACE'}"
            draft.note(SettingOutcome.UNSUPPORTED, f"the host {host}", f"{words} in the values")
