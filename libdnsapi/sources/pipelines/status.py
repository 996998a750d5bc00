"""The status of a pipeline: its Ready condition, Zones and number of records. Pure."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime

from libdnsapi.api.advice.sources import UNLISTED_KINDS_STEP, describe_unlisted_kinds
from libdnsapi.api.conditions import Condition, ConditionStatus, ConditionType, Verdict, find_condition, with_verdict
from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.dns.references import FullRef
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.externaldns.compatibility import OmittedName
from libdnsapi.api.externaldns.dnsprovider import DNSProvider, PipelineStatus, PipelineZone
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.status.reason_table import is_under_way
from libdnsapi.sources.pipelines.accounts.account import FoundZone
from libdnsapi.sources.pipelines.accounts.table import ACCOUNT_TYPES
from libdnsapi.sources.pipelines.chosen_zones import PipelineObject
from libdnsapi.sources.pipelines.inheritance import has_conflict
from libdnsapi.sources.pipelines.managed import spec_problem
from libdnsapi.sources.pipelines.model import Pipeline
from libdnsapi.sources.pipelines.status_notes import held, left_out, refused, skipped, without_address, without_records
from libdnsapi.sources.pipelines.visibility import ZONE_TYPE

PROVIDER_INITIALIZED = "ProviderInitialized"
ZONE_NOT_FOUND = "ZoneNotFound"
AUTH_FAILED = "AuthFailed"
INVALID_SPEC = "InvalidSpec"
WEBHOOK_UNREACHABLE = WarningReason.WEBHOOK_UNREACHABLE.value
MAX_ZONES = 500
_AUTHENTICATION = frozenset({Reason.PROVIDER_IDENTITY_NOT_READY, Reason.PROVIDER_ACCESS_DENIED})


@dataclass(frozen=True, slots=True)
class PipelineState:
    """All input for a pipeline's status.

    `older_owner` is an older pipeline with the same owner id. `refusal` says what the controller may not create for it.
    `zones` are its Zone objects. `idle` names the field of its spec that selects nothing. `private` are private zones
    that match its filters but are skipped by default. `taken` is another pipeline's Zone for one of its zones.
    `skipped` are discovered zones that cannot be Zones. `kept_names` keep an address that no load balancer reports.
    """

    source: PipelineObject
    pipeline: Pipeline
    records: int
    now: datetime
    identity: Identity | None = None
    older_owner: ObjectKey | None = None
    refusal: str | None = None
    zones: tuple[Zone, ...] = ()
    idle: str | None = None
    private: tuple[FoundZone, ...] = ()
    refused: int = 0
    taken: ObjectKey | None = None
    skipped: tuple[FoundZone, ...] = ()
    omitted: tuple[OmittedName, ...] = ()
    unreachable_webhook: str = ""
    kept_names: tuple[str, ...] = ()
    unlisted_kinds: tuple[str, ...] | None = ()
    """The kinds that the sources cannot list. None while it is too early to tell."""


def status_of(state: PipelineState) -> PipelineStatus:
    """Return the status. The same input gives the same status, except for the time."""
    source, pipeline, old = state.source, state.pipeline, state.source.status
    zones = tuple(
        PipelineZone(ref=FullRef(namespace=zone.key.namespace, name=zone.key.name), domain_name=zone.domain)
        for zone in pipeline.zones[:MAX_ZONES]
    )
    generation = source.metadata.generation
    conditions = with_verdict(old.conditions, _verdict(state), generation, state.now)
    fresh = PipelineStatus(
        observed_generation=generation,
        last_sync_time=old.last_sync_time,
        records=state.records,
        refused_records=state.refused or None,
        omitted=state.omitted or None,
        unlisted_kinds=_list_awaited_kinds(state) or None,
        zones=zones,
        conditions=conditions,
    )
    if fresh == old and old.last_sync_time is not None:
        return fresh
    return fresh.model_copy(update={"last_sync_time": state.now.replace(microsecond=0)})


def owner_problem(source: PipelineObject) -> str | None:
    """Return a message if a DNSProvider claims an owner id that does not belong to its namespace."""
    owner = source.spec.registry.txt_owner_id if source.spec.registry is not None else None
    prefix = f"{source.metadata.namespace}/"
    if isinstance(source, DNSProvider) and owner is not None and not owner.startswith(prefix):
        return f"registry.txtOwnerId must start with {prefix}"
    return None


def owner_conflicts(sources: Iterable[PipelineObject], owners: Mapping[ObjectKey, str]) -> dict[ObjectKey, ObjectKey]:
    """Map each pipeline to the older pipeline that has the same owner id, if there is one."""
    first: dict[str, ObjectKey] = {}
    owner_conflicts: dict[ObjectKey, ObjectKey] = {}
    for source in sorted(sources, key=_age):
        holder = first.setdefault(owners[source.key], source.key)
        if holder != source.key:
            owner_conflicts[source.key] = holder
    return owner_conflicts


def _verdict(state: PipelineState) -> Verdict:
    if state.unreachable_webhook:  # first, because the API server stores no other status now
        message = (
            f"the API server cannot call the webhook {state.unreachable_webhook}, so changes and deletions wait and DNS"
            " stays as it is. The cluster's administrator must repair the webhook, and sees the error with"
            " kubectl dns check"
        )
        return _ready(ConditionStatus.FALSE, WEBHOOK_UNREACHABLE, message)
    if (problem := _find_spec_problem(state)) is not None:
        return _ready(ConditionStatus.FALSE, INVALID_SPEC, problem)

    verdict = _identity_verdict(state) or _zone_verdict(state)
    notes = _list_notes(state, is_ready=verdict.is_true)
    return _ready(verdict.status, verdict.reason, "; ".join((verdict.message, *notes)))


def _find_spec_problem(state: PipelineState) -> str | None:
    """Return the first reason why a pipeline's spec cannot be used."""
    if state.older_owner is not None:
        return f"registry.txtOwnerId {state.pipeline.owner_id} is the owner id of an older pipeline; choose another"
    if state.pipeline.problem is not None:
        return f"{state.pipeline.problem}. The pipeline publishes and deletes nothing until this is corrected"
    if problem := owner_problem(state.source):
        return problem
    if state.source.spec.is_managed:
        if problem := spec_problem(state.source):
            return problem
    return state.refusal


