"""Checks the record sets of a name as they would be after the batch. The provider would refuse a clash. Pure.

Record sets of one name and type with set identifiers are a group, and each is a member.
"""

from collections.abc import Iterable, Sequence

from libdnsapi.api.reasons import Reason
from libdnsapi.engine.adapter import Dialect, RecordSet
from libdnsapi.engine.zone.model.decisions import Refuse
from libdnsapi.engine.zone.model.descriptions import shown
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.record_sets import blocked_by, clash
from libdnsapi.engine.zone.model.tenancy import Tenancy
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.ownership import owns
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.names.draft import NameDraft


def refuse_blocked(live: Sequence[Item], draft: NameDraft, dialect: Dialect, tenancy: Tenancy) -> None:
    """Cancel new contents that conflict with the other record sets at their name.

    Contents that fit the existing record sets have priority, then edits. A cancelled edit leaves its old content, so
    the check is repeated.
    """
    if not draft.seen and len(draft.creates) <= 1:
        return
    coming = sorted((item for item in live if item.key in draft.creates), key=lambda item: _rank(item, draft, dialect))
    fitting = 0  # so many at the start of `coming` need no further check
    while refused := _first_misfit(coming, fitting, draft, dialect):
        fitting, other = refused
        item = coming[fitting]
        coming = [candidate for candidate in coming if candidate.key != item.key]
        message = _misfit_message(item, other, live, draft, dialect, tenancy)
        deleted_keys = set(draft.deletes)
        draft.cancel(item, Refuse(Reason.PROVIDER_CONFLICT, message))

        # Only an old content that stays after all can be in the way of one that has passed the check.
        spared_keys = deleted_keys - draft.deletes.keys()
        spared = [record_set for record_set in draft.seen if record_set.key in spared_keys]
        for place, passed in enumerate(coming[:fitting]):
            if blocked_by(draft.creates[passed.key], spared, dialect):
                fitting = place
                break


def _rank(item: Item, draft: NameDraft, dialect: Dialect) -> tuple[bool, bool]:
    return blocked_by(draft.creates[item.key], draft.seen, dialect) is not None, draft.observed(item) is None


def _first_misfit(
    coming: Sequence[Item], fitting: int, draft: NameDraft, dialect: Dialect
) -> tuple[int, RecordSet] | None:
    """Return the place of the first new content that conflicts, and the record set in its way."""
    standing = [*draft.remaining, *(draft.creates[item.key] for item in coming[:fitting])]
    for place, item in enumerate(coming[fitting:], fitting):
        if other := blocked_by(draft.creates[item.key], standing, dialect):
            return place, other
        standing.append(draft.creates[item.key])
    return None


def _misfit_message(
    item: Item, other: RecordSet, live: Iterable[Item], draft: NameDraft, dialect: Dialect, tenancy: Tenancy
) -> str:
    desired = draft.creates[item.key]
    found = shown(other, dialect, hidden=tenancy.hides_from(item))
    there = f"{dialect.words.subject} has" if other in draft.seen else "Another RecordSet asks for"
    if item.acme_tokens and other.key.type == "CNAME":
        return (
            f"{there} {found} at this name, which delegates the challenge. Keep it. The issuer needs a solver with "
            "cnameStrategy: Follow and the CNAME's target in config.recordName."
        )
    if any(neighbour.waiting and neighbour.set_key == other.key.set_key for neighbour in live):
        return (
            f"{there} {found} at this name, whose RecordSet was deleted. When that record goes, this one gets its "
            "clients. To keep that record, apply its RecordSet again."
        )
    if other.key.type != desired.key.type:
        return (
            f"{there} {found} at this name, which excludes a record set of type {desired.key.type}. "
            "To use this name, that record must be deleted."
        )
    if any(neighbour.set_key == other.key.set_key for neighbour in live):
        advice = "Edit that member too; then one batch changes both."
    else:
        advice = (
            "No RecordSet of this Zone manages that member, so dnsapi cannot change it. Edit this RecordSet to match "
            "it."
        )
    return f"{there} {found} at this name, and {clash(desired, other, dialect)}. {advice}"


def refuse_joining(states: Sequence[RecordState], draft: NameDraft, context: ZoneContext) -> None:
    """Refuse to join somebody else's routing group, unless the zone is shared. Our records would take its traffic."""
    if context.is_shared:
        return
    coming = [state for state in states if state.item.set_identifier and state.key in draft.creates]
    for type_ in {state.item.type for state in coming}:
        theirs = _find_foreign_group(type_, states, draft)
        if theirs is None:
            continue
        for state in coming:
            if state.item.type != type_:
                continue
            message = (
                f"{context.dialect.words.subject} has {state.shown(theirs)}, which no RecordSet of this "
                "Zone owns, and a new member would take traffic from it. Adopt a member first, or mark the zone as "
                "shared and run `kubectl dns reconcile`."
            )
            draft.cancel(state.item, Refuse(Reason.PROVIDER_CONFLICT, message))


def _find_foreign_group(type_: str, states: Sequence[RecordState], draft: NameDraft) -> RecordSet | None:
    """Return the first member of the provider's routing group of this type, unless one of its members is ours."""
    members = [record_set for record_set in draft.of_type(type_) if record_set.key.set_identifier]
    if not members:
        return None
    if any(_is_member(state, draft) for state in states if state.item.type == type_):
        return None
    return members[0]


def _is_member(state: RecordState, draft: NameDraft) -> bool:
    """Return True if the item owns a routing group's member, restores one that somebody deleted, or adopts one now."""
    if not state.item.set_identifier:
        return False
    if state.observed is None:
        return state.key in draft.creates and owns(state)
    result = draft.outcomes.get(state.key)
    is_replaced = state.observed.key in draft.deletes
    gets_mark = result is not None and result.mark is not None
    return is_replaced or gets_mark or owns(state)
