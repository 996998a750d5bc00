"""Plans the changes of all record sets in the unit's own zone."""

from collections.abc import Collection
from datetime import timedelta

from libdnsapi.api import names as api_names
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.failures import consequence
from libdnsapi.engine.zoneunit._marker_survey import is_marker
from libdnsapi.engine.zoneunit.dirty_names import at_names
from libdnsapi.engine.zoneunit.plan._marker_proofs import OwnMarkers, note_own_markers
from libdnsapi.engine.zoneunit.plan._marker_removal import names_in_removal, work_on_markers
from libdnsapi.engine.zoneunit.plan._neighbours import note_neighbours
from libdnsapi.engine.zoneunit.plan._pacing import unreported
from libdnsapi.engine.zoneunit.plan._previews import decide_previews, is_decided, without_previews
from libdnsapi.engine.zoneunit.plan._proofs import in_strangers_set, store_proofs
from libdnsapi.engine.zoneunit.plan._restores import without_saved_consent
from libdnsapi.engine.zoneunit.plan.actions import Notice, ReadAgain
from libdnsapi.engine.zoneunit.plan.names import NameContext, in_place_of, same_set
from libdnsapi.engine.zoneunit.plan.outcomes import short_hash
from libdnsapi.engine.zoneunit.plan.records import RecordPlan, decide_records
from libdnsapi.engine.zoneunit.plan.sending import send
from libdnsapi.engine.zoneunit.plan.stored_changes import drop_settled, read_changes
from libdnsapi.engine.zoneunit.plan.unmanaged import unread
from libdnsapi.engine.zoneunit.plan.work import ZoneWork, is_shared
from libdnsapi.engine.zoneunit.snapshot import Item, Observation, Rejection, RetryAfter, ZoneSnapshot, earliest
from libdnsapi.engine.zoneunit.state import Restore, UnitState

FIRST_PAUSE = timedelta(seconds=0.5)
LONGEST_PAUSE = timedelta(minutes=1)
"""The longest time between two reads of a name that does not show an accepted change yet."""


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
    work.state = _with_restore(snapshot, work)
    work.in_bulk, due = unreported(snapshot, observation)
    names = _open_names(snapshot, observation, leaving, due)
    found, previews = without_previews(at_names(names, snapshot.objects, snapshot.items))
    items = [item for at_name in found.values() for item in at_name]
    context = name_context(snapshot, observation, work, items, serving=serving, leaving=leaving)
    plan = decide_records(found, context)
    plan.outcomes.update(decide_previews(previews, context))
    plan.open_names.update(item.name for item in previews if not is_decided(item, plan.outcomes[item.key]))
    drop_settled(snapshot, observation, work, _needs_changes(items, plan, context))
    work.open_names = frozenset(plan.open_names).union(snapshot.items[key].name for key in context.unseen)
    work.items.update(plan.outcomes)
    work.wake_at = earliest(plan.retry_at, work.rest_at)
    _note_adoptions(snapshot, context, work)
    _note_deletions(snapshot, context, work)
    work.open_removals = _leaves_anything(snapshot, plan, leaving)
    work.read_again = _read_again(snapshot, plan, context)
    work_on_markers(snapshot, observation, context, plan, work)
    send(snapshot, observation, plan, work, exempt=exempt)
    store_proofs(items, context, work)
    sent = {*context.intents, *(each.key for group in plan.groups for each in group.affected)}
    note_own_markers(snapshot, items, sent, observation.records, work)
    note_neighbours(snapshot, observation, (*items, *previews), work.items)


def _open_names(
    snapshot: ZoneSnapshot, observation: Observation, leaving: frozenset[ObjectKey], due: frozenset[str]
) -> frozenset[str] | None:
    """Return the names that may need a decision. None: all."""
    if snapshot.open_names is None or observation.fresh is None or leaving or _denied(observation.reading):
        return None
    names = snapshot.open_names | observation.fresh | observation.doubtful | due
    if len(snapshot.items) == sum(len(ledger_object.items) for ledger_object in snapshot.objects.values()):
        return names
    return names.union(item.name for item in snapshot.restless.values() if len(item.places) > 1)


def _needs_changes(items: Collection[Item], plan: RecordPlan, context: NameContext) -> set[ObjectKey]:
    """Return the items whose finished changes must stay in the state."""
    done = {key for key, result in plan.outcomes.items() if result.deletion_completed}
    unsure = (item.key for item in items if item.name in plan.unsure) if plan.unsure else ()
    return {*context.unseen, *unsure, *in_strangers_set(items, context)} - done


def _read_again(snapshot: ZoneSnapshot, plan: RecordPlan, context: NameContext) -> ReadAgain:
    """Return the names that may have shown old or wrong data. The pause grows with the age of a change."""
    lagging = {snapshot.items[key].name: change for key, change in context.unseen.items() if key in context.in_flight}
    age = min((snapshot.now - change.submitted_at for change in lagging.values()), default=timedelta())
    return ReadAgain(frozenset(lagging), min(max(age / 2, FIRST_PAUSE), LONGEST_PAUSE), frozenset(plan.unsure))


