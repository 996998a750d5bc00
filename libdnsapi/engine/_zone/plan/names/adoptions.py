"""Decides about a record set that exists at an item's name but does not belong to the item. Pure."""

from dataclasses import replace

from libdnsapi.api._waits import WaitCause
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.engine._zone.model.decisions import Decision, Keep, Put, Refuse, Wait
from libdnsapi.engine._zone.model.descriptions import difference, in_full, shown
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.record_sets import is_empty
from libdnsapi.engine._zone.model.ttls import adjusted
from libdnsapi.engine._zone.plan.evidence.context import ZoneContext
from libdnsapi.engine._zone.plan.evidence.markers import first_marker, markers_of, needed_markers, of_another_owner
from libdnsapi.engine._zone.plan.evidence.ownership import is_marked
from libdnsapi.engine._zone.plan.evidence.record import RecordState
from libdnsapi.engine._zone.plan.names import restores
from libdnsapi.engine._zone.plan.names.confirmations import offered, unless_confirmed
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.ledger._zone_size import short_hash

OWNER_SHOWN = 64


def decide_foreign(state: RecordState, desired: RecordSet, observed: RecordSet, context: ZoneContext) -> Decision:
    """Decide whether to adopt, overwrite or leave alone a record set that belongs to somebody else."""
    decision = _by_adoption(state, desired, observed, context)
    if isinstance(decision, Refuse):
        decision = unless_confirmed(with_offer(decision, state, context), state, desired, observed, context)
    # Core takes the mark away first, so that no crash can leave an adopted record unguarded.
    return Wait(WaitCause.GUARD) if state.item.disposable and isinstance(decision, Keep | Put) else decision


def with_offer(refusal: Refuse, state: RecordState, context: ZoneContext) -> Refuse:
    """Add to the refusal of somebody else's record set what the Zone's owner can confirm."""
    item, desired, observed = state.item, state.item.desired, state.observed
    if desired is None or observed is None or not _is_meant(item, observed):
        return refusal
    return offered(refusal, state, context, same=_is_same(item, desired, observed, context))


def _by_adoption(state: RecordState, desired: RecordSet, observed: RecordSet, context: ZoneContext) -> Decision:
    item = state.item
    if item.restored and state.has_mark and not restores.may_overwrite(item):
        return restores.conflict(state, observed)
    same = _is_same(item, desired, observed, context)
    if same and _is_meant(item, observed) and short_hash(item.key) in context.adoption.restored:
        return Keep(observed)
    if conflict := _shared_conflict(state, observed, context, same=same):
        return Refuse(Reason.PROVIDER_CONFLICT, conflict, cause=WaitCause.SHARED_ZONE)
    if obstacle := _obstacle(state, desired, observed, context):
        return replace(obstacle, drops_mark=True)
    markers = markers_of(observed, item.marker, context.records, context.dialect) if item.marker else ()
    return Keep(observed) if same else Put(desired, overwrites=in_full(observed, context.dialect), markers=markers)


def nothing_to_adopt(state: RecordState) -> Refuse | None:
    """Refuse to create a missing record set for an adoption, unless it has whenMissing: Create or succeeded before."""
    item = state.item
    if not item.adopts or item.creates_missing or item.facts.mark is not None or is_marked(state):
        return None
    message = f"{state.dialect.words.subject} has no record set of this name and type to adopt."
    return Refuse(Reason.EXTERNAL_RESOURCE_NOT_FOUND, message)


def _is_same(item: Item, desired: RecordSet, observed: RecordSet, context: ZoneContext) -> bool:
    """Return True if an existing record set can be adopted without a write.

    A TTL that the provider adjusted can count as equal, because it may be one that no item can ask for.
    """
    is_adjusted = (item.keeps_ttl or not item.overwrites) and adjusted(item, observed, context.dialect) is not None
    return is_adjusted or context.dialect.matches(desired, observed)


