"""Rules of Route 53 that its Provider object cannot have, because stored objects may break them or they only warn.

Source: Amazon Route 53 API Reference, "ResourceRecordSet" and "Tag".
"""

import unicodedata
from collections.abc import Iterator

from libdnsapi.api.providers.route53._places import COUNTRIES, REGIONS
from libdnsapi.api.providers.route53.payloads import RecordSetOptions

MAX_KEY = 128
MAX_VALUE = 256
_AWS_PREFIX = "aws:"
_TAG_SIGNS = "_.:/=+-@"
NEVER_FAILS_OVER = (
    "spec.options.failover: nothing checks this Primary's health, so it never fails over; "
    "set healthCheckID, or alias.evaluateTargetHealth unless the target is CloudFront"
)


def tag_limit_problem(key: str, value: str) -> str:
    """Return why Route 53 refuses the length or the prefix of a tag, or ""."""
    if not key or len(key) > MAX_KEY:
        return f"the key {key[:20]!r} must have 1 to {MAX_KEY} characters"
    if key.lower().startswith(_AWS_PREFIX):
        return f"the key {key!r} begins with {_AWS_PREFIX}, which AWS reserves"
    if len(value) > MAX_VALUE:
        return f"the value of {key!r} must have at most {MAX_VALUE} characters"
    return ""


def tag_character_problem(key: str, value: str) -> str:
    """Return why Route 53 refuses a character of a tag, or "". The list is that of its error message."""
    for sign in key + value:
        if sign not in _TAG_SIGNS and unicodedata.category(sign)[0] not in "LNZ":
            return f"the tag {key!r} has {sign!r}; Route 53 allows letters, numbers, spaces and {' '.join(_TAG_SIGNS)}"
    return ""


def is_unchecked_primary(options: RecordSetOptions) -> bool:
    """Return True for a Primary that always counts as healthy. Route 53 takes one only if it is an alias."""
    evaluates = options.alias is not None and options.alias.evaluate_target_health
    return options.failover == "Primary" and not options.health_check_id and not evaluates


def region_advice(path: str, region: str | None) -> Iterator[str]:
    """Yield a warning for an unknown region. It is no error, because AWS opens new ones."""
    if region and region not in REGIONS:
        yield f"{path}: {region} is not a known AWS region; unless it is new, AWS will refuse it"


def routing_advice(options: RecordSetOptions) -> Iterator[str]:
    """Yield warnings about a routing policy."""
    yield from region_advice("spec.options.latencyRegion", options.latency_region)
    country = options.geolocation.country if options.geolocation else None
    if country and country != "*" and country not in COUNTRIES:
        yield f"spec.options.geolocation.country: {country} is not a known ISO 3166-1 code; Route 53 may refuse it"
    if options.alias is not None and is_unchecked_primary(options):
        yield NEVER_FAILS_OVER
