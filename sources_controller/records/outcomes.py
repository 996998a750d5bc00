"""Findings for the objects of a RecordSet when its status changes: refused, failed or live. Pure."""

from collections.abc import Callable
from dataclasses import replace

from libdnsapi.api.advice.leaving_out import advise_leaving_out
from libdnsapi.api.advice.reasons import ACTORS, ADVICE, AUTHOR, NOBODY, ZONE_OWNER
from libdnsapi.api.conditions import Condition, ConditionType, changed, find_condition
from libdnsapi.api.dns.fields.adoption import needs_permission
from libdnsapi.api.dns.judgements import judge_model
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.reasons import PREVIEW_REASONS, Reason, WarningReason
from libdnsapi.api.source_metadata.names import HOSTNAME_ANNOTATION
from libdnsapi.api.status import reason_table
from libdnsapi.api.status.reason_table import is_under_way, needs_somebody
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.sources.objects.annotations import SourceFinding, Subject
from libdnsapi.sources.objects.endpoints import LIVE
from libdnsapi.sources.records.probes import is_empty_probe
from libdnsapi.sources.records.published import is_passive, set_key
from libdnsapi.sources.records.tls_wildcards import is_marker_query

_HANDOVER = (
    "If this pipeline made that RecordSet and its objects are gone, the name moves here by itself after the grace time"
    " (5m by default)"
)
_ACTORS = {str(reason): actor for reason, actor in ACTORS.items()}
_OWN_STEPS = {
    Reason.PROVIDER_CONFLICT.value: "",  # its message has the step that fits the other record
    Reason.RECORD_SET_CONFLICT.value: "If another team has the name, ask it to give the name up, or use another host.",
}
"""For the authors of source objects, who cannot follow the advice to edit a RecordSet."""

IsProblem = Callable[[RecordSet, str], bool]
"""Says whether a RecordSet's warning with this reason is a problem."""


def _is_problem_anywhere(_: RecordSet, reason: str) -> bool:
    return reason_table.is_problem(reason)


def outcome_findings(
    old: RecordSet, new: RecordSet, *, hands_over: bool = False, is_problem: IsProblem = _is_problem_anywhere
) -> list[SourceFinding]:
    """Return the findings to report after a change of status: refused, failed at the provider, or live."""
    if is_empty_probe(new):
        return []
    findings = _report_changes(old, new, hands_over=hands_over, is_problem=is_problem)
    # The host itself works, so this Warning is no fault, and is not repeated.
    lost_parent = _read_warnings(new).get(WarningReason.PARENT_UNANSWERED)
    if lost_parent and WarningReason.PARENT_UNANSWERED not in _read_warnings(old):
        findings.append(SourceFinding(WarningReason.PARENT_UNANSWERED.value, lost_parent, subject=_name_subject(new)))
    return findings


def _report_changes(old: RecordSet, new: RecordSet, *, hands_over: bool, is_problem: IsProblem) -> list[SourceFinding]:
    findings = []
    for condition in _find_news(old, new):
        if condition.is_false:
            findings.append(_report_failure(new, condition, hands_over=hands_over))
        elif condition.is_true and condition.type == ConditionType.PROGRAMMED:
            findings.append(live_finding(new, is_problem))
    if findings:
        return findings

    # A warning can begin or end while the conditions stay the same.
    if is_settled(new) or _is_shared(new):
        finding = live_finding(new, is_problem)
        if finding != live_finding(old, is_problem):
            return [finding]
    return []


def list_faults(record_set: RecordSet, *, hands_over: bool, is_problem: IsProblem) -> list[SourceFinding]:
    """Return what a RecordSet needs a person for. A finding that is no warning needs one only if it lasts."""
    if record_set.metadata.deleting or is_passive(record_set) or is_empty_probe(record_set):
        return []
    condition = _find_obstacle(record_set)
    if condition is not None:
        finding = _report_failure(record_set, condition, hands_over=hands_over)
        return [finding if condition.is_false else replace(finding, warning=False)]
    if is_settled(record_set) or shares_record(record_set):
        return _report_warnings(record_set, is_problem)
    return []


