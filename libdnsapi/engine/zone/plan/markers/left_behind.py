"""Finds the ExternalDNS markers that a deleted record leaves behind during a migration. Pure.

Such a marker would vouch for whatever somebody makes at that name later, and a team could then overwrite it.
"""

from collections.abc import Container, Iterator, Sequence

from libdnsapi.api.dns.fields.adoption import MarkerSettings
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.marker_index import has_only_markers
from libdnsapi.engine.zone.model.marker_survey import Marker
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.markers import marker_at, markers_of, of_another_owner, places_of_marker
from libdnsapi.engine.zone.plan.evidence.ownership import owns
from libdnsapi.engine.zone.plan.evidence.record import RecordState
from libdnsapi.engine.zone.plan.markers.changes import ALIASED, TXT
from libdnsapi.rules.ownership.marked_records import read_markers
from libdnsapi.rules.ownership.markers import MARKED_TYPES, marker_names


def list_migrations(item: Item, context: ZoneContext) -> list[MarkerSettings]:
    """Return the settings whose markers go with an item's record: those that the Zone permits, and the item's own."""
    tenancy = context.adoption.tenancy
    migrations = list(tenancy.permitted_markers.settings)
    may_choose_settings = tenancy.allows_adoption or not tenancy.hides_from(item)
    if item.marker is not None and may_choose_settings and not tenancy.permitted_markers.covers(item.marker):
        migrations.append(item.marker)
    return migrations


def has_lost_record(state: RecordState) -> bool:
    """Return True if an item that has nothing left at the provider had a record, which is really gone."""
    if state.item.revoked and state.observed is None:
        return False  # its RecordSet is retained, or creates the record again
    if state.evidence.has_deletion:
        return True  # whatever is there now was made after our deletion
    is_in_doubt = state.item.is_unconfirmed or state.has_other_active
    return state.has_mark and state.observed is None and not is_in_doubt


def find_left_markers(
    state: RecordState, settings: MarkerSettings, written: Container[object], context: ZoneContext
) -> list[Marker]:
    """Return this owner's markers that only the item's deleted record needed. `written` are the plan's writers."""
    item = state.item
    markers = [marker_at(key, context.records) for key in _list_marker_keys(item, settings, context)]
    markers = [marker for marker in markers if settings.txt_owner_id in marker.owners]
    if not markers:
        return []

    staying = _list_staying(item, written, context)
    if any(_succeeds(other, item, context) for other in staying):
        return []
    if of_another_owner(list_fallbacks(state, settings, context), settings.txt_owner_id):
        return []  # the new record would become that owner's. While the markers disagree, it is nobody's.

    needed = _find_needed_places(item, settings, staying, context)
    left = [marker for marker in markers if marker.key.name not in needed]
    return [marker for marker in left if not _may_be_of_another_name(marker, item, settings, context)]


def list_fallbacks(state: RecordState, settings: MarkerSettings, context: ZoneContext) -> tuple[Marker, ...]:
    """Return the markers of the record that somebody has made in place of the deleted one."""
    if state.observed is None:
        return ()
    return markers_of(state.observed, settings, context.records, context.dialect)


def _list_marker_keys(item: Item, settings: MarkerSettings, context: ZoneContext) -> list[RecordKey]:
    """Return where the record's markers can be, with those that stayed when its type changed."""
    types = {item.type, *(ALIASED if item.type in ALIASED else ())}
    types.update(type_ for type_ in MARKED_TYPES if context.dialect.excludes(item.type, type_))
    names: set[str] = set()
    for type_ in types:
        names.update(marker_names(item.name, type_, settings))
    return [RecordKey(name, TXT, item.set_identifier) for name in sorted(names)]


def _list_staying(item: Item, written: Container[object], context: ZoneContext) -> list[Item]:
    """Return the other items at this name and set identifier that have a record, or are writing one."""
    staying = []
    for other in context.items.get(item.name, ()):
        if other.preview or other.set_identifier != item.set_identifier:
            continue
        state = context.state_of(other)
        has_record = state.observed is not None and owns(state)
        is_writing = not state.leaves and (other.key in written or bool(state.evidence.contents))
        if has_record or is_writing:
            staying.append(other)
    return staying


def _succeeds(new: Item, old: Item, context: ZoneContext) -> bool:
    """Return True for a hand-over, and for a change of type."""
    return new.type == old.type or context.dialect.excludes(new.type, old.type)


def _find_needed_places(
    item: Item, settings: MarkerSettings, staying: Sequence[Item], context: ZoneContext
) -> set[str]:
    """Return the names of the markers that other records need."""
    needed: set[str] = set()
    for record_set in _list_other_records(item, settings, context):
        places = places_of_marker(record_set, settings, context.dialect)
        # A marker without a type is not about the MX or TXT that happens to have the same name.
        needed.update(places if record_set.key.type in ALIASED else places[:1])
    for other in staying:
        if other.desired is not None and other.marker is not None:
            needed.update(places_of_marker(other.desired, settings, context.dialect))
    return needed


def _list_other_records(item: Item, settings: MarkerSettings, context: ZoneContext) -> Iterator[RecordSet]:
    """Yield the record sets that can share a marker with the item's."""
    names = {item.name}
    label, _, parent = item.name.partition(".")
    replacement = (settings.txt_wildcard_replacement or "").lower()
    if replacement and label in {"*", replacement}:
        names = {f"*.{parent}", f"{replacement}.{parent}"}

    own_key = RecordKey(item.name, *item.set_key)
    for name in sorted(names):
        for record_set in context.records.get(name, ()):
            is_other = record_set.key != own_key and not has_only_markers(record_set)
            if is_other and record_set.key.set_identifier == item.set_identifier:
                yield record_set


def _may_be_of_another_name(marker: Marker, item: Item, settings: MarkerSettings, context: ZoneContext) -> bool:
    """Return True if a team may have chosen its prefix or suffix so that another record's marker looks like its own."""
    tenancy = context.adoption.tenancy
    is_trusted = tenancy.permitted_markers.covers(settings) or not tenancy.hides_from(item)
    if is_trusted or settings == MarkerSettings(txt_owner_id=settings.txt_owner_id):
        return False
    other_names = context.records.keys() - {marker.key.name, item.name}
    return bool(read_markers([marker.key.name], other_names))
