"""Answers the Zone's annotations list-markers and remove-markers, and plans the removal. Pure.

A removal continues from the survey of the last complete list. Each plan decides again about the names that are left.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import timedelta

from libdnsapi.api.dns._marker_report import MAX_KEPT, MAX_MESSAGE, KeptMarker, KeptReason, marker_request
from libdnsapi.api.names import CONFIRM_DELETIONS_ANNOTATION
from libdnsapi.engine._zone.model.changes import ChangeGroup
from libdnsapi.engine._zone.model.items import Item
from libdnsapi.engine._zone.model.ledger import at_names
from libdnsapi.engine._zone.model.marker_survey import Marker, MarkerSurvey, marker_key
from libdnsapi.engine._zone.model.observation import Observation
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine._zone.model.state import item_hash
from libdnsapi.engine._zone.model.work import ZoneWork, paused, zone_notice
from libdnsapi.engine._zone.plan.evidence.context import ZoneContext
from libdnsapi.engine._zone.plan.evidence.markers import marker_at, of_another_owner
from libdnsapi.engine._zone.plan.markers.changes import (
    MarkerRemoval,
    has_marker,
    is_claimed,
    kept,
    needed_keys,
    removal_of,
    together,
)
from libdnsapi.engine._zone.plan.markers.listing import survey
from libdnsapi.engine._zone.plan.names.records import RecordPlan
from libdnsapi.engine.adapter import RecordKey
from libdnsapi.engine.failures import failure_message
from libdnsapi.ledger._zone_size import short_hash

LAG_PAUSE = timedelta(seconds=15)
"""The time between two reads of markers that are still listed after the provider accepted their removal."""
_HANDS_OVER = "Without it, another owner's marker at {} would count for the record. Remove that marker first."


@dataclass(slots=True)
class _Decisions:
    """The decisions about markers to remove. `left` has the remaining markers, `due` the names that must lose one."""

    left: dict[str, tuple[RecordKey, ...]] = field(default_factory=dict)
    due: set[str] = field(default_factory=set)
    kept: list[tuple[RecordKey, KeptReason, str]] = field(default_factory=list)
    groups: list[ChangeGroup] = field(default_factory=list)
    lagging: set[str] = field(default_factory=set)


def work_on_markers(
    snapshot: ZoneSnapshot, observation: Observation, context: ZoneContext, plan: RecordPlan, work: ZoneWork
) -> None:
    """Put the report on ExternalDNS markers into `work`, and add the removals that may be sent now to `plan`."""
    request = marker_request(snapshot.unit.metadata.annotations)
    if request is None or context.partial or (context.adoption.restored and work.state.restore is None):
        return  # in an incomplete ledger, an item that is not visible may own or need any marker
    known, owner = observation.markers, request.settings.txt_owner_id
    if known is None or observation.fresh is None or not request.is_answered_by(known.report):
        known = survey(request, snapshot, context.records)
        known = _with(known, _decide(known, owner, snapshot, context, plan, work))
    if not request.removes or _is_held(known, snapshot):
        work.markers = _waiting(known, None)
    elif obstacle := _obstacle(snapshot, context):
        work.markers = _waiting(known, obstacle)
    else:
        found = _decide(known, owner, snapshot, context, plan, work)
        if not found.due and _count(found.left) < _count(
            known.open_keys
        ):  # the last one went: fewer records are marked
            now = survey(request, snapshot, context.records).report
            marked = {"unmanaged": now.unmanaged, "unmanaged_count": now.unmanaged_count}
            known = replace(known, report=known.report.model_copy(update=marked))
        failure = observation.writing or observation.reading
        work.markers = _waiting(_with(known, found), failure_message(failure.error) if failure and found.due else None)
        plan.groups.extend(found.groups)
        _follow_up(found, _count(known.open_keys), owner, snapshot, context, work)


def names_in_removal(snapshot: ZoneSnapshot, observation: Observation, items: Iterable[Item]) -> set[str]:
    """Return the names where a new TXT item must wait, because a removal of markers may still arrive there."""
    changes = snapshot.state.pending_record_set_changes
    pending = [change.contents for change in changes if change.ref not in observation.settled]
    new = (item.name for item in items if item.type == "TXT" and item.facts.mark is None) if pending else ()
    return {name for name in new if any(item_hash(marker_key(name)) in contents for contents in pending)}


def _is_held(known: MarkerSurvey, snapshot: ZoneSnapshot) -> bool:
    """Return True if all removals wait for a confirmation. The plan can then skip them."""
    guard = snapshot.state.deletion_guard
    if not known.due or snapshot.unit.metadata.annotations.get(CONFIRM_DELETIONS_ANNOTATION, "") == guard.token:
        return False
    return set(guard.held).issuperset(short_hash(marker_key(name)) for name in known.due)


def _obstacle(snapshot: ZoneSnapshot, context: ZoneContext) -> str | None:
    if snapshot.is_passive:
        return "This cluster is passive. Remove the markers in the active one."
    if paused(snapshot):
        return "The Zone is paused or a preview, so nothing is written at the provider."
    if not context.serving or snapshot.zone_deleting or snapshot.unit.metadata.deleting:
        return "The Zone is not accepted, or it is being deleted."
    return None


def _decide(
    known: MarkerSurvey, owner: str, snapshot: ZoneSnapshot, context: ZoneContext, plan: RecordPlan, work: ZoneWork
) -> _Decisions:
    found = _Decisions()
    needed = needed_keys(snapshot, owner) if known.open_names else set()
    own, changing = context.adoption.own_markers, work.state.changing
    items = at_names(known.open_names, snapshot.objects, snapshot.items)
    busy = context.stale_names.union(group.name for group in plan.groups)
    for name in sorted(known.open_names):
        seen, there = context.records.get(name, ()), items.get(name, ())
        removals: list[MarkerRemoval] = []
        relied_on: list[Marker] = []
        for markers in (each for each in seen if each.key in known.open_keys[name] and has_marker(each, owner)):
            key = markers.key
            found.left[name] = (*found.left.get(name, ()), key)
            fallbacks = [marker_at(each, context.records) for each in known.fallbacks.get(key, ())]
            if key in needed:
                found.kept.append((key, KeptReason.STILL_NEEDED, ""))
            elif key in own or is_claimed(key, there, owner, changing):
                found.kept.append((key, KeptReason.WRITTEN_BY_RECORD_SET, ""))
            elif other := of_another_owner(fallbacks, owner):
                found.kept.append((key, KeptReason.NOT_REMOVABLE, _HANDS_OVER.format(other.key.name)))
            elif (removal := removal_of(markers, seen, owner, snapshot.dialect)) is None:
                found.kept.append((key, KeptReason.NOT_REMOVABLE, ""))
            else:
                removals.append(removal)
                relied_on += fallbacks
        found.due.update(each.name for each in removals)
        hashes = (item_hash(marker_key(name)), *(item.hash for item in there))
        if removals and name not in busy and changing.isdisjoint(hashes):
            _send_or_wait(together(removals, relied_on, snapshot.dialect), context, found)
    return found


def _send_or_wait(group: ChangeGroup, context: ZoneContext, found: _Decisions) -> None:
    attempt = context.attempt(marker_key(group.name))
    refusal, repeat = attempt.rejection, attempt.repeat
    if refusal is not None and (refusal.retry_at is None or context.now < refusal.retry_at):
        found.kept += ((each.key, KeptReason.REFUSED, refusal.message) for each in group.before)
    elif repeat is not None and context.now < repeat.retry_at:
        found.lagging.add(group.name)
    else:
        found.groups.append(group)


def _count(keys: Mapping[str, tuple[RecordKey, ...]]) -> int:
    return sum(map(len, keys.values()))


def _with(known: MarkerSurvey, found: _Decisions) -> MarkerSurvey:
    shown: list[KeptMarker] = [*known.lasting, *(kept(*each) for each in found.kept[:MAX_KEPT])]
    counts = {"count": known.lasting_count + _count(found.left), "kept_count": known.lasting_count + len(found.kept)}
    report = known.report.model_copy(update={**counts, "kept": tuple(shown[:MAX_KEPT]) or None})
    return replace(known, report=report, open_keys=found.left, due=frozenset(found.due))


def _waiting(known: MarkerSurvey, why: str | None) -> MarkerSurvey:
    return replace(known, report=known.report.model_copy(update={"waiting": why and why[:MAX_MESSAGE]}))


def _follow_up(
    found: _Decisions, before: int, owner: str, snapshot: ZoneSnapshot, context: ZoneContext, work: ZoneWork
) -> None:
    """Report the markers that are gone, and set the times for another try and another read."""
    if gone := before - _count(found.left):
        more = _count(found.left) - len(found.kept)
        note = f"{gone} TXT markers of ExternalDNS's owner {owner} are removed; {more} more will follow."
        work.notices.append(zone_notice(snapshot, "ExternalResourceDeleted", note, "Delete"))
    refused = (marker_key(key.name) for key, reason, _ in found.kept if reason is KeptReason.REFUSED)
    work.wake_at = earliest(
        work.wake_at, *(each.rejection.retry_at for each in map(context.attempt, refused) if each.rejection)
    )
    if found.lagging:
        again = work.read_again
        pause = again.pause if again.lagging else LAG_PAUSE
        work.read_again = replace(again, lagging=again.lagging | found.lagging, pause=pause)