def may_have_faults(record_set: RecordSet) -> bool:
    """Return False if `list_faults` finds nothing, whatever is around the RecordSet."""
    return bool(record_set.status.warnings) or _find_obstacle(record_set) is not None


def _find_obstacle(record_set: RecordSet) -> Condition | None:
    """Return the first condition that does not become True without help."""
    if shares_record(record_set):
        return None
    for type_ in (ConditionType.ACCEPTED, ConditionType.PROGRAMMED):
        condition = find_condition(record_set.status.conditions, type_)
        if condition is None or condition.is_true:
            continue
        if needs_somebody(condition.reason) or (is_under_way(condition.reason) and _waits_for_person(record_set)):
            return condition
    return None


def _waits_for_person(record_set: RecordSet) -> bool:
    waits_for = record_set.status.waits_for
    return waits_for is not None and waits_for.needs_person


def _find_news(old: RecordSet, new: RecordSet) -> list[Condition]:
    """Return the conditions of a RecordSet that its objects do not know yet."""
    if shares_record(new):
        return []
    news = []
    for type_ in (ConditionType.ACCEPTED, ConditionType.PROGRAMMED):
        now = find_condition(new.status.conditions, type_)
        if now is None:
            continue
        # The conflict was not reported while the other record had the same values.
        stops_sharing = shares_record(old) and now.is_false
        if stops_sharing or _is_news(find_condition(old.status.conditions, type_), now):
            news.append(now)
    return news


def _report_failure(record_set: RecordSet, condition: Condition, *, hands_over: bool) -> SourceFinding:
    """Return the finding for a condition that is not True."""
    is_conflict = condition.reason == Reason.RECORD_SET_CONFLICT
    message = condition.message
    if condition.type == ConditionType.PROGRAMMED and (first_step := advise_leaving_out(record_set)):
        message = f"Its name has a record already. {first_step} {message}"
    note = f"{_shown(record_set)} is not {condition.type}: {message}"
    if is_conflict and hands_over:
        note = f"{note.removesuffix('.')}. {_HANDOVER}"
    if step := _choose_step(record_set, condition.reason):
        note = f"{note.removesuffix('.')}. {step}"
    return SourceFinding(
        condition.reason,
        note,
        warning=needs_somebody(condition.reason),
        report_after_delay=is_conflict,  # a change of type causes a conflict for a moment
        subject=_name_subject(record_set),
    )


def _choose_step(record_set: RecordSet, reason: str) -> str:
    """Return what the author of a source object does about a condition's reason, or ""."""
    zone_owner = f"owner of Zone {record_set.zone_key}"
    if is_under_way(reason):
        return f"If this lasts, ask the {zone_owner}." if _waits_for_person(record_set) else ""
    if reason == Reason.RECORD_SET_CONFLICT and WarningReason.TAKEOVER_PENDING in _read_warnings(record_set):
        return ""  # the name is given up already, and the message says when it is free
    waits_for = record_set.status.waits_for
    if waits_for is not None and waits_for.cause == WaitCause.ZONE:
        return f"Send this message to the {zone_owner}."
    if reason in _OWN_STEPS:
        return _OWN_STEPS[reason]
    if reason == Reason.NOT_ALLOWED_BY_ZONE and not needs_permission(record_set.spec.adoption):
        return f"Use another host, or ask the {zone_owner} to add a rule for it to spec.allowedRecordSets."

    actor = _ACTORS.get(reason, NOBODY)
    if actor == NOBODY or not needs_somebody(reason):
        return ""
    if actor == AUTHOR and reason != Reason.ZONE_NOT_RESOLVED:  # the pipeline has chosen the Zone
        return ADVICE[Reason(reason)].action
    return f"Send this message to the {zone_owner if actor in (AUTHOR, ZONE_OWNER) else actor}."


def _name_subject(record_set: RecordSet) -> Subject:
    hostname = record_set.metadata.annotations.get(HOSTNAME_ANNOTATION, "")
    return Subject(hostname, record_set.spec.type, record_set.spec.set_identifier or "")