def name_context(
    snapshot: ZoneSnapshot,
    observation: Observation,
    work: ZoneWork,
    items: Collection[Item],
    *,
    serving: bool,
    leaving: frozenset[ObjectKey],
) -> NameContext:
    """Return the common input for decisions about these items."""
    changes = read_changes(snapshot, observation, items)
    return NameContext(
        now=snapshot.now,
        dialect=snapshot.dialect,
        zone_id=snapshot.state.zone_id,
        records=observation.records or {},
        doubtful=observation.doubtful | names_in_removal(snapshot, observation, items),
        in_flight=changes.in_flight,
        intents=changes.intents,
        left=changes.left,
        rejections=_rejections(snapshot, observation),
        repeats=observation.repeats or {},
        covered=_covered(snapshot, work.state),
        leaving=leaving,
        serving=serving,
        partial=bool(snapshot.foreign),
        denied=_denied(observation.reading),
        quiet=snapshot.settings.pending_quiet,
        in_bulk=work.in_bulk,
        written=changes.written,
        deleted=changes.deleted,
        unseen=changes.unseen,
        listed=changes.listed,
        shown=changes.shown,
        ignored=changes.ignored,
        is_shared=observation.zone.is_shared,
        may_adopt=not is_shared(snapshot, observation.zone) or snapshot.allows_adoption,
        edited_from=observation.edited_from,
        read_again=observation.read_again,
        terminating=snapshot.terminating,
        zone_deleting=snapshot.zone_deleting,
        own_markers=OwnMarkers(snapshot),
    )


def _rejections(snapshot: ZoneSnapshot, observation: Observation) -> dict[ObjectKey, Rejection]:
    """Return the refusals that still count."""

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
    if reading is None or consequence(reading.error).reason != Reason.PROVIDER_ACCESS_DENIED:
        return None
    return reading.error


def _restoring(snapshot: ZoneSnapshot) -> bool:
    return snapshot.unit.metadata.annotations.get(api_names.RESTORE_ANNOTATION) == "adopt-matching"


def _with_restore(snapshot: ZoneSnapshot, work: ZoneWork) -> UnitState:
    """Store which items a restore covers: those that exist when it begins, each until it is programmed.

    The restore begins when the ledger is complete: no new items arrive, and all slices belong to this ZoneUnit. Slices
    can be restored only after their ZoneUnit.
    """
    state = work.state
    if state.restore is None and not _restoring(snapshot):
        return state
    if state.restore is None and snapshot.foreign:
        return state
    if state.restore is None:
        complete_at = (snapshot.arrived_at or snapshot.now) + snapshot.settings.restore_lull
        if snapshot.now < complete_at:
            work.rest_at = complete_at
            return state
    unmarked = _unmarked(snapshot)
    covered = unmarked if state.restore is None else unmarked & set(state.restore.covered)
    return state.model_copy(update={"restore": Restore(covered=tuple(sorted(covered)))})


def _unmarked(snapshot: ZoneSnapshot) -> set[str]:
    return {short_hash(key) for key, item in snapshot.restless.items() if item.facts.mark is None}


def _covered(snapshot: ZoneSnapshot, state: UnitState) -> frozenset[str]:
    if not _restoring(snapshot):
        return frozenset()
    return frozenset(_unmarked(snapshot) if state.restore is None else state.restore.covered)


def _note_adoptions(snapshot: ZoneSnapshot, context: NameContext, work: ZoneWork) -> None:
    for key, result in work.items.items():
        item = snapshot.items[key]
        known = item.facts.mark is not None or key in context.intents
        if result.mark is not None and not known and not item.leaving and item.adopts:
            note = f"The existing record set {item.name} {item.type} is managed from now on."
            work.notices.append(Notice("RecordSet", key, "ExternalResourceAdopted", note, "Adopt"))


def _note_deletions(snapshot: ZoneSnapshot, context: NameContext, work: ZoneWork) -> None:
    """Emit Events about deleted record sets, and about those that stay because they are no longer ours alone.

    A record set that another RecordSet took over causes no Event.
    """
    provider = context.dialect.words.provider
    for key, result in work.items.items():
        item = snapshot.items[key]
        if not result.deletion_completed or item.facts.deletion_completed or item.facts.mark is None:
            continue
        seen = in_place_of(item, context.records.get(item.name, ()))
        there = [each for each in seen if each.foreign or each.key.set_key == item.set_key]
        if not there:
            note = f"The record set {item.name} {item.type} was deleted at {provider}."
            work.notices.append(Notice("RecordSet", key, "ExternalResourceDeleted", note, "Delete"))
        elif same_set(item, there) is None:
            work.notices.append(_retained(item, f"has become one that dnsapi cannot manage ({there[0].foreign})"))
        elif context.is_shared and not _has_heir(item, snapshot):
            work.notices.append(_retained(item, "has content that this RecordSet did not write, in a shared zone"))


def _has_heir(item: Item, snapshot: ZoneSnapshot) -> bool:
    there = at_names([item.name], snapshot.objects, snapshot.items)[item.name]
    return any(other.set_key == item.set_key and other.key != item.key for other in there)


def _retained(item: Item, why: str) -> Notice:
    note = f"The record set {item.name} {item.type} {why}: it stays at the provider and is not managed any more."
    return Notice("RecordSet", item.key, "ExternalResourceRetained", note, "Retain", "Warning")


def _leaves_anything(snapshot: ZoneSnapshot, plan: RecordPlan, leaving: frozenset[ObjectKey]) -> bool:
    for key, item in snapshot.unsteady((*plan.outcomes, *(leaving & snapshot.items.keys()))).items():
        result = plan.outcomes.get(key)
        if item.leaving and not (result.deletion_completed if result is not None else item.facts.deletion_completed):
            return True
        if key in leaving and not item.leaving and (result.mark if result is not None else item.facts.mark) is not None:
            return True
    return any(affected.key in leaving for group in plan.groups for affected in group.affected)
