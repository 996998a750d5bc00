"""The AWS host names that Route 53 can alias, and the hosted zone of each. Pure."""

import re
from dataclasses import dataclass

from libdnsapi.rules.alias_zones._canonical import (
    CLOUDFRONT,
    CLOUDFRONT_CHINA,
    GLOBAL_ACCELERATOR,
    LOAD_BALANCERS,
    SOVEREIGN_LOAD_BALANCERS,
)
from libdnsapi.rules.alias_zones._endpoints import API_GATEWAYS, VPC_ENDPOINTS

DUALSTACK = "dualstack"
_API_GATEWAYS = {f"execute-api.{region}.amazonaws.com": zone for region, zone in API_GATEWAYS}
_CUSTOM_DOMAIN = "d-"
"""The prefix of API Gateway's custom domains. An API's own name cannot be the target of an alias."""
_CLOUDFRONT = (CLOUDFRONT, CLOUDFRONT_CHINA)
_PARTITION_DOMAINS = {"cn": "amazonaws.com.cn", "eusc": "amazonaws.eu"}
"""By the first word of a region, for the regions that are not below amazonaws.com."""


def _suffixes() -> dict[str, str]:
    """Return the domains below which each service names its endpoints."""
    zones = {
        "cloudfront.net": CLOUDFRONT,
        "cloudfront.cn": CLOUDFRONT_CHINA,
        "awsglobalaccelerator.com": GLOBAL_ACCELERATOR,
    }
    for region, application, network in (*LOAD_BALANCERS, *SOVEREIGN_LOAD_BALANCERS):
        top = _PARTITION_DOMAINS.get(region.partition("-")[0], "amazonaws.com")
        zones[f"{region}.elb.{top}"] = application
        zones[f"elb.{region}.{top}"] = network
    zones |= {f"{region}.vpce.amazonaws.com": zone for region, zone in VPC_ENDPOINTS}
    return zones | _API_GATEWAYS


_ZONES = _suffixes()
_HOSTED_ZONE_ID = re.compile(r"Z[A-Z0-9]{1,31}")


@dataclass(frozen=True, slots=True)
class AliasZone:
    """The hosted zone of an alias target, and the known facts about the target."""

    hosted_zone_id: str
    dualstack: bool = False
    health_can_be_evaluated: bool = True


def alias_zone(hostname: str, annotated: str | None = None) -> AliasZone | None:
    """Return the hosted zone of an alias to a canonical host name, or None if it is unknown.

    An annotated id wins. A target is known to answer with IPv6 too if its name says so, or is CloudFront's.
    """
    zone = _zone_of(hostname) if annotated is None else hosted_zone_id(annotated)
    if zone is None:
        return None
    is_cloudfront = zone in _CLOUDFRONT
    return AliasZone(zone, is_cloudfront or _says_dualstack(hostname), not is_cloudfront)


def _zone_of(hostname: str) -> str | None:
    """Return the hosted zone id of a host name's nearest parent domain that is a known AWS endpoint domain."""
    parent = hostname.partition(".")[2]
    if parent in _API_GATEWAYS and not hostname.startswith(_CUSTOM_DOMAIN):
        return None
    while parent and parent not in _ZONES:
        parent = parent.partition(".")[2]
    return _ZONES.get(parent)


def hosted_zone_id(text: str) -> str | None:
    """Return the id of a hosted zone without its prefix, or None if the text is not such an id."""
    given = text.removeprefix("/hostedzone/")
    return given if _HOSTED_ZONE_ID.fullmatch(given) else None


def _says_dualstack(hostname: str) -> bool:
    return DUALSTACK in hostname.split(".")
