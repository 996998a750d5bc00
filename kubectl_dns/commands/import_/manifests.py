"""Turns record sets of a file into valid RecordSets, and gives a reason for each one that is left out."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from kubectl_dns.commands.import_.fitting import fitted
from kubectl_dns.commands.import_.recordsets import provider_of
from kubectl_dns.commands.import_.rules import ImportRules, Spec
from kubectl_dns.readers.found import Found
from kubectl_dns.readers.object_names import object_names, with_suffix
from kubectl_dns.readers.target import ImportTarget
from kubectl_dns.terminal.errors import CommandError
from kubectl_dns.terminal.output import count
from libdnsapi.api._active_passive import is_active_record
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.references import is_object_name
from libdnsapi.api.names import API_VERSION
from libdnsapi.dns._rdata import TYPES, body_field
from libdnsapi.dns.names import APEX, is_subdomain
from libdnsapi.dns.policy import is_reserved

OWNERSHIP = "heritage=external-dns"
MANAGED = "the provider manages it"
"""Why the SOA and the zone's own NS are left out. Nothing is lost by that."""
ACTIVE_RECORD = "dnsapi names the active cluster in it"
_RESERVED = "only the Zone's own namespace may have this type at a label that begins with _"
_NO_NAMESPACE = "manifests without a namespace still have none: give it to kubectl apply --namespace"
_BESIDE_ZONE = "manifests without a namespace in metadata and zoneRef got the Zone's namespace"
_OWN_FIELDS = frozenset({"zoneRef", "provider", "type", "name", "setIdentifier", "ttl", "options", "adoption"})


@dataclass(frozen=True, slots=True)
class ImportResult:
    """The manifests and the record sets that are left out. Together they are everything that was read."""

    manifests: list[dict[str, Any]] = field(default_factory=list)
    taken: list[Found] = field(default_factory=list)
    """The record sets that got manifests, in the form that the provider accepts."""
    left: list[Found] = field(default_factory=list)
    adopting: list[dict[str, Any]] = field(default_factory=list)
    """The manifests that will take a record over."""
    notes: set[str] = field(default_factory=set)


def make(found: Sequence[Found], target: ImportTarget) -> ImportResult:
    """Return a manifest for each record set that the provider accepts. Raises if the file is for another domain."""
    _check_domain(found, target.domain)
    apexes = {target.domain, *(one.name for one in found if one.type == "SOA")}
    rules, result = ImportRules(target), ImportResult()
    kept: dict[tuple[str, str, str], tuple[Found, Spec]] = {}
    for one in fitted([replace(one, left=_reason(one, target, apexes)) for one in found], target):
        twin, _ = kept.get(one.key, (None, None))
        if (
            twin
            and twin.changes
            and replace(one, addresses=twin.addresses, manifest=twin.manifest, owner=twin.owner) == twin
        ):
            result.taken.append(replace(one, changes=(), losses=()))  # the aliases for A and AAAA have become one CNAME
            continue
        try:
            kept[one.key] = _admitted(one, target, rules)
        except ValueError as reason:
            result.left.append(replace(one, left=str(reason)))
    for key in _lone_standbys([one for one, _ in kept.values()], result.left):
        result.left.append(
            replace(kept.pop(key)[0], left="its Primary is left out, and alone it would get all traffic")
        )
    names = object_names((_namespace(one, target), one) for one, _ in kept.values())
    for name, (one, spec) in zip(names, kept.values(), strict=True):
        metadata = {"namespace": _namespace(one, target), "name": name, **_own_metadata(one)}
        metadata["name"] = with_suffix(metadata["name"], "" if one.is_stored else target.name_suffix)
        if not metadata["namespace"]:
            del metadata["namespace"]
            result.notes.add(_NO_NAMESPACE)
        elif one.manifest and not (_own_metadata(one).get("namespace") or target.namespace_of(spec["name"])):
            result.notes.add(_BESIDE_ZONE)
        result.manifests.append({"apiVersion": API_VERSION, "kind": "RecordSet", "metadata": metadata, "spec": spec})
        result.taken.append(one)
        result.adopting.extend(result.manifests[-1:] if "adoption" in spec and not one.is_stored else ())
    return result


def _lone_standbys(kept: Sequence[Found], left: Sequence[Found]) -> list[tuple[str, str, str]]:
    """Return the keys of failover Secondaries whose Primary is left out. An unreadable member may be the Primary."""
    members = {one.key for one in left if one.set_identifier} - set(_with_role(left, "Secondary"))
    lacking = {key[:2] for key in members} - {key[:2] for key in _with_role(kept, "Primary")}
    return [key for key in _with_role(kept, "Secondary") if key[:2] in lacking]


def _with_role(found: Sequence[Found], role: str) -> list[tuple[str, str, str]]:
    return [one.key for one in found if (one.routing or one.options or {}).get("failover") == role]


