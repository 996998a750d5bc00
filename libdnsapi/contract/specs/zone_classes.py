"""Rules for the spec of a ZoneClass."""

import re
from collections.abc import Iterator

from libdnsapi.api.dns.zoneclass import (
    CONTROLLER_NAME_MESSAGE,
    CONTROLLER_NAME_PATTERN,
    AllowedZones,
    ZoneClass,
)
from libdnsapi.api.meta import JsonObject
from libdnsapi.contract.cel.engine import Deadline, unlimited
from libdnsapi.contract.provider_rules import new_payload_problems
from libdnsapi.contract.specs.payloads import payload_problems, spec_of
from libdnsapi.contract.specs.references import reference_problems
from libdnsapi.contract.specs.selectors import selector_problems
from libdnsapi.contract.specs.versions import Declared
from libdnsapi.contract.targets import Target
from libdnsapi.dns.names import domain_name_problem
from libdnsapi.dns.problems import Problem

_CONTROLLER_NAME = re.compile(CONTROLLER_NAME_PATTERN)


def zone_class_problems(
    zone_class: ZoneClass, document: JsonObject, stored: JsonObject, declared: Declared, deadline: Deadline = unlimited
) -> tuple[Problem, ...]:
    """Return the problems of a ZoneClass. `document` is it as written, and `stored` is empty for a new one."""
    problems = (
        *declared.problems,
        *reference_problems("spec.identityRef", zone_class.spec.identity_ref),
        *_controller_name_problems(zone_class.spec.controller_name),
        *_allowed_zones_problems(zone_class.spec.allowed_zones),
        *payload_problems(declared.version, Target.ZONE_CLASS, document, deadline),
    )
    return problems or tuple(new_payload_problems(spec_of(document), spec_of(stored)))


def _controller_name_problems(name: str) -> Iterator[Problem]:
    if not _CONTROLLER_NAME.fullmatch(name):
        yield Problem("spec.controllerName", CONTROLLER_NAME_MESSAGE)


def _allowed_zones_problems(allowed: AllowedZones) -> Iterator[Problem]:
    path = "spec.allowedZones"
    if allowed.namespaces.from_ == "Selector" and allowed.namespaces.selector is None:
        yield Problem(f"{path}.namespaces.selector", "is required when from is Selector")
    if allowed.namespaces.selector is not None:
        yield from selector_problems(f"{path}.namespaces.selector", allowed.namespaces.selector)
    seen: set[str] = set()
    for position, domain in enumerate(allowed.domain_names or ()):
        wrong = domain_name_problem(domain) or ("is listed twice" if domain in seen else None)
        seen.add(domain)
        if wrong:
            yield Problem(f"{path}.domainNames[{position}]", wrong)
