"""Tells the reconciler what the waiting deletions of a pass need from it: checks of the API server, and timers.

The planner is pure, so it can neither ask nor wait. This module is the reconciler's only door to the rules of deletion.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from core_controller.zoneunit.plan.deletion.delays import entry_deadline
from core_controller.zoneunit.plan.deletion.due import ends_soon, is_due, seems_due
from core_controller.zoneunit.plan.deletion.outages import last_stretch_at, reports_outage
from core_controller.zoneunit.snapshot import NameGroup, UnitSnapshot
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey

CACHE_RETRY = timedelta(seconds=10)
"""When an item that only seems due is checked again."""


@dataclass(frozen=True, slots=True)
class Checks:
    """What the reconciler must find out before the plan."""

    due: Mapping[str, list[ObjectKey]]
    """For each owner name of the pass, the items that seem due. They must pass the barrier."""
    ending: Sequence[RecordSetItem]
    """The items that an outage of a webhook would postpone. Empty if nothing seems due."""
    reports_outage: bool
    """True if the Zone's status warns of such an outage."""


@dataclass(frozen=True, slots=True)
class Timers:
    """What the reconciler must do after this pass, although no watch event comes."""

    next_looks: Mapping[str, datetime | None]
    """For each owner name of the pass, when it must be decided again."""
    ending: Sequence[RecordSetItem]
    """The items that an outage of a webhook would postpone."""
    probe_until: datetime | None
    """When the last of them is due. None if there are none."""


def find_checks(snapshot: UnitSnapshot) -> Checks:
    """Return the checks for a snapshot that comes straight from the caches."""
    due = {}
    for group in snapshot.groups:
        due[group.name] = [item.key for item in _find_waiting_items(group) if seems_due(snapshot, item)]
    ending = _find_ending_items(snapshot) if any(due.values()) else []
    return Checks(due, ending, reports_outage(snapshot))


def find_timers(snapshot: UnitSnapshot) -> Timers:
    """Return the timers for a snapshot that has the results of the checks."""
    next_looks = {group.name: _find_next_look(snapshot, group) for group in snapshot.groups}
    ending = _find_ending_items(snapshot)
    probe_until = max((item.deletion_due_at for item in ending if item.deletion_due_at), default=None)
    return Timers(next_looks, ending, probe_until)


def _find_next_look(snapshot: UnitSnapshot, group: NameGroup) -> datetime | None:
    """Return when a name must be decided again. The end of any other wait is a watch event."""
    items = list(_find_waiting_items(group))
    times = []
    for item in items:
        if item.deletion_due_at is not None and item.deletion_due_at > snapshot.now:
            times.append(last_stretch_at(snapshot, item.deletion_due_at))  # the probes of the webhooks begin
            times.append(item.deletion_due_at)
        if group.claims:
            times.append(entry_deadline(snapshot, item))  # the record stops waiting for another namespace
    if any(seems_due(snapshot, item) and not is_due(snapshot, item) for item in items):
        times.append(snapshot.now + CACHE_RETRY)
    return min((time for time in times if time > snapshot.now), default=None)


def _find_ending_items(snapshot: UnitSnapshot) -> list[RecordSetItem]:
    ending = []
    for group in snapshot.groups:
        for item in _find_waiting_items(group):
            if ends_soon(snapshot, item):
                ending.append(item)
    return ending


def _find_waiting_items(group: NameGroup) -> Iterator[RecordSetItem]:
    """Yield the items that wait for the end of their delay. One with a successor waits for that instead."""
    for place in group.items:
        if place.item is not None and place.item.is_waiting and not place.item.replaced_by:
            yield place.item