def _shared_conflict(state: RecordState, observed: RecordSet, context: ZoneContext, *, same: bool) -> str:
    """Return why a record set in a shared zone may be another cluster's, or "".

    An item that had the record set before overwrites it only if confirmed: that undoes its successor's takeover.
    """
    if context.adoption.allowed and not context.is_shared:
        return ""
    there = f"{context.dialect.words.subject} has {state.shown(observed)}"
    permission = f'the Zone needs the annotation {ALLOW_ADOPTION_ANNOTATION}: "true", in one cluster at a time'
    if context.is_shared and is_marked(state) and not (same and state.item.adopts):
        advice = "" if context.adoption.allowed else f" To adopt it or take it back, {permission}."
        return (
            f"{there}, which this RecordSet did not write. The zone is shared, so it may be another cluster's, and is "
            f"not overwritten or deleted. If it is a manual edit, undo it.{advice}"
        )
    if not context.adoption.allowed or (context.is_shared and not state.item.adopts):
        return f"{there}. The zone is shared, so it may be another cluster's. To adopt it, {permission}."
    return ""


def _obstacle(
    state: RecordState, desired: RecordSet, observed: RecordSet, context: ZoneContext
) -> Wait | Refuse | None:
    item, dialect, provider = state.item, context.dialect, context.dialect.words.subject
    if is_empty(observed):
        message = f"{provider} has a record set without values here, which no RecordSet owns. Delete it there."
        return Refuse(Reason.PROVIDER_CONFLICT, message)
    if not context.adoption.tenancy.may_adopt(item):  # the same answer for any content, so that guessing tells nothing
        message = (
            f"{provider} already has {state.shown(observed)}, which no RecordSet of this Zone owns. The "
            f'Zone is protected: to adopt it, ask its owner for the annotation {ALLOW_ADOPTION_ANNOTATION}: "true".'
        )
        return Refuse(Reason.PROVIDER_CONFLICT, message)
    if not item.adopts:
        message = (
            f"{provider} already has {state.shown(observed)}, which no RecordSet of this Zone owns; this "
            f"one asks for {shown(desired, dialect)}. Remove the other one, or adopt it with "
            "spec.adoption.enabled: true."
        )
        return Refuse(Reason.PROVIDER_CONFLICT, message)
    if unproven := _unproven(state, observed, context):
        return unproven
    if not item.overwrites and not _is_same(item, desired, observed, context):
        theirs, ours = _both_sides(state, observed, desired, context)
        message = f"{provider} has {theirs}, this RecordSet {ours}. Only an equal record is adopted."
    elif not _is_meant(item, observed):
        message = f"{provider} has {state.shown(observed)} in other records than spec.adoption names."
    else:
        return None
    return Refuse(Reason.EXTERNAL_RESOURCE_MISMATCH, message)


def _both_sides(state: RecordState, observed: RecordSet, desired: RecordSet, context: ZoneContext) -> tuple[str, str]:
    if state.hides_values:  # even the place of the first difference would tell a value
        return state.shown(observed), shown(desired, context.dialect)
    return difference(observed, desired, context.dialect)


def _is_meant(item: Item, observed: RecordSet) -> bool:
    return not item.adopted_handles or set(item.adopted_handles) == set(observed.handles)


def _unproven(state: RecordState, observed: RecordSet, context: ZoneContext) -> Wait | Refuse | None:
    """Delay or refuse a takeover unless ExternalDNS's markers prove that the record set has the expected owner."""
    settings, dialect = state.item.marker, context.dialect
    if settings is None:
        return None
    if not context.doubtful.isdisjoint(needed_markers(state.item, context.records, dialect)):
        return Wait(WaitCause.READ)
    markers, owner = markers_of(observed, settings, context.records, dialect), settings.txt_owner_id
    if (first := first_marker(markers)) is None:
        why = "It has no marker of ExternalDNS with this prefix and suffix"
    elif other := of_another_owner(markers, owner):
        why = f"Its marker {other.key.name} names the owner {min(other.owners - {owner})[:OWNER_SHOWN]!r}"
    elif first.key in context.adoption.own_markers:
        why = f"Its marker {first.key.name} proves nothing, because a RecordSet may have written it"
    else:
        return None
    message = f"{dialect.words.subject} has {state.shown(observed)}. {why}, so it is left alone."
    return Refuse(Reason.EXTERNAL_RESOURCE_NOT_MARKED, message)
