"""Why a record set cannot be written, now or ever. Pure."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from libdnsapi.api.dns.fields.active_passive import OtherActive
from libdnsapi.api.reasons import Reason
from libdnsapi.engine.adapter import Dialect, RecordSet
from libdnsapi.engine.zone.model import outcomes
from libdnsapi.engine.zone.model.decisions import Refuse
from libdnsapi.engine.zone.model.descriptions import refused, shown, why_not_shown
from libdnsapi.engine.zone.model.items import ConditionValue, Item
from libdnsapi.engine.zone.model.outcomes import RecordOutcome, outcome
from libdnsapi.engine.zone.model.record_sets import in_place_of
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.ownership import owns
from libdnsapi.engine.zone.plan.evidence.record import RecordState


def invalid_adoption(item: Item) -> RecordOutcome:
    """Return the result for an item whose adoption does not fit the schema."""
    accepted = ConditionValue("False", Reason.INVALID_ADOPTION, item.invalid_adoption, item.generation)
    return replace(outcome(item, outcomes.while_unaccepted(item)), accepted=accepted)


def unwritable(item: Item, dialect: Dialect) -> Refuse:
    """Refuse content that the provider cannot store."""
    message = f"{dialect.words.subject} cannot store this record set: {item.problem}."
    return Refuse(Reason.PROVIDER_INVALID_REQUEST, message)


def rejected(state: RecordState, now: datetime) -> Refuse | None:
    """Refuse a change that the provider has refused, until it may be tried again."""
    digest = state.wanted
    rejection = state.attempt.rejection
    programmed = state.item.facts.programmed
    if rejection is not None and rejection.digest == digest:
        if rejection.retry_at is None:
            return Refuse(rejection.reason, rejection.message, rejected=digest)
        if rejection.stale and not any(record_set.key in rejection.stale for record_set in state.seen):
            return None  # the wanted content gets its try at the empty name, before anything is put back
        refusal = Refuse(rejection.reason, rejection.message, rejection.retry_at, cause=rejection.cause)
        return refusal if now < rejection.retry_at else None
    if not digest or state.item.facts.rejected != digest:
        return None
    if programmed is not None and programmed.reason in (Reason.PROVIDER_INVALID_REQUEST, Reason.PROVIDER_CONFLICT):
        return Refuse(programmed.reason, programmed.message, rejected=digest)
    message = f"{refused(state.dialect)} earlier, and it has not changed since. Edit it to try again."
    return Refuse(Reason.PROVIDER_INVALID_REQUEST, message, rejected=digest)


def repeated(state: RecordState, now: datetime) -> Refuse | None:
    """Refuse a change that the provider has accepted several times without an effect, until it may be tried again."""
    repeat = state.attempt.repeat
    observed = state.observed
    dialect = state.dialect
    if repeat is None or repeat.digest != state.wanted or repeat.retry_at <= now:
        return None
    found = "nothing" if observed is None else shown(observed, dialect)
    what = "this record set" if repeat.digest else "the deletion"
    why = why_not_shown(state.item.desired if repeat.digest else None, observed, dialect)
    message = f"{dialect.words.provider} accepted {what} but shows {found}. {why} It is sent again from time to time."
    return Refuse(Reason.PROVIDER_CONFLICT, message, repeat.retry_at)


def in_the_way(state: RecordState, leaving: Sequence[RecordState], context: ZoneContext) -> Refuse | None:
    """Refuse an item if a record set that it cannot own occupies its name and type."""
    for other in in_place_of(state.item, context.list_near(state.item)):
        if other.foreign:
            return Refuse(Reason.PROVIDER_CONFLICT, routed_message(other))
        owners = (old for old in leaving if old.item.set_key == other.key.set_key)
        if other.key.set_key != state.item.set_key and not any(map(owns, owners)):
            message = (
                f"{state.dialect.words.subject} has {state.shown(other)} at this name. Record sets of "
                "one type cannot exist with and without a set identifier. Delete that one, or adopt it as it is."
            )
            return Refuse(Reason.PROVIDER_CONFLICT, message)
    return None


def added_by_others(added: RecordSet, state: RecordState) -> Refuse:
    """Refuse to edit a record set to which somebody else has added these records."""
    message = (
        f"{state.dialect.words.provider} has {state.shown(added)} in this record set, and no RecordSet owns that "
        "value. Remove it there, or add it to this RecordSet, which then owns it. Until then, edits wait."
    )
    return Refuse(Reason.PROVIDER_CONFLICT, message)


def leave_to_other_cluster(state: RecordState, other: OtherActive) -> Refuse:
    """Refuse to undo what the active cluster may have changed or deleted. The item keeps its mark."""
    found = "no such record any more" if state.observed is None else state.shown(state.observed)
    message = (
        f"{state.dialect.words.subject} has {found}. Cluster {other.cluster} is active in this zone, so that stays as "
        "it is. The Zone's owner finds the next step in the Zone's warning."
    )
    return Refuse(Reason.PROVIDER_CONFLICT, message)


def routed_message(record_set: RecordSet) -> str:
    """Return the message about a record set that can never be ours and is in the way."""
    named = f", set identifier {record_set.key.set_identifier}" if record_set.key.set_identifier else ""
    return f"This name and type has a record set that dnsapi cannot manage ({record_set.foreign}{named})."
