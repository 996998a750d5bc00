"""Removes a deleted record's ExternalDNS markers before its deletion counts as complete. Pure.

The record goes first, so a deletion that is held, refused or retained costs no marker. Until the markers are gone too,
the item stays in the ledger with its stored deletion. That is all that a new process needs after a crash.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field, replace

from libdnsapi.api.dns.fields.adoption import MarkerSettings
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.engine.adapter import RecordKey
from libdnsapi.engine.zone.model import outcomes
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.ledger import at_names
from libdnsapi.engine.zone.model.marker_survey import Marker, marker_key
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.outcomes import RecordOutcome, outcome, unprogrammed
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine.zone.model.state import item_hash
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.markers.changes import ALIASED, MarkerRemoval, is_claimed, removal_of
from libdnsapi.engine.zone.plan.markers.left_behind import (
    find_left_markers,
    has_lost_record,
    list_fallbacks,
    list_migrations,
)
from libdnsapi.engine.zone.plan.names.records import RecordPlan


@dataclass(slots=True)
class LeftMarkers:
    """The markers that deleted records have left, and what waits for them."""

    items: set[ObjectKey] = field(default_factory=set)
    """The items whose deletion is not complete yet. Their stored changes must stay."""
    names: set[str] = field(default_factory=set)
    lagging: set[str] = field(default_factory=set)
    """The markers that are still listed, although the provider has accepted their removal."""


def remove_left_markers(
    items: Iterable[Item], snapshot: ZoneSnapshot, observation: Observation, context: ZoneContext, plan: RecordPlan
) -> LeftMarkers:
    """Add the removals to `plan`, and keep the deletions that wait for them incomplete."""
    finished = [context.state_of(item) for item in items if _is_finished(item, plan, context)]
    if not finished:
        return LeftMarkers()

    remover = _Remover(snapshot, observation, context, plan)
    for state in filter(has_lost_record, finished):
        for settings in list_migrations(state.item, context):
            remover.remove_markers(state, settings)
    return remover.left


def _is_finished(item: Item, plan: RecordPlan, context: ZoneContext) -> bool:
    """Return True if this plan would end the deletion of an item's record, alone or with its zone."""
    result = plan.outcomes.get(item.key)
    if result is None or item.facts.deletion_completed:
        return False
    return result.deletion_completed or (item.key in context.leaving and result.mark is None)


class _Remover:
    """Plans the removals of one round. Each name gets at most one change."""

    def __init__(
        self, snapshot: ZoneSnapshot, observation: Observation, context: ZoneContext, plan: RecordPlan
    ) -> None:
        self.left = LeftMarkers()
        self._snapshot = snapshot
        self._context = context
        self._plan = plan
        self._busy_names = {*context.stale_names, *(group.name for group in plan.groups)}
        self._writers: set[ObjectKey] = set()
        for group in plan.groups:
            self._writers.update(affected.key for affected in group.affected if affected.digest)
        self._changing: set[bytes] = set()
        for change in snapshot.state.pending_record_set_changes:
            if change.ref not in observation.settled:
                self._changing.update(change.contents)

    def remove_markers(self, state: RecordState, settings: MarkerSettings) -> None:
        """Plan the removal of one owner's markers for a deleted record."""
        item = state.item
        markers = find_left_markers(state, settings, self._writers, self._context)
        markers = [marker for marker in markers if not self._is_of_record_set(marker, settings)]
        if not markers:
            return

        self.left.items.add(item.key)
        self.left.names.update(marker.key.name for marker in markers)
        self._plan.open_names.add(item.name)
        self._plan.outcomes[item.key] = outcomes.waiting(item, outcomes.progress(item))
        for marker in markers:
            if not self._is_busy(marker.key.name):
                self._send(marker, state, settings)

    def _list_items(self, name: str) -> Iterable[Item]:
        return at_names([name], self._snapshot.objects, self._snapshot.items).get(name, ())

    def _is_of_record_set(self, marker: Marker, settings: MarkerSettings) -> bool:
        """Return True for a RecordSet's own record, which only looks like a marker."""
        if marker.key in self._context.adoption.own_markers:
            return True
        return is_claimed(marker.key, list(self._list_items(marker.key.name)), settings.txt_owner_id, self._changing)

    def _is_busy(self, name: str) -> bool:
        """Return True while the name has another change. A removal repeats the content that was read."""
        hashes = (item_hash(marker_key(name)), *(item.hash for item in self._list_items(name)))
        return name in self._busy_names or not self._changing.isdisjoint(hashes)

    def _send(self, marker: Marker, state: RecordState, settings: MarkerSettings) -> None:
        context = self._context
        name = marker.key.name
        seen = context.records[name]
        record_set = next(found for found in seen if found.key == marker.key)
        removal = removal_of(record_set, seen, settings.txt_owner_id, context.dialect)
        attempt = context.attempt(marker_key(name))
        refusal = attempt.rejection

        if removal is None:
            self._plan.outcomes[state.key] = _ask_for_removal(state.item, name, "dnsapi cannot safely remove")
        elif refusal is not None and (refusal.retry_at is None or context.now < refusal.retry_at):
            self._plan.outcomes[state.key] = _ask_for_removal(state.item, name, "the provider refuses to remove")
            self._plan.retry_at = earliest(self._plan.retry_at, refusal.retry_at)
        elif attempt.repeat is not None and context.now < attempt.repeat.retry_at:
            self.left.lagging.add(name)
        else:
            self._plan.groups.append(_follow_record(removal, state, list_fallbacks(state, settings, context)))
            self._busy_names.add(name)


def _follow_record(removal: MarkerRemoval, state: RecordState, fallbacks: tuple[Marker, ...]) -> MarkerRemoval:
    """Return the removal with what must still be true right before its call. The guard has counted the record."""
    # The removal may have waited, and a record that needs the marker may have come since the name was read.
    item = state.item
    possible = (RecordKey(item.name, type_, item.set_identifier) for type_ in sorted({item.type, *ALIASED}))
    present = {record_set.key for record_set in state.seen}
    missing = tuple(key for key in possible if key not in present)
    affected = replace(removal.affected[0], markers=fallbacks, missing=missing, unguarded=True)
    return replace(removal, affected=(affected,))


def _ask_for_removal(item: Item, marker: str, obstacle: str) -> RecordOutcome:
    message = (
        f"The record is deleted, but {obstacle} its marker of ExternalDNS. To finish the deletion, the Zone's owner "
        f"removes that value of the TXT record {marker} at the provider."
    )
    return outcome(item, unprogrammed(item, Reason.PROVIDER_CONFLICT, message))
