"""Plans the steps after the ZoneUnit was deleted.

Record sets are deleted first, then the zone if its class says so. Then the finalizers are removed. Only what our status
proves to be ours is deleted. With Retain, the zone stays, and so does a shared zone.
"""

from collections.abc import Iterator
from datetime import datetime

from libdnsapi.api.conditions import ConditionType
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import SHARED_TAG
from libdnsapi.api.reasons import Reason
from libdnsapi.engine.adapter import ProviderZone, ZonePolicy
from libdnsapi.engine.zone.model.actions import (
    ChangeActiveRecord,
    DeleteProviderZone,
    Notice,
    Plan,
    Release,
    ZoneOutcome,
)
from libdnsapi.engine.zone.model.items import ConditionValue
from libdnsapi.engine.zone.model.observation import Observation, ObservedZone
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine.zone.model.state import ZONE_CHANGE, named
from libdnsapi.engine.zone.model.work import (
    ZoneWork,
    is_protected,
    is_used_by_others,
    pause_message,
    paused,
    zone_condition,
    zone_notice,
)
from libdnsapi.engine.zone.plan.active_passive.ending import plan_end_of_pages
from libdnsapi.engine.zone.plan.active_passive.leftovers import report_leftovers
from libdnsapi.engine.zone.plan.active_passive.problems import report_role_problem
from libdnsapi.engine.zone.plan.active_passive.roles import can_write_record, plan_role
from libdnsapi.engine.zone.plan.dnssec.calls import must_unsign
from libdnsapi.engine.zone.plan.zone import unmanaged
from libdnsapi.engine.zone.plan.zone.acceptance import Acceptance, Extent
from libdnsapi.engine.zone.plan.zone.assembly import assemble, with_held, zone_fact, zone_failed, zone_unprogrammed
from libdnsapi.engine.zone.plan.zone.follower_apex import work_on_apex
from libdnsapi.engine.zone.plan.zone.provider_zone import (
    CreateZone,
    GetZone,
    ListZones,
    Managed,
    Refused,
    StoreReference,
    TakeZone,
    zone_step,
)
from libdnsapi.engine.zone.plan.zone_records import work_on_records

DELETE = "DELETE"
_BY_HAND = (
    "Fix that, or remove the provider controller's finalizer from the ZoneUnit to leave everything at the provider."
)


def waits_for_claims(snapshot: ZoneSnapshot) -> bool:
    """Return True if a deleted ZoneUnit must keep working, because its Zone or one of its records must still stay.

    In a protected Zone, core releases a RecordSet before its record goes, and the cached item may not show that yet.
    """
    if snapshot.unit_stays:
        return True
    may_return = snapshot.unit.spec.zone.protection is not None and not snapshot.kind_removed
    for key, item in snapshot.items.items():
        if item.waiting:
            return True  # deleting the ledger must not shorten a deletion delay
        if item.leaving:
            continue
        if key in snapshot.live_claims:
            return True  # core has yet to decide whether this record is deleted or retained
        if may_return and item.allowed:
            return True  # its delay may have begun already
    return False


def deletes_zones(snapshot: ZoneSnapshot, sight: ObservedZone | None = None) -> bool:
    """Return True if the class deletes zones together with their Zones, and this zone is not known to be shared."""
    parameters = snapshot.parameters
    if not isinstance(parameters, ZonePolicy) or not parameters.deletes:
        return False
    if snapshot.kind_removed:
        return False  # removing a CRD deletes all its objects, but nobody has asked to delete this zone
    return not is_used_by_others(snapshot, sight or ObservedZone())


def deletes_now(snapshot: ZoneSnapshot, observation: Observation) -> bool:
    """Return True if the deletion of the provider's zone has begun."""
    is_deleted = snapshot.unit.metadata.deleting and not waits_for_claims(snapshot)
    return is_deleted and deletes_zones(snapshot, observation.zone)


def clean_up(snapshot: ZoneSnapshot, observation: Observation, acceptance: Acceptance, work: ZoneWork) -> Plan:
    """Plan the next step for a unit that is being deleted. Wait while some slices belong to another ZoneUnit."""
    if snapshot.foreign:
        message = f"Deletion waits until ZoneUnitSlice {snapshot.foreign[0]} is attached to this ZoneUnit."
        return _waiting(snapshot, observation, acceptance, work, message)
    if not snapshot.state.has_external:
        return _release(snapshot, observation, acceptance, work)
    if retains_everything(snapshot):
        return _retain_zone(snapshot, observation, acceptance, work)
    if acceptance.service is Extent.NOTHING:
        return _blocked(snapshot, observation, acceptance, work)
    if _is_deleted(snapshot, observation):
        work.notices.extend(_deletion_in_sync(snapshot))
        return _release(snapshot, observation, acceptance, work, _deleted(snapshot))
    return _towards_end(snapshot, observation, acceptance, work)


