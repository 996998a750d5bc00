"""Answers the Zone's annotations list-markers and remove-markers, and plans the removal. Pure.

A removal continues from the survey of the last complete list. Each plan decides again about the names that are left.
"""

from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import timedelta
from typing import NamedTuple

from libdnsapi.api.dns.fields.marker_report import (
    MAX_KEPT,
    MAX_MESSAGE,
    KeptMarker,
    KeptReason,
    MarkerRequest,
    marker_request,
)
from libdnsapi.api.names import CONFIRM_DELETIONS_ANNOTATION
from libdnsapi.engine.adapter import RecordKey
from libdnsapi.engine.failures import failure_message
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.ledger import at_names
from libdnsapi.engine.zone.model.marker_survey import Marker, MarkerSurvey, marker_key
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine.zone.model.state import item_hash
from libdnsapi.engine.zone.model.work import ZoneWork, paused, zone_notice
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.markers import marker_at, of_another_owner
from libdnsapi.engine.zone.plan.markers.changes import (
    MarkerRemoval,
    has_marker,
    is_claimed,
    kept,
    needed_keys,
    removal_of,
    together,
)
from libdnsapi.engine.zone.plan.markers.listing import survey
from libdnsapi.engine.zone.plan.names.records import RecordPlan
from libdnsapi.ledger.zone_size import short_hash

LAG_PAUSE = timedelta(seconds=15)
"""The time between two reads of markers that are still listed after the provider accepted their removal."""
_HANDS_OVER = "Without it, another owner's marker at {} would count for the record. Remove that marker first."


class _Kept(NamedTuple):
    """A marker that stays for now. Without a message, the status has the usual one for its reason."""

    key: RecordKey
    reason: KeptReason
    message: str = ""


@dataclass(slots=True)
class _Decisions:
    """The decisions about markers to remove. `left` has the remaining markers, `due` the names that must lose one."""

    left: dict[str, tuple[RecordKey, ...]] = field(default_factory=dict)
    due: set[str] = field(default_factory=set)
    kept: list[_Kept] = field(default_factory=list)
    groups: list[ChangeGroup] = field(default_factory=list)
    lagging: set[str] = field(default_factory=set)


@dataclass(frozen=True, slots=True)
class _Claims:
    """What the ledger says about the markers of one owner."""

    owner: str
    needed: Container[RecordKey]
    """The markers with which items may still take a record over."""
    written: Container[RecordKey]
    """The TXT record sets that come from RecordSets."""
    items: Mapping[str, Sequence[Item]]
    """The items at the names of the markers."""
    changing: frozenset[bytes]
    """The hashes of the items and markers in stored changes."""


def work_on_markers(
    snapshot: ZoneSnapshot, observation: Observation, context: ZoneContext, plan: RecordPlan, work: ZoneWork
) -> None:
    """Put the report on ExternalDNS markers into `work`, and add the removals that may be sent now to `plan`."""
    request = marker_request(snapshot.unit.metadata.annotations)
    if request is None:
        return
    # In an incomplete ledger, an item that is not visible may own or need any marker.
    is_being_restored = bool(context.adoption.restored) and work.state.restore is None
    if context.partial or is_being_restored:
        return

    # The whole zone is scanned only after a complete list, or for a new request.
    owner = request.settings.txt_owner_id
    known = observation.markers
    if known is None or observation.fresh is None or not request.is_answered_by(known.report):
        known = survey(request, snapshot, context.records)
        known = _with(known, _decide_removals(known, owner, snapshot, context, plan, work))

    if not request.removes or _is_held(known, snapshot):
        work.markers = _waiting(known, None)
        return
    if obstacle := _obstacle(snapshot, context):
        work.markers = _waiting(known, obstacle)
        return

    found = _decide_removals(known, owner, snapshot, context, plan, work)
    open_before = _count(known.open_keys)
    # Once the last removable marker has gone, fewer records are marked.
    if not found.due and _count(found.left) < open_before:
        known = _renew_unmanaged(known, request, snapshot, context)
    failure = observation.writing or observation.reading
    why = failure_message(failure.error) if failure and found.due else None
    work.markers = _waiting(_with(known, found), why)
    plan.groups.extend(found.groups)
    _follow_up(found, open_before, owner, snapshot, context, work)


def _renew_unmanaged(
    known: MarkerSurvey, request: MarkerRequest, snapshot: ZoneSnapshot, context: ZoneContext
) -> MarkerSurvey:
    """Return the survey with a current list of the marked record sets that no item asks for."""
    current = survey(request, snapshot, context.records).report
    marked = {"unmanaged": current.unmanaged, "unmanaged_count": current.unmanaged_count}
    return replace(known, report=known.report.model_copy(update=marked))


