"""Rules for new values, and warnings, in the payloads of built-in providers.

A Provider's own rules cannot do this: they only refuse, and core applies them to stored objects too.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from pydantic import ValidationError

from libdnsapi.api.names import ROUTE53_PROVIDER
from libdnsapi.api.providers.route53 import rules
from libdnsapi.api.providers.route53.payloads import RecordSetOptions, ZoneClassParameters
from libdnsapi.dns.problems import Problem
from libdnsapi.rules.alias_zones import alias_zone

Spec = Mapping[str, Any]
"""The spec of a RecordSet or ZoneClass."""


def new_payload_problems(spec: Spec, stored: Spec) -> Iterator[Problem]:
    """Yield the problems for which the provider would refuse a spec, except those that the stored spec has too."""
    if _lacks_health_check(spec) and not _lacks_health_check(stored):
        yield Problem("spec.options.healthCheckID", "is required: Route 53 refuses a Primary without it or an alias")
    for tag in sorted(_tags(spec).items() - _tags(stored).items()):
        if wrong := rules.tag_limit_problem(*tag) or rules.tag_character_problem(*tag):
            yield Problem("spec.parameters.tags", wrong)


def payload_advice(spec: Spec) -> Iterator[str]:
    """Yield warnings about options and parameters that are probably wrong."""
    if options := _payload(RecordSetOptions, spec, "options"):
        yield from rules.routing_advice(options)
        yield from _cloudfront_advice(options)
    if parameters := _payload(ZoneClassParameters, spec, "parameters"):
        for position, vpc in enumerate(parameters.vpcs or ()):
            yield from rules.region_advice(f"spec.parameters.vpcs[{position}].region", vpc.region)


def _cloudfront_advice(options: RecordSetOptions) -> Iterator[str]:
    """Warn about `evaluateTargetHealth` on a CloudFront alias.

    This is no error, because other tools write the value and their records must stay adoptable.
    """
    if (alias := options.alias) is not None and alias.evaluate_target_health:
        zone = alias_zone(alias.dns_name, alias.hosted_zone_id)
        if zone is not None and not zone.health_can_be_evaluated:
            yield "spec.options.alias.evaluateTargetHealth: AWS forbids true for CloudFront; set it to false"


def _lacks_health_check(spec: Spec) -> bool:
    options = _payload(RecordSetOptions, spec, "options")
    return options is not None and options.alias is None and rules.is_unchecked_primary(options)


def _tags(spec: Spec) -> Mapping[str, str]:
    parameters = _payload(ZoneClassParameters, spec, "parameters")
    return parameters.tags if parameters else {}


def _payload[P: (RecordSetOptions, ZoneClassParameters)](model: type[P], spec: Spec, field: str) -> P | None:
    """Return a payload for Route 53. None if there is none, or if the Provider's schema refuses it anyway."""
    provider = spec.get("provider")
    if not spec.get(field) or not isinstance(provider, Mapping) or provider.get("name") != ROUTE53_PROVIDER:
        return None
    try:
        return model.model_validate(spec[field])
    except ValidationError:
        return None
