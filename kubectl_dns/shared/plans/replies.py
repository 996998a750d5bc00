"""Parses the cluster's response to a change: refusals, the webhook's warnings and an object's conditions."""

import re
from collections.abc import Sequence
from dataclasses import replace

from kubectl_dns.client.cluster import Document, conditions
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, Preview
from libdnsapi.api.admission_warnings import BELONGS_TO, refusal
from libdnsapi.api.condition_types import ConditionStatus, ConditionType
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


def previewed(change: PlannedChange, warnings: Sequence[str], *, webhook: bool) -> PlannedChange:
    """Return a change that the server accepts, with core's expected verdict.

    The webhook predicts it only for new specs.
    """
    if change.place is None:
        return change.noted(*warnings)
    missing = f"Zone {'/'.join(change.place[0])} does not exist"
    against = {text: _without_zone(text) if text.startswith(missing) else refusal(text) for text in warnings}
    found = [reason for reason in against.values() if reason]
    stored = stored_verdict(change)
    if change.action is PlannedAction.NONE or (stored and stored.refusals[:1] and missing in stored.refusals[0]):
        preview = stored
    else:
        conflict = next((reason for reason in found if BELONGS_TO in reason), "")
        preview = Preview(tuple(reason for reason in found if reason != conflict), conflict) if webhook else None
    return replace(change, preview=preview).noted(*(text for text, reason in against.items() if not reason))


def _without_zone(warning: str) -> str:
    """Reword the webhook's warning about a missing Zone: name the field, and drop advice for existing RecordSets."""
    return f"spec.zoneRef: {warning.partition(' spec.zoneRef cannot be changed')[0]}"


def stored_verdict(change: PlannedChange) -> Preview | None:
    """Return core's verdict on the stored spec, or None while it has none."""
    stored = change.stored or {}
    accepted = conditions(stored).get(ConditionType.ACCEPTED)
    if accepted is None or accepted.get("observedGeneration") != stored["metadata"].get("generation"):
        return None
    if accepted["reason"] == Reason.RECORD_SET_CONFLICT:
        return Preview(conflict=accepted["message"])
    if waits_for_child(stored) or accepted["reason"] == Reason.QUOTA_EXCEEDED:
        return Preview()  # the plan may bring that Zone, or make room
    if accepted["status"] == ConditionStatus.FALSE or accepted["reason"] == Reason.ZONE_NOT_RESOLVED:
        return Preview((accepted["message"],))
    return Preview() if accepted["status"] == ConditionStatus.TRUE else None


def waits_for_child(stored: Document) -> bool:
    """Return True if a RecordSet has found its own Zone, but gets no values from the one in `fromZone`."""
    is_unresolved = conditions(stored).get(ConditionType.ACCEPTED, {}).get("reason") == Reason.ZONE_NOT_RESOLVED
    return is_unresolved and "zone" in stored["status"]
