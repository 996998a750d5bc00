"""Rules for the spec of an identity, beyond its schema. The controller checks whether the credentials work."""

from collections.abc import Iterator

from libdnsapi.api.dns.identity import Identity, ZoneDiscovery
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.providers.bridge.identity import BridgeIdentity
from libdnsapi.api.providers.rfc2136.identity import Rfc2136Identity
from libdnsapi.api.providers.route53.identity import Route53Identity
from libdnsapi.contract.specs.references import name_problem
from libdnsapi.dns.names import domain_name_problem
from libdnsapi.dns.problems import Problem

MAX_DEPTH = 8
"""How deep in a spec a reference to a Secret is looked for."""


def identity_problems(identity: Identity) -> Iterator[Problem]:
    """Yield the problems of an identity that fits its model."""
    yield from (Problem(path, words) for path, words in _own_problems(identity) if words)
    yield from secret_problems(identity.spec.to_json())
    yield from discovery_problems(getattr(identity.spec, "zone_discovery", None))


def _own_problems(identity: Identity) -> Iterator[tuple[str, str | None]]:
    """Yield paths and problems by the rules that only one kind has."""
    if isinstance(identity, BridgeIdentity):
        for position, zone in enumerate(identity.spec.zones):
            yield f"spec.zones[{position}].domain", domain_name_problem(zone.domain)
    if isinstance(identity, BridgeIdentity | Rfc2136Identity):
        yield from identity.spec.problems()
    if isinstance(identity, Route53Identity):
        credentials = identity.spec.credentials
        if (credentials.runtime is None) == (credentials.secret_ref is None):
            yield "spec.credentials", "must have exactly one of runtime and secretRef"


def secret_problems(fields: JsonObject, path: str = "spec", depth: int = MAX_DEPTH) -> Iterator[Problem]:
    """Yield the problems of the name in each `secretRef` of a spec."""
    reference = fields.get("secretRef")
    name = reference.get("name") if isinstance(reference, dict) else None
    if isinstance(name, str) and (wrong := name_problem(name)):
        yield Problem(f"{path}.secretRef.name", wrong)
    for key, value in fields.items():
        if depth and isinstance(value, dict):
            yield from secret_problems(value, f"{path}.{key}", depth - 1)


def discovery_problems(discovery: ZoneDiscovery | None) -> Iterator[Problem]:
    """Yield the problems of the domains whose zones are listed."""
    seen: set[str] = set()
    for position, domain in enumerate((discovery.domains if discovery else None) or ()):
        wrong = domain_name_problem(domain) or ("is listed twice" if domain in seen else None)
        seen.add(domain)
        if wrong:
            yield Problem(f"spec.zoneDiscovery.domains[{position}]", wrong)
