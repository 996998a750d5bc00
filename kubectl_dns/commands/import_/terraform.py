"""`terraform show -json`: the records of one zone in a state."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain
from typing import Any

from kubectl_dns.commands.import_ import routing, terraform_cloudflare
from kubectl_dns.commands.import_.route53 import SPELLING, octal
from kubectl_dns.commands.import_.terraform_zones import Resource, StateZone, choose_zone, zones_of
from kubectl_dns.readers.clouds import clouds, of_resource
from kubectl_dns.readers.found import FieldError, ImportedRecordSet, Read, ReadOptions, convert_entries, flag, listed
from kubectl_dns.readers.unknown_fields import KnownFields
from kubectl_dns.readers.values import aliased, merged, record_set
from kubectl_dns.terminal.errors import CommandError
from kubectl_dns.terminal.output import count
from libdnsapi.dns.rdata import is_text

_KEY = re.compile(r'\[(?:\d+|"(?:[^"\\]|\\.)*")\]')
_STEP = rf"[^\W\d][\w-]*(?:{_KEY.pattern})?"
_ADDRESS = re.compile(rf"{_STEP}(?:\.{_STEP})+")
"""Matches a valid Terraform address. Other text must not get into a `removed` block, where it would be code."""
_RECORD = re.compile(r"(?:dns|route53|domain|zone)\w*_(?:record|rrset)|_record(?:_?set)?$|_traffic_policy_instance$")
_REMOVED = "removed {{\n  from = {}\n  lifecycle {{\n    destroy = false\n  }}\n}}\n"
_UNSUPPORTED = (("geoproximity_routing_policy", routing.GEOPROXIMITY), ("cidr_routing_policy", routing.CIDR))
_ROUTING = {
    "weight": ("weighted_routing_policy", "weight"),
    "failover": ("failover_routing_policy", "type"),
    "latencyRegion": ("latency_routing_policy", "region"),
    **{part: ("geolocation_routing_policy", part) for part in routing.LOCATION},
}
"""The block and the argument of each option."""
_FIELDS = KnownFields(
    "id zone_id name fqdn type ttl records alias.name alias.zone_id alias.evaluate_target_health set_identifier "
    "health_check_id multivalue_answer_routing_policy allow_overwrite timeouts "
    + " ".join(map(".".join, _ROUTING.values()))
)
RECORDS = (
    "aws_route53_record",
    *sorted(terraform_cloudflare.RESOURCES),
    *(type_ for cloud in clouds() for type_ in sorted(cloud.formats.records)),
)


def read(document: Mapping[str, Any], options: ReadOptions) -> Read:
    """Read the records of one zone; its domain is that of the zone's resource or data source."""
    resources = list(_resources((document.get("values") or {}).get("root_module") or {}))
    managed = [resource for resource in resources if resource.get("mode") != "data"]
    zones = zones_of(resources, [resource for resource in managed if resource["type"] in RECORDS])
    if not zones:
        raise CommandError(f"the state has no resources of the types {', '.join(RECORDS)}")
    zone = choose_zone(zones, options)
    domain = options.domain or zone.domain
    others = [other for other in zones if other is not zone]

    found = list(convert_entries(zone.records, lambda resource: _found(resource, domain)))
    from_cloudflare = all(resource["type"] in terraform_cloudflare.RESOURCES for resource in zone.records)
    if from_cloudflare:
        found = list(merged(found))  # its resources have one record each
    cloud = of_resource(zone.records[0])
    return Read(
        "Terraform",
        found,
        domain,
        zone_id=zone.id,
        notes=list(_notes(zone, domain, others)),
        unread=list(_unread(managed, zone)),
        other_addresses=list(_list_addresses(others)),
        from_cloudflare=from_cloudflare,
        private=zone.private,
        origin=cloud.provider if cloud else "",
    )


