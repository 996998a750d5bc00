"""Events about claims: when status or reason of a condition changes, and when a record set hides others."""

import re
from collections.abc import Iterable, Sequence

from core_controller.zoneunit.plan.actions import EmitEvent
from core_controller.zoneunit.plan.ownership.items import subject
from core_controller.zoneunit.snapshot import ClaimFacts, PublishedClaim, UnitSnapshot
from libdnsapi.api.conditions import Condition, ConditionType, changed_conditions, find_condition
from libdnsapi.api.dns.fields.adoption import needs_permission
from libdnsapi.api.dns.provider import PROVIDERS
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet, RecordSetStatus
from libdnsapi.api.dns.zone import ZONES, Zone
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.meta import KubernetesObject, ObjectReference, ResourceType, reference_to
from libdnsapi.api.names import is_wildcard_copy
from libdnsapi.api.reasons import COMPARED_REASONS, Reason, WarningReason
from libdnsapi.api.status.reason_table import find_reason
from libdnsapi.dns.names import fqdn
from libdnsapi.rules.access.rule_advice import advise_new_rule
from libdnsapi.rules.ownership.readers import TenantReader
from libdnsapi.rules.warnings.advice import Advice
from libdnsapi.rules.warnings.visibility_advice import passing_advice, wildcard_advice

NORMAL_REASONS = COMPARED_REASONS.union(
    {Reason.ACCEPTED, Reason.PROGRAMMED, Reason.PROVIDER_CHANGE_PENDING, Reason.PROVIDER_CHANGE_DEFERRED}
)
SILENT_REASONS = frozenset({Reason.RECONCILING})
"""Reasons that cause no Event, because they only say that the claim is being processed."""
PATIENT_REASONS = frozenset(
    {
        Reason.ZONE_NOT_RESOLVED,
        Reason.ZONE_CLASS_NOT_RESOLVED,
        Reason.IDENTITY_NOT_RESOLVED,
        Reason.PROVIDER_STORAGE_VERSION_NOT_RESOLVED,
        Reason.PROVIDER_CONVERSION_UNAVAILABLE,
        Reason.OWNER_STATE_NOT_RESOLVED,
    }
)
"""Reasons that mean a missing object. It may come with the same `kubectl apply`, so the Event waits a few seconds."""
NAMES_ITSELF = frozenset({Reason.ACCEPTED, Reason.RECORD_SET_CONFLICT})
"""Reasons of a RecordSet whose messages begin with its type and name."""

_CLASS_RELATED = frozenset(
    {
        Reason.ACCEPTED,
        Reason.INVALID_ZONE_CLASS_REF,
        Reason.NOT_ALLOWED_BY_ZONE_CLASS,
        Reason.ZONE_CLASS_NOT_ACCEPTED,
        Reason.PROVIDER_MISMATCH,
        Reason.DENIED_BY_POLICY,
    }
)
_ZONE_RELATED = frozenset(
    {
        Reason.ACCEPTED,
        Reason.INVALID_ZONE_REF,
        Reason.PROVIDER_MISMATCH,
        Reason.NOT_ALLOWED_BY_ZONE,
        Reason.QUOTA_EXCEEDED,
        Reason.ZONE_NOT_ACCEPTED,
        Reason.DENIED_BY_POLICY,
        Reason.PROVIDER_CHANGE_PENDING,
        Reason.PROVIDER_CHANGE_DEFERRED,
        Reason.PROGRAMMED,
        Reason.PROVIDER_CONFLICT,
        Reason.PROVIDER_INVALID_REQUEST,
        Reason.PROVIDER_UNAVAILABLE,
    }
)
_IDENTITY_RELATED = frozenset(
    {Reason.INVALID_IDENTITY_REF, Reason.PROVIDER_IDENTITY_NOT_READY, Reason.PROVIDER_ACCESS_DENIED}
)


def zone_events(snapshot: UnitSnapshot, zone: Zone, conditions: Sequence[Condition]) -> tuple[EmitEvent, ...]:
    """Return the Events for what changed in a Zone's conditions."""
    return tuple(
        EmitEvent(
            reference_to(ZONES, zone),
            condition.reason not in NORMAL_REASONS,
            condition.reason,
            _zone_text(snapshot, zone, condition),
            _related_to_zone(snapshot, zone, condition.reason),
            condition if condition.reason in PATIENT_REASONS else None,
        )
        for condition in news(zone.status.conditions, conditions)
    )


