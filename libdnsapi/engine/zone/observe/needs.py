"""Finds the provider reads that an unsent change needs. These get the change's priority; other reads can wait. Pure."""

from collections.abc import Collection, Iterable, Iterator
from collections.abc import Set as AbstractSet

from libdnsapi.api.conditions import ConditionStatus, ConditionType
from libdnsapi.api.dns.fields.notices import REQUEST_MAX_LENGTH
from libdnsapi.api.status.waits import WAITS, WaitCause
from libdnsapi.engine.adapter import Priority
from libdnsapi.engine.records import Records
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.outcomes import claims_programmed, may_follow_child
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import NOTHING, Answer
from libdnsapi.engine.zone.model.unsettled import matching, summaries
from libdnsapi.engine.zone.model.work import paused, zone_condition
from libdnsapi.engine.zone.plan.evidence.markers import needed_markers
from libdnsapi.rules.ownership.markers import marker_names


def change_waits(snapshot: ZoneSnapshot) -> bool:
    """Return True if an item is not sent yet, and no conflict or failure is known that stops it."""
    return any(_unsent(snapshot, matching(snapshot.unsettled_items, _has_no_obstacle)))


def _has_no_obstacle(item: Item) -> bool:
    programmed = item.facts.programmed
    if programmed is None or programmed.generation != item.generation:
        return True
    return programmed.reason == WAITS[WaitCause.PROPAGATION].reason or claims_programmed(item)


def touches_records(snapshot: ZoneSnapshot, records: Records) -> bool:
    """Return True if an item that is not sent yet has a name with records."""
    return any(records.get(item.name) for item in _unsent(snapshot))


def priority_of(names: AbstractSet[str], snapshot: ZoneSnapshot, records: Records) -> Priority:
    """Return the priority of a call about these DNS names: USER if an unsent change needs one of them, else VERIFY."""
    candidates: list[Item] = []
    for items_by_name in summaries(snapshot.unsettled_items, _group_by_possible_needs):
        for name in items_by_name.keys() & names:
            candidates += items_by_name[name]
    for item in _unsent(snapshot, candidates):
        if not names.isdisjoint((item.name, *needed_markers(item, records, snapshot.dialect))):
            return Priority.USER
    return Priority.VERIFY


def _group_by_possible_needs(items: Collection[Item]) -> dict[str, list[Item]]:
    """Return the items by their names, and by each name where their markers can be."""
    items_by_name: dict[str, list[Item]] = {}
    for item in items:
        names = {item.name}
        if item.marker is not None:
            for is_alias in (False, True):
                names.update(marker_names(item.name, item.type, item.marker, alias=is_alias))
        for name in names:
            items_by_name.setdefault(name, []).append(item)
    return items_by_name


def is_settled(snapshot: ZoneSnapshot, *, read_failed: bool) -> bool:
    """Return True if the ledger shows no work, and no problem other than a failed read."""
    state, programmed = snapshot.state, zone_condition(snapshot, ConditionType.PROGRAMMED)
    if not state.zone_id or state.pending_zone_change or state.pending_record_set_changes:
        return False
    zone, request = snapshot.unit.status.zone, snapshot.reconcile_request[:REQUEST_MAX_LENGTH]
    if zone is None or request not in ("", zone.handled_reconcile_request):
        return False
    if programmed is None or programmed.generation != snapshot.zone_generation:
        return False
    if programmed.status != ConditionStatus.TRUE and not read_failed:
        return False
    return not (
        snapshot.unit.metadata.deleting or paused(snapshot) or state.deletion_guard.held or any(_unsent(snapshot))
    )


def _unsent(snapshot: ZoneSnapshot, among: Iterable[Item] | None = None) -> Iterator[Item]:
    """Yield the items whose wanted state is neither reached nor accepted by the provider."""
    sent: dict[bytes, bytes] = {}
    for change in snapshot.state.pending_record_set_changes:
        if change.answer in (Answer.WITH_ID, Answer.COMPLETE):
            sent.update(change.contents)
    for item in snapshot.unsettled_items.values() if among is None else among:
        if item.leaving:
            is_done = item.facts.deletion_completed
            wanted = NOTHING
        else:
            is_done = claims_programmed(item) and not may_follow_child(item, snapshot)
            wanted = bytes.fromhex(item.digest)
        if not is_done and sent.get(item.hash) != wanted:
            yield item
