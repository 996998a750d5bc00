"""The possible results for one record set, and their messages."""

from dataclasses import dataclass, field, replace

from libdnsapi.api.conditions import ConditionStatus
from libdnsapi.api.deletions.held import advise_choice, deleted_before, explain_namespace_hold
from libdnsapi.api.dns.fields.active_passive import OtherActive
from libdnsapi.api.dns.fields.adoptable import Adoptable
from libdnsapi.api.dns.fields.notices import HeldDeletions, StatusWarning
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import CONFIRM_DELETIONS_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.waits import GIVE_UP_MESSAGE, WAITS, WaitCause
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.failures import consequence_of, failure_message
from libdnsapi.engine.zone.model.items import ConditionValue, Item, Mark
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot

ACCEPTED_MESSAGE = "The provider's controller accepts this record set."
PROGRAMMED_MESSAGE = "The record set is live as it is written here."
UNSEEN_PREFIX = "Whether the change has reached all name servers cannot be seen"


_TRUE = ConditionStatus.TRUE.value


@dataclass(frozen=True, slots=True)
class RecordOutcome:
    """The new status of an item. If `programmed` is None, that condition does not change."""

    accepted: ConditionValue
    programmed: ConditionValue | None
    mark: Mark | None
    rejected: str = ""
    deletion_completed: bool = False
    minor: bool = False
    """True if the result only says that a change is in progress. This alone is no reason to write a slice."""
    data: JsonObject | None = None
    """The record set's public data."""
    warnings: tuple[StatusWarning, ...] | None = None
    """The record set's warnings. None leaves them unchanged."""
    adoptable: Adoptable | None = field(kw_only=True)
    """What the Zone's owner can confirm. It comes and goes with the Programmed condition, whose message names it."""


def held_message(held: HeldDeletions, *, protected: bool, other_active: OtherActive | None) -> str:
    """Return the message that tells the Zone's owner about held deletions and how to confirm them."""
    gone = advise_choice(held.namespace_count) + deleted_before(held.already_deleted)
    subject = "1 deletion is" if held.count == 1 else f"{held.count} deletions are"
    if other_active is not None:
        return (
            f"{subject} held because cluster {other_active.cluster} is active in this zone. If it replaces this one, "
            f"set spec.activePassive.group to {other_active.group}: the records stay, and this cluster stops "
            "publishing. To delete them, run `kubectl dns confirm`, which annotates the Zone with "
            f"{CONFIRM_DELETIONS_ANNOTATION}={held.token}.{gone}"
        )
    if held.with_namespace:
        return explain_namespace_hold(held.count) + deleted_before(held.already_deleted)
    if protected:
        return (
            f"{subject} held until a confirmation. To keep the records, apply their manifests "
            "again. To delete them, run `kubectl dns confirm`, which annotates the Zone with "
            f"{CONFIRM_DELETIONS_ANNOTATION}={held.token}.{gone}"
        )
    if (held.already_deleted or 0) > held.count:  # so few held deletions do not explain the hold
        gone += " They count toward the limit for ten minutes, even after a confirmation."
    why = "it was one of unusually many, or follows" if held.count == 1 else "they are unusually many, or follow"
    return (
        f"{subject} held because {why} a restore. To keep the "
        "records, run `kubectl dns keep`. To delete them, annotate the Zone with "
        f"{CONFIRM_DELETIONS_ANNOTATION}={held.token}.{gone}"
    )


def programmed(item: Item) -> ConditionValue:
    """Return Programmed=True at the item's generation."""
    return ConditionValue(ConditionStatus.TRUE, Reason.PROGRAMMED, PROGRAMMED_MESSAGE, item.generation)


def unprogrammed(item: Item, reason: Reason | str, message: str) -> ConditionValue:
    """Return Programmed=False at the item's generation."""
    return ConditionValue(ConditionStatus.FALSE, reason, message, item.generation)


def failed(item: Item, error: ServiceError) -> ConditionValue:
    """Return Programmed=False after a failed call."""
    reason, message = consequence_of(error).reason, failure_message(error)
    if error.failure is Failure.LEDGER_FULL:
        return wait_condition(item, WaitCause.LEDGER_SPACE, message)
    if item.leaving and error.advice and reason != Reason.PROVIDER_CHANGE_PENDING:  # it lasts until a person acts
        message = f"{message.removesuffix('.')}. {GIVE_UP_MESSAGE}"
    return unprogrammed(item, reason, message)


def wait_condition(item: Item, cause: WaitCause, about: str = "") -> ConditionValue:
    """Return Programmed=False while the item waits. `about` fills the placeholder in the cause's message."""
    text = WAITS[cause]
    return unprogrammed(item, text.reason, text.message.format(about)).because(cause)


def waiting(item: Item, cause: WaitCause, about: str = "") -> RecordOutcome:
    """Return the result for an item that waits."""
    return outcome(item, wait_condition(item, cause, about))


