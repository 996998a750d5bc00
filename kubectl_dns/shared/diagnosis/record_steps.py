"""The steps from a record set's Zone to its provider, as far as the API server knows them."""

from collections.abc import Iterator

from kubectl_dns.objects import active_passive, problems, zone_facts
from kubectl_dns.objects.claimed_record import KEPT, ORPHANED, ClaimedRecord
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.objects.times import spell_time
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult, Step
from kubectl_dns.terminal import manual
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.conditions import Condition, ConditionType, find_condition
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.status.dnssec import SigningState
from libdnsapi.api.status.reason_table import misleads
from libdnsapi.api.status.states import CONDITIONS, State, state_of_condition, summarise
from libdnsapi.rules.ownership.adoption import must_find_record

_SIGNING_WARNINGS = {
    WarningReason.DS_MISMATCH: ExplanationResult.FAIL,
    WarningReason.SIGNING_STALLED: ExplanationResult.WARN,
    WarningReason.INSECURE_DELEGATION: ExplanationResult.INFO,
}
_UNCLAIMED = {
    KEPT: Step(
        "ledger",
        ExplanationResult.INFO,
        "the RecordSet ended with its namespace, in a hand-over or by `keep`; the record stays",
    ),
    ORPHANED: Step("ledger", ExplanationResult.WARN, "the RecordSet does not exist, and the name is reserved for it"),
}
_STRAY_COPY = Step(
    "source",
    ExplanationResult.WARN,
    "the RecordSet was copied or restored from another namespace, so it follows no object and is never deleted",
    problems.STRAY_COPY,
)
_ONLY_WAITS = {Reason.PROVIDER_CHANGE_PENDING, Reason.PROVIDER_CHANGE_DEFERRED}
"""The reasons of a deleted Zone that still serves its records."""
_ABOUT_NETWORKS = {Reason.PROVIDER_CHANGE_PENDING, Reason.PROVIDER_CONFLICT, Reason.PROVIDER_INVALID_REQUEST}
"""The message of a private Zone with a network that is not associated. Its records are live in the other networks."""
_STEP_IDS = {ConditionType.ACCEPTED: "policy", ConditionType.PROGRAMMED: "provider"}
_GOOD = {
    ConditionType.ACCEPTED: "the Zone accepts it",
    ConditionType.PROGRAMMED: "the provider has the requested record",
}


def is_zone_missing(claim: RecordSet, zone: Zone | None) -> bool:
    """Return True if a Zone says that its zone is missing, or a RecordSet needs no existing record."""
    adoption = claim.spec.adoption or {}
    if not must_find_record(is_asked=bool(adoption), creates_missing=adoption.get("whenMissing") == "Create"):
        return True
    return zone is not None and zone_facts.is_gone(zone)


def list_steps(
    claim: RecordSet, record: ClaimedRecord, zone: Zone | None, *, is_displaced: bool = False
) -> Iterator[Step]:
    """Yield the steps that the API knows about a RecordSet. `zone` is None if you may not read it."""
    if is_displaced and record.summary.state is State.PASSIVE:
        message = active_passive.describe_displacement(record.zone)
        yield Step("zone", ExplanationResult.FAIL, message, WarningReason.DISPLACED)
    elif zone is not None or record.summary.reason != Reason.ZONE_NOT_RESOLVED:  # else the condition tells of the Zone
        yield _explain_zone(record, zone)
    ttl = "" if record.ttl is None else f", TTL {record.ttl}"
    yield Step("claim", ExplanationResult.OK, f"RecordSet {record.owner}: {record.shown}{ttl}")
    if record.unclaimed and record.deleted and record.summary.waits_for:
        yield Step("deletion", ExplanationResult.WAIT, f"the RecordSet was deleted. {record.summary.message}")
        return

    if record.problem == problems.STRAY_COPY:
        yield _STRAY_COPY
    if record.unclaimed in _UNCLAIMED:
        yield _UNCLAIMED[record.unclaimed]
    if claim.metadata.deleting:
        yield _explain_deletion(record, zone)
    # For a shared answer, only the warnings tell whether resolvers get it.
    if not record.has_shared_answer:
        yield from _explain_conditions(claim, record)
    for warning in claim.status.warnings or ():
        yield _explain_warning(warning.reason, warning.message, zone, record)
    if zone is not None and (signing := _explain_signing(zone)):
        yield signing