def retains_everything(snapshot: ZoneSnapshot) -> bool:
    """Return True if the zone stays with all its records. Only pages of receipts may still have to go."""
    retains = isinstance(snapshot.parameters, ZonePolicy) and not snapshot.parameters.deletes
    if not (retains or snapshot.kind_removed):
        return False
    if not snapshot.state.zone_id:
        return False  # a zone may have been created without an answer, and only the provider can tell
    if any(item.leaving and not item.facts.deletion_completed for item in snapshot.items.values()):
        return False  # the record of a deleted RecordSet would stay for ever
    return not _removes_servers(snapshot)


def _removes_servers(snapshot: ZoneSnapshot, observed_zone: ObservedZone | None = None) -> bool:
    """Return True if added name servers must go first. Nothing would keep their records equal afterwards."""
    if not snapshot.state.added_servers or snapshot.kind_removed:
        return False
    return not is_used_by_others(snapshot, observed_zone or ObservedZone())


def needs_provider(snapshot: ZoneSnapshot) -> bool:
    """Return True if this unit's next step may need the provider."""
    if not snapshot.unit.metadata.deleting or waits_for_claims(snapshot):
        return True
    if snapshot.is_active and not snapshot.kind_removed:
        return True  # only the provider knows whether there are pages of receipts
    return snapshot.state.has_external and not retains_everything(snapshot)


def _towards_end(snapshot: ZoneSnapshot, observation: Observation, acceptance: Acceptance, work: ZoneWork) -> Plan:
    match zone_step(snapshot, observation.zone):
        case GetZone() | ListZones():
            programmed = None
            if observation.reading is not None:
                work.items.update(unmanaged.unread(snapshot, observation.reading))
                programmed = zone_failed(snapshot, observation.reading)
            return assemble(snapshot, observation, _outcome(snapshot, acceptance, programmed), work)
        case TakeZone(zone=zone):
            work.state = work.state.model_copy(update={"zone_id": zone.id, "private": zone.private})
            return assemble(snapshot, observation, _outcome(snapshot, acceptance, None), work, again=True)
        case CreateZone() | StoreReference() | Refused() if until := _may_appear_until(snapshot, observation):
            # Without its ledger, a zone that appears later would belong to nobody.
            work.wake_at = until
            message = f"Deletion waits until it is known whether a {snapshot.dialect.words.zone} was created."
            return _waiting(snapshot, observation, acceptance, work, message)
        case Managed(zone=zone):
            first = plan_role(snapshot, observation, acceptance, work, ends=not _deletes_records(snapshot, observation))
            return first or _clean_zone(snapshot, observation, acceptance, work, zone)
        case Refused() as refused if _may_leave_records(snapshot, refused):
            return _beyond_reach(snapshot, observation, acceptance, work, refused)
        case _:
            return _release(snapshot, observation, acceptance, work)


def _may_leave_records(snapshot: ZoneSnapshot, refused: Refused) -> bool:
    """Return True if releasing the ledger now could leave records behind in a zone that it cannot use."""
    if not snapshot.state.zone_id:
        return False
    if not refused.vanished:
        return True
    # A missing zone may only be hidden from these credentials, and still answer with the deleted records.
    return _awaits_deletions(snapshot)


def _may_appear_until(snapshot: ZoneSnapshot, observation: Observation) -> datetime | None:
    """Return until when a zone may still appear after a creation without an answer. None: no zone can appear."""
    tried_at = observation.zone.tried_at
    if snapshot.state.zone_id or tried_at is None:
        return None
    until = tried_at + snapshot.settings.unconfirmed_wait
    return until if until > snapshot.now else None


def _left_behind(snapshot: ZoneSnapshot) -> frozenset[ObjectKey]:
    """Return the items whose record sets should be deleted but cannot be, because the zone cannot be used."""
    going = deletes_zones(snapshot)
    items = (snapshot.items[key] for key in unmanaged.external_keys(snapshot) if not _outlives_zone(snapshot, key))
    return frozenset(item.key for item in items if (going or item.leaving) and not item.facts.deletion_completed)


def _outlives_zone(snapshot: ZoneSnapshot, key: ObjectKey) -> bool:
    """Return True for a kept record that would go without a confirmation. Only a protected Zone asks for one."""
    item = snapshot.items[key]
    return item.reserved and not item.leaving and snapshot.unit.spec.zone.protection is None


def _awaits_deletions(snapshot: ZoneSnapshot) -> bool:
    """Return True if a deleted RecordSet's record would still exist if the missing zone came back."""
    return any(snapshot.items[key].leaving for key in _left_behind(snapshot))