def record_set_events(
    snapshot: UnitSnapshot, claim: RecordSet, status: RecordSetStatus, owner: RecordSet | None
) -> tuple[EmitEvent, ...]:
    """Return the Events for what changed in a RecordSet's conditions; `owner` has the name in a conflict."""
    # A conflict with an equal record needs nobody, so it becomes a Warning only when the two differ.
    is_shared = _has_same_values(status)
    known = claim.status.conditions
    if _has_same_values(claim.status) and not is_shared:
        known = tuple(condition for condition in known if not find_reason(condition.reason).is_conflict)
    return tuple(
        EmitEvent(
            reference_to(RECORD_SETS, claim),
            condition.reason not in NORMAL_REASONS and not (is_shared and find_reason(condition.reason).is_conflict),
            condition.reason,
            _without_identity(snapshot, _record_set_text(claim, condition, snapshot.zone)),
            _related_to_record_set(snapshot, condition.reason, owner),
            condition if condition.reason in PATIENT_REASONS or _changes_type(claim, condition, owner) else None,
        )
        for condition in news(known, status.conditions)
    )


def _has_same_values(status: RecordSetStatus) -> bool:
    return any(warning.reason == WarningReason.SAME_VALUES for warning in status.warnings or ())


def arrival_events(snapshot: UnitSnapshot, facts: ClaimFacts, status: RecordSetStatus) -> tuple[EmitEvent, ...]:
    """Return the Events for a newly published claim: which records it hides, and which wildcard no longer applies."""
    zone, old = snapshot.zone, facts.claim.status.conditions
    comes = _is_true(status.conditions, ConditionType.ACCEPTED) and not any(
        _is_true(old, type_) for type_ in (ConditionType.ACCEPTED, ConditionType.PROGRAMMED)
    )
    if not comes or zone is None or is_wildcard_copy(facts.claim.metadata.labels):
        return ()
    reader = TenantReader(facts.claim.metadata.namespace, facts.namespace_labels, zone)
    is_team = facts.claim.metadata.namespace != zone.metadata.namespace
    advice = passing_advice(facts.neighbour, facts.visibility, zone.spec.domain_name, reader, is_team=is_team)
    return (*warnings(RECORD_SETS, facts.claim, advice), *_wildcard_events(zone, facts))


def _wildcard_events(zone: Zone, facts: ClaimFacts) -> Iterable[EmitEvent]:
    """Yield Events for the owners of a wildcard that no longer answers a name. Only those allowed to know learn why."""
    ends = facts.visibility.ends
    for record in ends.records if ends is not None else ():
        if ends is not None and isinstance(record, PublishedClaim):
            known = TenantReader(record.key.namespace, None, zone).may_know(facts.neighbour)
            advice = wildcard_advice(facts.neighbour, ends, zone.spec.domain_name, known=known)
            yield from warnings(RECORD_SETS, record.claim, [advice])


def warnings(resource: ResourceType, about: KubernetesObject, found: Iterable[Advice]) -> tuple[EmitEvent, ...]:
    """Return one warning Event for each advice."""
    regarding = reference_to(resource, about)
    return tuple(EmitEvent(regarding, warning=True, reason=advice.reason, message=advice.message) for advice in found)


def news(old: Sequence[Condition], new: Sequence[Condition]) -> list[Condition]:
    """Return the conditions whose status or reason changed, except those with a silent reason."""
    return [condition for condition in changed_conditions(old, new) if condition.reason not in SILENT_REASONS]


def _changes_type(claim: RecordSet, condition: Condition, owner: RecordSet | None) -> bool:
    """Return True if a RecordSet's conflict looks like a change of type, such as A to CNAME or simple to weighted.

    Such a change needs both RecordSets for a moment, so the conflict may end soon.
    """
    if condition.reason != Reason.RECORD_SET_CONFLICT or owner is None:
        return False
    kinds = {(spec.type, spec.set_identifier is None) for spec in (owner.spec, claim.spec)}
    return owner.metadata.namespace == claim.metadata.namespace and len(kinds) > 1


