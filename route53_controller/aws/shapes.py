"""Converts between botocore's dictionaries and the frozen values of `api`.

Reading raises KeyError with the name of a field that is missing or invalid. The client treats that as an unknown
result. Source: Amazon Route 53 API Reference, Data Types.
"""

import sys
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from libdnsapi.provider import RecordKey, RecordSet
from route53_controller.aws import wire
from route53_controller.aws.api import (
    AliasRecord,
    ChangeInfo,
    ChangeStatus,
    HostedZone,
    RecordPage,
    RecordSetChange,
    alias_of,
)
from route53_controller.aws.routing_shapes import read_routing, routing_fields

if TYPE_CHECKING:
    from types_aiobotocore_route53.type_defs import (
        ChangeInfoTypeDef,
        ChangeTagsForResourceRequestTypeDef,
        ChangeTypeDef,
        HostedZoneTypeDef,
        ListHostedZonesByNameResponseTypeDef,
        ListHostedZonesResponseTypeDef,
        ListResourceRecordSetsRequestTypeDef,
        ListResourceRecordSetsResponseTypeDef,
        ResourceRecordSetOutputTypeDef,
        ResourceRecordSetTypeDef,
    )

ZONES_PER_PAGE = 100


def hosted_zone(shape: HostedZoneTypeDef, name_servers: Sequence[str] = ()) -> HostedZone:
    """Read a hosted zone. Its name servers are in the delegation set next to it."""
    config: Mapping[str, object] = shape.get("Config") or {}
    linked = shape.get("LinkedService")
    return HostedZone(
        id=wire.id_from_wire(shape["Id"]),
        name=wire.name_from_wire(shape["Name"]),
        caller_reference=shape["CallerReference"],
        private=bool(config.get("PrivateZone")),
        record_set_count=shape.get("ResourceRecordSetCount"),
        name_servers=tuple(sorted(server.lower().removesuffix(".") for server in name_servers)),
        linked_service="" if linked is None else linked.get("ServicePrincipal") or "that created it",
    )


def change_info(shape: ChangeInfoTypeDef) -> ChangeInfo:
    """Read whether a change has been propagated."""
    if shape["Status"] not in tuple(ChangeStatus):
        raise KeyError("Status")
    return ChangeInfo(wire.id_from_wire(shape["Id"]), ChangeStatus(shape["Status"]), shape.get("SubmittedAt"))


def record_page(shape: ListResourceRecordSetsResponseTypeDef) -> RecordPage:
    """Read one page of record sets and where the next one starts."""
    record_sets = tuple(record_set(item) for item in shape["ResourceRecordSets"])
    if not _is_truncated(shape, "NextRecordName", "NextRecordType"):
        return RecordPage(record_sets, None)
    following = RecordKey(
        wire.name_from_wire(shape["NextRecordName"]), shape["NextRecordType"], shape.get("NextRecordIdentifier", "")
    )
    return RecordPage(record_sets, following)


def _is_truncated(shape: Mapping[str, object], *markers: str) -> bool:
    """Return whether a page follows. The flag and the markers must agree, or a part could pass for the whole list."""
    is_truncated = bool(shape["IsTruncated"])
    for marker in markers:
        if bool(shape.get(marker)) != is_truncated:
            raise KeyError(marker if is_truncated else "IsTruncated")
    return is_truncated


def record_set(shape: ResourceRecordSetOutputTypeDef) -> RecordSet:
    """Read one record set. Its texts stay exactly as they were listed."""
    alias = shape.get("AliasTarget")
    listed = shape["Name"]
    name = sys.intern(wire.name_from_wire(listed))
    routing, foreign = read_routing(shape)
    return RecordSet(
        key=RecordKey(name, sys.intern(shape["Type"]), shape.get("SetIdentifier", "")),
        ttl=shape.get("TTL"),
        values=tuple(record["Value"] for record in shape.get("ResourceRecords", ())),
        extra=None
        if alias is None
        else AliasRecord(
            dns_name=wire.name_from_wire(alias["DNSName"]),
            hosted_zone_id=wire.id_from_wire(alias["HostedZoneId"]),
            evaluate_target_health=alias["EvaluateTargetHealth"],
        ),
        foreign=foreign,
        handles=() if wire.name_to_wire(name) == listed else (listed,),
        routing=routing,
    )


def change_shape(change: RecordSetChange) -> ChangeTypeDef:
    """Convert one change of a batch to botocore's dictionary."""
    return {"Action": change.action.value, "ResourceRecordSet": record_set_shape(change.record_set)}


