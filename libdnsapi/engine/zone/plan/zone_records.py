"""Plans the changes of all record sets in the unit's own zone."""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from datetime import datetime, timedelta

from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.failures import consequence_of
from libdnsapi.engine.zone.model.actions import ReadAgain
from libdnsapi.engine.zone.model.attempts import Attempt, Rejection
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.ledger import at_names
from libdnsapi.engine.zone.model.marker_survey import is_marker
from libdnsapi.engine.zone.model.observation import Observation, RetryAfter
from libdnsapi.engine.zone.model.outcomes import RecordOutcome, says_nothing_new
from libdnsapi.engine.zone.model.resting import RestingUpdate
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine.zone.model.unsettled import is_leaving
from libdnsapi.engine.zone.model.work import ZoneWork, has_unclear_role, is_shared
from libdnsapi.engine.zone.plan.active_passive.receipts import find_inheritance
from libdnsapi.engine.zone.plan.evidence.context import AdoptionRules, ZoneContext
from libdnsapi.engine.zone.plan.evidence.lost_answers import confirm_by_reads
from libdnsapi.engine.zone.plan.evidence.markers import OwnMarkers, WrittenMarkers, note_own_markers, unread_markers
from libdnsapi.engine.zone.plan.evidence.ownership import owns
from libdnsapi.engine.zone.plan.evidence.proofs import needs_its_changes, store_proofs
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.evidence.stored_changes import drop_settled
from libdnsapi.engine.zone.plan.evidence.surroundings import Surroundings
from libdnsapi.engine.zone.plan.evidence.writes import read_evidence
from libdnsapi.engine.zone.plan.markers.deletions import remove_left_markers
from libdnsapi.engine.zone.plan.markers.removal import names_in_removal, read_lagging_markers, work_on_markers
from libdnsapi.engine.zone.plan.names.active_passive import decide_passive, describe_publisher
from libdnsapi.engine.zone.plan.names.events import note_adoptions, note_deletions
from libdnsapi.engine.zone.plan.names.other_types import offer_other_types
from libdnsapi.engine.zone.plan.names.previews import decide_previews, is_decided, without_previews
from libdnsapi.engine.zone.plan.names.records import RecordPlan, decide_records
from libdnsapi.engine.zone.plan.names.resting import describe_rules, find_next_wake, find_rests, find_woken_names
from libdnsapi.engine.zone.plan.names.restores import covered_by_restore, with_restore, without_saved_consent
from libdnsapi.engine.zone.plan.sending.choice import send
from libdnsapi.engine.zone.plan.sending.full_zone import find_resting_names, wake_names
from libdnsapi.engine.zone.plan.sending.pacing import unreported
from libdnsapi.engine.zone.plan.sending.replaced import drop_replaced, usable_replaced
from libdnsapi.engine.zone.plan.warnings.neighbours import note_neighbours
from libdnsapi.engine.zone.plan.warnings.shared_names import find_shared_names
from libdnsapi.engine.zone.plan.warnings.unmanaged_wildcards import note_ended_wildcards
from libdnsapi.engine.zone.plan.zone.unmanaged import unread
from libdnsapi.engine.zone.plan.zone.unowned import find_unowned

FIRST_PAUSE = timedelta(seconds=0.5)
LONGEST_PAUSE = timedelta(minutes=1)
"""The longest time between two reads of a name that does not show an accepted change yet."""
TOKEN_PAUSE = timedelta(seconds=15)
"""The shortest time between two reads of a name that has another ACME client's token."""


