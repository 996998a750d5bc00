"""Checks whether core accepts a RecordSet, except for name conflicts. The first failed check decides.

The Zone's policy comes before every check that could tell who owns a name.
"""

from collections.abc import Callable
from dataclasses import dataclass

from core_controller.zoneunit.plan.acceptance.child_zones import child_verdict
from core_controller.zoneunit.plan.acceptance.zones import (
    conversion_verdict,
    denied,
    keeps,
    namespace_hint,
    unknown_labels,
    version_verdict,
)
from core_controller.zoneunit.snapshot import ClaimFacts, UnitSnapshot
from libdnsapi.api.conditions import ConditionStatus, ConditionType, Verdict
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.reasons import RECORD_SET_REASONS, Reason
from libdnsapi.api.status.previews import is_preview
from libdnsapi.api.verdicts import refused, undecided
from libdnsapi.contract.record_sets import (
    child_problem,
    claim_content_problems,
    name_problem,
    set_identifier_problem,
    type_problem,
)
from libdnsapi.contract.targets import Target
from libdnsapi.contract.versions import VersionContract
from libdnsapi.rules.access.policy import zone_refusal
from libdnsapi.rules.warnings.full_names import explained_refusal, with_meant_name
from libdnsapi.rules.zones.active_passive import check_name_in_zone, is_reserved_name
from libdnsapi.rules.zones.followers import override_refusal


@dataclass(frozen=True, slots=True)
class ZoneVerdicts:
    """The Zone's Accepted condition twice: core's own verdict, and that verdict combined with the provider's."""

    core: Verdict
    composed: Verdict


@dataclass(frozen=True, slots=True)
class RecordCheck:
    """The input of the checks."""

    snapshot: UnitSnapshot
    zone: ZoneVerdicts
    facts: ClaimFacts
    unchanged: bool = False
    """Whether the ledger has the item exactly as the claim asks for it."""

    @property
    def claim(self) -> RecordSet:
        """The claim."""
        return self.facts.claim

    @property
    def version(self) -> VersionContract | None:
        """The Provider version that the claim is written for."""
        contract = self.snapshot.contract
        return contract.version(self.claim.spec.provider.version) if contract is not None else None


def record_verdict(
    snapshot: UnitSnapshot, zone: ZoneVerdicts, facts: ClaimFacts, *, unchanged: bool = False
) -> Verdict | None:
    """Return why core refuses a claim, or None if only the ownership of the name remains to be checked."""
    check = RecordCheck(snapshot, zone, facts, unchanged)
    for step in RECORD_CHECKS:
        finding = step(check)
        if finding is not None:
            return finding
    return None


def rules_verdict(snapshot: UnitSnapshot, facts: ClaimFacts) -> Verdict | None:
    """Return the violations of the Provider's rules by a new or edited claim, or None.

    Admission checks them, too; core does it for claims that were stored while no webhook ran. Unchanged items were
    checked before, so a settled zone costs no rule.
    """
    contract, claim = snapshot.contract, facts.claim
    version = contract.version(claim.spec.provider.version) if contract is not None else None
    return denied(version.rule_problems(Target.RECORD_SET, claim.to_json()) if version is not None else ())


def zone_refuses(snapshot: UnitSnapshot, facts: ClaimFacts) -> bool:
    """Return whether the Zone's policy refuses a claim, whatever else is wrong with the claim or the Zone.

    Return False while the labels of its namespace are unknown, and if the ledger belongs to another Zone.
    """
    zone, unit, labels = snapshot.zone, snapshot.unit, facts.namespace_labels
    if zone is None or (unit is not None and not keeps(unit, zone)):
        return False
    if is_reserved_name(facts.claim.spec.name, zone.spec):
        return True
    return labels is not None and _policy_refusal(zone, facts) is not None


def zone_admits(snapshot: UnitSnapshot, zone: ZoneVerdicts, facts: ClaimFacts) -> bool:
    """Return whether the Zone admits a claim, or may do so once more is known. Its content does not matter.

    A Zone that only cannot reach its zone at the provider refuses nobody for good.
    """
    if zone.composed.reason in (Reason.INVALID_IDENTITY_REF, Reason.MANAGED_RESOURCE_MISMATCH):
        zone = ZoneVerdicts(zone.core, zone.core)
    check = RecordCheck(snapshot, zone, facts)
    findings = (step(check) for step in (_zone_is_accepted, _provider_matches, _zone_allows))
    return all(finding is None or finding.status is not ConditionStatus.FALSE for finding in findings)


def _policy_refusal(zone: Zone, facts: ClaimFacts) -> str | None:
    claim = facts.claim
    return zone_refusal(zone, claim.metadata.namespace, facts.namespace_labels, claim.spec.name, claim.spec.type)


def _reference_is_legal(check: RecordCheck) -> Verdict | None:
    if check.claim.spec.zone_ref.is_legal:
        return None
    return refused(Reason.INVALID_ZONE_REF, "spec.zoneRef is not a valid object name.")


