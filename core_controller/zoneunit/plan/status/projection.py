"""Copies the results in the ledger to the statuses of the claims.

A result counts for a claim only if it was observed at the claim's own generation. Claims show the provider's public
data, never its state.
"""

from collections.abc import Sequence
from datetime import datetime
from enum import Enum

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.acceptance.adoption import as_permitted
from core_controller.zoneunit.plan.acceptance.child_zones import is_ds, values_in
from core_controller.zoneunit.plan.acceptance.zones import keeps, zone_target
from core_controller.zoneunit.plan.ownership.items import desired_item
from core_controller.zoneunit.plan.waits import as_verdict, published_wait, removal, waiting
from core_controller.zoneunit.snapshot import ClaimFacts, UnitSnapshot
from libdnsapi.api.condition_types import KSTATUS_TYPES
from libdnsapi.api.conditions import (
    Condition,
    ConditionType,
    Verdict,
    find_condition,
    with_verdict,
)
from libdnsapi.api.dns.fields.dnssec import MAX_ENTRIES
from libdnsapi.api.dns.recordset import RecordSet, RecordSetStatus, ResolvedZone
from libdnsapi.api.dns.references import FullRef, ProviderOutput, ProviderPublic
from libdnsapi.api.dns.zone import Zone, ZoneStatus
from libdnsapi.api.dns.zoneunit import RecordSetItemStatus, ZoneTargetStatus, ZoneUnit
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.waits import HELD_CAUSES, WaitCause
from libdnsapi.api.verdicts import pending, reconciling, undecided
from libdnsapi.ledger import transitions

WAITING = "Waiting for the provider controller."
HELD_BACK = "The last accepted version stays published until this one is accepted."
UNDER_WAY = frozenset({Reason.PROVIDER_CHANGE_PENDING, Reason.RECONCILING})
"""The reasons of a Programmed condition that mean "no result yet"."""
_NO_ZONE = frozenset({Reason.ZONE_NOT_RESOLVED, Reason.INVALID_ZONE_REF})
_ABOUT_DELETION = HELD_CAUSES | {WaitCause.DELETION_DELAY}
_ABOUT_POLICY = frozenset({Reason.DENIED_BY_POLICY, Reason.NOT_ALLOWED_BY_ZONE, Reason.ZONE_NOT_RESOLVED})
"""The reasons with which `deletion_outcome` leaves a deletion undecided."""


class ItemResult(Enum):
    """Why there is no status entry to read a claim's result from."""

    NONE = "none"
    """The claim has no item, so nothing is published."""
    UNSEEN = "unseen"
    """The claim has an item in a ledger object that is missing."""


def item_result(snapshot: UnitSnapshot, facts: ClaimFacts, place: PlacedItem) -> RecordSetItemStatus | None:
    """Return an item's result, without conditions that may be about an earlier claim of this name.

    A claim whose finalizer was removed by force leaves its item and result behind. The claim that replaces it begins at
    generation 1 again, so the generation does not tell whose result it is.
    """
    entry = place.status
    if entry is None or place.has_saved_result:
        return None
    if _may_be_of_other_servers(facts.claim, place):
        conditions = tuple(c for c in entry.conditions if c.type != ConditionType.PROGRAMMED or not c.is_true)
        entry = entry.model_copy(update={"conditions": conditions})
    item = place.item
    if item is None:
        return entry

    # The RecordSet has come back, but the result is still about its deletion.
    if item.returned and not item.is_leaving and place.cause in _ABOUT_DELETION:
        return entry.model_copy(update={"conditions": ()})
    # Until core gives an item back, the provider reports on the earlier claim, also after the new one's creation.
    may_precede_return = bool(item.returned and entry.conditions) and _lacks_result(facts.claim)
    if not may_precede_return and not _is_older(entry.conditions, facts.claim):
        return entry

    # An older result is still true if the provider has seen exactly the item that this claim asks for.
    wanted = as_permitted(snapshot, facts, desired_item(facts))
    if not place.unobserved and wanted == transitions.as_declared(item):
        return entry
    return entry.model_copy(update={"conditions": ()})


def _may_be_of_other_servers(claim: RecordSet, place: PlacedItem) -> bool:
    """Return True if a delegation's Programmed=True may be about the child Zone's earlier name servers.

    The RecordSet's generation stays the same when the child's name servers change, so the result is ambiguous.
    That ends when the provider has seen the ledger object, or the claim has said True for the current name servers.
    """
    if claim.child_key is None or not place.unobserved:
        return False
    own = find_condition(claim.status.conditions, ConditionType.PROGRAMMED)
    return own is None or not own.is_true or shown_values(claim) != followed_values(claim, place)


def followed_values(claim: RecordSet, place: PlacedItem | None) -> tuple[str, ...] | None:
    """Return a RecordSet's `status.nameServers` or `status.ds`: those in its item if it uses `fromZone`, else None."""
    item = place.item if place is not None and claim.child_key is not None else None
    return (values_in(item)[: MAX_ENTRIES if is_ds(claim) else None] or None) if item is not None else None


