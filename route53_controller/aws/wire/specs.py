"""Turns a record set in Route 53's form back into the fields of a RecordSet's spec."""

from libdnsapi.dns import presentation
from libdnsapi.provider import JsonObject, RecordSet
from route53_controller.aws.api import alias_of
from route53_controller.aws.wire import generic, strings
from route53_controller.aws.wire.names import id_from_wire, name_from_wire
from route53_controller.aws.wire.routing import Policy, Routing, routing_of


def _unquoted(value: str) -> str:
    found = strings.read_strings(value)
    if found is None:
        raise ValueError("not quoted strings")
    return "".join(found)


def spec_fields(record_set: RecordSet) -> JsonObject:
    """Return TTL and body, and the options for an alias and for routing."""
    routing = routing_of(record_set)
    options = {} if routing is None else _routing_options(routing)
    if (alias := alias_of(record_set)) is not None:
        options["alias"] = {
            "dnsName": f"{alias.dns_name}.",
            "hostedZoneID": id_from_wire(alias.hosted_zone_id),
            "evaluateTargetHealth": alias.evaluate_target_health,
        }
    fields: JsonObject = {} if record_set.ttl is None else {"ttl": record_set.ttl}
    fields |= presentation.read(
        record_set.key.type, record_set.values, name=name_from_wire, strings=_unquoted, whole=generic.from_wire
    )
    return {**fields, "options": options} if options else fields


def _routing_options(routing: Routing) -> JsonObject:
    options: JsonObject = {"healthCheckID": routing.health_check} if routing.health_check else {}
    match routing.policy:
        case Policy.WEIGHTED:
            options["weight"] = int(routing.value)
        case Policy.MULTIVALUE:
            options["multiValueAnswer"] = True
        case Policy.GEOLOCATION:
            parts = zip(("continent", "country", "subdivision"), routing.value.split("/"), strict=False)
            options["geolocation"] = {name: part for name, part in parts if part}
        case Policy.FAILOVER | Policy.LATENCY:
            options[routing.policy.value] = routing.value
    return options
