"""Reads the ids in ExternalDNS's file azure.json, if the object that the pod mounts it from is known.

Of the client secret, only its presence is used.
"""

import posixpath
from collections.abc import Iterator, Mapping

from kubectl_dns.commands.migrate.external_dns import flags
from kubectl_dns.commands.migrate.external_dns.installation import Installation
from kubectl_dns.commands.migrate.external_dns.notes import Note, SettingOutcome
from kubectl_dns.commands.migrate.external_dns.reading.object_finder import ObjectFinder
from kubectl_dns.commands.migrate.external_dns.reading.parsing import parsed
from kubectl_dns.commands.migrate.external_dns.reading.shapes import objects, text
from kubectl_dns.commands.migrate.external_dns.request import Request
from kubectl_dns.commands.migrate.external_dns.table.azure import IN_FILE
from kubectl_dns.readers.expansion import Expansion
from kubectl_dns.terminal.errors import CommandError

FOLDER = "/etc/kubernetes"
NAME = "azure.json"
_VOLUMES = {"Secret": ("secret", "secretName"), "ConfigMap": ("configMap", "name")}
_PLACE = ("cloud", "subscriptionId", "resourceGroup", "activeDirectoryAuthorityHost")
_ENDPOINTS = ("resourceManagerAudience", "resourceManagerEndpoint")


def read(found: Installation, finder: ObjectFinder, request: Request) -> None:
    """Give an installation at Azure the flags that stand for its file, or a note on why the file is not read."""
    given = {name: flag.values[-1] for name, flag in flags.read(found, request.flags)[0].items() if flag.values}
    if not given.get("provider", "").startswith("azure"):
        return
    path = posixpath.normpath(given.get("azure-config-file", f"{FOLDER}/{NAME}"))
    if (place := next(_places(found, path), None)) is None:
        return
    kind, name, key = place
    content = (finder.data(kind, name, found.namespace) or {}).get(key)
    if content is None or content.startswith("ENC["):
        words = f"is in {kind} {name}, which cannot be read. Add its decrypted manifest with --filename"
        found.notes.append(Note(SettingOutcome.REMARK, NAME, words))
        return
    try:
        fields = _fields(content)
    except CommandError:  # its text may quote the file
        found.notes.append(
            Note(SettingOutcome.UNSUPPORTED, NAME, "is not valid JSON with plain values, so it is skipped")
        )
        return
    found.file_flags = {IN_FILE[key]: fields[key] for key in (*_PLACE, *_credentials(fields)) if fields[key]}
    words = "dnsapi knows only the endpoints of the three clouds"
    found.notes += [Note(SettingOutcome.UNSUPPORTED, f"{key} of {NAME}", words) for key in _ENDPOINTS if fields[key]]


def _places(found: Installation, path: str) -> Iterator[tuple[str, str, str]]:
    """Yield the kind, name and key of each Secret or ConfigMap that is mounted at a path."""
    for mount in objects(found.container, "volumeMounts"):
        root = posixpath.normpath(text(mount, "mountPath"))
        if not f"{path}/".startswith(f"{root}/"):
            continue
        inner = posixpath.normpath(f"./{text(mount, 'subPath')}/{path.removeprefix(root)}")
        for volume in (volume for volume in objects(found.pod, "volumes") if volume.get("name") == mount.get("name")):
            for kind, (member, field) in _VOLUMES.items():
                keys = {text(item, "path"): text(item, "key") for item in objects(volume, f"{member}.items")}
                if (name := text(volume, f"{member}.{field}")) and (inner in keys or not keys):
                    yield kind, name, keys.get(inner, inner)


def _fields(content: str) -> dict[str, str]:
    """Return the known members of the file. Go matches their names in any letter case. Raises CommandError."""
    lowered = {
        str(key).lower(): value for document in parsed(content, NAME, Expansion()) for key, value in document.items()
    }
    return {key: text(lowered, key.lower()) for key in (*IN_FILE, *_ENDPOINTS, "aadClientSecret")}


def _credentials(fields: Mapping[str, str]) -> tuple[str, ...]:
    """Return the members that count. ExternalDNS prefers a client secret, then workload identity."""
    has_secret = all(fields[key].lower() not in {"", "msi"} for key in ("aadClientId", "aadClientSecret"))
    if not has_secret and fields["useWorkloadIdentityExtension"] == "true":
        return "useWorkloadIdentityExtension", "tenantId", "aadClientId"
    if not has_secret and fields["useManagedIdentityExtension"] == "true":
        return "useManagedIdentityExtension", "userAssignedIdentityID"
    return "tenantId", "aadClientId"
