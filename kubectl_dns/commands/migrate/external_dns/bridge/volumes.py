"""The volumes that the provider's container mounts. Pure."""

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.bridge.copies import Copies
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.reading.shapes import mapping, objects, text

_RESERVED = {"tmp", "webhook-tmp", "api-token"}
"""The names of the chart's own volumes."""
_TEMPORARY = "/tmp"  # noqa: S108 — a path in the container, where the chart mounts a volume itself
_KINDS = {"secret": "Secret", "configMap": "ConfigMap"}
_WITHOUT = "Remove it from a copy of the manifest, and translate that"


def mounted(draft: Draft, container: Document, copies: Copies) -> tuple[list[Document], list[Document]]:
    """Return the mounts and their volumes."""
    known = {text(volume, "name"): volume for volume in objects(draft.installation.pod, "volumes")}
    mounts = []
    volumes = {}
    for mount in objects(container, "volumeMounts"):
        name = text(mount, "name")
        if text(mount, "mountPath").rstrip("/") == _TEMPORARY and "emptyDir" in known.get(name, ()):
            continue
        if (source := _source(draft, name, known.get(name), copies)) is not None:
            own = f"provider-{name}" if name in _RESERVED else name
            mounts.append(mount | {"name": own})
            volumes[own] = {"name": own, **source}
    return mounts, [*volumes.values()]


def _source(draft: Draft, name: str, volume: Document | None, copies: Copies) -> Document | None:
    subject = f"volume {name}"
    kind = next((key for key in volume or () if key != "name"), "emptyDir")
    source = mapping(volume, kind)
    parts = objects(source, "sources")
    if volume is None:
        draft.note(SettingOutcome.REFUSED, subject, "is mounted, but not known here. Translate the running Deployment")
    elif any("serviceAccountToken" in part for part in parts):
        draft.note(
            SettingOutcome.REFUSED, subject, f"the provider's container gets no token of the cluster. {_WITHOUT}"
        )
    elif kind in _KINDS:
        return {kind: copies.renamed(_KINDS[kind], source, "secretName" if kind == "secret" else "name")}
    elif kind == "projected":
        return {kind: source | {"sources": [_part(part, copies) for part in parts]}}
    elif kind in {"emptyDir", "downwardAPI"}:
        return {kind: source}
    elif kind in {"csi", "persistentVolumeClaim"}:
        draft.note(
            SettingOutcome.REMARK, subject, f"what it refers to must exist in the namespace {draft.release_namespace}"
        )
        return {kind: source}
    else:
        draft.note(SettingOutcome.REFUSED, subject, f"a volume of the kind {kind[:63]} is not copied. {_WITHOUT}")
    return None


def _part(part: Document, copies: Copies) -> Document:
    return part | {key: copies.renamed(kind, mapping(part, key)) for key, kind in _KINDS.items() if key in part}
