"""One pass over a unit: the Zone, the owner names, the ledger, and the statuses that follow from them."""

from collections.abc import Iterator
from datetime import timedelta

from core_controller.zoneunit.facts.quota_room import QuotaRoom
from core_controller.zoneunit.plan.acceptance.child_zones import values_in
from core_controller.zoneunit.plan.acceptance.deletion_policy import assumed_namespaces
from core_controller.zoneunit.plan.acceptance.follower_serving import with_servers
from core_controller.zoneunit.plan.acceptance.record_sets import ZoneVerdicts
from core_controller.zoneunit.plan.acceptance.zones import accept_zone, keeps
from core_controller.zoneunit.plan.actions import Action, DeleteLedger, SetFinalizers, UnitPlan
from core_controller.zoneunit.plan.final_items import final_items
from core_controller.zoneunit.plan.names import decide_name
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision, Decided, finalizer_refused
from core_controller.zoneunit.plan.ownership.restores import is_restoring, marking_edits, trusts_ledger
from core_controller.zoneunit.plan.placement import ItemPlacement, choose_defaults
from core_controller.zoneunit.plan.removed_kinds import releases, without_removed
from core_controller.zoneunit.plan.status.projection import composed_zone, item_result
from core_controller.zoneunit.plan.status.writes import status_writes
from core_controller.zoneunit.plan.unit import create_unit, deletion_actions, object_edits, unit_edits
from core_controller.zoneunit.snapshot import UnitSnapshot
from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.zone import ZONES, Zone
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import RECORDSET_FINALIZER, ZONE_FINALIZER
from libdnsapi.api.reasons import Reason
from libdnsapi.api.verdicts import undecided
from libdnsapi.ledger.edits import EditLedger, LedgerRef

CONVERSION_RETRY = timedelta(seconds=30)


def plan(snapshot: UnitSnapshot) -> UnitPlan:
    """Plan one pass over a ZoneUnit. The plan is deterministic, and empty if nothing needs to change."""
    # What goes only with its CRD loses its finalizer, and counts as missing from here on.
    released = tuple(releases(snapshot))
    snapshot = without_removed(snapshot)
    core = _core_verdict(snapshot)
    verdicts = _zone_verdicts(snapshot, core)

    room = QuotaRoom(snapshot.quotas.used, snapshot.quotas.queued)
    placement, decided = _decide_names(snapshot, verdicts, room)
    # Only the decisions show who needs room. If the order of the names has favoured newer ones, decide again.
    by_age = QuotaRoom(snapshot.quotas.used, (*snapshot.quotas.queued, *room.asked))
    if by_age.granted != room.granted:
        room = by_age
        placement, decided = _decide_names(snapshot, verdicts, room)

    edits = _merged((*unit_edits(snapshot, core), *placement.actions()))
    actions: tuple[Action, ...] = (
        *released,
        *_zone_actions(snapshot, core),
        *(decision.finalizers for _, decision in decided if decision.finalizers is not None),
        *edits,
        *(() if edits else deletion_actions(snapshot)),
        *status_writes(snapshot, core, decided),
    )
    if is_restoring(snapshot):
        return _restore_first(snapshot, core, actions)

    deletes_unit = any(isinstance(action, DeleteLedger) and not action.ref.is_slice for action in actions)
    children: list[Zone] = []
    for _, decision in decided:
        children += _followed_children(decision)
    return UnitPlan(
        actions,
        requeue_after=_requeue(core, decided),
        awaiting=_awaiting(snapshot, decided),
        children=(*children, *_changed_partners(snapshot)),
        undelegated=snapshot.zone if deletes_unit else None,
        namespaces=assumed_namespaces(snapshot.groups),
        left_waiting=_left_waiting(decided),
        final=frozenset(final_items(decided, placement)),
        requests={request: request in room.granted for request in room.asked},
    )


def _decide_names(snapshot: UnitSnapshot, zone: ZoneVerdicts, room: QuotaRoom) -> tuple[ItemPlacement, Decided]:
    usages = {usage.ref: usage for usage in snapshot.usages}
    placement = ItemPlacement(snapshot.key, snapshot.limits, usages, choose_defaults(snapshot.zone_class))
    decided: Decided = []
    for group in snapshot.groups:
        for decision in decide_name(snapshot, zone, group, placement, room):
            decided.append((group, decision))
    return placement, decided


def _left_waiting(decided: Decided) -> dict[LedgerRef, set[ObjectKey]]:
    found: dict[LedgerRef, set[ObjectKey]] = {}
    for _, decision in decided:
        if decision.finalizers is not None and RECORDSET_FINALIZER not in decision.finalizers.finalizers:
            for place in decision.facts.delayed_places:
                found.setdefault(place.ref, set()).add(decision.facts.claim.key)
    return found


def _restore_first(snapshot: UnitSnapshot, core: Verdict | None, actions: tuple[Action, ...]) -> UnitPlan:
    """Return a plan that only marks ledger items as restored from a backup. Their DNS names are decided afterwards."""
    marks = marking_edits(snapshot)
    edits = _merged((*object_edits(snapshot, core), *marks)) if marks else ()
    others = (action for action in actions if not trusts_ledger(action))
    return UnitPlan((*edits, *others), awaiting=tuple(group.name for group in snapshot.groups) if marks else ())


