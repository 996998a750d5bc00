"""Reduces the conditions of an object to one state for people and tools.

`kubectl dns` prints it. This module reads plain JSON, so it serves every kind, also the identities of other projects.
Whether a RecordSet works is decided in `verdicts.py`.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import Any

from libdnsapi.api.condition_types import ConditionStatus, ConditionType
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.reason_table import REASONS, Verdict
from libdnsapi.api.status.released_waits import released_cause
from libdnsapi.api.status.waits import WAITS


class State(StrEnum):
    """The state of an object in one word."""

    LIVE = "Live"
    """Everything is as the object says."""
    PENDING = "Pending"
    """A change is in progress. The object becomes Live without help."""
    HELD = "Held"
    """A change waits for a person, for example because of a pause, a preview or the guard against mass deletion."""
    PASSIVE = "Passive"
    """This cluster only compares the record with the provider. The active cluster publishes its own version."""
    REFUSED = "Refused"
    """A policy or a check refuses the object."""
    CONFLICT = "Conflict"
    """The name belongs to another object, or to somebody outside of this cluster."""
    FAILED = "Failed"
    """The provider cannot do what the object says."""
    LEAVING = "Leaving"
    """The object is being deleted."""

    @property
    def passes(self) -> bool:
        """True if the state may change without help."""
        return self in {State.PENDING, State.LEAVING}


CONDITIONS: Mapping[str, Sequence[str]] = {
    "Zone": (ConditionType.ACCEPTED, ConditionType.PROGRAMMED),
    "RecordSet": (ConditionType.ACCEPTED, ConditionType.PROGRAMMED),
    "ZoneClass": (ConditionType.ACCEPTED,),
    **{row.identity_kind: (ConditionType.ACCEPTED, ConditionType.READY) for row in BUILT_IN},
    "DNSProvider": (ConditionType.READY,),
    "ClusterDNSProvider": (ConditionType.READY,),
}
"""The conditions that each kind must have, in the order in which they become True."""


@dataclass(frozen=True, slots=True)
class Summary:
    """The state of an object, with the reason and message of the condition that decided it, or ""."""

    state: State
    reason: str = ""
    message: str = ""
    waits_for: str = field(default="", kw_only=True)
    """The cause in `status.waitsFor`, if Programmed is current and Accepted did not decide."""


def state_of_condition(type_: str, status: str, reason: str) -> State:
    """Return the state for one condition of the current generation."""
    if status == ConditionStatus.TRUE:
        return State.LIVE
    if status != ConditionStatus.FALSE:
        return State.PENDING
    if reason == Reason.PASSIVE:
        return State.PASSIVE
    usual = State.REFUSED if type_ == ConditionType.ACCEPTED else State.FAILED
    if (row := REASONS.get(reason)) is None:
        return usual
    if row.verdict is Verdict.NOT_NEEDED or reason == Reason.PROVIDER_CHANGE_DEFERRED:
        return State.HELD
    if row.may_pass:
        return State.PENDING
    return State.CONFLICT if row.is_conflict else usual


def summarise(obj: Mapping[str, Any], wanted: Sequence[str] = CONDITIONS["RecordSet"]) -> Summary:
    """Return the state of an object from the API server. The first condition that is not True decides."""
    metadata = obj.get("metadata") or {}
    found = {condition.get("type"): condition for condition in (obj.get("status") or {}).get("conditions") or ()}
    summary = Summary(State.LIVE)
    for type_ in wanted:
        condition = found.get(type_)
        if condition is None or (condition.get("observedGeneration") or 0) < metadata.get("generation", 0):
            summary = Summary(State.PENDING)
            break
        state = state_of_condition(type_, condition.get("status", ""), condition.get("reason", ""))
        if state is not State.LIVE:
            summary = Summary(state, condition.get("reason", ""), condition.get("message", ""))
        if type_ == ConditionType.PROGRAMMED:
            summary = _add_wait(summary, condition, obj["status"].get("waitsFor"))
        if state is not State.LIVE:
            break
    if metadata.get("deletionTimestamp") and summary.state is not State.HELD:
        return replace(summary, state=State.LEAVING)
    return summary


def _add_wait(summary: Summary, programmed: Mapping[str, Any], waits_for: Mapping[str, Any] | None) -> Summary:
    """Add the cause of a wait. A deferred change that goes out without help is Pending."""
    if waits_for:
        cause, needs_person = waits_for["cause"], waits_for["needsPerson"]
    elif released := released_cause(programmed.get("reason", ""), programmed.get("message", "")):
        # Older format: a status up to 0.3.0 has no `waitsFor`, so its message tells the cause.
        cause, needs_person = released.value, WAITS[released].needs_person
    else:
        return summary
    passes = summary.state is State.HELD and not needs_person
    return replace(summary, state=State.PENDING if passes else summary.state, waits_for=cause)
