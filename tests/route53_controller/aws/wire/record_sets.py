"""Ledger items, and record sets as Route 53 lists them."""

from typing import TYPE_CHECKING, cast

from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import RecordKey, RecordSet
from route53_controller.aws import shapes, wire

if TYPE_CHECKING:
    from types_aiobotocore_route53.type_defs import ResourceRecordSetOutputTypeDef

DOMAIN = "example.com"


def item(type_: str, *, name: str = "www", ttl: int | None = 300, **body: object) -> RecordSetItem:
    return RecordSetItem.model_validate(
        {"recordSetNamespace": "ns", "recordSetName": "r", "name": name, "type": type_, "ttl": ttl, **body}
    )


def alias(
    dns_name: str = "lb-1.us-east-1.elb.amazonaws.com.", zone: str = "ZAAA", health: bool = True
) -> RecordSetItem:
    target = {"dnsName": dns_name, "hostedZoneID": zone, "evaluateTargetHealth": health}
    return item("A", ttl=None, options={"alias": target})


def observed(type_: str, *values: str, name: str = "www.example.com", ttl: int = 300) -> RecordSet:
    return RecordSet(RecordKey(name, type_), ttl, values)


def agree(wanted: RecordSetItem, seen: RecordSet) -> bool:
    desired = wire.desired_record_set(wanted, DOMAIN)
    same = wire.matches(desired, seen)
    assert same == (wire.digest(desired) == wire.digest(seen))
    return same


def listed(name: str, **more: object) -> JsonObject:
    return {"Name": name, "Type": "A", "TTL": 300, "ResourceRecords": [{"Value": "192.0.2.1"}], **more}  # type: ignore[dict-item]


def read(shape: JsonObject) -> RecordSet:
    return shapes.record_set(cast("ResourceRecordSetOutputTypeDef", shape))
