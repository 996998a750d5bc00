"""Manifests of this API: RecordSets, and the Zone that says their domain and provider."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from kubectl_dns.commands.import_ import dnsendpoint
from kubectl_dns.objects import zone_facts
from kubectl_dns.objects.names import canonical
from kubectl_dns.readers.found import (
    FieldError,
    Found,
    Provider,
    Read,
    ReadOptions,
    each,
    own_identifier,
    seconds,
)
from kubectl_dns.terminal.errors import CommandError
from kubectl_dns.terminal.output import count
from libdnsapi.api.names import GROUP
from libdnsapi.dns._rdata import body_field

Document = Mapping[str, Any]
Key = tuple[str, str]
KINDS = {"Zone", "RecordSet"}


def among(documents: Sequence[Document]) -> bool:
    """Whether a file has manifests of this API."""
    return any(_ours(documents))


def read(documents: Sequence[Document], options: ReadOptions) -> Read:
    """Read the RecordSets of one Zone. If the file has none, read its DNSEndpoints."""
    ours = list(_ours(documents))
    claims = [one for one in ours if one["kind"] == "RecordSet"]
    keys = list(each(claims, lambda one: _zone_key(one, options)))
    key = _chosen(keys, options)
    manifest = _zone([one for one in ours if one["kind"] == "Zone"], key)
    zone = dict(manifest["spec"]) if manifest else {}
    domain = options.domain or (canonical(zone["domainName"]) if zone else "")
    if not domain:
        raise CommandError("the file does not have the Zone of its records: give the domain with --domain")
    taken = [one for one, own in zip(claims, keys, strict=True) if own == key]
    if claims:
        found = list(each(taken, lambda one: _found(one, domain)))
        notes = list(_notes(key, options, len(claims) - len(taken)))
        unread = list(dnsendpoint.other_records(documents, claims))
        made = Read("RecordSets", found, domain, notes=notes, unread=unread, from_record_sets=True)
    else:
        made = dnsendpoint.read(documents, replace(options, domain=domain))
    provider = next(filter(None, map(provider_of, [zone, *(one["spec"] for one in taken)])), None)
    if strays := sum(provider_of(one["spec"]) not in (None, provider) for one in taken):
        made = replace(made, notes=[*made.notes, f"{count(strays, 'RecordSet')} named another provider than the rest"])
    zone_id = str((zone.get("adoption") or {}).get("hostedZoneId", ""))
    return replace(made, provider=provider, zone_id=zone_id, private=zone_facts.is_private(manifest))


def provider_of(spec: Document) -> Provider | None:
    """Return the provider that a spec names."""
    reference = spec.get("provider")
    if isinstance(reference, Mapping) and all(isinstance(reference.get(one), str) for one in ("name", "version")):
        return reference["name"], reference["version"]
    return None


def _ours(documents: Sequence[Document]) -> Iterator[Document]:
    for document in documents:
        if str(document.get("kind")) in {"List", "RecordSetList"}:
            items = document.get("items")
            yield from _ours([one for one in items if isinstance(one, dict)] if isinstance(items, list) else ())
        elif str(document.get("kind")) in KINDS and str(document.get("apiVersion", "")).startswith(f"{GROUP}/"):
            yield document


def _namespace(one: Document, options: ReadOptions) -> str:
    return str(one["metadata"].get("namespace") or (options.zone or ("",))[0])


def _zone_key(claim: Document, options: ReadOptions) -> Key:
    reference = claim["spec"].get("zoneRef") or {}
    return str(reference.get("namespace") or _namespace(claim, options)), str(reference.get("name", ""))


def _chosen(keys: Sequence[Key], options: ReadOptions) -> Key | None:
    """Return the Zone whose RecordSets are read: that of --zone, or the only one."""
    distinct = sorted(set(keys))
    if not distinct or options.zone in distinct:
        return options.zone
    if len(distinct) > 1:
        listed = ", ".join(map("/".join, distinct[:10]))
        raise CommandError(f"the RecordSets belong to {len(distinct)} Zones: choose one with --zone", listed)
    return distinct[0]


def _zone(zones: Sequence[Document], key: Key | None) -> Document:
    """Return the Zone with this key, or with its name, or the only one. Empty if there is none."""
    named = [one for one in zones if key is not None and one["metadata"].get("name") == key[1]]
    exact = [one for one in named if key is not None and one["metadata"].get("namespace") == key[0]]
    return next((found[0] for found in (exact, named, zones) if len(found) == 1), {})


def _notes(key: Key | None, options: ReadOptions, others: int) -> Iterator[str]:
    if key is not None and options.zone not in (None, key):
        yield f"the RecordSets referred to the Zone {'/'.join(key)}; they now refer to the Zone in --zone"
    if others:
        yield f"skipped {count(others, 'RecordSet')} of other Zones"


def _found(one: Document, domain: str) -> Found:
    spec = one["spec"]
    if not isinstance(spec["name"], str):
        raise FieldError("a `spec.name` that is not a text: write numbers and words such as `no` in quotes")
    if not isinstance(spec["type"], str) or not isinstance(spec.get("options") or {}, dict):
        raise FieldError("`spec.type` or `spec.options` in the wrong form")
    name = domain if spec["name"] == "@" else f"{spec['name']}.{domain}"
    body, options = spec.get(body_field(spec["type"])), spec.get("options")
    ttl = seconds(spec.get("ttl"))
    return Found(name, spec["type"], ttl, body, options, manifest=one, set_identifier=own_identifier(spec))
