"""The decision about one RecordSet, and the conditions and finalizer changes that such decisions share."""

from dataclasses import dataclass, replace
from datetime import timedelta

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.actions import EmitEvent, SetFinalizers
from core_controller.zoneunit.plan.ownership.items import subject
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, UnitSnapshot
from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import RECORDSET_FINALIZER, RELEASED_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.api.source_metadata.generated import has_mark_of_sources
from libdnsapi.api.verdicts import accepted, refused, undecided


@dataclass(frozen=True, slots=True)
class ClaimDecision:
    """The decision about one claim: its verdict, the place of its result, and a change of finalizers.

    `verdict` is None if there is nothing to report yet, because the finalizer is written first.
    """

    facts: ClaimFacts
    verdict: Verdict | None
    place: PlacedItem | None = None
    finalizers: SetFinalizers | None = None
    owner: ObjectKey | None = None
    """The RecordSet that owns the name, if there is a conflict."""
    unseen: bool = False
    """The claim had an item, and its ledger object is missing: the Programmed condition stays as it is."""
    programmed: Verdict | None = None
    """A Programmed condition from core that replaces the provider's. It says why a deletion is not passed on yet."""
    due_in: timedelta | None = None
    """If set, the name is decided again in each pass, and after this time at the latest."""
    is_behind: bool = False
    """True if the claim waits for a deleted record, but another RecordSet has or gets the name after that."""

    @property
    def awaits_finalizer(self) -> bool:
        """True if the claim enters the ledger as soon as it has its finalizer."""
        return self.finalizers is not None and self.verdict is None and not self.facts.claim.metadata.deleting

    @property
    def has_entered(self) -> bool:
        """True if the claim is accepted, and has its item."""
        return self.place is not None and self.verdict is not None and self.verdict.is_true


def with_finalizer(facts: ClaimFacts) -> SetFinalizers | None:
    """Return the change that adds core's finalizer to a claim, None if it is there."""
    metadata = facts.claim.metadata
    if RECORDSET_FINALIZER in metadata.finalizers:
        return None
    is_new = not facts.claim.status.conditions  # others may have applied fields to one that waited
    untracked = is_new and is_generated(facts.claim)  # the sources use no server-side apply
    return replace(_set(facts, (*metadata.finalizers, RECORDSET_FINALIZER)), untracked=untracked)


def is_generated(claim: RecordSet) -> bool:
    """Return True if the sources made a RecordSet."""
    return has_mark_of_sources(claim.metadata.name, claim.metadata.labels, claim.metadata.annotations)


def without_finalizer(
    facts: ClaimFacts, *, unplaced: bool = True, events: tuple[EmitEvent, ...] = ()
) -> SetFinalizers | None:
    """Return the change that removes core's finalizer, None if it is not there; `unplaced`: no item was seen."""
    finalizers = facts.claim.metadata.finalizers
    if RECORDSET_FINALIZER not in finalizers:
        return None
    left = tuple(name for name in finalizers if name != RECORDSET_FINALIZER)
    return _set(facts, left, unplaced=unplaced and not facts.delayed_places, events=events)


def is_released(claim: RecordSet) -> bool:
    """Return True if core has decided to retain this claim's record. A missing item is then not a lost one."""
    return claim.metadata.annotations.get(RELEASED_ANNOTATION) == claim.metadata.uid


def as_released(facts: ClaimFacts) -> SetFinalizers:
    """Return the action that annotates a claim as released, which means that its record is retained."""
    return annotated(facts, RELEASED_ANNOTATION, facts.claim.metadata.uid)


def annotated(facts: ClaimFacts, annotation: str, value: str) -> SetFinalizers:
    """Return the action that sets an annotation of a claim, and keeps its finalizers."""
    return replace(_set(facts, facts.claim.metadata.finalizers), annotations=((annotation, value),))


def _set(
    facts: ClaimFacts, finalizers: tuple[str, ...], *, unplaced: bool = False, events: tuple[EmitEvent, ...] = ()
) -> SetFinalizers:
    meta = facts.claim.metadata
    return SetFinalizers(RECORD_SETS, facts.claim.key, finalizers, meta.resource_version, meta.uid, unplaced, events)


def finalizer_refused(reason: str) -> Verdict:
    """Return the verdict on a claim whose finalizer the API server refuses. `reason` is the server's reason."""
    return undecided(
        Reason.RECONCILE_ERROR,
        f"The API server refuses core's finalizer on this object ({reason}), so nothing is published. Core tries again "
        "and logs the details.",
    )


def accepted_claim(facts: ClaimFacts) -> Verdict:
    """Return Accepted=True."""
    return accepted(f"{subject(facts.claim.spec)} in Zone {facts.claim.zone_key} was accepted.")


def too_large() -> Verdict:
    """Return the verdict on a record set that fits into no ledger object."""
    return refused(Reason.DENIED_BY_POLICY, "The record set is too large for the ledger. Use fewer or shorter values.")


def earlier_claim_leaves(facts: ClaimFacts) -> Verdict:
    """Return the verdict on a claim while an earlier one of the same key is still being deleted."""
    message = f"An earlier RecordSet {facts.claim.key} is still being deleted. This one is published after that."
    return undecided(Reason.OWNER_STATE_NOT_RESOLVED, message)


def unwritable_item(snapshot: UnitSnapshot, facts: ClaimFacts) -> Verdict:
    """Return the verdict on a claim whose item the API server refuses; `snapshot.refusals` must have it."""
    return undecided(Reason.RECONCILE_ERROR, snapshot.refusals.claims[facts.claim.key])


Decided = list[tuple[NameGroup, ClaimDecision]]