def live_finding(record_set: RecordSet, is_problem: IsProblem = _is_problem_anywhere) -> SourceFinding:
    """Return the finding that a RecordSet is live, shared or passive, or the warning that its clients may fail."""
    if is_passive(record_set):
        note = f"{_shown(record_set)} is accepted. This cluster is passive, so it does not publish the record"
        return SourceFinding(Reason.PASSIVE.value, note, warning=False)
    if problems := _report_warnings(record_set, is_problem):
        return problems[0]
    if shared := _read_warnings(record_set).get(WarningReason.SAME_VALUES):
        return SourceFinding(WarningReason.SAME_VALUES.value, f"{_shown(record_set)}: {shared}", warning=False)
    return SourceFinding(LIVE, f"{_shown(record_set)} is live", warning=False)


def _report_warnings(record_set: RecordSet, is_problem: IsProblem) -> list[SourceFinding]:
    """Return a finding for each warning that is a problem. Their messages have the next step."""
    findings = []
    for reason, message in sorted(_read_warnings(record_set).items()):
        # The sources cause KeptWithoutAddress, and their planner reports it.
        if reason == WarningReason.KEPT_WITHOUT_ADDRESS or not is_problem(record_set, reason):
            continue
        note = f"{_shown(record_set)}: {message}"
        if reason == WarningReason.ANSWERS_DIFFER:
            note = f"{_shown(record_set)} is published only at the leader. {message}"
        # A target may come with the same apply, and the RecordSets of a name are deleted one by one.
        may_end = reason in {WarningReason.DANGLING_TARGET, WarningReason.OUTDATED}
        findings.append(SourceFinding(reason, note, subject=_name_subject(record_set), report_after_delay=may_end))
    return findings


def shares_record(record_set: RecordSet) -> bool:
    """Return True if a RecordSet has lost its name to a record with the same values. Nobody needs to act then."""
    return _is_shared(record_set) or WarningReason.SAME_VALUES_PENDING in _read_warnings(record_set)


def _is_shared(record_set: RecordSet) -> bool:
    return bool(record_set.status.warnings) and judge_model(record_set).is_shared


def _read_warnings(record_set: RecordSet) -> dict[str, str]:
    return {warning.reason: warning.message for warning in record_set.status.warnings or ()}


def is_settled(record_set: RecordSet) -> bool:
    """Return True if the provider serves the present generation of a RecordSet."""
    found, metadata = find_condition(record_set.status.conditions, ConditionType.PROGRAMMED), record_set.metadata
    return bool(found and found.is_true and found.observed_generation == metadata.generation and not metadata.deleting)


def _shown(record_set: RecordSet) -> str:
    return f"RecordSet {record_set.metadata.name} ({set_key(record_set).at(record_set.spec.name)})"


def is_progress(finding: SourceFinding, old: RecordSet) -> bool:
    """Return True if a finding is no warning, no end of one, and no result of a preview."""
    return not (finding.warning or finding.reason in PREVIEW_REASONS or is_refused(old))


def is_refused(record_set: RecordSet) -> bool:
    """Return True if the Zone or the provider does not publish a RecordSet, for a cause that needs somebody's help."""
    if is_empty_probe(record_set) or is_marker_query(record_set):
        return False
    reasons = {condition.reason for condition in record_set.status.conditions if not condition.is_true}
    return any(map(needs_somebody, reasons)) and not record_set.metadata.deleting


def still_stands(finding: SourceFinding, now: RecordSet | None) -> bool:
    """Return True if a finding still applies. A change of type causes a conflict only for a moment."""
    if now is None:
        return False
    if finding.reason in _read_warnings(now):
        return not now.metadata.deleting  # core may not have seen the deletion yet
    if shares_record(now):
        return False
    return any(condition.is_false and condition.reason == finding.reason for condition in now.status.conditions)


def _is_news(before: Condition | None, now: Condition) -> bool:
    """Return True if a condition has changed or belongs to a new generation."""
    if before is None or changed(before, now):
        return True
    edited = before.observed_generation != now.observed_generation
    return edited and now.type == ConditionType.PROGRAMMED and not is_under_way(now.reason)