def progress(item: Item) -> WaitCause:
    """Return what an item waits for while its change is on its way."""
    return WaitCause.DELETION if item.leaving else WaitCause.PROPAGATION


def completed(item: Item) -> RecordOutcome:
    """Return the result for an item that has nothing left at the provider."""
    return replace(without_mark(waiting(item, progress(item))), deletion_completed=item.leaving or item.revoked)


def under_way(item: Item) -> RecordOutcome:
    """Return the result while a change of the item waits or was just sent.

    If the status still says that this content is programmed or refused, the result corrects it at once.
    """
    corrects = bool(item.facts.rejected) or (not item.leaving and claims_programmed(item))
    return outcome(item, wait_condition(item, progress(item)), minor=not corrects)


def unseen(item: Item, error: ServiceError) -> ConditionValue:
    """Return Programmed=False if the state of a pending change cannot be read."""
    return unprogrammed(item, consequence_of(error).reason, f"{UNSEEN_PREFIX}: {failure_message(error)}")


def while_unaccepted(item: Item) -> ConditionValue | None:
    """Return an unaccepted item's Programmed condition: unchanged, unless it is True and the item was edited since."""
    programmed = item.facts.programmed
    if programmed is None or programmed.status != _TRUE or programmed.generation == item.generation:
        return programmed
    return wait_condition(item, WaitCause.ACCEPTANCE)


def reconciling(item: Item) -> ConditionValue:
    """Return Programmed=Unknown for an item that was not compared with the provider yet."""
    return ConditionValue(ConditionStatus.UNKNOWN, Reason.RECONCILING, WAITS[WaitCause.READ].message, item.generation)


def outcome(item: Item, condition: ConditionValue | None, *, rejected: str = "", minor: bool = False) -> RecordOutcome:
    """Return the result for an accepted item with this Programmed condition. The item keeps its ownership mark."""
    accepted = ConditionValue(ConditionStatus.TRUE, Reason.ACCEPTED, ACCEPTED_MESSAGE, item.generation)
    adoptable = item.facts.adoptable if condition in (None, item.facts.programmed) else None
    return RecordOutcome(accepted, condition, item.facts.mark, rejected, minor=minor, adoptable=adoptable)


def without_mark(result: RecordOutcome) -> RecordOutcome:
    """Return the same result for an item that no longer owns a record set."""
    return replace(result, mark=None)


def is_final(result: RecordOutcome) -> bool:
    """Return True if a result says that the record set is programmed, or deleted."""
    is_programmed = result.programmed is not None and result.programmed.status == result.accepted.status == _TRUE
    return result.deletion_completed or is_programmed


def says_nothing_new(item: Item, result: RecordOutcome) -> bool:
    """Return True if the item's status already contains this result.

    Always False for an item in two ledger objects, because one of them may lack it.
    """
    facts = item.facts
    return (
        len(item.places) == 1
        and facts.accepted is not None
        and facts.accepted.says(result.accepted)
        and (result.programmed is None or (facts.programmed is not None and facts.programmed.says(result.programmed)))
        and is_same_mark(facts.mark, result.mark)
        and facts.rejected == result.rejected
        # A missing offer alone is no reason for a write: it comes with the condition whose message names it.
        and facts.adoptable in (None, result.adoptable)
        and result.data in (None, facts.data)
        and result.warnings in (None, facts.warnings)
        and facts.deletion_completed == result.deletion_completed
        and facts.observed_generation == item.generation
    )


def is_same_mark(one: Mark | None, other: Mark | None) -> bool:
    """Return True if two marks have the same stored form."""
    return one == other and (one is None or other is None or (one.digest, one.ttl) == (other.digest, other.ttl))


def says_programmed(item: Item) -> bool:
    """Return True if the item's status has Accepted and Programmed at its generation.

    Fast enough for ten thousand items.
    """
    facts, generation = item.facts, item.generation
    accepted, programmed_fact = facts.accepted, facts.programmed
    if accepted is None or programmed_fact is None or facts.rejected or facts.deletion_completed:
        return False
    return (
        programmed_fact.generation == accepted.generation == facts.observed_generation == generation
        and programmed_fact.status == accepted.status == _TRUE
        and len(item.places) == 1
    )


def claims_programmed(item: Item) -> bool:
    """Return True if the item's status says that its current generation is programmed."""
    fact = item.facts.programmed
    return fact is not None and fact.status == _TRUE and fact.generation == item.generation


def may_follow_child(item: Item, snapshot: ZoneSnapshot) -> bool:
    """Return True if a programmed delegation may have other name servers now: `ns.fromZone` keeps the generation."""
    if item.type != "NS" or not claims_programmed(item):
        return False
    return any(snapshot.objects[key].generation != snapshot.objects[key].observed_generation for key in item.places)
