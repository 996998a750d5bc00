"""Finds RecordSets that need attention. The state is not enough: a misspelt `zoneRef` stays Pending forever."""

from collections.abc import Iterable
from dataclasses import replace

from kubectl_dns.objects import origins, zone_facts
from kubectl_dns.objects.claimed_record import ORPHANED
from kubectl_dns.objects.models import RecordSet, Zone
from libdnsapi.api.advice import problem_warnings
from libdnsapi.api.advice.leaving_out import is_unmanaged_conflict
from libdnsapi.api.advice.reasons import ACTORS, NOBODY
from libdnsapi.api.condition_types import ConditionType
from libdnsapi.api.conditions import find_condition
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.source_metadata.names import CONTRIBUTORS_ANNOTATION
from libdnsapi.api.source_metadata.private_names import is_adopt_only
from libdnsapi.api.status.states import State, Summary, summarise
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.dns.mail.mail_texts import read_version
from libdnsapi.dns.mail.policy_texts import SINGLE, has_repeated_policy

MISLEADING = problem_warnings.MISLEADING
LEFT_TO_CHILD = {WarningReason.HIDDEN_BY_DELEGATION, WarningReason.BELONGS_TO_OTHER_ZONE}
"""The problems that are none if a Zone further down has the same record."""
STRAY_COPY = "CopiedFromOtherNamespace"
"""The problem of a generated RecordSet that follows no object. Only the plugin reports it."""
UNANSWERED = "ControllerSilent"
"""The problem of a change that no controller has answered for minutes. Only the plugin reports it."""
PRIVATE_NAME = "the name belongs to a private Zone, so this Zone gets no new record for it"
_MARKER_QUERY = "it only looks for a marker of ExternalDNS, and needs no record"
NO_ACCESS = {Reason.PROVIDER_IDENTITY_NOT_READY, Reason.PROVIDER_ACCESS_DENIED}
"""Reasons that mean broken credentials or missing rights at the provider."""
NOT_AT_PROVIDER = {
    Reason.PROVIDER_CONFLICT,
    Reason.PROVIDER_INVALID_REQUEST,
    Reason.EXTERNAL_RESOURCE_MISMATCH,
    Reason.EXTERNAL_RESOURCE_NOT_FOUND,
    Reason.EXTERNAL_RESOURCE_NOT_MARKED,
}
"""Reasons with which a RecordSet may never have had its record."""
QUOTA_REMEDY = (
    "The team can delete RecordSets, or the Zone's owner can raise the quota. "
    "A held deletion makes no room until the owner confirms it."
)
_NEED_SOMEBODY = {reason for reason, actor in ACTORS.items() if actor != NOBODY} - {Reason.PASSIVE}


def needs_somebody(reason: str) -> bool:
    """Return True if the advice for a reason names somebody who can act."""
    return reason in _NEED_SOMEBODY


def is_queued(summary: Summary) -> bool:
    """Return True if a change is deferred, and goes out without help."""
    return summary.reason == Reason.PROVIDER_CHANGE_DEFERRED and summary.state.passes


def awaits_takeover(summary: Summary) -> bool:
    """Return True if a conflict ends when the record of a deleted RecordSet is due."""
    return summary.reason == Reason.RECORD_SET_CONFLICT and summary.waits_for == WaitCause.DELETION_DELAY


def read_wait_for_other_names(claim: RecordSet) -> str:
    """Return the message of a RecordSet that waits because other people's names depend on its name, or ""."""
    waits_for = claim.status.waits_for
    if waits_for is None or waits_for.cause != WaitCause.UNMANAGED_NAME:
        return ""
    summary = summarise(claim.document)
    return summary.message if summary.waits_for else ""


def has_shared_answer(claim: RecordSet) -> bool:
    """Return True if core reports that the owner of a RecordSet's name, or a wildcard, publishes its values."""
    return _has_current_warning(claim, WarningReason.SAME_VALUES)


def _has_current_warning(claim: RecordSet, reason: WarningReason) -> bool:
    if reason not in zone_facts.warnings(claim) or claim.metadata.deleting:
        return False
    accepted = find_condition(claim.status.conditions, ConditionType.ACCEPTED)
    return accepted is not None and (accepted.observed_generation or 0) >= claim.metadata.generation


def meets_unmanaged_record(claim: RecordSet, summary: Summary) -> bool:
    """Return True if a record at the provider keeps out a RecordSet that was made for a source object."""
    is_generated = CONTRIBUTORS_ANNOTATION in claim.metadata.annotations
    return is_generated and is_unmanaged_conflict(summary.reason, summary.waits_for, claim.spec.set_identifier)