def work_on_records(
    snapshot: ZoneSnapshot,
    observation: Observation,
    work: ZoneWork,
    *,
    serving: bool,
    leaving: frozenset[ObjectKey] = frozenset(),
    exempt: bool = False,
) -> None:
    """Decide about all record sets, and choose what to send now."""
    if observation.records is None:
        work.items.update(unread(snapshot, observation.reading))
        work.open_removals = any(item.leaving or key in leaving for key, item in snapshot.items.items())
        return

    work.state = without_saved_consent(snapshot, work.state)
    work.state = with_restore(snapshot, work)

    # Only names that may have changed get a decision, so that the work does not grow with the zone.
    work.in_bulk, due = unreported(snapshot, observation)
    due |= wake_names(snapshot, observation, work, serving=serving)
    context = zone_context(snapshot, observation, work, serving=serving, leaving=leaving)
    names = _open_names(snapshot, observation, context, due)
    by_name = at_names(names, snapshot.objects, snapshot.items)
    found, previews = without_previews(by_name)
    items = [item for at_name in found.values() for item in at_name]

    changes = confirm_by_reads(snapshot, observation, items)
    snapshot = replace(snapshot, state=snapshot.state.with_changes(changes))
    work.state = work.state.with_changes(changes)
    context = replace(add_evidence(context, snapshot, observation, items), items=by_name)
    with_writes = [context.state_of(snapshot.items[key]) for key in context.evidence]

    plan = decide_records(found, context)
    if markers := unread_markers(_adopting(items, plan, context), observation, snapshot.dialect):
        # No takeover may rest on an old read of ExternalDNS's markers, because their owner may have changed.
        plan = decide_records(found, replace(context, stale_names=context.stale_names | markers))
    plan.outcomes.update(_compare_only(previews, snapshot, context))
    plan.open_names.update(item.name for item in previews if not is_decided(item, plan.outcomes[item.key]))
    active = {item.name for item in (*items, *previews) if not _only_awaits_read(item, plan, context)}
    plan.open_names -= (plan.open_names & observation.stale_names) - active

    left = remove_left_markers(items, snapshot, observation, context, plan)
    work.left_markers = frozenset(left.names)

    drop_settled(snapshot, observation, work, _needs_changes(with_writes, plan) | left.items)
    drop_replaced(snapshot, context, work)
    work.items.update(plan.outcomes)
    work.wake_at = earliest(plan.retry_at, work.rest_at, find_next_wake(observation.resting, names))
    note_adoptions(snapshot, context, work)
    note_deletions(snapshot, context, work)
    work.open_removals = _has_open_removals(snapshot, plan, leaving)
    occupied = tuple(_occupied(items, plan, snapshot.now))
    work.read_again = replace(_read_again(with_writes, plan, markers, snapshot.now), occupied=occupied)
    read_lagging_markers(left.lagging, work)

    work_on_markers(snapshot, observation, context, plan, work)
    send(snapshot, observation, plan, work, exempt=exempt)
    if work.waiting is not None:
        work.waiting = replace(work.waiting, notices=note_ended_wildcards(work.waiting.batch, snapshot, observation))

    offer_other_types(items, work.items, context)
    store_proofs((state for state in with_writes if state.key not in left.items), work)
    note_own_markers(snapshot, items, _find_writers(with_writes, plan), observation.records, work)
    shared_names = find_shared_names(items, work.items, context)
    note_neighbours(snapshot, observation, context, (*items, *previews), work, shared_names)
    # That warning advises a removal, so the status that it writes must offer it.
    offer_other_types((item for item in items if item.key in shared_names), work.items, context)
    without_room = set(find_resting_names(found, work)) - {item.name for item in previews}
    _let_names_rest(_keep_open(plan, with_writes, without_room), names, snapshot, plan, context, work)
    work.unowned = find_unowned(snapshot, observation, work, names, items)


def _let_names_rest(
    open_names: frozenset[str],
    decided: frozenset[str] | None,
    snapshot: ZoneSnapshot,
    plan: RecordPlan,
    context: ZoneContext,
    work: ZoneWork,
) -> None:
    """Divide the names that are not settled into those that rest, and those that the next round plans again."""
    rests = find_rests(open_names, plan, context, work)
    work.open_names = open_names.difference(rests)
    work.resting = RestingUpdate(decided, rests, describe_rules(snapshot, context), context.attempts)


def _find_writers(with_writes: Iterable[RecordState], plan: RecordPlan) -> set[ObjectKey]:
    sent = {state.key for state in with_writes if state.evidence.contents}
    return sent.union(affected.key for group in plan.groups for affected in group.affected)


