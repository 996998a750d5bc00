"""Adds the faults that only the plugin can see to the library's verdict on a RecordSet."""

from collections.abc import Iterable
from dataclasses import replace

from kubectl_dns.objects import origins, zone_facts
from kubectl_dns.objects.claimed_record import ORPHANED
from kubectl_dns.objects.models import RecordSet, Zone
from libdnsapi.api.advice.leaving_out import is_unmanaged_conflict
from libdnsapi.api.condition_types import ConditionType
from libdnsapi.api.deletions.delay import ended_until
from libdnsapi.api.names import END_DELAY_ANNOTATION, RECORDSET_FINALIZER
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.source_metadata.names import CONTRIBUTORS_ANNOTATION
from libdnsapi.api.status.reason_table import WARNINGS, Verdict, hides_record, needs_somebody
from libdnsapi.api.status.states import State, Summary, summarise
from libdnsapi.api.status.verdicts import Judgement, judge_record_set
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.dns.mail.mail_texts import read_version
from libdnsapi.dns.mail.policy_texts import SINGLE, has_repeated_policy

LEFT_TO_CHILD = {WarningReason.HIDDEN_BY_DELEGATION, WarningReason.BELONGS_TO_OTHER_ZONE}
"""The problems that are none if a Zone further down has the same record."""
STRAY_COPY = "CopiedFromOtherNamespace"
"""The problem of a generated RecordSet that follows no object. Only the plugin reports it."""
UNANSWERED = "ControllerSilent"
"""The problem of a change that no controller has answered for minutes. Only the plugin reports it."""
OVERDUE = "ChangeOverdue"
"""The problem of any other change that has been on its way for minutes. Only the plugin reports it."""
UNASKED = "RecordSetNotDeleted"
"""The problem of a RecordSet that no object asks for any more. Only the plugin reports it."""
OF_THE_PLUGIN = frozenset({STRAY_COPY, UNANSWERED, OVERDUE, UNASKED})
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
_CONFIRMED = "The deletion is confirmed, and the record is being deleted."
QUOTA_REMEDY = (
    "The team can delete RecordSets, or the Zone's owner can raise the quota. "
    "A held deletion makes no room until the owner confirms it."
)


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
    """Return True if a controller reports that another record gives a RecordSet's values."""
    return bool(claim.status.warnings) and judge_record_set(claim.document).is_shared


def meets_unmanaged_record(claim: RecordSet, summary: Summary) -> bool:
    """Return True if a record at the provider keeps out a RecordSet that was made for a source object."""
    is_generated = CONTRIBUTORS_ANNOTATION in claim.metadata.annotations
    return is_generated and is_unmanaged_conflict(summary.reason, summary.waits_for, claim.spec.set_identifier)


def hides(reason: str, zone: Zone | None) -> bool:
    """Return True if a warning means that resolvers do not see a record set."""
    return hides_record(reason, in_private_zone=zone_facts.is_private(zone))


def judge(claim: RecordSet, summary: Summary, zone: Zone | None = None, zones: Iterable[Zone] = ()) -> Judgement:
    """Return the verdict on a RecordSet, from itself and the Zones."""
    if claim.unclaimed == ORPHANED:
        return Judgement(Verdict.NEEDS_SOMEBODY, WarningReason.RECORD_SETS_MISSING.value)
    # Whether it is live or waits for the name, it will publish the values of the day on which it was copied.
    if origins.is_stray_copy(claim) and not claim.metadata.deleting:
        return Judgement(Verdict.NEEDS_SOMEBODY, STRAY_COPY)
    judgement = judge_record_set(claim.document, summary, in_private_zone=zone_facts.is_private(zone))

    # A record that the provider has is of no use while resolvers do not reach its zone.
    is_answered = summary.state is State.LIVE or judgement.is_shared
    reason = _find_zone_problem(zone, zones) if is_answered and zone is not None else ""
    if not reason and judgement.verdict in {Verdict.WORKS, Verdict.ON_ITS_WAY} and _has_ignored_policy(claim):
        reason = WarningReason.LIKELY_MISTAKE.value
    if not reason:
        return judgement
    may_pass = reason in WARNINGS and WARNINGS[reason].may_pass
    return Judgement(Verdict.NEEDS_SOMEBODY, reason, may_pass, judgement.is_shared)


def _find_zone_problem(zone: Zone, zones: Iterable[Zone]) -> str:
    if zone_facts.is_gone(zone):
        return Reason.EXTERNAL_RESOURCE_NOT_FOUND.value
    if zone_facts.is_undelegated(zone, zones):
        return WarningReason.NOT_DELEGATED.value
    if WarningReason.DS_MISMATCH in zone_facts.warnings(zone):
        return WarningReason.DS_MISMATCH.value
    return ""


def _has_ignored_policy(claim: RecordSet) -> bool:
    if claim.spec.txt is None:
        return False
    texts = claim.spec.txt.values
    return has_repeated_policy(texts) or any(map(_is_quoted_policy, texts))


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
    if needs_somebody(summary.reason):
        return replace(summary, waits_for=programmed.waits_for)
    if zone is not None and not zone_facts.is_paused(zone) and is_confirmed(claim, zone, programmed.waits_for):
        return Summary(State.LEAVING, Reason.PROVIDER_CHANGE_PENDING, _CONFIRMED, waits_for=WaitCause.DELETION)
    if programmed.state is State.HELD:
        return programmed
    if zone is None or RECORDSET_FINALIZER not in claim.metadata.finalizers:
        return summary
    return _held_by(zone, claim) or summary


def is_confirmed(claim: RecordSet, zone: Zone, cause: str) -> bool:
    """Return True if the Zone's annotations end what a deletion waits for. The controllers follow a moment later."""
    if cause not in {WaitCause.DELETION_DELAY, WaitCause.CONFIRMATION} or zone_facts.held_deletions(zone):
        return False
    deleted_at = claim.metadata.deletion_timestamp
    if not claim.due_at or deleted_at is None:
        return zone.status.held_deletions is not None
    ended = ended_until(zone.metadata.annotations.get(END_DELAY_ANNOTATION, ""), claim.spec.name)
    return ended is not None and deleted_at <= ended


def _held_by(zone: Zone, claim: RecordSet) -> Summary | None:
    if zone_facts.is_paused(zone):
        message = "The deletion waits, because the Zone is paused."
        return Summary(State.HELD, Reason.PROVIDER_CHANGE_DEFERRED, message, waits_for=WaitCause.RESUME)
    if zone_facts.held_deletions(zone) and not claim.is_unguarded:
        message = "The deletion waits until the Zone's owner confirms it."
        return Summary(State.HELD, Reason.PROVIDER_CHANGE_DEFERRED, message, waits_for=WaitCause.CONFIRMATION)
    return None
