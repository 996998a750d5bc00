"""Checks RecordSets by the rules of a Provider version: one RecordSet alone, and two with the same owner name.

Core and admission both use these functions. Core therefore accepts what admission allows, and refuses wrong objects
that were stored while the webhook was down.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.contract.cel.engine import Deadline, unlimited
from libdnsapi.contract.versions import VersionContract
from libdnsapi.dns.names import record_name_problem
from libdnsapi.dns.problems import Problem, all_at
from libdnsapi.dns.records import content_problems
from libdnsapi.dns.validations import REQUIRE_ALIAS_BODY, RecordSetValidation
from libdnsapi.rules.ownership.owners import NameClaim
from libdnsapi.rules.zones.children import may_name_child

ALL_VALIDATIONS = frozenset(validation.value for validation in RecordSetValidation)
_CONTROL = re.compile(r"[\x00-\x1f\x7f-\x9f\ufffe\uffff]")
"""XML cannot carry most of these characters, and changes the others."""


def type_problem(claim: RecordSet, version: VersionContract) -> Problem | None:
    """Return why a version does not support the type of a RecordSet, or None."""
    if claim.spec.type in version.supported_types:
        return None
    supported = ", ".join(sorted(type_.value for type_ in version.supported_types))
    text = f"{claim.spec.type} is not supported by Provider {claim.spec.provider}; supported: {supported}"
    return Problem("spec.type", text)


def set_identifier_problem(claim: RecordSet, version: VersionContract | None) -> Problem | None:
    """Return why a RecordSet cannot have its set identifier, or None."""
    identifier = claim.spec.set_identifier
    if identifier is None:
        return None
    if version is not None and not version.takes_set_identifiers:
        text = f"Provider {claim.spec.provider} supports only one record set for each name and type; remove this field"
        return Problem("spec.setIdentifier", text)
    if _CONTROL.search(identifier):
        return Problem("spec.setIdentifier", "must not contain line breaks or other control characters")
    return None


def name_problem(claim: RecordSet) -> Problem | None:
    """Return the problem of a RecordSet's name, or None. Only one spelling is allowed, so that a name has one owner."""
    wrong = record_name_problem(claim.spec.name, claim.spec.type)
    return Problem("spec.name", wrong) if wrong else None


def child_problem(claim: RecordSet) -> Problem | None:
    """Return why a RecordSet may not name the Zone in `fromZone`, or None. That Zone is not read."""
    child, namespace = claim.child_key, claim.metadata.namespace
    if child == claim.zone_key:
        return Problem(
            f"spec.{claim.spec.type.body}.fromZone", "must name the child Zone, not the parent Zone of spec.zoneRef"
        )
    if child is None or may_name_child(namespace, child, claim.zone_key):
        return None
    text = "must be this RecordSet's namespace. Only a RecordSet in the parent Zone's namespace may name another one"
    return Problem(f"spec.{claim.spec.type.body}.fromZone.namespace", text)


def claim_content_problems(
    claim: RecordSet, version: VersionContract | None, deadline: Deadline = unlimited
) -> tuple[Problem, ...]:
    """Return the problems of a RecordSet's TTL and values.

    A version may switch some validations off. Without a version, all of these are off.
    """
    spec = claim.spec
    if not content_problems(spec.name, spec.type, spec):
        return ()
    disabled = ALL_VALIDATIONS if version is None else version.disabled_validations(claim.to_json(), deadline)
    if version is None or version.takes_alias(spec.type):
        disabled |= {REQUIRE_ALIAS_BODY}
    return all_at("spec", content_problems(spec.name, spec.type, spec, disabled))


def own_problems(
    claim: RecordSet, version: VersionContract | None, deadline: Deadline = unlimited
) -> Iterator[Problem]:
    """Yield the problems of a RecordSet's type, name, set identifier and content."""
    found = type_problem(claim, version) if version is not None else None
    yield from filter(None, (found, name_problem(claim), set_identifier_problem(claim, version), child_problem(claim)))
    yield from claim_content_problems(claim, version, deadline)


@dataclass(frozen=True, slots=True)
class ZonePairRules:
    """A Provider's rules for two items in a Zone. Without a storage version or Zone, only the DNS defaults apply."""

    storage: VersionContract | None
    zone: Zone | None
    deadline: Deadline = unlimited
    whole_items: bool = True
    """True if the items include their contents. Otherwise only CNAME conflicts are checked."""

    @property
    def are_known(self) -> bool:
        """True if both the storage version and the Zone are known."""
        return self.storage is not None and self.zone is not None

    def coexist(self, one: NameClaim, other: NameClaim) -> bool:
        """Return whether a CNAME and a record set of another type may both exist."""
        if self.storage is None or self.zone is None:
            return False
        return self.storage.coexistence_allowed(one.to_json(), other.to_json(), self.zone.to_json(), self.deadline)

    def problem(self, one: NameClaim, other: NameClaim) -> str:
        """Return why the Provider's validation rules forbid these two RecordSets at one name, or ""."""
        if self.storage is None or self.zone is None or not (self.storage.pair_rules and self.whole_items):
            return ""
        problems = self.storage.pair_problems(one.to_json(), other.to_json(), self.zone.to_json(), self.deadline)
        return problems[0].message if problems else ""
