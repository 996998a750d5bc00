"""Names that answer with the addresses of another name: ALIAS, Route 53's aliases, and a CNAME at the apex."""

from collections.abc import Container, Iterator
from dataclasses import replace

from kubectl_dns.readers.found import ALIAS, Found
from kubectl_dns.readers.target import ImportTarget
from libdnsapi.api.names import ROUTE53_PROVIDER
from libdnsapi.dns._alias_zones import alias_zone
from libdnsapi.dns.names import is_subdomain

ADDRESS_TYPES = ("A", "AAAA")
_NO_ALIASES = "this provider has no aliases; write A and AAAA records with the addresses of {}"
_USE_CNAME = "this provider has no aliases; write a CNAME to {}, or its addresses if this name has other types"
_NO_TARGET = "Route 53 has aliases only to AWS services and to address records of the zone; write the addresses of {}"
_NO_HEALTH = "it is not an alias, so it does not evaluate the health of its target"
_NO_ZONE_ID = "it is an alias within the hosted zone; give the id of that zone with --zone-id"


def is_to_resource(one: Found) -> bool:
    """Return True for an alias that names a resource of a cloud, and no DNS name."""
    return "resourceID" in (_alias(one) or {})


def as_cname(one: Found) -> Found:
    """Return an alias as a CNAME for Cloudflare, which answers with addresses at the apex."""
    if one.type == ALIAS:
        return one.changed("ALIAS becomes a CNAME at Cloudflare", type="CNAME")
    if (alias := _alias(one)) is None:
        return one
    if one.type not in {*ADDRESS_TYPES, "CNAME"}:
        return _left(one, _no_aliases(one, alias))
    body = {"target": str(alias.get("dnsName")).rstrip(".")}
    return one.changed(
        "Route 53's alias becomes a CNAME at Cloudflare", type="CNAME", body=body, options={"ttl": "Auto"}
    )


def without_cname(one: Found, target: ImportTarget, addresses: Container[tuple[str, str]]) -> Iterator[Found]:
    """Convert an alias for a provider without CNAMEs at the apex.

    `addresses` has the names and types of the zone's address records.
    """
    at_route53, alias = target.provider[0] == ROUTE53_PROVIDER, _alias(one)
    is_apex_cname = one.type == "CNAME" and one.name == target.domain
    advice = _NO_ALIASES if one.name == target.domain else _USE_CNAME
    if one.left:
        yield one
    elif (one.type == ALIAS or is_apex_cname) and isinstance(one.body, dict):
        name = str(one.body.get("target"))
        yield from _at_route53(one, name, target, addresses) if at_route53 else [_left(one, advice.format(name))]
    elif alias is None:
        yield one.reduced(_NO_HEALTH) if one.evaluates_health and one.type == "CNAME" else one
    elif target.is_built_in and not at_route53:
        yield _left(one, _no_aliases(one, alias, advice))
    else:
        yield one if alias.get("hostedZoneID") else _with_hosted_zone(one, alias, target)


def _at_route53(one: Found, name: str, target: ImportTarget, addresses: Container[tuple[str, str]]) -> Iterator[Found]:
    if service := alias_zone(name):
        zone, types = service.hosted_zone_id, list(ADDRESS_TYPES if service.dualstack else ADDRESS_TYPES[:1])
    else:
        zone, types = target.zone_id, [type_ for type_ in ADDRESS_TYPES if (name, type_) in addresses]
    if not types or not zone:
        yield _left(one, _NO_ZONE_ID if types else _NO_TARGET.format(name))
        return
    options = {"alias": {"dnsName": f"{name}.", "hostedZoneID": zone, "evaluateTargetHealth": one.evaluates_health}}
    for type_ in types:
        yield one.changed(f"{one.type} becomes an alias of Route 53", type=type_, ttl=None, body=None, options=options)


def _with_hosted_zone(one: Found, alias: dict[str, object], target: ImportTarget) -> Found:
    name = str(alias.get("dnsName")).rstrip(".")
    service, within = alias_zone(name), is_subdomain(name, target.domain)
    zone = target.zone_id if within else service.hosted_zone_id if service else ""
    if not zone:
        return _left(one, _NO_ZONE_ID if within else "it is an alias without the hosted zone of its target")
    return replace(one, options={**(one.options or {}), "alias": {**alias, "hostedZoneID": zone}})


def _no_aliases(one: Found, alias: dict[str, object], advice: str = _NO_ALIASES) -> str:
    name = str(alias.get("dnsName")).rstrip(".")
    if one.type in ADDRESS_TYPES:
        return advice.format(name)
    return f"this provider has no such aliases; write the {one.type} records of {name}"


def _alias(one: Found) -> dict[str, object] | None:
    alias = (one.options or {}).get("alias")
    return alias if isinstance(alias, dict) else None


def _left(one: Found, why: str) -> Found:
    return replace(one, left=why)