def _list_addresses(zones: Iterable[StateZone]) -> Iterator[str]:
    for zone in zones:
        yield from (str(resource.get("address")) for resource in zone.records)


def _resources(module: Mapping[str, Any]) -> Iterator[Resource]:
    yield from (
        resource
        for resource in module.get("resources") or ()
        if resource.get("values") and not resource.get("deposed_key")
    )
    for child in module.get("child_modules") or ():
        yield from _resources(child)


def _notes(zone: StateZone, domain: str, others: Sequence[StateZone]) -> Iterator[str]:
    if not zone.may_be(domain):
        yield f"no name of zone {zone.id} ends with {domain}; check that --domain is right"
    if others:
        records = count(sum(len(other.records) for other in others), "resource")
        yield f"read zone {zone.id}; skipped {records} of {count(len(others), 'other zone')}"


def _unread(managed: Sequence[Resource], zone: StateZone) -> Iterator[str]:
    """Yield notes on skipped Terraform resources that create records, except those known to be in another zone."""
    types = (resource["type"] for resource in managed if zone.may_have(resource))
    unread = Counter(type_ for type_ in types if type_ not in RECORDS and _RECORD.search(type_))
    for type_, number in unread.items():
        yield f"skipped {count(number, 'resource')} of the type {type_}"


def _found(resource: Resource, domain: str) -> ImportedRecordSet:
    values = resource["values"]
    address = resource.get("address") or ""
    if address and not _ADDRESS.fullmatch(address):
        raise FieldError("an address that is not a Terraform resource address")
    if cloud := of_resource(resource):
        imported = cloud.formats.record(resource, domain)
    elif resource["type"] in terraform_cloudflare.RESOURCES:
        imported = terraform_cloudflare.record(values, domain)
    else:
        imported = _at_route53(values)
    return replace(imported, addresses=(address,) if address else ())


def _at_route53(values: Mapping[str, Any]) -> ImportedRecordSet:
    given = {option: (values.get(block) or [{}])[0].get(argument) for option, (block, argument) in _ROUTING.items()}
    given["multiValueAnswer"] = values.get("multivalue_answer_routing_policy")
    given["healthCheckID"] = values.get("health_check_id")
    unsupported = next((reason for block, reason in _UNSUPPORTED if values.get(block)), "")
    return routing.routed(_FIELDS.checked(_content(values), values), values.get("set_identifier"), given, unsupported)


def _content(values: Mapping[str, Any]) -> ImportedRecordSet:
    name = octal(values.get("fqdn") or values["name"])
    type_ = values["type"].upper()
    if targets := values.get("alias"):
        (target,) = targets
        evaluate = flag(target["evaluate_target_health"], "evaluate_target_health")
        return aliased(name, type_, octal(target["name"]), target["zone_id"], evaluate=evaluate)
    records = listed(values.get("records"), "records")
    texts = [f'"{text}"' for text in records] if is_text(type_) else records  # Terraform omits the outer quotes
    return record_set(name, type_, texts, ttl=values.get("ttl"), spelling=SPELLING)


def removed(
    taken: Iterable[ImportedRecordSet], left: Iterable[ImportedRecordSet], others: Iterable[str] = ()
) -> tuple[str, list[str]]:
    """Return the blocks that make Terraform forget resources without deleting them (Terraform 1.7 and newer).

    A block is for all instances of a resource. So a resource gets none if an instance is left out or is among `others`.
    The addresses of such resources are returned, too.
    """
    kept = set(map(_resource, chain(others, *(imported.addresses for imported in left))))
    addresses = dict.fromkeys(map(_resource, chain.from_iterable(imported.addresses for imported in taken)))
    blocks = (_REMOVED.format(address) for address in addresses if address not in kept)
    return "\n".join(blocks), [address for address in addresses if address in kept]


def _resource(address: str) -> str:
    """Return the address without the keys of instances, which a `removed` block may not have."""
    return _KEY.sub("", address)