def _explain_zone(record: ClaimedRecord, zone: Zone | None) -> Step:
    if zone is None:
        return Step("zone", ExplanationResult.UNKNOWN, f"Zone {record.zone}, which you may not read")
    title = zone_facts.title(zone)
    summary = summarise(zone.document, CONDITIONS["Zone"])
    if zone.status.paused and not zone_facts.is_gone(zone):
        since = spell_time(zone.status.paused.since)
        message = f"{title} is paused since {since}: nothing is changed at the provider"
        return Step("zone", ExplanationResult.INFO, message)
    if zone.metadata.deleting and summary.reason in _ONLY_WAITS:
        way_back = f"For the way back, see {manual.page(manual.ZONE_DELETED)}"
        return Step("zone", ExplanationResult.WARN, f"{title} is being deleted, and waits for its records. {way_back}")
    if summary.state is State.LIVE:
        return Step("zone", ExplanationResult.OK, f"{zone.spec.domain_name}, {title}")

    lacks_network = zone_facts.is_private(zone) and summary.reason in _ABOUT_NETWORKS
    if lacks_network and record.summary.state is State.LIVE:
        result = ExplanationResult.INFO
    elif summary.state.passes or summary.state is State.HELD:
        result = ExplanationResult.WAIT
    else:
        result = ExplanationResult.FAIL
    return Step("zone", result, f"{title} is {summary.state}: {summary.message or 'not decided yet'}", summary.reason)


def _explain_deletion(record: ClaimedRecord, zone: Zone | None) -> Step:
    held = zone.status.held_deletions if zone else None
    if held is None:
        return Step("deletion", ExplanationResult.WAIT, "the RecordSet is being deleted")
    if held.count == 1:
        message = "1 deletion in this Zone is held until its owner confirms it"
    else:
        message = f"{held.count} deletions in this Zone are held until its owner confirms them"
    message += f": {spell_dns('confirm', str(record.zone))} (or `keep`, to keep the records)"
    return Step("deletion", ExplanationResult.WAIT, message, Reason.PROVIDER_CHANGE_DEFERRED)


def _explain_conditions(claim: RecordSet, record: ClaimedRecord) -> Iterator[Step]:
    for type_, step_id in _STEP_IDS.items():
        condition = find_condition(claim.status.conditions, type_)
        is_current = condition is not None and (condition.observed_generation or 0) >= claim.metadata.generation
        needs_no_record = type_ is ConditionType.PROGRAMMED and record.has_no_ds and record.summary.state is State.LIVE
        if condition is None and record.summary.reason and not record.deleted:
            yield Step(step_id, ExplanationResult.INFO, "nothing is sent until the Zone accepts it")
        elif needs_no_record:
            yield Step(step_id, ExplanationResult.OK, "no record is needed, because the child Zone offers no DS")
        elif condition is not None and is_current:
            yield _explain_condition(type_, condition)
        elif not record.deleted:
            yield Step(step_id, ExplanationResult.WAIT, "not decided yet", Reason.RECONCILING)


def _explain_condition(type_: ConditionType, condition: Condition) -> Step:
    state = state_of_condition(type_, condition.status, condition.reason)
    if state is State.LIVE:
        return Step(_STEP_IDS[type_], ExplanationResult.OK, _GOOD[type_])
    waits = state.passes or state in {State.HELD, State.PASSIVE}
    result = ExplanationResult.WAIT if waits else ExplanationResult.FAIL
    return Step(_STEP_IDS[type_], result, condition.message, condition.reason)


def _explain_warning(reason: str, message: str, zone: Zone | None, record: ClaimedRecord) -> Step:
    if problems.hides(reason, zone):
        return Step("hidden", ExplanationResult.FAIL, message)
    if reason == WarningReason.DANGLING_TARGET and record.target:  # the name itself then has no address
        return Step("target", ExplanationResult.FAIL, message, reason)
    if misleads(reason) or reason == record.problem:
        return Step("warning", ExplanationResult.WARN, message, reason)
    return Step("warning", ExplanationResult.INFO, message)


def _explain_signing(zone: Zone) -> Step | None:
    warnings = zone_facts.warnings(zone)
    for reason, result in _SIGNING_WARNINGS.items():
        if reason in warnings:
            return Step("dnssec", result, warnings[reason], reason)
    signing = zone_facts.signing(zone)
    if signing is None:
        return None
    result = ExplanationResult.OK if signing.state == SigningState.READY else ExplanationResult.INFO
    return Step("dnssec", result, f"{signing.state}. {signing.message}")