def _check_domain(found: Sequence[Found], domain: str) -> None:
    """Raise if the SOA or all names are outside of the domain. Single names are only left out, as by BIND."""
    outside = [one for one in found if not is_subdomain(one.name, domain)]
    if outside and (len(outside) == len(found) or any(one.type == "SOA" for one in outside)):
        names = sorted({one.name for one in outside}, key=lambda name: (len(name), name))
        shown = ", ".join(names[:5]) + (", ..." if names[5:] else "")
        raise CommandError(f"{count(len(names), 'name')} outside of {domain}: {shown}", "Is --domain right?")


def _reason(one: Found, target: ImportTarget, apexes: set[str]) -> str:
    """Return why a record set is left out, whatever the provider."""
    if not is_subdomain(one.name, target.domain):
        return f"it is outside of {target.domain}"
    if one.name in apexes and one.type in {"NS", "SOA"}:
        return MANAGED
    if one.name == f"{APEX}.{target.domain}":
        return 'its name has the label "@", which does not mean the apex here'
    return ACTIVE_RECORD if is_active_record(one.name, one.type, target.domain) else one.left


def _admitted(one: Found, target: ImportTarget, rules: ImportRules) -> tuple[Found, Spec]:
    """Return the spec of a record set. Raises ValueError with the reason why it is left out."""
    if one.left or one.type not in TYPES:
        raise ValueError(one.left or f"{one.type} records are not supported")
    if one.type == "TXT" and OWNERSHIP in str(one.body):
        message = "it is an ownership record of ExternalDNS"
        raise ValueError(message)
    own = _own_metadata(one)
    for name in ("namespace", "name"):
        if name in own and not (isinstance(own[name], str) and is_object_name(own[name])):
            raise ValueError(f"metadata.{name}: must be a text of lower-case letters, digits, dots and hyphens")
    if not all(map(is_object_name, one.owner or ())):
        message = "owner: its namespace and name must be texts of lower-case letters, digits, dots and hyphens"
        raise ValueError(message)
    wanted = own.get("namespace") or _wanted(one, target)
    if wanted not in ("", target.zone[0]) and _is_reserved(one, target):
        if "namespace" in own:
            raise ValueError(_RESERVED)
        one = one.changed(f"it goes to the namespace {target.zone[0]}: {_RESERVED}")
    return one, rules.admit(_spec(one, target), _namespace(one, target) or target.zone[0])


def _spec(one: Found, target: ImportTarget) -> Spec:
    own: Mapping[str, Any] = one.manifest["spec"] if one.manifest else {}
    if one.is_stored:
        edited = {**own, "ttl": one.ttl, body_field(one.type): one.body, "options": one.options}
        return {name: value for name, value in edited.items() if value is not None}
    stays = provider_of(own) == target.provider
    reference = {"namespace": target.zone[0], "name": target.zone[1]}
    is_local = _namespace(one, target) == target.zone[0] and own.get("zoneRef") == {"name": target.zone[1]}
    fields = {
        "zoneRef": own["zoneRef"] if is_local else reference,  # it is immutable, also in how it is written
        "provider": {"name": target.provider[0], "version": target.provider[1]},
        "type": one.type,
        "name": target.relative(one.name),
        "setIdentifier": one.set_identifier or None,
        "ttl": one.ttl,
        body_field(one.type): one.body,
        "options": {**(one.options or {}), **one.routing} if one.routing else one.options,
        "adoption": ((stays and own.get("adoption")) or {"enabled": True}) if target.adopt else None,
    }
    # Admission names the fields that do not belong here.
    others = {name: own[name] for name in own if name not in {*_OWN_FIELDS, body_field(own["type"])}}
    return {name: value for name, value in (others | fields).items() if value is not None}


def _own_metadata(one: Found) -> dict[str, Any]:
    """Return the metadata that the manifest's author wrote."""
    given = one.manifest["metadata"] if one.manifest else {}
    return {name: given[name] for name in ("namespace", "name", "labels", "annotations") if given.get(name)}


def _is_reserved(one: Found, target: ImportTarget) -> bool:
    return is_reserved(target.relative(one.name), RecordType(one.type))


def _wanted(one: Found, target: ImportTarget) -> str:
    """Return "" for a manifest that can be applied in any namespace, unless an option chooses one."""
    is_portable = one.manifest and (one.manifest["spec"].get("zoneRef") or {}).get("namespace")
    default = "" if is_portable else target.zone[0]
    return one.namespace or target.namespace_of(target.relative(one.name), one.owner[0] if one.owner else default)


def _namespace(one: Found, target: ImportTarget) -> str:
    wanted = _wanted(one, target)
    allowed = target.zone[0] if wanted and _is_reserved(one, target) else wanted
    return str(_own_metadata(one).get("namespace") or allowed)