def shown_values(claim: RecordSet) -> tuple[str, ...] | None:
    """Return the values that the stored status has from a child Zone."""
    return claim.status.ds if is_ds(claim) else claim.status.name_servers


def zone_result(snapshot: UnitSnapshot, zone: Zone) -> ZoneUnit | None:
    """Return the ZoneUnit, without conditions that may be about an earlier Zone of this name.

    None if the ZoneUnit belongs to another Zone.
    """
    unit = snapshot.unit if snapshot.unit is not None and keeps(snapshot.unit, zone) else None
    target = unit.status.zone if unit is not None else None
    if unit is None or target is None or not _is_older(target.conditions, zone):
        return unit
    observed = unit.status.observed_generation == unit.metadata.generation
    if observed and unit.spec.zone == zone_target(snapshot, zone):
        return unit
    silent = target.model_copy(update={"conditions": ()})
    return unit.model_copy(update={"status": unit.status.model_copy(update={"zone": silent})})


def _is_older(conditions: Sequence[Condition], claim: RecordSet | Zone) -> bool:
    """Return True if all these conditions may predate a Zone or RecordSet that has no result of its own yet.

    Both times are whole seconds, so a condition of the second in which the claim was created may be older.
    """
    created = claim.metadata.creation_timestamp
    if not conditions or created is None or not _lacks_result(claim):
        return False
    return max(condition.last_transition_time for condition in conditions) <= created


def _lacks_result(claim: RecordSet | Zone) -> bool:
    """Return True if a Zone or RecordSet is not deleted, and shows no result for its generation yet."""
    meta = claim.metadata
    own = find_condition(claim.status.conditions, ConditionType.PROGRAMMED)
    has_result = own is not None and own.reason not in UNDER_WAY and own.observed_generation == meta.generation
    return not has_result and not meta.deleting


def record_set_status(
    claim: RecordSet,
    verdict: Verdict | None,
    result: RecordSetItemStatus | ItemResult | None,
    now: datetime,
    blocked: Verdict | None = None,
) -> RecordSetStatus:
    """Return the status that a claim should have.

    `verdict` is core's on acceptance; None leaves Accepted as it is. `result` is the item's status entry; None if the
    provider has not written one. `blocked` replaces the result. Without an item, only a DS can have Programmed.
    """
    generation = claim.metadata.generation
    entry = result if isinstance(result, RecordSetItemStatus) else None
    needs_no_item = result is ItemResult.NONE and blocked is not None and is_ds(claim)
    conditions = known(claim.status.conditions)
    if verdict is not None:
        provider = verdict if needs_no_item else _item_verdict(entry, ConditionType.ACCEPTED, generation)
        conditions = _update_accepted(conditions, verdict, provider, generation, now)

    # Without a new verdict, Programmed and `waitsFor` stay as they are.
    programmed = None
    waits_for = claim.status.waits_for
    if not isinstance(result, ItemResult):
        programmed = blocked or _programmed_record_set(claim, entry, conditions, verdict)
    elif needs_no_item:
        programmed = blocked
    elif result is ItemResult.NONE:
        conditions = _drop_programmed(conditions)
        waits_for = None
    elif claim.metadata.deleting:  # without an item, nothing is held, and nobody compares the record
        programmed = _undecided_deletion(verdict, WaitCause.LEDGER)
    if programmed is not None:
        conditions = with_verdict(conditions, programmed, generation, now)
        waits_for = published_wait(programmed, conditions, claim.status)

    lacks_zone = verdict is not None and verdict.reason in _NO_ZONE
    return RecordSetStatus(
        observed_generation=generation,
        zone=None if lacks_zone else resolved_zone(claim),
        provider=_public(entry.provider) if entry is not None else None,
        ds=() if needs_no_item else None,
        conditions=conditions,
        waits_for=waits_for,
    )


def _update_accepted(
    conditions: tuple[Condition, ...], core: Verdict, provider: Verdict | None, generation: int, now: datetime
) -> tuple[Condition, ...]:
    accepted = compose(core, provider, find_condition(conditions, ConditionType.ACCEPTED))
    return conditions if accepted is None else with_verdict(conditions, accepted, generation, now)


def _drop_programmed(conditions: Sequence[Condition]) -> tuple[Condition, ...]:
    return tuple(condition for condition in conditions if condition.type != ConditionType.PROGRAMMED)


def _programmed_record_set(
    claim: RecordSet, status: RecordSetItemStatus | None, conditions: Sequence[Condition], core: Verdict | None
) -> Verdict:
    if claim.metadata.deleting and core is not None and not core.is_true:
        return _undecided_deletion(core, WaitCause.CONTROLLER)
    if claim.metadata.deleting:
        return removal(status)
    reported = _item_verdict(status, ConditionType.PROGRAMMED, claim.metadata.generation)
    return _programmed(reported, find_condition(conditions, ConditionType.PROGRAMMED), core)