def explain_needless(claim: RecordSet, summary: Summary) -> str:
    """Return why a RecordSet needs no record, or "". The sources write such RecordSets to look at the provider."""
    if origins.is_marker_query(claim):
        return _MARKER_QUERY
    has_found_nothing = summary.state is not State.LIVE and _is_stuck(summary)
    return PRIVATE_NAME if is_adopt_only(claim.metadata.annotations) and has_found_nothing else ""


def hides(reason: str, zone: Zone | None) -> bool:
    """Return True if a warning means that resolvers do not see a record set."""
    return problem_warnings.hides_record(reason, in_private_zone=zone_facts.is_private(zone))


def find_problem(claim: RecordSet, summary: Summary, zone: Zone | None = None, zones: Iterable[Zone] = ()) -> str:
    """Return the reason why a RecordSet needs a person, or ""."""
    if claim.unclaimed == ORPHANED:
        return WarningReason.RECORD_SETS_MISSING.value
    # Whether it is live or waits for the name, it will publish the values of the day on which it was copied.
    if origins.is_stray_copy(claim) and not claim.metadata.deleting:
        return STRAY_COPY
    if explain_needless(claim, summary):
        return ""
    if _has_current_warning(claim, WarningReason.SAME_VALUES_PENDING):
        return ""

    is_answered = summary.state is State.LIVE or has_shared_answer(claim)
    if not is_answered and _is_stuck(summary):
        if summary.state is State.PASSIVE:
            return ""
        return summary.reason or summary.state.value

    # A record that the provider has is of no use while resolvers do not reach its zone.
    if is_answered and zone is not None:
        if reason := _find_zone_problem(zone, zones):
            return reason
    return _find_misleading_warning(claim, zone)


def _is_stuck(summary: Summary) -> bool:
    if not summary.state.passes:
        return True
    return needs_somebody(summary.reason) and not is_queued(summary)


def _find_zone_problem(zone: Zone, zones: Iterable[Zone]) -> str:
    if zone_facts.is_gone(zone):
        return Reason.EXTERNAL_RESOURCE_NOT_FOUND.value
    if zone_facts.is_undelegated(zone, zones):
        return WarningReason.NOT_DELEGATED.value
    if WarningReason.DS_MISMATCH in zone_facts.warnings(zone):
        return WarningReason.DS_MISMATCH.value
    return ""


def _find_misleading_warning(claim: RecordSet, zone: Zone | None) -> str:
    for warning in claim.status.warnings or ():
        if problem_warnings.is_problem(warning.reason, in_private_zone=zone_facts.is_private(zone)):
            return warning.reason
    if claim.spec.txt is None:
        return ""
    texts = claim.spec.txt.values
    is_ignored = has_repeated_policy(texts) or any(map(_is_quoted_policy, texts))
    return WarningReason.LIKELY_MISTAKE.value if is_ignored else ""


def _is_quoted_policy(text: str) -> bool:
    """Return True for a policy such as SPF that begins with a quote. Receivers look for its version there."""
    return text.lstrip().startswith('"') and read_version(text) in SINGLE


def summary_of(claim: RecordSet, zone: Zone | None) -> Summary:
    """Return the state of a RecordSet. A Zone reports a hold before the status of each deleted RecordSet does."""
    summary = summarise(claim.document)
    if summary.state is State.CONFLICT and WarningReason.TAKEOVER_PENDING in zone_facts.warnings(claim):
        return replace(summary, waits_for=WaitCause.DELETION_DELAY)
    if summary.state is not State.LEAVING:
        return summary
    programmed = summarise(claim.document, [ConditionType.PROGRAMMED])
    if needs_somebody(summary.reason) and not is_queued(summary):
        return replace(summary, waits_for=programmed.waits_for)
    if programmed.state is State.HELD:
        return programmed
    if zone is None or RECORDSET_FINALIZER not in claim.metadata.finalizers:
        return summary
    return _held_by(zone, claim) or summary


def _held_by(zone: Zone, claim: RecordSet) -> Summary | None:
    if zone_facts.is_paused(zone):
        message = "The deletion waits, because the Zone is paused."
        return Summary(State.HELD, Reason.PROVIDER_CHANGE_DEFERRED, message, waits_for=WaitCause.RESUME)
    if zone_facts.held_deletions(zone) and not claim.is_unguarded:
        message = "The deletion waits until the Zone's owner confirms it."
        return Summary(State.HELD, Reason.PROVIDER_CHANGE_DEFERRED, message, waits_for=WaitCause.CONFIRMATION)
    return None
