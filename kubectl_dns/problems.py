"""Finds RecordSets that need attention. The state is not enough: a misspelt `zoneRef` stays Pending forever."""

from collections.abc import Mapping
from typing import Any

from kubectl_dns import zone_facts
from libdnsapi.api.advice import ACTORS, NOBODY
from libdnsapi.api.condition_types import ConditionType
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.states import State, Summary, summarise

Claim = Mapping[str, Any]
HIDING = {WarningReason.HIDDEN_BY_DELEGATION, WarningReason.BELONGS_TO_OTHER_ZONE}
"""Warnings of record sets that resolvers never see."""
NO_ACCESS = {Reason.PROVIDER_IDENTITY_NOT_READY, Reason.PROVIDER_ACCESS_DENIED}
"""Reasons that mean broken credentials or missing rights at the provider."""
_NEED_SOMEBODY = {reason for reason, actor in ACTORS.items() if actor != NOBODY}


def needs_somebody(reason: str) -> bool:
    """Return True if the advice for a reason names somebody who can act."""
    return reason in _NEED_SOMEBODY


def problem(claim: Claim, summary: Summary) -> str:
    """Return the reason why a RecordSet needs a person, or ""."""
    if summary.state is not State.LIVE and (not summary.state.passes or needs_somebody(summary.reason)):
        return summary.reason or summary.state.value
    warnings = (claim.get("status") or {}).get("warnings") or ()
    return next((one["reason"] for one in warnings if one["reason"] in HIDING), "")


def summary_of(claim: Claim, zone: zone_facts.Zone | None) -> Summary:
    """Return the state of a RecordSet. A Zone reports a hold before the status of each deleted RecordSet does."""
    summary = summarise(claim)
    if summary.state is not State.LEAVING or needs_somebody(summary.reason):
        return summary
    if (programmed := summarise(claim, [ConditionType.PROGRAMMED])).state is State.HELD:
        return programmed
    if zone is None or RECORDSET_FINALIZER not in (claim["metadata"].get("finalizers") or ()):
        return summary
    if zone_facts.is_paused(zone):
        return Summary(State.HELD, Reason.PROVIDER_CHANGE_DEFERRED, "The deletion waits, because the Zone is paused.")
    if zone_facts.held_deletions(zone):
        message = "The deletion waits until the Zone's owner confirms it."
        return Summary(State.HELD, Reason.PROVIDER_CHANGE_DEFERRED, message)
    return summary
