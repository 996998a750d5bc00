"""Converts between the routing members of botocore's record sets and `Routing`.

Source: Amazon Route 53 API Reference, "ResourceRecordSet".
"""

import sys
from collections.abc import Mapping
from typing import Any

from route53_controller.aws.wire.routing import Policy, Routing, location

_PLAIN = frozenset({"Name", "Type", "TTL", "ResourceRecords", "AliasTarget", "SetIdentifier"})
_LOCATION = ("ContinentCode", "CountryCode", "SubdivisionCode")
_HEALTH_CHECK = "HealthCheckId"


def read_routing(shape: Mapping[str, Any]) -> tuple[Routing | None, str]:
    """Return the routing of a listed record set, and its fields that dnsapi cannot write.

    A record set with such fields is never ours. A health check is one of them unless there is a known policy.
    """
    further = shape.keys() - _PLAIN
    if not further:
        return None, ""
    found = _policy(shape) if shape.get("SetIdentifier") else None
    if found is None:
        return None, sys.intern(", ".join(sorted(further)))
    routing = Routing(*found, shape.get(_HEALTH_CHECK, ""))
    return routing, sys.intern(", ".join(sorted(further - routing_fields(routing).keys())))


def _policy(shape: Mapping[str, Any]) -> tuple[Policy, str] | None:
    if "Weight" in shape:
        return Policy.WEIGHTED, str(shape["Weight"])
    if "Failover" in shape:
        return Policy.FAILOVER, shape["Failover"].capitalize()
    if "Region" in shape:
        return Policy.LATENCY, shape["Region"]
    if "GeoLocation" in shape:
        return Policy.GEOLOCATION, location(*map(shape["GeoLocation"].get, _LOCATION))
    return (Policy.MULTIVALUE, "true") if shape.get("MultiValueAnswer") else None


def routing_fields(routing: Routing) -> dict[str, object]:
    """Return the fields for a change. A deletion must repeat them, like the values."""
    fields: dict[str, object] = {_HEALTH_CHECK: routing.health_check} if routing.health_check else {}
    match routing.policy:
        case Policy.WEIGHTED:
            fields["Weight"] = int(routing.value)
        case Policy.FAILOVER:
            fields["Failover"] = routing.value.upper()
        case Policy.LATENCY:
            fields["Region"] = routing.value
        case Policy.GEOLOCATION:
            codes = zip(_LOCATION, routing.value.split("/"), strict=False)
            fields["GeoLocation"] = {name: code for name, code in codes if code}
        case Policy.MULTIVALUE:
            fields["MultiValueAnswer"] = True
    return fields
