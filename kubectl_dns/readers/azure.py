"""Azure's record sets: as `az network dns record-set list` and its private twin print them, and in Terraform."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from kubectl_dns.objects.names import canonical
from kubectl_dns.readers.clouds import CloudFormats, Entry, ZoneFacts
from kubectl_dns.readers.found import (
    ONE_ZONE,
    FieldError,
    ImportedRecordSet,
    Read,
    ReadOptions,
    convert_entries,
    flag,
    listed,
)
from kubectl_dns.readers.structured import single, written
from kubectl_dns.readers.unknown_fields import KnownFields
from kubectl_dns.readers.values import record_set
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.providers.azure.resources import AZURE_GROUP, DnsResource, dns_resource
from libdnsapi.dns.quoting import zone_string

_TEMPLATES = {
    "A": "{ipv4address}",
    "AAAA": "{ipv6address}",
    "CAA": "{flags} {tag} {value:string}",
    "CNAME": "{cname:name}",
    "MX": "{preference} {exchange:name}",
    "NS": "{nsdname:name}",
    "PTR": "{ptrdname:name}",
    "SRV": "{priority} {weight} {port} {target:name}",
    "TXT": "{value:string}",
}
"""The fields in lower case, because the two APIs and the versions of az differ in that."""
_TYPE = re.compile(r"microsoft\.network/(private)?dnszones/(\w+)", re.IGNORECASE)
_LISTED_FIELDS = KnownFields(
    "id name type etag fqdn ttl properties metadata provisioningstate resourcegroup systemdata targetresource.id "
    f"cnamerecord {' '.join(f'{type_.lower()}records' for type_ in _TEMPLATES)}"
)
_STATE_FIELDS = KnownFields(
    "id name fqdn ttl record records target_resource_id zone_name private_dns_zone_id resource_group_name tags timeouts"
)


def _is_listed(entry: Entry) -> bool:
    return _TYPE.fullmatch(str(entry.get("type"))) is not None


def _listing(entries: Sequence[Entry], options: ReadOptions) -> Read:
    zones = set(convert_entries(entries, _zone_of))
    if len(zones) > 1:
        raise CommandError(f"the list has records of {len(zones)} zones", ONE_ZONE)
    zone = zones.pop() if zones else ZoneFacts("", options.domain)
    found = list(
        convert_entries(entries, lambda entry: _LISTED_FIELDS.checked(_listed(entry, zone.domain), _fields(entry)))
    )
    return Read("Azure", found, zone.domain, private=zone.private, origin=AZURE_GROUP)


def _fields(members: Mapping[str, Any]) -> dict[str, Any]:
    """Return an Azure object's fields with lower-case keys. The API nests most in `properties`, and az does not."""
    return {name.lower(): value for name, value in {**members, **(members.get("properties") or {})}.items()}


def _zone_of(entry: Entry) -> ZoneFacts:
    """Return the zone by the resource id, or by the full name if `--query` has left the id out."""
    if resource := dns_resource(str(entry.get("id"))):
        return _facts(resource)
    name = single(entry["name"]).lower()
    full = canonical(_fields(entry)["fqdn"])
    return ZoneFacts("", full.removeprefix(f"{name}."), "privatednszones" in entry["type"].lower())


def _facts(resource: DnsResource) -> ZoneFacts:
    return ZoneFacts(resource.scope.resource_id(resource.domain).lower(), resource.domain, resource.scope.private)


def _listed(entry: Entry, domain: str) -> ImportedRecordSet:
    fields = _fields(entry)
    type_ = entry["type"].rpartition("/")[2].upper()
    name = _full(fields["name"], domain)
    if target := (fields.get("targetresource") or {}).get("id"):
        return alias(name, type_, target)
    if (fields.get("trafficmanagementprofile") or {}).get("id"):
        return record_set(name, type_, (), ttl=None, left="it is linked to a Traffic Manager profile")
    records = fields.get("cnamerecord" if type_ == "CNAME" else f"{type_.lower()}records") or []
    if type_ not in _TEMPLATES:
        return record_set(name, type_, (), ttl=None, left=f"{type_} records of Azure are not supported")
    values = [_value(type_, _fields(record)) for record in _objects(records)]
    is_automatic = flag(fields.get("isautoregistered"), "isAutoRegistered")
    left = "a virtual machine registers it" if is_automatic else ""
    return record_set(name, type_, values, ttl=fields.get("ttl"), left=left)


def _objects(records: object) -> list[Mapping[str, Any]]:
    found: list[Any] = records if isinstance(records, list) else [records]
    if not all(isinstance(record, Mapping) for record in found):
        raise FieldError("records that are not objects with fields")
    return found


def _value(type_: str, fields: Mapping[str, Any]) -> str:
    if type_ == "TXT" and isinstance(fields["value"], list):
        return " ".join(map(zone_string, listed(fields["value"], "value")))
    return written(_TEMPLATES[type_], fields)


def _full(name: object, domain: str) -> str:
    return domain if single(name).strip() == "@" else f"{single(name).strip()}.{domain}"


def alias(name: str, type_: str, target: object) -> ImportedRecordSet:
    """Return a record set that is an alias to a resource of Azure."""
    empty = record_set(name, type_, (), ttl=None)
    return replace(empty, left="", options={"alias": {"resourceID": single(target)}}, only_at=AZURE_GROUP)


def _zone(resource: Entry) -> ZoneFacts:
    values = resource["values"]
    if found := dns_resource(str(values.get("id"))):
        return _facts(found)
    domain = canonical(values.get("zone_name") or values["name"])
    private = "_private_" in resource["type"]
    kind = "privatednszones" if private else "dnszones"
    return ZoneFacts(f"{values.get('resource_group_name', '')}/{kind}/{domain}".lower(), domain, private)


def _record(resource: Entry, domain: str) -> ImportedRecordSet:
    values = resource["values"]
    type_ = resource["type"].split("_")[-2].upper()
    name = _full(values["name"], domain)
    if target := values.get("target_resource_id"):
        return alias(name, type_, target)
    if type_ == "CNAME":
        texts = [single(values["record"])] if values.get("record") else []
    elif values.get("record"):
        texts = [_value(type_, record) for record in _objects(values["record"])]
    else:
        texts = listed(values.get("records"), "records")
    return record_set(name, type_, texts, ttl=values.get("ttl"))


FORMATS = CloudFormats(
    is_listed=_is_listed,
    wrapper="value",
    listing=_listing,
    records=frozenset(
        f"azurerm_{api}_{type_.lower()}_record"
        for api in ("dns", "private_dns")
        for type_ in _TEMPLATES
        if api == "dns" or type_ not in {"CAA", "NS"}
    ),
    zones=frozenset({"azurerm_dns_zone", "azurerm_private_dns_zone"}),
    zone=_zone,
    record=lambda resource, domain: _STATE_FIELDS.checked(_record(resource, domain), resource["values"]),
)
