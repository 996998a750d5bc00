"""Parses the cluster's response to a change: refusals, the webhook's warnings and an object's conditions."""

import re
from collections.abc import Sequence
from dataclasses import replace

from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, PlanVerdict, Preview
from libdnsapi.api.advice.admission_warnings import PredictedRefusal, read_refusal
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason

_PREAMBLE = re.compile(r'admission webhook "[^"]*" denied the request:|\S+ "[^"]*" is invalid:')
_NO_RIGHT = re.compile(r'is forbidden: User ".*" cannot \w+ resource')
_KEY = re.compile(r"[\w.-]+/[\w.-]*\w")
_RULES_SKIPPED = re.compile(r", <nil>: Invalid value: \S+ some validation rules were not checked[^\]]*")
_UNKNOWN_REASON = "The webhook is of another release, so this plugin cannot tell whether the plan changes that."


def reasons(message: str) -> list[str]:
    """Return the problems in a server's refusal. The webhook writes several as a list, one in each line."""
    # For a patch, the server quotes the whole object before it names the unknown fields.
    message = message.rpartition("strict decoding error: ")[2]
    preamble = _PREAMBLE.match(message)
    text = _RULES_SKIPPED.sub("", message[preamble.end() :] if preamble else message).strip()
    if text.startswith("[") and text.endswith("]"):
        return re.split(r", (?=(?:spec|metadata)[\w.\[\]]*: )", text[1:-1])
    return [line.removeprefix("- ") for line in text.split("\n") if line.strip()]


def lacks_right(message: str) -> bool:
    """Return True if a refusal is about the user. Quotas and admission answer with the same status and reason."""
    return _NO_RIGHT.search(message) is not None


def add_preview(change: PlannedChange, warnings: Sequence[str], *, webhook: bool) -> PlannedChange:
    """Return a change that the server accepts, with core's expected verdict.

    The webhook predicts it only for new specs.
    """
    if change.place is None:
        return change.with_notes(*warnings)

    missing_zone = f"Zone {change.place.zone} does not exist"
    objections = []
    remarks = []
    for warning in dict.fromkeys(warnings):
        if warning.startswith(missing_zone):
            objections.append(
                PredictedRefusal(Reason.ZONE_NOT_RESOLVED, str(change.place.zone), _without_zone(warning))
            )
        elif objection := read_refusal(warning):
            objections.append(objection)
        else:
            remarks.append(warning)

    stored = stored_verdict(change)
    first_refusal = stored.refusals[0] if stored and stored.refusals else ""
    if change.action is PlannedAction.NONE or missing_zone in first_refusal:
        return replace(change, preview=stored).with_notes(*remarks)
    if any(objection.reason not in Reason for objection in objections):
        # The webhook is of another release. Without the reason, nothing tells whether the plan resolves the objection.
        messages = tuple(objection.message for objection in objections)
        change = replace(change, verdict=PlanVerdict.UNKNOWN, preview=Preview(messages))
        return change.with_notes(*messages, _UNKNOWN_REASON, *remarks)
    return replace(change, preview=_make_preview(objections) if webhook else None).with_notes(*remarks)


def _make_preview(objections: Sequence[PredictedRefusal]) -> Preview:
    conflict = next((objection for objection in objections if objection.reason == Reason.RECORD_SET_CONFLICT), None)
    refusals = tuple(objection.message for objection in objections if objection is not conflict)
    if conflict is None:
        return Preview(refusals)
    return Preview(refusals, conflict.message, conflicts_with=(ObjectKey.parse(conflict.key),))


def _without_zone(warning: str) -> str:
    """Reword the webhook's warning about a missing Zone: name the field, and drop advice for existing RecordSets."""
    return f"spec.zoneRef: {warning.partition(' spec.zoneRef cannot be changed')[0]}"


def stored_verdict(change: PlannedChange) -> Preview | None:
    """Return core's verdict on the stored spec, or None while it has none."""
    stored = change.stored_record_set
    if stored is None:
        return None
    accepted = find_condition(stored.status.conditions, ConditionType.ACCEPTED)
    if accepted is None or (accepted.observed_generation or 0) != stored.metadata.generation:
        return None
    if accepted.reason == Reason.RECORD_SET_CONFLICT:
        # The status has no field for the other RecordSet, so only the message names it.
        named = tuple(ObjectKey.parse(key) for key in _KEY.findall(accepted.message))
        return Preview(conflict=accepted.message, conflicts_with=named)
    if waits_for_child(stored) or accepted.reason == Reason.QUOTA_EXCEEDED:
        return Preview()  # the plan may bring that Zone, or make room
    if accepted.is_false or accepted.reason == Reason.ZONE_NOT_RESOLVED:
        return Preview((accepted.message,))
    return Preview() if accepted.is_true else None


def waits_for_child(stored: RecordSet) -> bool:
    """Return True if a RecordSet has found its own Zone, but gets no values from the one in `fromZone`."""
    accepted = find_condition(stored.status.conditions, ConditionType.ACCEPTED)
    is_unresolved = accepted is not None and accepted.reason == Reason.ZONE_NOT_RESOLVED
    return is_unresolved and stored.status.zone is not None