def _compare_only(items: list[Item], snapshot: ZoneSnapshot, context: ZoneContext) -> dict[ObjectKey, RecordOutcome]:
    results = decide_previews((item for item in items if not item.passive), context)
    if snapshot.role is not None:
        who = describe_publisher(snapshot.role, snapshot.settings.cluster_name)
        results |= decide_passive((item for item in items if item.passive), context, who)
    offer_other_types(items, results, context)
    return results


def _open_names(
    snapshot: ZoneSnapshot, observation: Observation, context: ZoneContext, due: frozenset[str]
) -> frozenset[str] | None:
    """Return the names that may need a decision. None: all."""
    if snapshot.open_names is None or observation.fresh is None or context.leaving or context.denied:
        return None
    names = snapshot.open_names | observation.fresh | (observation.stale_names - observation.known_stale_names) | due
    names |= {old.name for old in snapshot.state.replaced_records} | observation.neighbours
    if len(snapshot.items) != sum(len(ledger_object.items) for ledger_object in snapshot.objects.values()):
        names = names.union(item.name for item in snapshot.unsettled_items.values() if len(item.places) > 1)
    return names | find_woken_names(names, observation.resting, context)


def _keep_open(plan: RecordPlan, with_writes: Collection[RecordState], resting: set[str]) -> frozenset[str]:
    """Return the names that the next round plans even if nothing changes."""
    names = plan.open_names - resting.difference(plan.unsure, (state.item.name for state in with_writes))
    return frozenset(names).union(state.item.name for state in with_writes if state.evidence.unseen)


def _only_awaits_read(item: Item, plan: RecordPlan, context: ZoneContext) -> bool:
    """Return True if an item's status says that it waits for a read, and only that read or an edit can change this."""
    programmed = item.facts.programmed
    if programmed is None or programmed.cause != WaitCause.READ:
        return False
    if item.key in context.evidence or context.denied is not None:
        return False
    result = plan.outcomes.get(item.key)
    return result is None or says_nothing_new(item, result)


def _adopting(items: Iterable[Item], plan: RecordPlan, context: ZoneContext) -> list[Item]:
    """Return the ledger items that adopt a record set in this plan on the basis of its ExternalDNS markers."""
    marked = {key for key, result in plan.outcomes.items() if result.mark is not None}
    return [item for item in items if item.marker and item.key in marked and not owns(context.state_of(item))]


def _needs_changes(states: Iterable[RecordState], plan: RecordPlan) -> set[ObjectKey]:
    """Return the items whose finished changes must stay in the state."""
    done = {key for key, result in plan.outcomes.items() if result.deletion_completed}
    return {state.key for state in states if state.item.name in plan.unsure or needs_its_changes(state)} - done


def _read_again(states: Iterable[RecordState], plan: RecordPlan, markers: frozenset[str], now: datetime) -> ReadAgain:
    """Return the names to read again because their data may be stale or wrong. The pause grows with a change's age."""
    awaited = (state for state in states if state.evidence.open or state.may_be_lost)
    lagging = {state.item.name: state.evidence.unseen for state in awaited if state.evidence.unseen}
    age = min((now - write.change.submitted_at for write in lagging.values()), default=timedelta())
    return ReadAgain(markers.union(lagging), min(max(age / 2, FIRST_PAUSE), LONGEST_PAUSE), frozenset(plan.unsure))


def _occupied(items: Iterable[Item], plan: RecordPlan, now: datetime) -> Iterator[tuple[str, timedelta]]:
    """Yield the names whose ACME tokens are in conflict, each with a growing pause before the next read."""
    for item in (item for item in items if item.has_tokens):
        programmed = plan.outcomes.get(item.key, item.facts).programmed
        if programmed is not None and programmed.reason == Reason.PROVIDER_CONFLICT:
            yield item.name, max((now - (item.facts.pending_since or now)) / 4, TOKEN_PAUSE)