def _list_awaited_kinds(state: PipelineState) -> tuple[str, ...]:
    """Return the kinds for which a pipeline's deletions wait."""
    if state.pipeline.policy != "sync":
        return ()
    if state.unlisted_kinds is None:
        return state.source.status.unlisted_kinds or ()
    return state.unlisted_kinds


def _list_notes(state: PipelineState, *, is_ready: bool) -> list[str]:
    """Return the notes that follow the message of the Ready condition."""
    notes = [
        *refused(state.pipeline, state.refused),
        *held(state.zones),
        *left_out(state.pipeline, state.private),
        *without_address(state.kept_names),
        *skipped(state.skipped),
    ]
    if kinds := _list_awaited_kinds(state):
        notes.append(f"{describe_unlisted_kinds(kinds)}. {UNLISTED_KINDS_STEP}")
    # Without any Zone, a failed listing is the verdict itself.
    if state.pipeline.zones:
        if failed := _failed_listing(state):
            notes.append(f"new zones are not found. {failed.message}")
    if is_ready and not state.records:
        if causes := list(without_records(state.pipeline)):
            notes += ["it has no records", *causes]
    return notes


def _identity_verdict(state: PipelineState) -> Verdict | None:
    """Return the Ready condition that results from a problem of a managed pipeline's identity."""
    if not state.source.spec.is_managed:
        return None
    conditions = state.identity.status.conditions if state.identity is not None else ()
    for type_, reason in ((ConditionType.ACCEPTED, INVALID_SPEC), (ConditionType.READY, AUTH_FAILED)):
        condition = find_condition(conditions, type_)
        if condition is not None and condition.is_false:
            return _ready(ConditionStatus.FALSE, reason, f"{condition.reason}: {condition.message}")
    if not state.pipeline.zones and (failed := _failed_listing(state)):
        reason = AUTH_FAILED if failed.reason in _AUTHENTICATION else ZONE_NOT_FOUND
        return _ready(ConditionStatus.FALSE, reason, f"{failed.reason}: {failed.message}")
    if state.identity is None or conditions:
        return None
    advice = ACCOUNT_TYPES[state.source.spec.type].unchecked(state.source.spec, state.identity)
    return _ready(ConditionStatus.FALSE, ZONE_NOT_FOUND, advice) if advice else None


