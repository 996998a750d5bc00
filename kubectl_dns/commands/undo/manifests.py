"""Builds a RecordSet with earlier content: from the object that exists, or from the history alone."""

import json
from collections.abc import Container, Iterable, Mapping
from itertools import count
from typing import Any

from kubectl_dns.objects import claims
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.contents import NO_CONTENT, content_of
from kubectl_dns.shared.edits.writers import LAST_APPLIED, server_side_managers
from kubectl_dns.shared.exports.manifests import written_metadata
from kubectl_dns.shared.history.writes import Write, key_of
from kubectl_dns.shared.plans import differences
from kubectl_dns.terminal.commands import spell_kubectl
from libdnsapi.api._domains import relative_name
from libdnsapi.api.names import API_VERSION, DELETION_POLICY_ANNOTATION, GROUP

RESOURCE = f"recordsets.{GROUP}"
ADOPTION = {"enabled": True, "whenMissing": "Create"}
_STEM_LENGTH = 230


def looks_like(type_: str, one: Document | None, other: Document | None) -> bool:
    """Return True if two contents differ at most as a provider's spelling differs from a person's."""
    if one == other or one is None or other is None:
        return one == other
    values = differences.values(*(_plain(each) | {"type": type_} for each in (one, other)))
    is_same = one.get("ttl") == other.get("ttl") and _plain(one)["options"] == _plain(other)["options"]
    return is_same and not (values.added or values.removed)


def _plain(content: Document) -> Document:
    options = {name: value for name, value in (content.get("options") or {}).items() if value is not False}
    if isinstance(alias := options.get("alias"), dict):
        options["alias"] = {name: str(value).lower().rstrip(".") for name, value in alias.items() if value}
    return content | {"options": options}


def edited(claim: Document, content: Document) -> Document:
    """Return an existing RecordSet with other content. Its labels, annotations and adoption stay."""
    spec = {name: claim["spec"][name] for name in NO_CONTENT if name in claim["spec"]} | content
    return {"apiVersion": API_VERSION, "kind": "RecordSet", "metadata": written_metadata(claim), "spec": spec}


def rebuilt(zone: ZoneKey, write: Write, owner: Document, content: Document) -> Document:
    """Return a RecordSet that no longer exists. `owner` is its reference in the history."""
    name, type_, identifier = write.key
    domain, metadata = write.page["domainName"], as_reference(key_of(owner))
    if policy := owner.get("deletionPolicy"):
        metadata["annotations"] = {DELETION_POLICY_ANNOTATION: policy}
    spec = {
        "zoneRef": as_reference(zone),
        "provider": write.page["provider"],
        "type": type_,
        "name": relative_name(name, domain),
        **({"setIdentifier": identifier} if identifier else {}),
    }
    return {"apiVersion": API_VERSION, "kind": "RecordSet", "metadata": metadata, "spec": spec | content}


def following(content: Document, child: Document | None, namespace: str, parent: ZoneKey) -> Document:
    """Return an NS or DS with `fromZone`, if a child Zone had its values and the namespace may name it.

    Fixed name servers would outlive the child, and somebody else could then serve its domain.
    """
    if child is None or namespace not in {child["namespace"], parent[0]}:
        return content
    return content | {"rdata" if "rdata" in content else "ns": {"fromZone": as_reference(key_of(child))}}


def free_name(manifest: Document, taken: Container[ZoneKey]) -> str:
    """Return an object name for a manifest whose own is taken."""
    namespace, name = claims.key_of(manifest)
    stem = f"{name[:_STEM_LENGTH].rstrip('.-')}-{manifest['spec']['type'].lower()}"
    names = (f"{stem}-{number}" if number > 1 else stem for number in count(1))
    return next(one for one in names if (namespace, one) not in taken)


def for_apply(claim: Document, manifest: Document) -> Document | None:
    """Return the manifest with `null` for each field that `kubectl apply` would leave, or None if that cannot work.

    Apply removes only what the last apply has set, so a field from `kubectl edit` or `patch` would stay. Server-side
    apply refuses `null`, and kubectl ignores one that it has applied last time.
    """
    try:
        applied = json.loads((claim["metadata"].get("annotations") or {})[LAST_APPLIED])["spec"]
    except (KeyError, TypeError, ValueError):
        applied = {}
    spec = _with_nulls(manifest["spec"], claim["spec"], applied)
    if spec != manifest["spec"] and (server_side_managers(claim) or _share_a_null(spec, applied)):
        return None
    return manifest | {"spec": spec}


def patch_command(claim: Document, content: Document) -> str:
    """Return the command that gives an existing RecordSet exactly this content."""
    namespace, name = claims.key_of(claim)
    patch = json.dumps({"spec": _with_nulls(content, content_of(claim), {})}, separators=(",", ":"))
    flags = ["--namespace", namespace, "--field-manager=dnsapi", "--type=merge", "--patch", patch]
    return spell_kubectl("patch", RESOURCE, name, *flags)


def delete_command(namespace: str, names: Iterable[str], *, waits: bool) -> str:
    """Return the command that deletes RecordSets."""
    flags = ["--namespace", namespace, *(() if waits else ["--wait=false"])]
    return spell_kubectl("delete", RESOURCE, *names, *flags)


def _with_nulls(wanted: Mapping[str, Any], live: Mapping[str, Any], applied: object) -> Document:
    before, found = applied if isinstance(applied, dict) else {}, dict(wanted)
    for name, value in live.items():
        if name not in wanted and before.get(name) is None:
            found[name] = None
        elif isinstance(value, dict) and isinstance(wanted.get(name), dict):
            found[name] = _with_nulls(wanted[name], value, before.get(name))
    return found


def _share_a_null(one: object, other: object) -> bool:
    if isinstance(one, dict) and isinstance(other, dict):
        return any(_share_a_null(value, other[name]) for name, value in one.items() if name in other)
    return one is None and other is None
