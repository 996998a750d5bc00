"""Names that answer with the addresses of another name: ALIAS, Route 53's aliases, and a CNAME at the apex."""

from collections.abc import Container, Iterator
from dataclasses import replace

from kubectl_dns.readers.found import ALIAS, ImportedRecordSet
from kubectl_dns.readers.target import ImportTarget
from libdnsapi.api.names import ROUTE53_PROVIDER
from libdnsapi.dns.names import is_subdomain
from libdnsapi.rules.alias_zones import alias_zone

ADDRESS_TYPES = ("A", "AAAA")
_NO_ALIASES = "this provider has no aliases; write A and AAAA records with the addresses of {}"
_USE_CNAME = "this provider has no aliases; write a CNAME to {}, or its addresses if this name has other types"
_NO_TARGET = "Route 53 has aliases only to AWS services and to address records of the zone; write the addresses of {}"
_NO_HEALTH = "it is not an alias, so it does not evaluate the health of its target"
_NO_ZONE_ID = "it is an alias within the hosted zone; give the id of that zone with --zone-id"


def is_to_resource(imported: ImportedRecordSet) -> bool:
    """Return True for an alias that names a resource of a cloud, and no DNS name."""
    return "resourceID" in (_alias(imported) or {})


def as_cname(imported: ImportedRecordSet) -> ImportedRecordSet:
    """Return an alias as a CNAME for Cloudflare, which answers with addresses at the apex."""
    if imported.type == ALIAS:
        return imported.changed("ALIAS becomes a CNAME at Cloudflare", type="CNAME")
    if (alias := _alias(imported)) is None:
        return imported
    if imported.type not in {*ADDRESS_TYPES, "CNAME"}:
        return _left(imported, _no_aliases(imported, alias))
    body = {"target": str(alias.get("dnsName")).rstrip(".")}
    return imported.changed(
        "Route 53's alias becomes a CNAME at Cloudflare", type="CNAME", body=body, options={"ttl": "Auto"}
    )


def without_cname(
    imported: ImportedRecordSet, target: ImportTarget, addresses: Container[tuple[str, str]]
) -> Iterator[ImportedRecordSet]:
    """Convert an alias for a provider without CNAMEs at the apex.

    `addresses` has the names and types of the zone's address records.
    """
    at_route53 = target.provider.name == ROUTE53_PROVIDER
    alias = _alias(imported)
    is_apex_cname = imported.type == "CNAME" and imported.name == target.domain
    advice = _NO_ALIASES if imported.name == target.domain else _USE_CNAME
    if imported.left:
        yield imported
    elif (imported.type == ALIAS or is_apex_cname) and isinstance(imported.body, dict):
        name = str(imported.body.get("target"))
        yield from (
            _at_route53(imported, name, target, addresses) if at_route53 else [_left(imported, advice.format(name))]
        )
    elif alias is None:
        yield imported.reduced(_NO_HEALTH) if imported.evaluates_health and imported.type == "CNAME" else imported
    elif target.is_built_in and not at_route53:
        yield _left(imported, _no_aliases(imported, alias, advice))
    else:
        yield imported if alias.get("hostedZoneID") else _with_hosted_zone(imported, alias, target)


def _at_route53(
    imported: ImportedRecordSet, name: str, target: ImportTarget, addresses: Container[tuple[str, str]]
) -> Iterator[ImportedRecordSet]:
    if service := alias_zone(name):
        zone = service.hosted_zone_id
        types = list(ADDRESS_TYPES if service.dualstack else ADDRESS_TYPES[:1])
    else:
        zone = target.zone_id
        types = [type_ for type_ in ADDRESS_TYPES if (name, type_) in addresses]
    if not types or not zone:
        yield _left(imported, _NO_ZONE_ID if types else _NO_TARGET.format(name))
        return
    options = {
        "alias": {"dnsName": f"{name}.", "hostedZoneID": zone, "evaluateTargetHealth": imported.evaluates_health}
    }
    for type_ in types:
        yield imported.changed(
            f"{imported.type} becomes an alias of Route 53", type=type_, ttl=None, body=None, options=options
        )


def _with_hosted_zone(imported: ImportedRecordSet, alias: dict[str, object], target: ImportTarget) -> ImportedRecordSet:
    name = str(alias.get("dnsName")).rstrip(".")
    if is_subdomain(name, target.domain):
        zone = target.zone_id
        why_not = _NO_ZONE_ID
    else:
        service = alias_zone(name)
        zone = service.hosted_zone_id if service else ""
        why_not = "it is an alias without the hosted zone of its target"
    if not zone:
        return _left(imported, why_not)
    return replace(imported, options={**(imported.options or {}), "alias": {**alias, "hostedZoneID": zone}})


def _no_aliases(imported: ImportedRecordSet, alias: dict[str, object], advice: str = _NO_ALIASES) -> str:
    name = str(alias.get("dnsName")).rstrip(".")
    if imported.type in ADDRESS_TYPES:
        return advice.format(name)
    return f"this provider has no such aliases; write the {imported.type} records of {name}"


def _alias(imported: ImportedRecordSet) -> dict[str, object] | None:
    alias = (imported.options or {}).get("alias")
    return alias if isinstance(alias, dict) else None


def _left(imported: ImportedRecordSet, why: str) -> ImportedRecordSet:
    return replace(imported, left=why)