def _zone_text(snapshot: UnitSnapshot, zone: Zone, condition: Condition) -> str:
    domain = zone.spec.domain_name
    if condition.reason == Reason.ACCEPTED:
        return condition.message
    if condition.reason == Reason.PROGRAMMED:
        return f"Zone {domain} was programmed. {condition.message}".rstrip()
    message = f"Zone {domain}: {condition.message}"
    identity = _identity(snapshot) if condition.reason in _IDENTITY_RELATED else None
    if identity is None or _name_of(identity).search(message):
        return message
    return f"{message} ({identity.kind} {identity.namespace}/{identity.name})"


def _record_set_text(claim: RecordSet, condition: Condition, zone: Zone | None) -> str:
    if condition.reason in NAMES_ITSELF:
        return condition.message
    if condition.reason == Reason.PROGRAMMED:
        return f"{subject(claim.spec)} was programmed in Zone {claim.zone_key}."
    if condition.reason == Reason.NOT_ALLOWED_BY_ZONE and not needs_permission(claim.spec.adoption):
        message = f"{subject(claim.spec)} is not allowed by Zone {claim.zone_key}."
        return f"{message} The owner of the Zone {advise_new_rule(zone)}."
    full = f" ({fqdn(claim.spec.name, zone.spec.domain_name)})" if zone is not None else ""
    return f"{subject(claim.spec)}{full} in Zone {claim.zone_key}: {condition.message}"


def _without_identity(snapshot: UnitSnapshot, message: str) -> str:
    """Remove the identity's name from a message, because readers of a RecordSet's Events need not know it."""
    identity = _identity(snapshot)
    return message if identity is None else _name_of(identity).sub("", message)


def _name_of(identity: ObjectReference) -> re.Pattern[str]:
    """Return a pattern that matches the identity's name, but not a longer name or an object of another kind."""
    others = "".join(f"(?<!{kind})" for kind in ("Zone", "ZoneClass", "ZoneUnit", "RecordSet"))
    return re.compile(rf"{others} {re.escape(f'{identity.namespace}/{identity.name}')}(?![-\w]|\.\w)")


def _related_to_zone(snapshot: UnitSnapshot, zone: Zone, reason: str) -> ObjectReference | None:
    if reason == Reason.PROVIDER_INVALID_REQUEST:
        return reference_to(ZONES, zone)
    if reason in _CLASS_RELATED and snapshot.zone_class is not None:
        return reference_to(ZONE_CLASSES, snapshot.zone_class)
    return _related_to_provider(snapshot, reason)


def _related_to_record_set(snapshot: UnitSnapshot, reason: str, owner: RecordSet | None) -> ObjectReference | None:
    if reason == Reason.RECORD_SET_CONFLICT:
        return reference_to(RECORD_SETS, owner) if owner is not None else None
    if reason in _ZONE_RELATED and snapshot.zone is not None:
        return reference_to(ZONES, snapshot.zone)
    return _related_to_provider(snapshot, reason)


def _related_to_provider(snapshot: UnitSnapshot, reason: str) -> ObjectReference | None:
    if reason in _IDENTITY_RELATED:
        return _identity(snapshot)
    if reason == Reason.INVALID_PROVIDER and snapshot.contract is not None:
        return reference_to(PROVIDERS, snapshot.contract.provider)
    return None


def _identity(snapshot: UnitSnapshot) -> ObjectReference | None:
    """Return a reference to the identity of the Zone's class; core knows its name and does not read it."""
    zone_class, contract = snapshot.zone_class, snapshot.contract
    version = contract.provider.version(zone_class.spec.provider.version) if zone_class and contract else None
    if zone_class is None or version is None or version.identity is None:
        return None
    resource = version.identity.resource
    key = zone_class.identity_key
    return ObjectReference(
        api_version=f"{resource.group}/{version.name}", kind=resource.kind, namespace=key.namespace, name=key.name
    )


def _is_true(conditions: tuple[Condition, ...], type_: str) -> bool:
    condition = find_condition(conditions, type_)
    return condition is not None and condition.is_true
