"""Decides about a record set that exists at an item's name but does not belong to the item. Pure."""

from dataclasses import replace

from libdnsapi.api.dns.permitted_markers import NO_MARKERS
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION, ALLOW_MARKER_ADOPTION_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.decisions import Decision, Keep, Put, Refuse, Wait
from libdnsapi.engine.zone.model.descriptions import difference, in_full, shown
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.record_sets import is_empty
from libdnsapi.engine.zone.model.ttls import adjusted
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.markers import (
    find_marker,
    first_marker,
    markers_of,
    needed_markers,
    of_another_owner,
)
from libdnsapi.engine.zone.plan.evidence.ownership import is_marked
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.names import restores
from libdnsapi.engine.zone.plan.names.confirmations import (
    find_marked_namespace,
    may_adopt_if_shared,
    offered,
    spell_takeover,
    unless_confirmed,
)
from libdnsapi.engine.zone.plan.names.refusals import leave_to_other_cluster
from libdnsapi.ledger.zone_size import short_hash
from libdnsapi.rules.ownership.adoption import (
    AdoptionFacts,
    Obstacle,
    accepts_adjusted_ttl,
    find_obstacle,
    must_find_record,
)

OWNER_SHOWN = 64


def decide_foreign(state: RecordState, desired: RecordSet, observed: RecordSet, context: ZoneContext) -> Decision:
    """Decide whether to adopt, overwrite or leave alone a record set that belongs to somebody else."""
    decision = _decide_by_adoption(state, desired, observed, context)
    if isinstance(decision, Refuse):
        decision = unless_confirmed(with_offer(decision, state, context), state, desired, observed, context)
    # Core takes the mark away first, so that no crash can leave an adopted record unguarded.
    return Wait(WaitCause.GUARD) if state.item.disposable and isinstance(decision, Keep | Put) else decision


def with_offer(refusal: Refuse, state: RecordState, context: ZoneContext) -> Refuse:
    """Add to the refusal of somebody else's record set what the Zone's owner can confirm."""
    item = state.item
    desired = state.item.desired
    observed = state.observed
    if desired is None or observed is None or not _is_meant(item, observed):
        return refusal
    return offered(refusal, state, context, same=_is_same(item, desired, observed, context))


def _decide_by_adoption(state: RecordState, desired: RecordSet, observed: RecordSet, context: ZoneContext) -> Decision:
    """Decide about somebody else's record set as if the Zone's owner had confirmed no takeover."""
    item = state.item
    # The mark is from a backup and does not cover this content, so the name may have a new owner since then.
    has_mark_from_backup = bool(item.restored) and state.has_mark
    if has_mark_from_backup and not restores.may_overwrite(item):
        return restores.conflict(state, observed)

    # The annotation restore: adopt-matching gives an item its record back, but never changes one.
    same = _is_same(item, desired, observed, context)
    is_matching = same and _is_meant(item, observed)
    if is_matching and short_hash(item.key) in context.adoption.restored:
        return Keep(observed)

    adopts_without_write = same and item.adopts
    if not adopts_without_write and (conflict := _check_other_clusters(state, observed, context)):
        return conflict
    if refusal := _check_adoption(state, desired, observed, context, same=same):
        return refusal
    if same:
        return Keep(observed)
    # The write may wait, for example in a pause. Its markers are read again before it, in case the owner has changed.
    markers = markers_of(observed, item.marker, context.records, context.dialect) if item.marker else ()
    return Put(desired, overwrites=in_full(observed, context.dialect), markers=markers)


def _check_other_clusters(state: RecordState, observed: RecordSet, context: ZoneContext) -> Refuse | None:
    """Refuse to overwrite what another cluster may publish. Return None if no such cluster is in the way."""
    # An item that had the record set before overwrites it only if confirmed: that undoes its successor's takeover.
    had_record = is_marked(state)
    if context.is_shared and had_record:
        return _refuse_lost_record(state, observed, context)

    # Nor does a lasting permission overwrite the active cluster's records, or the two would take turns forever.
    would_overwrite = had_record or state.item.overwrites
    if context.other_active is not None and would_overwrite:
        return leave_to_other_cluster(state, context.other_active)
    return None


