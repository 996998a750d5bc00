"""What is wrong in a zone, by cause and by team, so that one problem never hides another from alerts. Pure."""

from collections import Counter
from collections.abc import Mapping
from typing import NamedTuple

from libdnsapi.api.conditions import ConditionStatus, ConditionType
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.failures import consequence_of
from libdnsapi.engine.zone.model.actions import Plan
from libdnsapi.engine.zone.model.attempts import Rejection
from libdnsapi.engine.zone.model.capacity import find_waiting_for_room
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.unsettled import is_restored, matching
from libdnsapi.engine.zone.model.work import zone_condition
from libdnsapi.ledger.restores import is_in_review

ZONE_MISSING = "ZoneMissing"
QUOTA_REACHED = "QuotaReached"


class Problem(NamedTuple):
    """The labels of one series. `team` is the namespace of the RecordSets, or "" for the zone itself."""

    reason: str
    team: str = ""


RESTORE_UNFINISHED = Problem(WarningReason.RESTORE_UNFINISHED.value)
DISPLACED = Problem(WarningReason.DISPLACED.value)


def problems(
    snapshot: ZoneSnapshot, observation: Observation, plan: Plan, failures: Mapping[Problem, int]
) -> Counter[Problem]:
    """Count a zone's problems. `failures` are those of its items.

    Items that fail for the same reason as their zone are left out: they are not their teams' problem.
    """
    of_zone = _zone_reason(snapshot, observation, plan)
    found = Counter({problem: count for problem, count in failures.items() if problem.reason != of_zone})
    if of_zone:
        found[Problem(ZONE_MISSING if _is_lost(snapshot, of_zone) else str(of_zone))] = 1
    if any(find_waiting_for_room(snapshot, plan.status.items)):
        found[Problem(WaitCause.ZONE_FULL.value)] = 1
    if _is_restoring(snapshot):
        found[RESTORE_UNFINISHED] = 1
    role = plan.status.zone.role
    if role is not None and role.displaced is not None:
        found[DISPLACED] = 1
    return found


def find_refusals(snapshot: ZoneSnapshot, observation: Observation, plan: Plan) -> dict[ObjectKey, str]:
    """Return why the provider does not take these items. Their status says "pending" during a new try."""
    reasons = {}
    for key, rejection in find_rejections(snapshot, observation).items():
        reasons[key] = QUOTA_REACHED if rejection.over_quota else rejection.reason
    reasons.update(dict.fromkeys(find_waiting_for_room(snapshot, plan.status.items), QUOTA_REACHED))
    return reasons


def find_rejections(snapshot: ZoneSnapshot, observation: Observation) -> dict[ObjectKey, Rejection]:
    """Return the refusals of what the items still ask for."""
    known = observation.rejections or {}
    return {key: known[key] for key in known if _applies(known[key], snapshot.unsettled_items.get(key))}


def _applies(rejection: Rejection, item: Item | None) -> bool:
    """Return True if the provider has refused what an item still asks for."""
    if item is None or rejection.reason == Reason.PROVIDER_CHANGE_DEFERRED:
        return False
    return not rejection.digest if item.leaving else item.allowed and rejection.digest == item.digest


def _zone_reason(snapshot: ZoneSnapshot, observation: Observation, plan: Plan) -> str:
    """Return why the zone itself does not work, or "". Reads that fail count, although Programmed may stay True."""
    accepted = plan.status.zone.accepted
    if accepted.status != ConditionStatus.TRUE:
        return accepted.reason
    programmed = plan.status.zone.programmed or zone_condition(snapshot, ConditionType.PROGRAMMED)
    if (
        programmed is not None
        and programmed.status == ConditionStatus.FALSE
        and programmed.reason != Reason.PROVIDER_CHANGE_PENDING
    ):
        return programmed.reason
    return consequence_of(observation.reading.error).reason if observation.reading is not None else ""


def _is_lost(snapshot: ZoneSnapshot, reason: str) -> bool:
    """Return True if the provider had the zone before, and it is still wanted.

    A wrong id in a new Zone takes nothing from resolvers.
    """
    if snapshot.unit.metadata.deleting:
        return False
    return reason == Reason.EXTERNAL_RESOURCE_NOT_FOUND and bool(snapshot.state.zone_id)


def _is_restoring(snapshot: ZoneSnapshot) -> bool:
    """Return True if the Zone has core's warning RestoreUnfinished."""
    unconfirmed = (item for item in matching(snapshot.unsettled_items, is_restored) if item.is_unconfirmed)
    return is_in_review(snapshot.unit) or any(item.leaving or item.waiting or item.generation for item in unconfirmed)
