"""Findings for the objects of a RecordSet when its status changes: refused, failed or live. Pure."""

from libdnsapi._sources.objects.annotations import SourceFinding, Subject
from libdnsapi._sources.objects.endpoints import LIVE
from libdnsapi._sources.pipelines.status import PASSING
from libdnsapi._sources.records.published import is_passive, set_key
from libdnsapi.api._comparisons import COMPARED_REASONS
from libdnsapi.api.conditions import Condition, ConditionType, changed, find_condition
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.externaldns.names import HOSTNAME_ANNOTATION
from libdnsapi.api.reasons import PREVIEW_REASONS, Reason, WarningReason

_HANDOVER = (
    "If this pipeline made that RecordSet and its objects are gone, the name moves here by itself after the grace time"
    " (5m by default)"
)


def outcome_findings(old: RecordSet, new: RecordSet, *, hands_over: bool = False) -> list[SourceFinding]:
    """Return the findings to report after a change of status: refused, failed at the provider, or live."""
    findings = []
    for condition in _find_news(old, new):
        if condition.is_false:
            findings.append(_report_failure(new, condition, hands_over=hands_over))
        elif condition.is_true and condition.type == ConditionType.PROGRAMMED:
            findings.append(live_finding(new))
    if findings:
        return findings

    # A warning can begin or end while the conditions stay the same.
    is_shared = WarningReason.SAME_VALUES in _read_warnings(new)
    if is_settled(new) or is_shared:
        finding = live_finding(new)
        if finding != live_finding(old):
            return [finding]
    return []


def _find_news(old: RecordSet, new: RecordSet) -> list[Condition]:
    """Return the conditions of a RecordSet that its objects do not know yet."""
    if shares_record(new):
        return []
    news = []
    for type_ in (ConditionType.ACCEPTED, ConditionType.PROGRAMMED):
        now = find_condition(new.status.conditions, type_)
        if now is None:
            continue
        # The conflict was not reported while the other RecordSet had the same values.
        stops_sharing = type_ is ConditionType.ACCEPTED and shares_record(old)
        if stops_sharing or _is_news(find_condition(old.status.conditions, type_), now):
            news.append(now)
    return news


def _report_failure(record_set: RecordSet, condition: Condition, *, hands_over: bool) -> SourceFinding:
    """Return the finding for a condition that is False."""
    spec = record_set.spec
    is_conflict = condition.reason == Reason.RECORD_SET_CONFLICT
    note = f"{_shown(record_set)} is not {condition.type}: {condition.message}"
    if is_conflict and spec.set_identifier:
        note = f"{note.removesuffix('.')}. All members of a name must come from objects of one namespace"
    if is_conflict and hands_over:
        note = f"{note.removesuffix('.')}. {_HANDOVER}"
    hostname = record_set.metadata.annotations.get(HOSTNAME_ANNOTATION, "")
    return SourceFinding(
        condition.reason,
        note,
        warning=condition.reason not in PASSING | COMPARED_REASONS,
        report_after_delay=is_conflict,  # a change of type causes a conflict for a moment
        subject=Subject(hostname, spec.type, spec.set_identifier or ""),
    )


def live_finding(record_set: RecordSet) -> SourceFinding:
    """Return the finding that a RecordSet is live, shared or passive, or the warning that its clients may fail."""
    if is_passive(record_set):
        note = f"{_shown(record_set)} is accepted. This cluster is passive, so it does not publish the record"
        return SourceFinding(Reason.PASSIVE.value, note, warning=False)
    warnings = _read_warnings(record_set)
    if differs := warnings.get(WarningReason.ANSWERS_DIFFER):
        note = f"{_shown(record_set)} is published only at the leader. {differs}"
        return SourceFinding(WarningReason.ANSWERS_DIFFER.value, note, warning=True)
    if dangles := warnings.get(WarningReason.DANGLING_TARGET):
        return SourceFinding(WarningReason.DANGLING_TARGET.value, f"{_shown(record_set)}: {dangles}", warning=True)
    if shared := warnings.get(WarningReason.SAME_VALUES):
        return SourceFinding(WarningReason.SAME_VALUES.value, f"{_shown(record_set)}: {shared}", warning=False)
    return SourceFinding(LIVE, f"{_shown(record_set)} is live", warning=False)


def shares_record(record_set: RecordSet) -> bool:
    """Return True if a RecordSet has lost its name to another one with the same values. Nobody needs to act then."""
    warnings = _read_warnings(record_set)
    return WarningReason.SAME_VALUES in warnings or WarningReason.SAME_VALUES_PENDING in warnings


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
    reasons = {condition.reason for condition in record_set.status.conditions if not condition.is_true}
    return bool(reasons - PASSING - COMPARED_REASONS) and not record_set.metadata.deleting


def still_stands(finding: SourceFinding, now: RecordSet | None) -> bool:
    """Return True if a finding still applies. A change of type causes a conflict only for a moment."""
    if now is None or shares_record(now):
        return False
    return any(condition.is_false and condition.reason == finding.reason for condition in now.status.conditions)


def _is_news(before: Condition | None, now: Condition) -> bool:
    """Return True if a condition has changed or belongs to a new generation."""
    if before is None or changed(before, now):
        return True
    edited = before.observed_generation != now.observed_generation
    return edited and now.type == ConditionType.PROGRAMMED and now.reason not in PASSING
