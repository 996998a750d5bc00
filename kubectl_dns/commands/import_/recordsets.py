"""Manifests of this API: RecordSets, and the Zone that says their domain and provider."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from kubectl_dns.commands.import_.shapes import Part, check_parts, naming
from kubectl_dns.objects import zone_facts
from kubectl_dns.objects.names import canonical
from kubectl_dns.readers.found import (
    FieldError,
    ImportedRecordSet,
    Provider,
    Read,
    ReadOptions,
    own_identifier,
    seconds,
)
from kubectl_dns.terminal.errors import CommandError
from kubectl_dns.terminal.output import count
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import GROUP
from libdnsapi.dns.rdata import body_field

Document = Mapping[str, Any]
KINDS = {"Zone", "RecordSet"}
_HEAD = (Part("metadata", dict, is_required=True), Part("spec", dict, is_required=True))
_ZONE_PARTS = (Part("spec.domainName", str), Part("spec.adoption", dict), Part("status", dict))
_RECORD_PARTS = (
    Part("spec.name", str, is_required=True),
    Part("spec.type", str, is_required=True),
    Part("spec.options", dict),
)


def among(documents: Sequence[Document]) -> bool:
    """Whether a file has manifests of this API."""
    return any(_ours(documents))


def read(documents: Sequence[Document], options: ReadOptions) -> Read:
    """Read the RecordSets of one Zone. If the file has none, read its DNSEndpoints."""
    ours = list(_ours(documents))
    claims = [manifest for manifest in ours if manifest["kind"] == "RecordSet"]
    zones = [manifest for manifest in ours if manifest["kind"] == "Zone"]
    _check_heads(claims, zones)
    keys = [_zone_key(claim, options) for claim in claims]
    key = _chosen(keys, options)
    zone = _zone(zones, key)
    domain = _read_domain(zone, zones.index(zone) + 1, options) if zone else options.domain
    if not domain:
        raise CommandError("the file does not have the Zone of its records: give the domain with --domain")

    from kubectl_dns.commands.import_ import dnsendpoint  # noqa: PLC0415 — slow imports that only manifests need

    taken = []
    found = []
    for number, (claim, own) in enumerate(zip(claims, keys, strict=True), 1):
        if own == key:
            taken.append(claim)
            with naming(claim, number):
                found.append(_found(claim, domain))
    if claims:
        notes = list(_notes(key, options, len(claims) - len(taken)))
        unread = list(dnsendpoint.other_records(documents, claims))
        made = Read("RecordSets", found, domain, notes=notes, unread=unread, from_record_sets=True)
    else:
        made = dnsendpoint.read(documents, replace(options, domain=domain))

    zone_spec = zone.get("spec") or {}
    made = _add_provider(made, [zone_spec, *(claim["spec"] for claim in taken)])
    zone_id = str((zone_spec.get("adoption") or {}).get("hostedZoneId", ""))
    is_private = (zone.get("status") or {}).get("visibility") == zone_facts.PRIVATE
    return replace(made, zone_id=zone_id, private=is_private)


def _check_heads(claims: Sequence[Document], zones: Sequence[Document]) -> None:
    """Check the parts that say which manifests are read. The rest may be broken in those of other Zones."""
    for number, claim in enumerate(claims, 1):
        with naming(claim, number):
            check_parts(claim, *_HEAD, Part("spec.zoneRef", dict))
    for number, zone in enumerate(zones, 1):
        with naming(zone, number):
            check_parts(zone, Part("metadata", dict, is_required=True))


def _read_domain(zone: Document, number: int, options: ReadOptions) -> str:
    """Check the Zone whose records are read. Return the domain of --domain, or else its own."""
    with naming(zone, number):
        check_parts(zone, *_HEAD, *_ZONE_PARTS)
        if options.domain:
            return options.domain
        if not zone["spec"].get("domainName"):
            raise FieldError("no `spec.domainName`: give the domain with --domain")
        try:
            return canonical(zone["spec"]["domainName"])
        except ValueError as error:
            raise FieldError("a `spec.domainName` that is not a domain name") from error


def _add_provider(made: Read, specs: Sequence[Document]) -> Read:
    """Add the first provider that these specs name, and a note if some name another."""
    named = list(filter(None, map(provider_of, specs)))
    provider = named[0] if named else None
    notes = list(made.notes)
    if strays := sum(other != provider for other in named):
        notes.append(f"{count(strays, 'RecordSet')} named another provider than the rest")
    return replace(made, provider=provider, notes=notes)


def provider_of(spec: Document) -> Provider | None:
    """Return the provider that a spec names."""
    reference = spec.get("provider")
    if isinstance(reference, Mapping) and all(isinstance(reference.get(field), str) for field in ("name", "version")):
        return Provider(reference["name"], reference["version"])
    return None


def _ours(documents: Sequence[Document]) -> Iterator[Document]:
    for document in documents:
        if str(document.get("kind")) in {"List", "RecordSetList"}:
            items = document.get("items")
            yield from _ours([item for item in items if isinstance(item, dict)] if isinstance(items, list) else ())
        elif str(document.get("kind")) in KINDS and str(document.get("apiVersion", "")).startswith(f"{GROUP}/"):
            yield document


def _namespace(claim: Document, options: ReadOptions) -> str:
    return str(claim["metadata"].get("namespace") or (options.zone.namespace if options.zone else ""))


def _zone_key(claim: Document, options: ReadOptions) -> ObjectKey:
    reference = claim["spec"].get("zoneRef") or {}
    namespace = reference.get("namespace") or _namespace(claim, options)
    return ObjectKey(str(namespace), str(reference.get("name", "")))


def _chosen(keys: Sequence[ObjectKey], options: ReadOptions) -> ObjectKey | None:
    """Return the Zone whose RecordSets are read: that of --zone, or the only one."""
    distinct = sorted(set(keys))
    if not distinct or options.zone in distinct:
        return options.zone
    if len(distinct) > 1:
        listed = ", ".join(map(str, distinct[:10]))
        raise CommandError(f"the RecordSets belong to {len(distinct)} Zones: choose one with --zone", listed)
    return distinct[0]


def _zone(zones: Sequence[Document], key: ObjectKey | None) -> Document:
    """Return the Zone with this key, or with its name, or the only one. Empty if there is none."""
    named = [zone for zone in zones if key is not None and zone["metadata"].get("name") == key.name]
    exact = [zone for zone in named if key is not None and zone["metadata"].get("namespace") == key.namespace]
    return next((found[0] for found in (exact, named, zones) if len(found) == 1), {})


def _notes(key: ObjectKey | None, options: ReadOptions, others: int) -> Iterator[str]:
    if key is not None and options.zone not in (None, key):
        yield f"the RecordSets referred to the Zone {key}; they now refer to the Zone in --zone"
    if others:
        yield f"skipped {count(others, 'RecordSet')} of other Zones"


def _found(claim: Document, domain: str) -> ImportedRecordSet:
    spec = claim["spec"]
    check_parts(claim, *_RECORD_PARTS)
    name = domain if spec["name"] == "@" else f"{spec['name']}.{domain}"
    body = spec.get(body_field(spec["type"]))
    options = spec.get("options")
    ttl = seconds(spec.get("ttl"))
    return ImportedRecordSet(
        name, spec["type"], ttl, body, options, manifest=claim, set_identifier=own_identifier(spec)
    )
