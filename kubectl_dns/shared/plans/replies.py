"""Parses the cluster's response to a change: refusals, the webhook's warnings and an object's conditions."""

import re
from collections.abc import Sequence
from dataclasses import replace

from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, Preview
from libdnsapi.api.advice.admission_warnings import BELONGS_TO, refusal
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.reasons import Reason

_PREAMBLE = re.compile(r'admission webhook "[^"]*" denied the request:|\S+ "[^"]*" is invalid:')
_NO_RIGHT = re.compile(r'is forbidden: User ".*" cannot \w+ resource')
_RULES_SKIPPED = re.compile(r", <nil>: Invalid value: \S+ some validation rules were not checked[^\]]*")


def reasons(message: str) -> list[str]:
    """Return the problems in a server's refusal. The webhook writes several as a list, one in each line."""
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
        objection = _without_zone(warning) if warning.startswith(missing_zone) else refusal(warning)
        if objection:
            objections.append(objection)
        else:
            remarks.append(warning)

    preview = stored_verdict(change)
    first_refusal = preview.refusals[0] if preview and preview.refusals else ""
    if change.action is not PlannedAction.NONE and missing_zone not in first_refusal:
        preview = _make_preview(objections) if webhook else None
    return replace(change, preview=preview).with_notes(*remarks)


def _make_preview(objections: Sequence[str]) -> Preview:
    conflict = next((objection for objection in objections if BELONGS_TO in objection), "")
    return Preview(tuple(objection for objection in objections if objection != conflict), conflict)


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
        return Preview(conflict=accepted.message)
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