def _item_verdict(status: RecordSetItemStatus | None, type_: ConditionType, generation: int) -> Verdict | None:
    """Return the provider's verdict on an item, if its status entry is of the claim's generation."""
    if status is None or status.observed_generation != generation:
        return None
    condition = find_condition(status.conditions, type_)
    return as_verdict(condition, status.waits_for) if condition is not None else None


def resolved_zone(claim: RecordSet) -> ResolvedZone:
    """Return `status.zone` of a claim whose Zone exists."""
    key = claim.zone_key
    return ResolvedZone(ref=FullRef(namespace=key.namespace, name=key.name))


def zone_status(
    zone: Zone, verdict: Verdict, unit: ZoneUnit | None, blocked: Verdict | None, now: datetime
) -> ZoneStatus:
    """Return the status that a Zone should have.

    `verdict` is core's on acceptance. `blocked` replaces Programmed while a deleted Zone waits for its RecordSets.
    """
    generation = zone.metadata.generation
    target = (unit.status.zone if unit is not None else None) or ZoneTargetStatus()
    provider = _zone_verdict(unit, ConditionType.ACCEPTED, generation)
    conditions = _update_accepted(known(zone.status.conditions), verdict, provider, generation, now)
    if unit is not None or blocked is not None:
        wanted = blocked or _programmed_zone(zone, unit, conditions, verdict)
        conditions = with_verdict(conditions, wanted, generation, now)
        waits_for = published_wait(wanted, conditions, zone.status) if wanted.is_true else None
    else:
        conditions = _drop_programmed(conditions)
        waits_for = None
    return ZoneStatus(
        observed_generation=generation,
        name_servers=target.name_servers,
        visibility=target.visibility,
        dnssec=target.dnssec.public() if target.dnssec is not None else None,
        provider=_public(target.provider),
        conditions=conditions,
        waits_for=waits_for,
    )


def _programmed_zone(zone: Zone, unit: ZoneUnit | None, conditions: Sequence[Condition], core: Verdict) -> Verdict:
    if zone.metadata.deleting:
        return removal(unit.status.zone if unit is not None else None)
    reported = _zone_verdict(unit, ConditionType.PROGRAMMED, zone.metadata.generation)
    return _programmed(reported, find_condition(conditions, ConditionType.PROGRAMMED), core)


def composed_zone(zone: Zone, core: Verdict, unit: ZoneUnit | None) -> Verdict:
    """Return the Zone's Accepted for its RecordSets: the provider's last verdict counts until there is a new one."""
    current = _zone_verdict(unit, ConditionType.ACCEPTED, zone.metadata.generation)
    return compose(core, current, find_condition(zone.status.conditions, ConditionType.ACCEPTED)) or core


def _zone_verdict(unit: ZoneUnit | None, type_: ConditionType, generation: int) -> Verdict | None:
    """Return the provider's verdict on the Zone at this generation, or None."""
    target = unit.status.zone if unit is not None else None
    condition = find_condition(target.conditions, type_) if target is not None else None
    if target is None or condition is None or condition.observed_generation != generation:
        return None
    return as_verdict(condition, target.waits_for)


def compose(core: Verdict, provider: Verdict | None, current: Condition | None) -> Verdict | None:
    """Return a claim's Accepted, made of core's verdict and the provider's; None leaves the condition as it is.

    `provider` is the verdict at the claim's current generation, None while there is none. If core refuses, that counts;
    else the provider's verdict does. Until the provider has a verdict, a claim that was accepted stays accepted.
    """
    if not core.is_true:
        return core
    if provider is not None:
        return provider.model_copy(update={"message": core.message}) if provider.is_true else provider
    return None if current is not None and current.is_true else undecided(Reason.RECONCILING, WAITING)


def _programmed(provider: Verdict | None, current: Condition | None, core: Verdict | None) -> Verdict:
    """Return Programmed: the provider's verdict, else pending if something is published already, else unknown.

    What core does not accept does not reach the provider, and the message says so.
    """
    if provider is not None:
        return provider
    was_published = current is not None and (current.is_true or current.reason == Reason.PROVIDER_CHANGE_PENDING)
    message = HELD_BACK if core is not None and not core.is_true else WAITING
    return (pending if was_published else reconciling)(message)


def _undecided_deletion(core: Verdict | None, otherwise: WaitCause) -> Verdict:
    return waiting(WaitCause.DELETION_POLICY if core is not None and core.reason in _ABOUT_POLICY else otherwise)


def known(conditions: Sequence[Condition]) -> tuple[Condition, ...]:
    """Return core's conditions; those that somebody else wrote are dropped."""
    return tuple(c for c in conditions if c.type in {ConditionType.ACCEPTED, ConditionType.PROGRAMMED, *KSTATUS_TYPES})


def _public(output: ProviderOutput | None) -> ProviderPublic | None:
    """Return the part of a provider's output that a Zone or RecordSet shows: `data`, but never `state`."""
    return ProviderPublic(data=output.data) if output is not None and output.data is not None else None
