"""Decides whether a host name target becomes an alias at Route 53, and which one. Pure."""

from collections.abc import Iterable

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns.names import APEX
from libdnsapi.rules.alias_zones import AliasZone, alias_zone, hosted_zone_id
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.endpoints import EndpointOptions, SourceEndpoint
from libdnsapi.sources.pipelines.model import Pipeline
from libdnsapi.sources.pipelines.routing import ZonePlacement


def find_alias_zone(name: str, placement: ZonePlacement, options: EndpointOptions, target: str) -> AliasZone | None:
    """Return the hosted zone if the target becomes an alias, or None if it stays a CNAME.

    A pipeline that prefers CNAMEs creates an alias only on request and at the apex, where a CNAME is not allowed.
    """
    if not placement.zone.is_route53 or options.alias is False:
        return None
    asked = options.alias or options.alias_hosted_zone_id is not None or name == APEX
    if placement.pipeline.prefer_cname and not asked:
        return None
    if (known := alias_zone(target, options.alias_hosted_zone_id)) is not None:
        return known
    if placement.zone.hosted_zone_id and is_alias_within(placement, options, target):
        return AliasZone(placement.zone.hosted_zone_id)
    return None


def is_alias_within(placement: ZonePlacement, options: EndpointOptions, target: str) -> bool:
    """Whether an object asks for an alias to a name of the same Zone."""
    asked = placement.zone.is_route53 and options.alias and options.alias_hosted_zone_id is None
    return bool(asked) and placement.pipeline.leads_into(placement.zone, target)


def find_mistyped_zone(placement: ZonePlacement, options: EndpointOptions) -> str | None:
    """Return the annotated hosted zone of an alias if it is not a valid id."""
    given = options.alias_hosted_zone_id
    if given is None or options.alias is False or not placement.zone.is_route53:
        return None
    return given if hosted_zone_id(given) is None else None


def build_alias(target: str, zone: AliasZone, pipeline: Pipeline, endpoints: Iterable[SourceEndpoint]) -> JsonObject:
    """Return the option `alias`. The first object that says whether health is evaluated decides, else the pipeline."""
    evaluates = pipeline.evaluate_target_health
    for endpoint in endpoints:
        if endpoint.options.evaluate_target_health is not None:
            evaluates = endpoint.options.evaluate_target_health
            break
    return {
        "dnsName": f"{target}.",
        "hostedZoneID": zone.hosted_zone_id,
        "evaluateTargetHealth": evaluates and zone.health_can_be_evaluated,
    }


def choose_alias_types(zone: AliasZone, endpoints: Iterable[SourceEndpoint]) -> list[RecordType]:
    """Return the types of the aliases that these endpoints get, A first."""
    types: set[RecordType] = set()
    for endpoint in endpoints:
        if endpoint.options.alias_types:
            types |= endpoint.options.alias_types
        elif zone.dualstack or endpoint.options.dualstack:
            types |= {RecordType.A, RecordType.AAAA}
        else:
            types.add(RecordType.A)
    return sorted(types)


def report_left_ipv6(name: str, target: str) -> SourceFinding:
    """Report the AAAA alias that a takeover leaves behind. ExternalDNS creates one beside every A alias."""
    note = (
        f"{name}: only the A alias to {target} is taken over. The AAAA alias of that name is not updated: take it "
        'over with the annotation external-dns.kubernetes.io/dualstack: "true", or delete it'
    )
    return SourceFinding(WarningReason.ALIAS_LEFT_BEHIND, note)


def report_ignored_ttl(name: str, target: str) -> SourceFinding:
    """Report that an object names a TTL for an alias."""
    note = f"{name} is an alias and has the TTL of {target}; the requested TTL is ignored"
    return SourceFinding("TTLWithoutEffect", note, warning=False)
