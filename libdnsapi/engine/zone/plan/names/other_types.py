"""Lets the Zone's owner remove unowned A, AAAA and CNAME record sets at an item's name. Pure.

Each has its own token, so a change that a crash has interrupted can go on. Their offer alone is no reason to write the
status of a programmed item: it comes with the next write.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from libdnsapi.api.dns.fields.adoptable import (
    FOUND_LENGTH,
    MOST_OWNERS,
    OWNER_LENGTH,
    Adoptable,
    OtherType,
    adoption_token,
)
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.changes import Affected
from libdnsapi.engine.zone.model.descriptions import in_full
from libdnsapi.engine.zone.model.items import ConditionValue, Item
from libdnsapi.engine.zone.model.outcomes import RecordOutcome, is_final
from libdnsapi.engine.zone.model.record_sets import blocked_by, is_empty
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.markers import find_other_owners, possible_markers
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.names.adoptions import nothing_to_adopt
from libdnsapi.engine.zone.plan.names.confirmations import (
    describe_scope,
    find_marked_namespace,
    has_receipt,
    may_adopt_if_shared,
    spell_confirmation,
)
from libdnsapi.engine.zone.plan.names.draft import NameDraft
from libdnsapi.engine.zone.plan.names.refusals import in_the_way, rejected, repeated
from libdnsapi.engine.zone.plan.names.unmanaged_names import list_harmed
from libdnsapi.rules.ownership.adoption import is_removable_type

_ADVICE_START = " The Zone's owner can remove the other types at this name with "
_FAMILIES = frozenset({"A", "AAAA"})
_ON_COURSE = {Reason.PROGRAMMED, Reason.PROVIDER_CHANGE_PENDING, Reason.PROVIDER_CHANGE_DEFERRED, Reason.WOULD_CREATE}


def find_other_types(state: RecordState, context: ZoneContext) -> dict[RecordSet, OtherType]:
    """Return the record sets that can be removed for an item. There are none if it could not be published anyway."""
    item = state.item
    # A type that any item has or wants is left to that item.
    unwanted_types = context.index_records(item.name).unwanted_types - {item.type}
    if not unwanted_types or not _may_remove_other_types(state, context):
        return {}

    others = [record_set for record_set in state.seen if record_set.key.type != item.type]
    going = [other for other in others if other.key.type in unwanted_types and _can_go(other, state)]
    if not going:
        return {}

    # If something else keeps our record out, a removal would only take an answer away.
    removable = set(going)
    if _is_kept_out(state, [other for other in others if other not in removable], context):
        return {}

    going.sort(key=lambda other: other.key.set_key)
    return {other: _describe(other, state, context) for other in going}


def _is_kept_out(state: RecordState, remaining: Iterable[RecordSet], context: ZoneContext) -> bool:
    """Return True if the item could not be published even if only these other types remained at its name."""
    at_name = context.items.get(state.item.name, ())
    leaving_keys = {item.set_key for item in at_name if item.leaving or item.waiting}
    staying = [other for other in remaining if other.key.set_key not in leaving_keys]
    if _is_blocked(state, staying) or in_the_way(state, (), context):
        return True
    if not set(staying).isdisjoint(list_harmed(state, context)):
        return True
    return state.observed is None and nothing_to_adopt(state) is not None


def _may_remove_other_types(state: RecordState, context: ZoneContext) -> bool:
    """Return True if the item and its zone allow an offer, whichever record sets the name has."""
    item = state.item
    # A deleted item brings no new answer. Nobody can confirm a takeover for a Challenge, and a CNAME in the way of
    # any ACME token delegates the challenge.
    if state.leaves or item.is_challenge:
        return False
    # A preview is only compared. But an activation publishes a passive item, and a takeover one that is over quota.
    if item.preview and not (item.passive or item.over_quota):
        return False
    # An item that is not visible now may own the other record set.
    if context.partial:
        return False
    # In a shared zone, it may be another cluster's.
    if not may_adopt_if_shared(item, context):
        return False
    # That cluster puts its record back. A new offer would then fit a left-over confirmation, and the two would fight.
    was_offered = item.facts.adoptable is not None
    if context.is_shared and item.is_settled and state.is_as_desired and not was_offered:
        return False
    # A refused item is not published. One from a backup may be, once it is confirmed.
    return item.allowed or item.is_unconfirmed


def _can_go(other: RecordSet, state: RecordState) -> bool:
    """Return True for an address or CNAME that excludes the item's record set, or is its other address family."""
    item = state.item
    # Other types, such as TXT and MX, serve other purposes, which our record does not replace.
    if not is_removable_type(other.key.type):
        return False
    # The rules of adoption never take these over either.
    if other.foreign or is_empty(other):
        return False
    if _is_blocked(state, [other]):
        # Without transactions, it must come back if our record fails. Options are not stored for a put-back.
        return state.dialect.traits.atomic or other.extra is None

    if {other.key.type, item.type} != _FAMILIES:
        return False
    # A member of a routing group does not stand for the members with other set identifiers.
    return not item.set_identifier or other.key.set_identifier in ("", item.set_identifier)


