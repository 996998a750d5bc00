"""Lets the Zone's owner remove unowned A, AAAA and CNAME record sets at an item's name. Pure.

Each has its own token, so a change that a crash has interrupted can go on. Their offer alone is no reason to write the
status of a programmed item: it comes with the next write.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from libdnsapi.api._waits import WaitCause
from libdnsapi.api.dns._adoptable import FOUND_LENGTH, MOST_OWNERS, OWNER_LENGTH, Adoptable, OtherType, adoption_token
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.engine._zone.model.changes import Affected
from libdnsapi.engine._zone.model.descriptions import in_full
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.outcomes import RecordOutcome, is_final
from libdnsapi.engine._zone.model.record_sets import blocked_by, is_empty
from libdnsapi.engine._zone.plan.evidence.context import ZoneContext
from libdnsapi.engine._zone.plan.evidence.markers import find_other_owners, possible_markers
from libdnsapi.engine._zone.plan.evidence.record import RecordState
from libdnsapi.engine._zone.plan.names.adoptions import nothing_to_adopt
from libdnsapi.engine._zone.plan.names.confirmations import describe_scope, spell_command
from libdnsapi.engine._zone.plan.names.draft import NameDraft
from libdnsapi.engine._zone.plan.names.refusals import in_the_way, rejected, repeated
from libdnsapi.engine.adapter import RecordSet

ADVICE = " The Zone's owner can remove the other types at this name with `{} --replace-other-types`."
_FAMILIES = frozenset({"A", "AAAA"})
_ON_COURSE = {Reason.PROGRAMMED, Reason.PROVIDER_CHANGE_PENDING, Reason.PROVIDER_CHANGE_DEFERRED, Reason.WOULD_CREATE}


def find_other_types(state: RecordState, context: ZoneContext) -> dict[RecordSet, OtherType]:
    """Return the record sets that can be removed for an item. There are none if it could not be published anyway."""
    item, others = state.item, [each for each in state.seen if each.key.type != state.item.type]
    is_only_compared = item.preview and not (item.passive or item.over_quota)
    if not others or state.leaves or item.is_challenge or is_only_compared:
        return {}
    if context.partial or not context.adoption.allowed or not (item.allowed or item.is_unconfirmed):
        return {}
    wanted = {each.type for each in context.items.get(item.name, ())}
    going = [each for each in others if each.key.type not in wanted and _can_go(each, state)]
    leaving = {each.set_key for each in context.items.get(item.name, ()) if each.leaving or each.waiting}
    staying = (each for each in others if each not in going and each.key.set_key not in leaving)
    if _is_blocked(state, staying) or in_the_way(state, ()) or (not state.observed and nothing_to_adopt(state)):
        return {}
    return {each: _describe(each, state, context) for each in sorted(going, key=lambda each: each.key.set_key)}


def _can_go(other: RecordSet, state: RecordState) -> bool:
    if other.key.type not in {*_FAMILIES, "CNAME"} or other.foreign or is_empty(other):
        return False
    if _is_blocked(state, [other]):
        return state.dialect.traits.atomic or other.extra is None  # options are not stored for a put-back
    is_in_place = not state.item.set_identifier or other.key.set_identifier in ("", state.item.set_identifier)
    return {other.key.type, state.item.type} == _FAMILIES and is_in_place


def _is_blocked(state: RecordState, others: Iterable[RecordSet]) -> bool:
    return state.item.desired is None or blocked_by(state.item.desired, others, state.dialect) is not None


def _describe(other: RecordSet, state: RecordState, context: ZoneContext) -> OtherType:
    scope = describe_scope(state, context) if _is_blocked(state, [other]) else context.adoption.ledger_uid
    item, dialect, member = state.item, context.dialect, other.key.set_identifier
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
        has_others = any(found.key.type != item.type for found in context.records.get(item.name, ()))
        if (result := results.get(item.key)) and (programmed := result.programmed) and (has_others or result.adoptable):
            state, base = context.state_of(item), result.adoptable
            if not ((others := find_other_types(state, context)) or (base and base.other_types)):
                continue
            base = base.model_copy(update={"other_types": None}) if base and base.found else None
            is_kept_out = _is_blocked(state, others) and not rejected(state, context.now)
            if others and (
                base or is_kept_out or programmed.cause == WaitCause.PASSIVE_MISSING or programmed.reason in _ON_COURSE
            ):
                base = base or Adoptable(token="-", found="")  # noqa: S106 — no secret
                base = base.model_copy(update={"other_types": tuple(others.values())})
                command = spell_command("activate" if item.passive else "restore", context)
                advice = "" if programmed.reason in _ON_COURSE else ADVICE.format(command)
                programmed = programmed._replace(message=programmed.message.removesuffix(advice) + advice).because(
                    programmed.cause
                )
            results[item.key] = replace(result, programmed=programmed, adoptable=base)


def has_open_offer(state: RecordState, context: ZoneContext) -> bool:
    """Return True if the other types in an item's status have changed, or their removal is confirmed."""
    if not (offered := state.item.facts.adoptable and state.item.facts.adoptable.other_types):
        return False
    return offered != tuple(find_other_types(state, context).values()) or bool(find_confirmed(state, context))


def find_confirmed(state: RecordState, context: ZoneContext) -> list[RecordSet]:
    """Return the record sets to remove for an item now."""
    if not (context.adoption.confirmed and context.serving and state.item.allowed):
        return []
    # Without transactions, the other address family goes only once ours answers.
    is_early = not (state.dialect.traits.atomic or state.is_as_desired)
    confirmed = []
    for other, offer in find_other_types(state, context).items():
        places = possible_markers(state.item, other, context.adoption.markers, state.dialect)
        is_read = context.stale_names.isdisjoint(places)
        if offer.token in context.adoption.confirmed and is_read and (not is_early or _is_blocked(state, [other])):
            confirmed.append(other)
    return [] if rejected(state, context.now) or repeated(state, context.now) else confirmed


def bind_removals(state: RecordState, going: list[RecordSet], states: Sequence[RecordState], draft: NameDraft) -> bool:
    """Make the removals in a draft part of an item's change. Return False if the name would lose an answer."""
    item, result = state.item, draft.outcomes.get(state.key)
    successors = {each.key for each in states if each.item.allowed and not each.leaves and _is_blocked(each, going)}
    puts_back = any(each.undoes is not None for each in draft.affected.values())
    if puts_back or not successors.issubset(draft.creates) or any(each.item.is_unconfirmed for each in states):
        return False
    if item.key not in draft.creates:
        # Other changes go first: the guard may hold them, and would then hold this one too.
        if draft.affected or result is None or not is_final(result):
            return False
        again = state.was_accepted_before
        draft.affected[item.key] = Affected(*item.key, item.digest, item.type, again, (), item.set_identifier)
    draft.affected[item.key] = replace(draft.affected[item.key], removes=tuple(each.key.set_key for each in going))
    return True
