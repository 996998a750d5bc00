"""Turns record sets of a file into valid RecordSets, and gives a reason for each one that is left out."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from typing import Any

from kubectl_dns.errors import CommandError
from kubectl_dns.imports.found import Found
from kubectl_dns.imports.object_names import object_names
from kubectl_dns.output import count
from kubectl_dns.validation import checked, new_value_problem
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.names import GROUP, VERSION
from libdnsapi.dns._rdata import body_field
from libdnsapi.dns.names import APEX, fqdn_problem, is_subdomain, target_name_problem

OWNERSHIP = "heritage=external-dns"


class _LeftError(Exception):
    """A record set that this API cannot hold; the text says why."""


@dataclass(frozen=True, slots=True)
class ImportOwner:
    """A namespace and the names that it gets: patterns relative to the zone, such as `*.apps`."""

    namespace: str
    patterns: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class ImportTarget:
    """Where the records go."""

    domain: str
    zone: tuple[str, str]
    namespace: str
    owners: Sequence[ImportOwner]
    provider: tuple[str, str]
    adopt: bool = True


@dataclass(frozen=True, slots=True)
class ImportResult:
    """The manifests and the record sets that are left out. Together they are everything that was read."""

    manifests: list[dict[str, Any]]
    taken: list[Found]
    """What the manifests are of, in the same order."""
    left: list[Found]


def make(found: Sequence[Found], target: ImportTarget) -> ImportResult:
    """Return a manifest for each record set that this API can hold; raises where one lies outside of the domain."""
    outside = sorted({one.name for one in found if not is_subdomain(one.name, target.domain)})
    if outside:
        shown = ", ".join(outside[:5]) + (", ..." if len(outside) > 5 else "")  # noqa: PLR2004 — enough to see it
        raise CommandError(f"{count(len(outside), 'name')} outside of {target.domain}: {shown}", "Is --domain right?")
    kept: list[tuple[Found, dict[str, Any]]] = []
    left: list[Found] = []
    seen: set[tuple[str, str]] = set()
    for one in found:
        try:
            spec = _checked(one, target, seen)
        except _LeftError as reason:
            left.append(replace(one, left=str(reason)))
        else:
            seen.add((one.name, one.type))
            kept.append((one, spec))
    names = object_names(one for one, _ in kept)
    manifests = [
        _manifest(one.metadata or {"namespace": _namespace(spec["name"], target), "name": name}, spec)
        for name, (one, spec) in zip(names, kept, strict=True)
    ]
    return ImportResult(manifests, [one for one, _ in kept], left)


def _relative(name: str, domain: str) -> str:
    return APEX if name == domain else name.removesuffix(f".{domain}")


def _spec(one: Found, target: ImportTarget) -> dict[str, Any]:
    fields = {
        "zoneRef": {"namespace": target.zone[0], "name": target.zone[1]},
        "provider": {"name": target.provider[0], "version": target.provider[1]},
        "type": one.type,
        "name": _relative(one.name, target.domain),
        "ttl": one.ttl,
        body_field(one.type): one.body,
        "options": one.options,
        "adoption": {"enabled": True} if target.adopt else None,
    }
    return {name: value for name, value in fields.items() if value is not None}


def _checked(one: Found, target: ImportTarget, seen: set[tuple[str, str]]) -> dict[str, Any]:
    """Return the spec as the API server takes it; raises with the reason where it would not."""
    spec = _spec(one, target)
    if problem := _reason(one, spec["name"], seen):
        raise _LeftError(problem)
    if problem := fqdn_problem(spec["name"], target.domain):
        raise _LeftError(f"its name {problem}")
    try:
        written = checked(spec).to_json()
    except ValueError as error:
        raise _LeftError(str(error)) from error
    if problem := _content_reason(written):
        raise _LeftError(problem)
    return {field: written[field] for field in spec if field in written}


def _reason(one: Found, relative: str, seen: set[tuple[str, str]]) -> str | None:
    """Return why a record set is left out, judged by its name and type."""
    if relative == APEX and one.type in {"NS", "SOA"}:
        return "the provider manages it"
    if one.left:
        return one.left
    if one.type not in set(RecordType):
        return f"{one.type} records are not supported"
    return "the file has this name and type twice" if (one.name, one.type) in seen else None


def _content_reason(spec: Mapping[str, Any]) -> str | None:
    """Return why a record set with a valid spec is left out, judged by its content."""
    if any(OWNERSHIP in text for text in spec.get("txt", {}).get("values", ())):
        return "it is an ownership record of ExternalDNS"
    alias = spec.get("options", {}).get("alias")
    target = alias.get("dnsName") if isinstance(alias, dict) else None
    wrong = target_name_problem(str(target).rstrip("."), underscores=True) if target else None
    return f"the target of the alias {wrong}" if wrong else new_value_problem(spec)


def _manifest(metadata: Mapping[str, Any], spec: dict[str, Any]) -> dict[str, Any]:
    return {
        "apiVersion": f"{GROUP}/{VERSION}",
        "kind": "RecordSet",
        "metadata": metadata,
        "spec": spec,
    }


def _namespace(name: str, target: ImportTarget) -> str:
    """Return the first owner that has the name; `*.apps` is all below apps, and the wildcard itself."""
    for owner in target.owners:
        if any(fnmatchcase(name, pattern) for pattern in owner.patterns):
            return owner.namespace
    return target.namespace