def _beyond_reach(
    snapshot: ZoneSnapshot, observation: Observation, acceptance: Acceptance, work: ZoneWork, refused: Refused
) -> Plan:
    """Release a zone that this unit cannot manage.

    If it contains record sets that should be deleted, report them instead.
    """
    if refused.waits:
        return _waiting(snapshot, observation, acceptance, work, refused.verdict.message)
    left = _left_behind(snapshot)
    if not left:
        return _release(snapshot, observation, acceptance, work, _retained(snapshot))
    work.items.update(unmanaged.without_zone(snapshot, refused.verdict, nothing_there=False))
    message = (
        f"{refused.verdict.message} {len(left)} record sets of this Zone are still in it and cannot be deleted from "
        f"here. {_BY_HAND}"
    )
    programmed = zone_unprogrammed(snapshot, refused.verdict.reason, message)
    return assemble(snapshot, observation, _outcome(snapshot, acceptance, programmed), work)


def _deletes_records(snapshot: ZoneSnapshot, observation: Observation) -> bool:
    deletes = deletes_zones(snapshot, observation.zone)
    return any(deletes or snapshot.items[key].leaving for key in _ours(snapshot))


def _clean_zone(
    snapshot: ZoneSnapshot, observation: Observation, acceptance: Acceptance, work: ZoneWork, zone: ProviderZone
) -> Plan:
    deletes = deletes_zones(snapshot, observation.zone)
    leaving = _ours(snapshot) if deletes else frozenset[ObjectKey]()
    if leaving or any(item.leaving for item in snapshot.items.values()):
        work_on_records(snapshot, observation, work, serving=False, leaving=leaving, exempt=deletes)
    if work.open_removals or work.actions:
        message = f"The record sets are being deleted before the {snapshot.dialect.words.zone}."
        return _waiting(snapshot, observation, acceptance, work, message)
    if _removes_servers(snapshot, observation.zone):
        work_on_apex(snapshot, observation, work, zone, serving=False, ends=True)
        problem = f" {work.apex.problem}" if work.apex and work.apex.problem else ""
        message = f"Deletion waits until the added name servers have left the apex NS.{problem}"
        return _waiting(snapshot, observation, acceptance, work, message)
    if not deletes:
        shared = is_used_by_others(snapshot, observation.zone)
        return _retain_zone(snapshot, observation, acceptance, work, shared=shared)
    return _delete_zone(snapshot, observation, acceptance, work, zone)


def _retain_zone(
    snapshot: ZoneSnapshot, observation: Observation, acceptance: Acceptance, work: ZoneWork, *, shared: bool = False
) -> Plan:
    if pages_plan := plan_end_of_pages(snapshot, observation, acceptance, work):
        return pages_plan
    return _release(snapshot, observation, acceptance, work, _retained(snapshot, shared=shared))


def _delete_zone(
    snapshot: ZoneSnapshot, observation: Observation, acceptance: Acceptance, work: ZoneWork, zone: ProviderZone
) -> Plan:
    if paused(snapshot):
        return _waiting(snapshot, observation, acceptance, work, pause_message(snapshot, "its deletion waits"))
    if observation.writing is not None:
        programmed = report_leftovers(snapshot, observation) or zone_failed(snapshot, observation.writing)
        return assemble(snapshot, observation, _outcome(snapshot, acceptance, programmed), work)

    change = work.state.pending_zone_change
    is_sent = change is not None and change.operation == DELETE
    if not is_sent:
        if message := _wait_for_resolvers(snapshot, observation, work, zone):
            return _waiting(snapshot, observation, acceptance, work, message)
        if pages_plan := plan_end_of_pages(snapshot, observation, acceptance, work):
            return pages_plan
        if found := observation.active_record.found:
            # Only an empty zone can be deleted, and the record that names the active ledger goes last.
            if can_write_record(snapshot, observation):
                work.actions.append(ChangeActiveRecord(found, ()))
            programmed = report_role_problem(snapshot, observation)
            return assemble(snapshot, observation, _outcome(snapshot, acceptance, programmed), work)
        work.actions.append(DeleteProviderZone(zone.id))
    if work.actions and _was_refused(snapshot):
        return assemble(snapshot, observation, _outcome(snapshot, acceptance, None), work)
    return _waiting(snapshot, observation, acceptance, work, f"{_named(snapshot, zone.id)} is being deleted.")


def _wait_for_resolvers(snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork, zone: ProviderZone) -> str:
    """Return why resolvers still need the zone, or ""."""
    for parent, delegation in snapshot.passive_parents.items():
        if delegation.reaches(zone.name_servers):
            work.wake_at = earliest(work.wake_at, snapshot.now + snapshot.settings.later_first)
            return (
                f"Deletion waits, because Zone {parent} still delegates to this zone and is passive here. "
                "Delete the delegation in the active cluster, or let the ZoneClass retain the zone."
            )
    return "Deletion waits until signing has stopped; see status.dnssec." if must_unsign(snapshot, observation) else ""