def _zone_exists(check: RecordCheck) -> Verdict | None:
    if check.snapshot.zone is not None:
        return None
    hint = namespace_hint(check.claim.spec.zone_ref, "spec.zoneRef")
    typo = " If spec.zoneRef is misspelt, delete this RecordSet and create it again: the field cannot be changed."
    return undecided(Reason.ZONE_NOT_RESOLVED, f"Zone {check.claim.zone_key} does not exist.{hint}{typo}")


def _zone_stays(check: RecordCheck) -> Verdict | None:
    zone = check.snapshot.zone
    if zone is None or not zone.metadata.deleting or check.facts.placed or check.facts.comes_back:
        return None
    return refused(Reason.ZONE_NOT_ACCEPTED, f"Zone {zone.key} is being deleted.")


def _zone_is_accepted(check: RecordCheck) -> Verdict | None:
    verdict = check.zone.composed
    is_refused = verdict.status is ConditionStatus.FALSE
    if not is_refused and check.zone.core.is_true and (verdict.is_true or verdict.reason == Reason.RECONCILING):
        return None  # the provider learns of the Zone and its record sets from the ledger
    message = f"Zone {check.claim.zone_key} is not accepted ({verdict.reason}); its owner can see why in its status."
    if is_refused:
        return refused(Reason.ZONE_NOT_ACCEPTED, message)
    known = RECORD_SET_REASONS[ConditionType.ACCEPTED][ConditionStatus.UNKNOWN]
    return undecided(Reason(verdict.reason) if verdict.reason in known else Reason.RECONCILING, message)


def _provider_matches(check: RecordCheck) -> Verdict | None:
    zone_class = check.snapshot.zone_class
    provider = check.claim.spec.provider.name
    if zone_class is None or provider == zone_class.spec.provider.name:
        return None
    message = f"spec.provider.name is {provider}, but the Zone uses Provider {zone_class.spec.provider.name}."
    return refused(Reason.PROVIDER_MISMATCH, message)


def _zone_allows(check: RecordCheck) -> Verdict | None:
    zone, namespace = check.snapshot.zone, check.claim.metadata.namespace
    if zone is None:
        return None
    if check.facts.namespace_labels is None and namespace != zone.metadata.namespace:
        return unknown_labels(namespace)
    finding = _policy_refusal(zone, check.facts)
    if not finding:
        return None
    return refused(Reason.NOT_ALLOWED_BY_ZONE, explained_refusal(finding, check.claim.spec, zone.spec.domain_name))


def _version_is_usable(check: RecordCheck) -> Verdict | None:
    return version_verdict(check.snapshot.contract, check.claim.spec.provider.version, "RecordSet")


def _type_is_supported(check: RecordCheck) -> Verdict | None:
    problem = type_problem(check.claim, check.version) if check.version is not None else None
    return refused(Reason.INVALID_PROVIDER, str(problem)) if problem is not None else None


def _set_identifier_is_supported(check: RecordCheck) -> Verdict | None:
    problem = set_identifier_problem(check.claim, check.version)
    return refused(Reason.INVALID_PROVIDER, str(problem)) if problem is not None else None


def _name_is_canonical(check: RecordCheck) -> Verdict | None:
    problem, zone = name_problem(check.claim), check.snapshot.zone
    if problem is None:
        return None
    return denied(tuple(with_meant_name((problem,), check.claim.spec, zone.spec.domain_name)) if zone else (problem,))


def _payload_is_converted(check: RecordCheck) -> Verdict | None:
    return conversion_verdict(check.facts.conversion)


def _content_is_valid(check: RecordCheck) -> Verdict | None:
    """Check the content as admission does; an unchanged item stays published even if a release is stricter."""
    return None if check.unchanged else denied(claim_content_problems(check.claim, check.version))


def _name_fits(check: RecordCheck) -> Verdict | None:
    zone = check.snapshot.zone
    problem = check_name_in_zone(check.claim.spec.name, zone.spec) if zone is not None else None
    return refused(Reason.DENIED_BY_POLICY, f"spec.name: {problem}") if problem else None


def _child_is_resolved(check: RecordCheck) -> Verdict | None:
    problem = child_problem(check.claim)
    return denied((problem,)) if problem is not None else child_verdict(check.facts)


def _may_override(check: RecordCheck) -> Verdict | None:
    """In a follower, keep each of the leader's names for the namespace that has it there."""
    facts, claim = check.facts, check.claim
    if not facts.originals or any(place.item and not is_preview(place.item.adoption) for place in facts.own_places):
        return None
    refusal = override_refusal(check.snapshot.key, claim.key.namespace, claim.spec.type, facts.originals)
    return refused(Reason.RECORD_SET_CONFLICT, refusal) if refusal else None


RECORD_CHECKS: tuple[Callable[[RecordCheck], Verdict | None], ...] = (
    _reference_is_legal,
    _zone_exists,
    _zone_stays,
    _zone_is_accepted,
    _provider_matches,
    _zone_allows,
    _version_is_usable,
    _type_is_supported,
    _set_identifier_is_supported,
    _name_is_canonical,
    _payload_is_converted,
    _content_is_valid,
    _name_fits,
    _child_is_resolved,
    _may_override,
)