def _check_adoption(
    state: RecordState, desired: RecordSet, observed: RecordSet, context: ZoneContext, *, same: bool
) -> Wait | Refuse | None:
    """Apply the rule of adoption that `kubectl dns plan` shares. Return None if the item may take the record set."""
    item = state.item
    unproven = _unproven(state, observed, context)
    facts = AdoptionFacts(
        is_asked=item.adopts,
        overwrites=item.overwrites,
        is_shared=context.is_shared,
        may_adopt_in_shared_zone=may_adopt_if_shared(item, context),
        namespace_may_adopt=context.adoption.tenancy.may_adopt(item),
        is_empty=is_empty(observed),
        is_proven=unproven is None,
        is_marked=_has_other_writer(state, observed, context),
        needs_marker=item.marker is not None,
        is_same=same,
        has_named_ids=_is_meant(item, observed),
    )
    obstacle = find_obstacle(facts)
    if obstacle is None:
        return None
    if obstacle is Obstacle.SHARED_ZONE:
        return _refuse_shared_record(state, observed, context)
    if obstacle is Obstacle.NOT_PROVEN and unproven is not None:
        return replace(unproven, drops_mark=True)
    reason, message = _describe_obstacle(obstacle, state, desired, observed, context)
    return Refuse(reason, message, drops_mark=True)


def _has_other_writer(state: RecordState, observed: RecordSet, context: ZoneContext) -> bool:
    """Return True if ExternalDNS has marked a record set that has not been dnsapi's, as one that is moved was."""
    if not state.item.adopts or state.item.adoption_permitted or is_marked(state):
        return False
    rules = context.adoption
    return find_marker(observed, rules.markers, context.records, rules.written_markers, context.dialect) is not None


def nothing_to_adopt(state: RecordState) -> Refuse | None:
    """Refuse to create a missing record set for an adoption, unless it has whenMissing: Create or succeeded before."""
    item = state.item
    if not must_find_record(is_asked=item.adopts, creates_missing=item.creates_missing):
        return None
    if item.facts.mark is not None or is_marked(state):
        return None
    message = (
        f"{state.dialect.words.subject} has no record set of this name and type to adopt. To create it, remove "
        "spec.adoption."
    )
    return Refuse(Reason.EXTERNAL_RESOURCE_NOT_FOUND, message)


def _is_same(item: Item, desired: RecordSet, observed: RecordSet, context: ZoneContext) -> bool:
    """Return True if an existing record set can be adopted without a write.

    A TTL that the provider adjusted can count as equal, because it may be one that no item can ask for.
    """
    accepts_ttl = accepts_adjusted_ttl(keeps_ttl=item.keeps_ttl, overwrites=item.overwrites)
    is_adjusted = accepts_ttl and adjusted(item, observed, context.dialect) is not None
    return is_adjusted or context.dialect.matches(desired, observed)


def _refuse_lost_record(state: RecordState, observed: RecordSet, context: ZoneContext) -> Refuse:
    """Refuse to undo a change of our record set in a shared zone."""
    is_permitted = may_adopt_if_shared(state.item, context)
    advice = "" if is_permitted else f" To adopt it or take it back, {_name_permission(state.item)}."
    message = (
        f"{context.dialect.words.subject} has {state.shown(observed)}, which this RecordSet did not write. The zone is "
        "shared, so it may be another cluster's, and is not overwritten or deleted. If it is a manual edit, undo "
        f"it.{advice}"
    )
    return Refuse(Reason.PROVIDER_CONFLICT, message, cause=WaitCause.SHARED_ZONE)


def _refuse_shared_record(state: RecordState, observed: RecordSet, context: ZoneContext) -> Refuse:
    """Refuse a record set in a shared zone. Once the Zone has the permission, `offered` adds the next step."""
    provider = context.dialect.words.subject
    message = f"{provider} has {state.shown(observed)}. The zone is shared, so it may be another cluster's."
    if not may_adopt_if_shared(state.item, context):
        permission = _name_permission(state.item)
        if state.item.adopts:
            message += f" To adopt it, {permission}."
        else:
            command = spell_takeover(state.item.name, context)
            message += f" Before its owner can take it over with `{command}`, {permission}."
    return Refuse(Reason.PROVIDER_CONFLICT, message, cause=WaitCause.SHARED_ZONE)


def _name_permission(item: Item) -> str:
    """Return the narrowest annotation that lets an item adopt in a shared zone."""
    annotation = f'{ALLOW_ADOPTION_ANNOTATION}: "true"'
    if item.marker is not None:
        annotation = f"{ALLOW_MARKER_ADOPTION_ANNOTATION} with {NO_MARKERS.extend([item.marker]).spell()}"
    return f"the Zone needs the annotation {annotation}, in one cluster at a time"


