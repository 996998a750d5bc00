"""Deletes the pages of receipts before an active ledger ends. Pure.

Pages that outlived their Zone would let the same manifests overwrite the records that were retained.
"""

from libdnsapi.api.reasons import Reason
from libdnsapi.engine.failures import Recovery, consequence_of, failure_message
from libdnsapi.engine.zone.model.actions import Notice, Plan, ZoneOutcome
from libdnsapi.engine.zone.model.active_passive_receipts import name_pages
from libdnsapi.engine.zone.model.items import ConditionValue
from libdnsapi.engine.zone.model.observation import LASTING, Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.work import ZoneWork, pause_message, paused
from libdnsapi.engine.zone.plan.active_passive.receipts import may_have_pages, remove_pages
from libdnsapi.engine.zone.plan.active_passive.roles import plan_role
from libdnsapi.engine.zone.plan.zone.acceptance import Acceptance, Extent
from libdnsapi.engine.zone.plan.zone.assembly import assemble, zone_fact, zone_unprogrammed
from libdnsapi.engine.zone.plan.zone.provider_zone import Managed, Refused, zone_step


def plan_end_of_pages(
    snapshot: ZoneSnapshot, observation: Observation, acceptance: Acceptance, work: ZoneWork
) -> Plan | None:
    """Return the plan of a round in which a deleted ledger must still delete its pages, or None."""
    if snapshot.kind_removed:
        return None  # removing a CRD deletes all its objects, but nobody has asked to give the records up
    if not may_have_pages(snapshot, observation):
        return None
    step = zone_step(snapshot, observation.zone)
    if isinstance(step, Refused) and not step.waits:
        return None  # the zone is gone, or this ledger may not use it
    if _has_lost_credentials(snapshot, observation, acceptance):
        work.notices.append(_tell_of_pages(snapshot))
        return None

    can_call = acceptance.service is not Extent.NOTHING and observation.reading is None
    if can_call and isinstance(step, Managed):
        # Another cluster may have become active. The pages are then that one's.
        if role_plan := plan_role(snapshot, observation, acceptance, work, ends=True):
            return role_plan
        if not paused(snapshot):
            remove_pages(snapshot, observation, work)
    outcome = ZoneOutcome(zone_fact(snapshot, acceptance.accepted), _report_wait(snapshot, observation, acceptance))
    return assemble(snapshot, observation, outcome, work)


def _has_lost_credentials(snapshot: ZoneSnapshot, observation: Observation, acceptance: Acceptance) -> bool:
    """Return True if calls keep being refused in a terminating namespace. Nobody can create its Secret again."""
    if not snapshot.namespace_deleting:
        return False
    if acceptance.service is Extent.NOTHING:
        return True
    failure = observation.reading or observation.receipts.failure
    if failure is None or consequence_of(failure.error).mends is Recovery.SOON:
        return False
    return failure.failures >= LASTING


def _report_wait(snapshot: ZoneSnapshot, observation: Observation, acceptance: Acceptance) -> ConditionValue:
    """Return the condition that says why the Zone is still there."""
    waits = "Deletion waits until the receipts are deleted."
    by_hand = "Fix that, or remove the provider controller's finalizer from the ZoneUnit to leave them at the provider."
    if acceptance.service is Extent.NOTHING:
        verdict = acceptance.programmed or acceptance.accepted
        return zone_unprogrammed(snapshot, verdict.reason, f"{waits} {verdict.message} {by_hand}")
    if paused(snapshot):
        message = pause_message(snapshot, "its deletion waits, because its receipts must be deleted first")
        return zone_unprogrammed(snapshot, Reason.PROVIDER_CHANGE_PENDING, message)
    if failure := observation.reading or observation.receipts.failure:
        message = f"{waits} {failure_message(failure.error).removesuffix('.')}. {by_hand}"
        return zone_unprogrammed(snapshot, consequence_of(failure.error).reason, message)
    return zone_unprogrammed(snapshot, Reason.PROVIDER_CHANGE_PENDING, waits)


def _tell_of_pages(snapshot: ZoneSnapshot) -> Notice:
    note = (
        "The receipts could not be deleted, so the same manifests would take the records over again. Delete the TXT "
        f"records {name_pages(snapshot.group)}NUMBER at the provider."
    )
    return Notice("Zone", snapshot.zone_key, "ExternalResourceRetained", note, "Retain", "Warning")