def zone_context(
    snapshot: ZoneSnapshot,
    observation: Observation,
    work: ZoneWork,
    *,
    serving: bool,
    leaving: frozenset[ObjectKey],
) -> ZoneContext:
    """Return the common input for decisions. `add_evidence` adds what concerns only certain items."""
    may_adopt = not is_shared(snapshot, observation.zone) or snapshot.allows_adoption
    records = observation.records or {}
    return ZoneContext(
        now=snapshot.now,
        dialect=snapshot.dialect,
        zone_id=snapshot.state.zone_id,
        records=records,
        attempts=_attempts(snapshot, observation),
        replaced=usable_replaced(snapshot),
        leaving=leaving,
        serving=serving,
        partial=bool(snapshot.foreign),
        denied=_denied(observation.reading),
        quiet=snapshot.settings.pending_quiet,
        in_bulk=work.in_bulk,
        chains=work.chains,
        domain=snapshot.unit.spec.zone.domain_name,
        surroundings=Surroundings(snapshot, records, observation.parents, observation.name_index),
        is_shared=observation.zone.is_shared,
        other_active=snapshot.state.other_active,
        read_again=observation.read_again,
        terminating=snapshot.terminating,
        zone_deleting=snapshot.zone_deleting,
        adoption=AdoptionRules(
            may_adopt,
            covered_by_restore(snapshot, work.state),
            OwnMarkers(snapshot),
            snapshot.tenancy,
            snapshot.removable_tokens,
            snapshot.unit.metadata.uid + (f" turn {snapshot.role.takeover_turn}" if snapshot.role else ""),
            frozenset() if has_unclear_role(snapshot) else snapshot.confirmed_adoptions,
            observation.marker_index,
            snapshot.unit.metadata.namespace,
            find_inheritance(snapshot, observation),
            written_markers=WrittenMarkers(snapshot),
        ),
    )


def add_evidence(
    context: ZoneContext, snapshot: ZoneSnapshot, observation: Observation, items: Collection[Item]
) -> ZoneContext:
    """Return the input for decisions about these items: with their stored writes, and the names to read again."""
    return replace(
        context,
        stale_names=observation.stale_names | names_in_removal(snapshot, observation, items),
        evidence=read_evidence(snapshot, observation, items),
    )


def _attempts(snapshot: ZoneSnapshot, observation: Observation) -> dict[ObjectKey, Attempt]:
    rejections, repeats, edits = _rejections(snapshot, observation), observation.repeats or {}, observation.edited_from
    return {
        key: Attempt(rejections.get(key), repeats.get(key), edits.get(key)) for key in (*rejections, *repeats, *edits)
    }


def _rejections(snapshot: ZoneSnapshot, observation: Observation) -> dict[ObjectKey, Rejection]:
    """Return the provider's refusals, except those where a suspected record set was edited or deleted since."""

    def is_still_wanted(key: ObjectKey, digest: str) -> bool:
        item = snapshot.items.get(key)
        return is_marker(key) if item is None else item.digest == digest and not item.leaving

    return {
        key: rejection
        for key, rejection in (observation.rejections or {}).items()
        if all(is_still_wanted(other, digest) for other, digest in rejection.suspects)
    }


def _denied(reading: RetryAfter | None) -> ServiceError | None:
    """Return the error if the credentials do not allow reading. It ends only when somebody grants the permission."""
    if reading is None or consequence_of(reading.error).reason != Reason.PROVIDER_ACCESS_DENIED:
        return None
    return reading.error


def _has_open_removals(snapshot: ZoneSnapshot, plan: RecordPlan, leaving: frozenset[ObjectKey]) -> bool:
    """Return True while a record that must go may still exist. `leaving` are the items that go with the zone."""
    keys = (*plan.outcomes, *(leaving & snapshot.items.keys()))
    for key, item in snapshot.select_unsettled(keys, is_leaving).items():
        latest = plan.outcomes.get(key, item.facts)
        if item.leaving:
            if not latest.deletion_completed:
                return True
        elif key in leaving and latest.mark is not None:
            return True  # core has asked for no deletion, so only the mark shows that the record is still there
    for group in plan.groups:
        if any(affected.key in leaving for affected in group.affected):
            return True
    return False