def record_set_shape(record_set: RecordSet) -> ResourceRecordSetTypeDef:
    """Convert a record set to botocore's dictionary."""
    key = record_set.key
    shape: ResourceRecordSetTypeDef = {
        "Name": record_set.handles[0] if record_set.handles else wire.name_to_wire(key.name),
        "Type": key.type,  # type: ignore[typeddict-item]  # the key's type may be any that Route 53 lists
    }
    if key.set_identifier:
        shape["SetIdentifier"] = key.set_identifier
    if (routing := wire.routing_of(record_set)) is not None:
        shape.update(routing_fields(routing))  # type: ignore[typeddict-item]  # Route 53 may list any region
    alias = alias_of(record_set)
    if alias is not None:
        shape["AliasTarget"] = {
            "HostedZoneId": alias.hosted_zone_id,
            "DNSName": wire.name_to_wire(alias.dns_name),
            "EvaluateTargetHealth": alias.evaluate_target_health,
        }
        return shape
    if record_set.ttl is not None:
        shape["TTL"] = record_set.ttl
    shape["ResourceRecords"] = [{"Value": value} for value in record_set.values]
    return shape


def sent_names(changes: Sequence[RecordSetChange]) -> tuple[str, ...]:
    """Return the DNS names in a batch, in both spellings: record names, their parent names and alias targets."""
    record_sets = [change.record_set for change in changes]
    keys = {found.key.name for found in record_sets}
    names = (spelling for name in keys for spelling in (name, wire.name_to_wire(name)))
    aliases = (alias for found in record_sets if (alias := alias_of(found)) is not None)
    targets = (wire.name_to_wire(alias.dns_name) for alias in aliases)
    return (*{part for name in names for part in _with_parents(name)}, *targets)


def _with_parents(name: str) -> Iterable[str]:
    while name:
        yield name
        name = name.partition(".")[2]


@dataclass(frozen=True, slots=True)
class ZonePage:
    """One page of hosted zones, and where the next one starts. On the last page, both `next` fields are empty."""

    zones: tuple[HostedZone, ...]
    next_name: str = ""
    next_id: str = ""


def zone_page(shape: ListHostedZonesResponseTypeDef) -> ZonePage:
    """Read one page of ListHostedZones."""
    zones = tuple(hosted_zone(zone) for zone in shape["HostedZones"])
    return ZonePage(zones, next_id=wire.id_from_wire(shape["NextMarker"]) if _is_truncated(shape, "NextMarker") else "")


def named_zone_page(shape: ListHostedZonesByNameResponseTypeDef) -> ZonePage:
    """Read one page of ListHostedZonesByName. A page with room left needs no IsTruncated, which moto omits."""
    zones = tuple(hosted_zone(zone) for zone in shape["HostedZones"])
    has_room = len(zones) < int(shape.get("MaxItems") or ZONES_PER_PAGE)
    if not _is_truncated({"IsTruncated": False, **shape} if has_room else shape, "NextDNSName", "NextHostedZoneId"):
        return ZonePage(zones)
    return ZonePage(zones, wire.name_from_wire(shape["NextDNSName"]), wire.id_from_wire(shape["NextHostedZoneId"]))


def page_request(zone_id: str, start: RecordKey | None, max_items: int) -> ListResourceRecordSetsRequestTypeDef:
    """Write the request for one page of record sets."""
    request: ListResourceRecordSetsRequestTypeDef = {"HostedZoneId": zone_id, "MaxItems": str(max_items)}
    if start is None:
        return request
    request["StartRecordName"] = wire.name_to_wire(start.name)
    if start.type:
        request["StartRecordType"] = start.type  # type: ignore[typeddict-item]  # any type that Route 53 lists
    if start.set_identifier:
        request["StartRecordIdentifier"] = start.set_identifier
    return request


def tags_request(
    zone_id: str, add: Sequence[tuple[str, str]], remove: Sequence[str]
) -> ChangeTagsForResourceRequestTypeDef:
    """Write one group of tag changes. Empty lists are left out, because the API refuses them."""
    request: ChangeTagsForResourceRequestTypeDef = {"ResourceType": "hostedzone", "ResourceId": zone_id}
    if add:
        request["AddTags"] = [{"Key": key, "Value": value} for key, value in add]
    if remove:
        request["RemoveTagKeys"] = list(remove)
    return request


def texts(value: object) -> tuple[str, ...]:
    """Read a list of texts. It may be absent."""
    return tuple(str(item) for item in value) if isinstance(value, list) else ()