def _is_blocked(state: RecordState, others: Iterable[RecordSet]) -> bool:
    return state.item.desired is None or blocked_by(state.item.desired, others, state.dialect) is not None


def _describe(other: RecordSet, state: RecordState, context: ZoneContext) -> OtherType:
    scope = describe_scope(state, context) if _is_blocked(state, [other]) else context.adoption.ledger_uid
    item = state.item
    dialect = context.dialect
    member = other.key.set_identifier
    owners = find_other_owners(item, other, context.adoption.markers, context.records, dialect)
    ours = (*item.key, context.zone_id, item.name, *item.set_key, item.digest)
    theirs = (str(other.key.type), member, dialect.digest(other), owners)
    found = in_full(other, dialect) + (f", set identifier {member}" if member else "")
    if aliases := context.aliases.get((item.name, other.key.type)):  # not in the token: the same list may change them
        found += f"; {len(aliases)} aliases need it, such as" if len(aliases) > 1 else "; an alias needs it:"
        found += f" {min(aliases)}"
    return OtherType(
        token=adoption_token(scope, *ours, *theirs),
        type=other.key.type,
        found=found[:FOUND_LENGTH],
        marker_owners=tuple(owner[:OWNER_LENGTH] for owner in owners[:MOST_OWNERS]) or None,
    )


def offer_other_types(items: Iterable[Item], results: dict[ObjectKey, RecordOutcome], context: ZoneContext) -> None:
    """Bring `adoptable.otherTypes` up to date in the results of these items."""
    for item in items:
        result = results.get(item.key)
        if result is None or result.programmed is None:
            continue
        # Most names have one type and no offer, and need no closer look.
        has_others = context.index_records(item.name).has_other_type(item.type)
        if has_others or result.adoptable:
            results[item.key] = _update_offer(result, result.programmed, context.state_of(item), context)


def _update_offer(
    result: RecordOutcome, programmed: ConditionValue, state: RecordState, context: ZoneContext
) -> RecordOutcome:
    """Return an item's result with the other types that can be removed now, in place of those that it lists."""
    others = find_other_types(state, context)
    had_others = result.adoptable is not None and bool(result.adoptable.other_types)
    if not others and not had_others:
        return result

    # An offer without `found` is no takeover. It only carries the other types.
    takeover = None
    if result.adoptable is not None and result.adoptable.found:
        takeover = result.adoptable.model_copy(update={"other_types": None})
    if not others:
        return replace(result, adoptable=takeover)
    if takeover is None and not _would_answer(state, programmed, others, context):
        return replace(result, adoptable=None)

    namespace = find_marked_namespace(state.item, next(iter(others)), context)
    offer = takeover or Adoptable(token="-", found="", marker_namespace=namespace or None)  # noqa: S106 — no secret
    offer = offer.model_copy(update={"other_types": tuple(others.values())})
    message = programmed.message
    if programmed.reason not in _ON_COURSE:
        # A stored message has the advice already, perhaps with another command.
        cause, _, _ = message.partition(_ADVICE_START)
        message = f"{cause}{_ADVICE_START}`{spell_confirmation(state.item, context)} --replace-other-types`."
    return replace(result, programmed=replace(programmed, message=message), adoptable=offer)