def _changed_partners(snapshot: UnitSnapshot) -> Iterator[Zone]:
    """Yield the Zone and its twins if this pass changes which of them serve together."""
    if snapshot.unit is not None and with_servers(snapshot, snapshot.unit.spec.zone) != snapshot.unit.spec.zone:
        yield from (partner.zone for partner in snapshot.serving_partners.zones.values())


def _followed_children(decision: ClaimDecision) -> Iterator[Zone]:
    """Yield a RecordSet's child Zone and its twins if this pass changes or withdraws the delegation to it."""
    facts = decision.facts
    item = decision.place.item if decision.place is not None else None
    if facts.child is None or facts.child.zone is None or item is None:
        return
    stored = [(values_in(place.item), place.item.is_leaving) for place in facts.placed if place.item is not None]
    if (values_in(item), item.is_leaving) not in stored:
        yield from [partner.zone for partner in facts.child.serving_partners.zones.values()] or [facts.child.zone]


def _core_verdict(snapshot: UnitSnapshot) -> Verdict | None:
    """Return core's verdict on the Zone; a Zone whose ledger or finalizer cannot be written is not accepted."""
    if snapshot.zone is None:
        return None
    verdict = accept_zone(snapshot, snapshot.zone)
    if verdict.is_true and snapshot.unit is None and snapshot.refusals.unit:
        return undecided(Reason.RECONCILE_ERROR, snapshot.refusals.unit)
    if verdict.is_true and snapshot.unit is None and snapshot.zone_unwritable:
        return finalizer_refused(snapshot.zone_unwritable)
    return verdict


def _zone_verdicts(snapshot: UnitSnapshot, core: Verdict | None) -> ZoneVerdicts:
    if core is None or snapshot.zone is None:
        missing = undecided(Reason.ZONE_NOT_RESOLVED, f"Zone {snapshot.key} does not exist.")
        return ZoneVerdicts(missing, missing)
    return ZoneVerdicts(core, composed_zone(snapshot.zone, core, snapshot.unit))


def _zone_actions(snapshot: UnitSnapshot, core: Verdict | None) -> tuple[Action, ...]:
    """Return the action that adds the Zone's finalizer or, once the Zone has it, creates the ZoneUnit.

    A Zone with a ledger gets the finalizer even if it is refused, as after a restore.
    """
    zone = snapshot.zone
    if zone is None or zone.metadata.deleting:
        return ()

    is_accepted = core is not None and core.is_true
    if snapshot.zone_unwritable:
        is_accepted = accept_zone(snapshot, zone).is_true  # the finalizer is tried again
    if not is_accepted and (snapshot.unit is None or not keeps(snapshot.unit, zone)):
        return ()

    if ZONE_FINALIZER not in zone.metadata.finalizers:
        return (_add_zone_finalizer(zone),)
    if not is_accepted or snapshot.unit is not None:
        return ()
    created = create_unit(snapshot, zone)
    return (created,) if created is not None else ()


def _add_zone_finalizer(zone: Zone) -> SetFinalizers:
    meta = zone.metadata
    return SetFinalizers(ZONES, zone.key, (*meta.finalizers, ZONE_FINALIZER), meta.resource_version, meta.uid)


def _merged(edits: tuple[EditLedger, ...]) -> tuple[EditLedger, ...]:
    """Return one edit for each ledger object, so that each is written once."""
    merged: dict[LedgerRef, EditLedger] = {}
    for edit in edits:
        old = merged.get(edit.ref)
        merged[edit.ref] = edit if old is None else _both(old, edit)
    return tuple(merged.values())


def _both(first: EditLedger, second: EditLedger) -> EditLedger:
    """Merge two edits of the same object. Removing the finalizer wins over adding it."""
    removes = first.remove_finalizer or second.remove_finalizer
    return EditLedger(
        first.ref,
        (*first.upserts, *second.upserts),
        (*first.removals, *second.removals),
        add_finalizer=(first.add_finalizer or second.add_finalizer) and not removes,
        remove_finalizer=removes,
        adopt=first.adopt or second.adopt,
        head=first.head or second.head,
        remaining=(*first.remaining, *second.remaining),
        restored_at=first.restored_at or second.restored_at,
    )


def _requeue(core: Verdict | None, decided: Decided) -> timedelta | None:
    """Return when a decision is due, or when to retry a conversion service. No watch event shows either."""
    reasons = {decision.verdict.reason for _, decision in decided if decision.verdict is not None}
    if core is not None:
        reasons.add(core.reason)
    waits = [decision.due_in for _, decision in decided if decision.due_in]
    if Reason.PROVIDER_CONVERSION_UNAVAILABLE in reasons:
        waits.append(CONVERSION_RETRY)
    return min(waits, default=None)


def _awaiting(snapshot: UnitSnapshot, decided: Decided) -> tuple[str, ...]:
    """Return the names whose result counts only once the provider has observed their ledger object.

    That changes the object's observedGeneration and no status entry, so the event marks no name.
    """
    return tuple(dict.fromkeys(group.name for group, decision in decided if _awaits_result(snapshot, decision)))


def _awaits_result(snapshot: UnitSnapshot, decision: ClaimDecision) -> bool:
    place = decision.place
    if place is None or place.foreign or decision.verdict is None:
        return False
    if place.item is not None and place.item.returned:
        return False  # there may be thousands, so a watch marks them
    if place.unobserved and place.item is not None and place.item.restored is not None:
        return True
    counts = decision.verdict.is_true or decision.facts.child is not None
    return counts and item_result(snapshot, decision.facts, place) is not place.status