def _was_refused(snapshot: ZoneSnapshot) -> bool:
    """Return True if the status says that the zone is not empty. That stays true until another try succeeds."""
    condition = zone_condition(snapshot, ConditionType.PROGRAMMED)
    return condition is not None and condition.reason == Reason.PROVIDER_CONFLICT


def _ours(snapshot: ZoneSnapshot) -> frozenset[ObjectKey]:
    intended = snapshot.state.changing
    owned = (key for key, item in snapshot.items.items() if item.facts.mark is not None or item.hash in intended)
    return frozenset(key for key in owned if not _outlives_zone(snapshot, key))


def _is_deleted(snapshot: ZoneSnapshot, observation: Observation) -> bool:
    """Return True if the deletion of the zone is complete."""
    change = snapshot.state.pending_zone_change
    if change is None or change.operation != DELETE:
        return False
    return ZONE_CHANGE in observation.settled or observation.zone.missing == snapshot.state.zone_id


def _blocked(snapshot: ZoneSnapshot, observation: Observation, acceptance: Acceptance, work: ZoneWork) -> Plan:
    """Report why a deleted zone cannot be cleaned up. Nothing changes until the cause or our finalizer is removed."""
    work.items.update(unmanaged.without_service(snapshot, acceptance))
    verdict = acceptance.programmed or acceptance.accepted
    zone = snapshot.state.zone_id or "that may have been created"
    message = f"{_named(snapshot, zone)} cannot be cleaned up: {verdict.message} {_BY_HAND}"
    reason = acceptance.programmed.reason if acceptance.programmed else Reason.RECONCILE_ERROR
    outcome = _outcome(snapshot, acceptance, zone_unprogrammed(snapshot, reason, message))
    return assemble(snapshot, observation, outcome, work)


def _waiting(
    snapshot: ZoneSnapshot, observation: Observation, acceptance: Acceptance, work: ZoneWork, message: str
) -> Plan:
    programmed = zone_unprogrammed(snapshot, Reason.PROVIDER_CHANGE_PENDING, message)
    if observation.reading is not None:
        programmed = zone_failed(snapshot, observation.reading) or programmed
    condition = with_held(programmed, work.held, protected=is_protected(snapshot), other_active=work.state.other_active)
    return assemble(snapshot, observation, _outcome(snapshot, acceptance, condition), work)


def _release(
    snapshot: ZoneSnapshot,
    observation: Observation,
    acceptance: Acceptance,
    work: ZoneWork,
    notice: Notice | None = None,
) -> Plan:
    work.items.update(unmanaged.without_zone(snapshot, acceptance.accepted, nothing_there=True))
    work.actions.append(Release())
    if notice is not None:
        work.notices.append(notice)
    return assemble(snapshot, observation, _outcome(snapshot, acceptance, None), work)


def _outcome(snapshot: ZoneSnapshot, acceptance: Acceptance, programmed: ConditionValue | None) -> ZoneOutcome:
    return ZoneOutcome(zone_fact(snapshot, acceptance.accepted), programmed)


def _deletion_in_sync(snapshot: ZoneSnapshot) -> Iterator[Notice]:
    change = snapshot.state.pending_zone_change
    if change is not None:
        words = snapshot.dialect.words
        note = f"{named(change.id)} (DELETE) of {words.zone} {snapshot.state.zone_id} is in sync."
        yield zone_notice(snapshot, words.zone_event("ChangeInSync"), note, "AwaitChange")


def _deleted(snapshot: ZoneSnapshot) -> Notice:
    note = f"{_named(snapshot, snapshot.state.zone_id)} of {snapshot.unit.spec.zone.domain_name} was deleted."
    return zone_notice(snapshot, "ExternalResourceDeleted", note, snapshot.dialect.words.zone_action("Delete"))


def _retained(snapshot: ZoneSnapshot, *, shared: bool = False) -> Notice:
    why = f", because the tag {SHARED_TAG} says that other clusters use it" if shared else ""
    if shared and (snapshot.group or snapshot.state.other_active):
        why = ", because another cluster may use it"
    note = f"{_named(snapshot, snapshot.state.zone_id)} of {snapshot.unit.spec.zone.domain_name} was retained{why}."
    if snapshot.is_active:
        note += f" Its TXT record {snapshot.active_record_name} stays too. Delete it once no cluster has this Zone."
    return zone_notice(snapshot, "ExternalResourceRetained", note, snapshot.dialect.words.zone_action("Retain"))


def _named(snapshot: ZoneSnapshot, zone_id: str) -> str:
    return f"{snapshot.dialect.words.zone.capitalize()} {zone_id}"
