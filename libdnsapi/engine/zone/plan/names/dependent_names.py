"""Holds back a team's new record that would change the answers of other people's names. Pure."""

from collections.abc import Sequence

from libdnsapi.api.dns.fields.adoptable import FOUND_LENGTH, Adoptable, adoption_token
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.zone.model.decisions import Refuse, Wait
from libdnsapi.engine.zone.model.descriptions import shown
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.record_sets import blocked_by
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.names.confirmations import describe_scope, spell_confirmation
from libdnsapi.engine.zone.plan.names.draft import NameDraft
from libdnsapi.engine.zone.plan.names.other_types import find_other_types
from libdnsapi.rules.ownership.dependent_names import (
    Harm,
    Record,
    continues,
    describe_effects,
    describe_wait,
    find_harms,
)


def refuse_harm_to_other_names(states: Sequence[RecordState], draft: NameDraft, context: ZoneContext) -> None:
    """Cancel such writes, unless the Zone's owner has confirmed exactly this harm."""
    zone = context.surroundings
    if zone is None:
        return

    refusals: list[tuple[Item, Refuse]] = []
    confirmed: list[Item] = []
    for state in states:
        if not _brings_new_record(state, draft, context):
            continue
        item = state.item
        harms = find_harms(_as_record(item), zone, zone.patterns)
        if lasting := [harm for harm in harms if not harm.is_temporary]:
            offer = _make_offer(lasting, state, draft, context)
            if offer.token in context.adoption.confirmed:
                confirmed.append(item)
            else:
                refusals.append((item, _refuse(item, lasting[0], offer, context)))
        elif harms and not item.preview:  # a preview says how it would end
            draft.cancel(item, Wait(WaitCause.PARENT_NAME, harms[0].lost_name))

    # One confirmation is enough for both address families, and for all members of a routing group.
    for item, refusal in refusals:
        if not any(continues(_as_record(item), _as_record(other)) for other in confirmed):
            draft.cancel(item, refusal)


def _brings_new_record(state: RecordState, draft: NameDraft, context: ZoneContext) -> bool:
    """Return True for a team's first write of a record set. Published records and ACME records never wait."""
    item = state.item
    if state.key not in draft.creates or not context.adoption.tenancy.hides_from(item) or item.acme_tokens:
        return False
    # A call without an answer has published nothing for sure. Others may depend on the name by the next attempt.
    if item.facts.mark is not None or state.evidence.applied_content:
        return False

    # Without transactions, a name is empty for a moment while its type changes. The new type must not wait then.
    published = (other for other in context.items.get(item.name, ()) if other.facts.mark is not None)
    if any(continues(_as_record(item), _as_record(other)) for other in published):
        return False

    # Nobody should confirm a record that the provider refuses anyway. `refuse_blocked` says why.
    is_blocked = blocked_by(draft.creates[state.key], draft.remaining, context.dialect) is not None
    return not is_blocked or bool(find_other_types(state, context))


def _as_record(item: Item) -> Record:
    return Record(item.name, item.type, item.key.namespace)


def _refuse(item: Item, harm: Harm, offer: Adoptable, context: ZoneContext) -> Refuse:
    command = spell_confirmation(item, context)
    when = " after the preview" if item.preview and not item.passive else ""
    message = f"{describe_wait(_as_record(item), harm)} Ask the Zone's owner, who can allow it{when} with `{command}`."
    return Refuse(Reason.PROVIDER_CONFLICT, message, cause=WaitCause.UNMANAGED_NAME, adoptable=offer)


def _make_offer(harms: Sequence[Harm], state: RecordState, draft: NameDraft, context: ZoneContext) -> Adoptable:
    item = state.item
    effects = describe_effects(harms)
    facts = (*item.key, state.zone_id, item.name, *item.set_key, item.digest, effects)
    return Adoptable(
        token=adoption_token(describe_scope(state, context), *facts),
        found="no such record",
        wanted=shown(draft.creates[state.key], context.dialect)[:FOUND_LENGTH],
        harm=effects[:FOUND_LENGTH],
        lost_name=next((harm.lost_name for harm in harms if harm.lost_name), None),
    )