def _describe_obstacle(
    obstacle: Obstacle, state: RecordState, desired: RecordSet, observed: RecordSet, context: ZoneContext
) -> tuple[Reason, str]:
    """Return the reason and the message of a refusal. Where the Zone's owner can confirm it, `offered` adds that step.

    No message advises spec.adoption or allow-adoption. The item may come from an Ingress, for which neither works.
    """
    item = state.item
    provider = context.dialect.words.subject
    unowned = f"{provider} already has {state.shown(observed)}, which no RecordSet of this Zone owns"
    # Nobody can confirm a takeover for a Challenge.
    challenge_advice = " If nobody needs it, delete it there." if item.acme_tokens else ""
    match obstacle:
        case Obstacle.EMPTY:
            message = f"{provider} has a record set without values here, which no RecordSet owns. Delete it there."
            return Reason.PROVIDER_CONFLICT, message
        case Obstacle.NOT_PERMITTED if item.adopts:
            message = f"{unowned}. A team cannot adopt it by itself."
            return Reason.PROVIDER_CONFLICT, message
        case Obstacle.MARKED:
            message = f"{provider} has {state.shown(observed)} with a marker of ExternalDNS, which may still write it."
            return Reason.PROVIDER_CONFLICT, message
        case Obstacle.DIFFERS:
            theirs, ours = _both_sides(state, observed, desired, context)
            message = f"{provider} has {theirs}, this RecordSet {ours}. Only an equal record is adopted."
            return Reason.EXTERNAL_RESOURCE_MISMATCH, message
        case Obstacle.OTHER_IDS:
            message = f"{provider} has {state.shown(observed)} in other records than spec.adoption names."
            return Reason.EXTERNAL_RESOURCE_MISMATCH, f"{message} Correct the ids there."
        case Obstacle.NOT_PERMITTED:
            return Reason.PROVIDER_CONFLICT, f"{unowned}.{challenge_advice}"
        case _:
            message = f"{unowned}; this one asks for {shown(desired, context.dialect)}.{challenge_advice}"
            return Reason.PROVIDER_CONFLICT, message


def _both_sides(state: RecordState, observed: RecordSet, desired: RecordSet, context: ZoneContext) -> tuple[str, str]:
    if state.hides_values:  # even the place of the first difference would tell a value
        return state.shown(observed), shown(desired, context.dialect)
    return difference(observed, desired, context.dialect)


def _is_meant(item: Item, observed: RecordSet) -> bool:
    """Return False if the adoption names other records by their ids."""
    return not item.adopted_handles or set(item.adopted_handles) == set(observed.handles)


def _unproven(state: RecordState, observed: RecordSet, context: ZoneContext) -> Wait | Refuse | None:
    """Delay or refuse a takeover unless ExternalDNS's markers prove that the record set has the expected owner."""
    settings = state.item.marker
    dialect = context.dialect
    if settings is None:
        return None
    # A marker may have got another owner since it was read.
    if not context.stale_names.isdisjoint(needed_markers(state.item, context.records, dialect)):
        return Wait(WaitCause.READ)
    # The markers are about the record that we have just deleted, and go next.
    if _follows_deletion(state.item, context):
        return Wait(WaitCause.EARLIER_CHANGE)
    markers = markers_of(observed, settings, context.records, dialect)
    owner = settings.txt_owner_id
    if (first := first_marker(markers)) is None:
        why = "It has no marker of ExternalDNS with this prefix and suffix"
    elif other := of_another_owner(markers, owner):
        why = f"Its marker {other.key.name} names the owner {min(other.owners - {owner})[:OWNER_SHOWN]!r}"
    elif first.key in context.adoption.own_markers:
        why = f"Its marker {first.key.name} proves nothing, because a RecordSet may have written it"
    elif namespace := find_marked_namespace(state.item, observed, context):
        why = f"Its marker {first.key.name} is for an object of the namespace {namespace!r}"
    else:
        return None
    message = f"{dialect.words.subject} has {state.shown(observed)}. {why}, so it is left alone."
    return Refuse(Reason.EXTERNAL_RESOURCE_NOT_MARKED, message)


def _follows_deletion(item: Item, context: ZoneContext) -> bool:
    """Return True while another item of this record set has a stored deletion."""
    others = (other for other in context.items.get(item.name, ()) if other.key != item.key)
    return any(other.set_key == item.set_key and context.state_of(other).evidence.has_deletion for other in others)