def _would_answer(
    state: RecordState, programmed: ConditionValue, others: Iterable[RecordSet], context: ZoneContext
) -> bool:
    """Return True if the item's record is published, on its way, or kept out only by these record sets."""
    if programmed.reason in _ON_COURSE or programmed.cause == WaitCause.PASSIVE_MISSING:
        return True
    is_kept_out = _is_blocked(state, others) or bool(list_harmed(state, context))
    return is_kept_out and not rejected(state, context.now)


def has_open_offer(state: RecordState, context: ZoneContext) -> bool:
    """Return True if the other types in an item's status have changed, or their removal is confirmed."""
    offer = state.item.facts.adoptable
    if offer is None or not offer.other_types:
        return False
    if offer.other_types != tuple(find_other_types(state, context).values()):
        return True
    return bool(find_confirmed(state, context))


def find_confirmed(state: RecordState, context: ZoneContext) -> list[RecordSet]:
    """Return the record sets to remove for an item now."""
    has_confirmations = bool(context.adoption.confirmed) or context.adoption.inheritance is not None
    if not (has_confirmations and context.serving and state.item.allowed):
        return []
    # The removals are part of the item's change, so they wait as long as it does.
    if rejected(state, context.now) or repeated(state, context.now):
        return []

    is_early = not (state.dialect.traits.atomic or state.is_as_desired)
    confirmed = []
    for other, offer in find_other_types(state, context).items():
        # A receipt never removes the other address family, whose RecordSet may come a moment later.
        is_inherited = _is_blocked(state, [other]) and has_receipt(state.item, other, context)
        # The confirmation of a takeover, or of an earlier content, does not cover this record set.
        if offer.token not in context.adoption.confirmed and not is_inherited:
            continue
        # The token covers the owners in the markers. An outdated read could hide a new one.
        marker_names = possible_markers(state.item, other, context.adoption.markers, state.dialect)
        if not context.stale_names.isdisjoint(marker_names):
            continue
        # Without transactions, the other address family goes only once ours answers.
        if is_early and not _is_blocked(state, [other]):
            continue
        confirmed.append(other)
    return confirmed


def bind_removals(state: RecordState, going: list[RecordSet], states: Sequence[RecordState], draft: NameDraft) -> bool:
    """Make the removals in a draft part of an item's change. Return False if the name would lose an answer."""
    item = state.item
    # A put-back has cancelled the name's new records.
    if any(affected.undoes is not None for affected in draft.affected.values()):
        return False
    # All that the removed records kept out must come in the same change, such as both A and AAAA for a CNAME.
    wanted = [other for other in states if other.item.allowed and not other.leaves]
    successors = {other.key for other in wanted if _is_blocked(other, going)}
    if not successors.issubset(draft.creates):
        return False
    # An item from a backup gets no record until it is confirmed.
    if any(other.item.is_unconfirmed for other in states):
        return False

    if item.key not in draft.creates:
        # Other changes go first: the guard may hold them, and would then hold this one too.
        if draft.affected:
            return False
        # While our record is in conflict or pending, the other family may be the name's only answer.
        result = draft.outcomes.get(item.key)
        if result is None or not is_final(result):
            return False
        again = state.was_accepted_before
        draft.affected[item.key] = Affected(*item.key, item.digest, item.type, again, (), item.set_identifier)

    removes = tuple(record_set.key.set_key for record_set in going)
    draft.affected[item.key] = replace(draft.affected[item.key], removes=removes)
    return True