def names_in_removal(snapshot: ZoneSnapshot, observation: Observation, items: Iterable[Item]) -> set[str]:
    """Return the names where a new TXT item must wait, because a removal of markers may still arrive there."""
    changes = snapshot.state.pending_record_set_changes
    pending = [change.contents for change in changes if change.ref not in observation.settled]
    if not pending:
        return set()
    names = set()
    for item in items:
        if item.type == "TXT" and item.facts.mark is None:
            removal_hash = item_hash(marker_key(item.name))
            if any(removal_hash in contents for contents in pending):
                names.add(item.name)
    return names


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


def _decide_removals(
    known: MarkerSurvey, owner: str, snapshot: ZoneSnapshot, context: ZoneContext, plan: RecordPlan, work: ZoneWork
) -> _Decisions:
    """Decide which of the survey's open markers stay, and which are removed now or later."""
    found = _Decisions()
    if not known.open_names:
        return found
    items = at_names(known.open_names, snapshot.objects, snapshot.items)
    claims = _Claims(owner, needed_keys(snapshot, owner), context.adoption.own_markers, items, work.state.changing)
    busy = context.stale_names.union(group.name for group in plan.groups)

    for name in sorted(known.open_names):
        removals, relied_on = _decide_markers_at(name, known, claims, context, found)
        if not removals:
            continue
        found.due.add(name)

        # A removal repeats the content that was read. That may be outdated while the name has another change.
        hashes = (item_hash(marker_key(name)), *(item.hash for item in items.get(name, ())))
        if name not in busy and claims.changing.isdisjoint(hashes):
            _send_or_wait(together(removals, relied_on, snapshot.dialect), context, found)
    return found


def _decide_markers_at(
    name: str, known: MarkerSurvey, claims: _Claims, context: ZoneContext, found: _Decisions
) -> tuple[list[MarkerRemoval], list[Marker]]:
    """Return the removals at a name, and the markers to read again before them. Add those that stay to `found`."""
    owner = claims.owner
    seen = context.records.get(name, ())
    removals: list[MarkerRemoval] = []
    relied_on: list[Marker] = []
    for markers in seen:
        key = markers.key
        if key not in known.open_keys[name] or not has_marker(markers, owner):
            continue
        found.left[name] = (*found.left.get(name, ()), key)

        fallbacks = [marker_at(fallback, context.records) for fallback in known.fallbacks.get(key, ())]
        if key in claims.needed:
            # Without this marker, an item could no longer take its record over.
            found.kept.append(_Kept(key, KeptReason.STILL_NEEDED))
        elif key in claims.written or is_claimed(key, claims.items.get(name, ()), owner, claims.changing):
            # This is a RecordSet's own record, which only looks like a marker.
            found.kept.append(_Kept(key, KeptReason.WRITTEN_BY_RECORD_SET))
        elif other := of_another_owner(fallbacks, owner):
            # ExternalDNS would read that marker next, and its owner could then change or delete the record.
            found.kept.append(_Kept(key, KeptReason.NOT_REMOVABLE, _HANDS_OVER.format(other.key.name)))
        elif removal := removal_of(markers, seen, owner, context.dialect):
            removals.append(removal)
            relied_on += fallbacks
        else:
            found.kept.append(_Kept(key, KeptReason.NOT_REMOVABLE))
    return removals, relied_on


def _send_or_wait(group: ChangeGroup, context: ZoneContext, found: _Decisions) -> None:
    attempt = context.attempt(marker_key(group.name))
    refusal = attempt.rejection
    repeat = attempt.repeat
    if refusal is not None and (refusal.retry_at is None or context.now < refusal.retry_at):
        found.kept += (_Kept(markers.key, KeptReason.REFUSED, refusal.message) for markers in group.before)
    elif repeat is not None and context.now < repeat.retry_at:
        found.lagging.add(group.name)
    else:
        found.groups.append(group)


def _count(keys: Mapping[str, tuple[RecordKey, ...]]) -> int:
    return sum(map(len, keys.values()))


def _with(known: MarkerSurvey, found: _Decisions) -> MarkerSurvey:
    shown: list[KeptMarker] = list(known.lasting)
    for marker in found.kept[:MAX_KEPT]:
        shown.append(kept(marker.key, marker.reason, marker.message))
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
    refused = [marker_key(marker.key.name) for marker in found.kept if marker.reason is KeptReason.REFUSED]
    for attempt in map(context.attempt, refused):
        if attempt.rejection is not None:
            work.wake_at = earliest(work.wake_at, attempt.rejection.retry_at)
    read_lagging_markers(found.lagging, work)


def read_lagging_markers(names: set[str], work: ZoneWork) -> None:
    """Schedule another read of markers that are still listed after the provider accepted their removal."""
    if names:
        again = work.read_again
        pause = again.pause if again.lagging else LAG_PAUSE
        work.read_again = replace(again, lagging=again.lagging | names, pause=pause)