def _failed_listing(state: PipelineState) -> Condition | None:
    found = find_condition(state.identity.status.conditions, ConditionType.ZONES_LISTED) if state.identity else None
    return found if found is not None and found.is_false else None


def _zone_verdict(state: PipelineState) -> Verdict:
    zones = state.pipeline.zones
    broken = next((found for zone in state.zones if (found := _zone_problem(zone, state.source)) is not None), None)
    if broken is not None:
        return broken
    if state.taken is not None:
        message = (
            f"Zone {state.taken} of another pipeline manages a zone of this one. Delete that pipeline to let this one"
            " inherit the Zone, or name the Zone in spec.zones"
        )
        return _ready(ConditionStatus.FALSE, ZONE_NOT_FOUND, message)
    if zones:
        nothing = f"; {state.idle}, so nothing of that kind is published" if state.idle is not None else ""
        counted = "1 Zone" if len(zones) == 1 else f"{len(zones)} Zones"
        return _ready(ConditionStatus.TRUE, PROVIDER_INITIALIZED, f"publishes into {counted}{nothing}")
    return _without_zones(state)


def _without_zones(state: PipelineState) -> Verdict:
    if state.source.spec.is_managed:
        hint = "no zone has been found under domainFilter yet"
        if ACCOUNT_TYPES[state.source.spec.type].hides_zones:
            hint += "; the provider lists only zones that the credentials may read"
    else:
        hint = "no Zone matches spec.zones, or none of them may be used by this object and type"
    if zone_type := (state.source.spec.config or {}).get(ZONE_TYPE):
        hint += f"; spec.config.{ZONE_TYPE} is {zone_type}"
    if state.pipeline.zone_ids.entries:
        hint += "; only zones whose id is in spec.zoneIDFilter count"
    if state.source.spec.is_managed and state.pipeline.regex.include is not None:
        hint += "; spec.domainFilter.regexInclude must match the name of the zone too"
    return _ready(ConditionStatus.FALSE, ZONE_NOT_FOUND, hint)


def _zone_problem(zone: Zone, source: PipelineObject) -> Verdict | None:
    """Return the problem that a Zone causes for its pipelines: it is not accepted, or could not be created."""
    for type_ in (ConditionType.ACCEPTED, ConditionType.PROGRAMMED):
        condition = find_condition(zone.status.conditions, type_)
        if condition is not None and condition.is_false and not is_under_way(condition.reason):
            reason = AUTH_FAILED if condition.reason in _AUTHENTICATION else ZONE_NOT_FOUND
            message = f"Zone {zone.key}: {condition.reason}: {condition.message}"
            if source.spec.is_managed and condition.reason == Reason.PROVIDER_CONFLICT and has_conflict(zone):
                message += (
                    " Only one Zone can manage a zone. To publish through the other Zone, name it in spec.zones, then"
                    f" delete the RecordSets of Zone {zone.key} and that Zone"
                )
            return _ready(ConditionStatus.FALSE, reason, message)
    return None


def _ready(status: ConditionStatus, reason: str, message: str) -> Verdict:
    return Verdict(type=ConditionType.READY.value, status=status, reason=reason, message=message)


def _age(source: PipelineObject) -> tuple[bool, datetime | None, ObjectKey]:
    created = source.metadata.creation_timestamp
    return created is None, created, source.key
