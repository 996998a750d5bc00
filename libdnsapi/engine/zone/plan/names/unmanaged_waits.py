"""Holds back a team's write that would change the answers of an unmanaged record, and says what ends the wait. Pure."""

from collections.abc import Sequence

from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.dns.record_set_key import RecordSetKey
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.decisions import Refuse, Wait
from libdnsapi.engine.zone.model.outcomes import is_final
from libdnsapi.engine.zone.model.record_sets import blocked_by
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.names.confirmations import spell_confirmation
from libdnsapi.engine.zone.plan.names.draft import NameDraft
from libdnsapi.engine.zone.plan.names.other_types import find_other_types
from libdnsapi.engine.zone.plan.names.unmanaged_names import list_harmed


def refuse_harmful(
    states: Sequence[RecordState], held_up: Sequence[RecordState], draft: NameDraft, context: ZoneContext
) -> None:
    """Cancel the writes that would take clients from an unmanaged record. `held_up` wait for an earlier write."""
    if not draft.seen:
        return
    taken = _collect_taken(states, draft)
    for state in states:
        if not _would_write(state, draft):
            continue
        harmed = _without_confirmed(list_harmed(state, context, taken), state, context)
        if not harmed:
            continue
        if state.item.type == "CNAME" or not _gets_name_soon(harmed, held_up, draft, context):
            draft.cancel(state.item, _refuse(state, harmed[0], context))
        elif not state.item.preview:  # a preview says how it would end
            draft.cancel(state.item, Wait(WaitCause.EARLIER_CHANGE))


def _gets_name_soon(
    harmed: Sequence[RecordSet], held_up: Sequence[RecordState], draft: NameDraft, context: ZoneContext
) -> bool:
    """Return True if another item is joining the group of these records, or its takeover is on its way."""
    types = {other.key.type for other in harmed}
    if any(state.item.type in types and state.evidence.contents for state in held_up):
        return True
    joining = [new for new in draft.creates.values() if new.key.type in types]
    return any(blocked_by(new, draft.remaining, context.dialect) is None for new in joining)


def _would_write(state: RecordState, draft: NameDraft) -> bool:
    """Return True for a planned write, and for the offer of one: nobody should confirm a takeover that then waits."""
    result = draft.outcomes.get(state.key)
    offer = result.adoptable if result is not None else None
    return state.key in draft.creates or (offer is not None and offer.wanted is not None)


def _collect_taken(states: Sequence[RecordState], draft: NameDraft) -> set[RecordSetKey]:
    """Return the record sets that this plan adopts, overwrites or removes."""
    taken = {key.set_key for key in draft.deletes}
    # These stay somebody else's. Only our own values leave them.
    taken -= {rest.key.set_key for rest in draft.kept.values()}
    for state in states:
        result = draft.outcomes.get(state.key)
        if result is not None and result.mark is not None and is_final(result):
            taken.add(state.item.set_key)
    return taken


def _without_confirmed(harmed: list[RecordSet], state: RecordState, context: ZoneContext) -> list[RecordSet]:
    """Leave out what the Zone's owner wants removed. Without transactions, it goes only after our record answers."""
    if not harmed or not context.adoption.confirmed:
        return harmed
    offers = find_other_types(state, context)
    confirmed = {other for other, offer in offers.items() if offer.token in context.adoption.confirmed}
    return [other for other in harmed if other not in confirmed]


def _refuse(state: RecordState, other: RecordSet, context: ZoneContext) -> Refuse:
    provider = context.dialect.words.subject
    found = f"{provider} has {state.shown(other)} at this name"
    if state.item.type == "CNAME":
        message = (
            f"{found}, which this namespace does not own. This CNAME would hide it from resolvers, so it waits. "
            "Turn on the proxy, or use an IP address or another name."
        )
        return Refuse(Reason.PROVIDER_CONFLICT, message, cause=WaitCause.UNMANAGED_RECORD)

    message = (
        f"{found}, which no RecordSet of this Zone owns. This {state.item.type} would take some of its clients, so it "
        "waits."
    )
    # `offer_other_types` adds the step for a record that can be removed.
    if other not in find_other_types(state, context):
        message += f" {advise_takeover(state, other, context)}"
    return Refuse(Reason.PROVIDER_CONFLICT, message, cause=WaitCause.UNMANAGED_ADDRESS)


def advise_takeover(state: RecordState, other: RecordSet, context: ZoneContext) -> str:
    """Return the step that gives an item's namespace the unmanaged address at its name."""
    type_ = other.key.type
    if other.foreign:
        return "dnsapi cannot manage that record, so use another name."
    asking = [item for item in context.items.get(state.item.name, ()) if item.set_key == other.key.set_key]
    if not asking:
        return f"To get the name, also ask for its {type_} record, which the Zone's owner can then take over."
    if not context.adoption.allowed:
        return f"The status of the RecordSet that asks for the {type_} record has the next step."
    command = spell_confirmation(state.item, context)
    return f"The Zone's owner can take the {type_} record over with `{command}`."
