"""Reads names right before they are written, so that no change overwrites what somebody wrote since the plan."""

from collections.abc import Sequence

from libdnsapi.engine.adapter import Dialect, Guard, Priority, Service
from libdnsapi.engine.zone.memory.content import ZoneContent
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.marker_survey import Marker
from libdnsapi.engine.zone.plan.evidence.markers import marker_at


async def select_unchanged(
    batch: tuple[ChangeGroup, ...], zone_id: str, content: ZoneContent, service: Service, dialect: Dialect
) -> tuple[ChangeGroup, ...]:
    """Return the part of the batch that can be sent.

    Markers, and names that the provider's guard does not protect, are read right before the change. If they have
    changed since the plan, the change is left out and gets a new decision.
    """
    is_guarded = dialect.traits.guard is Guard.CONTENT
    unguarded = {group.name for group in batch if not is_guarded or _begins_group(group)}
    markers = _collect_markers(batch)
    missing = {key for group in batch for key in group.missing}
    names = unguarded.union((marker.key.name for marker in markers), (key.name for key in missing))
    if not names:
        return batch

    if content.lists is None:
        size = len(content.records or ()) if is_guarded else len(names)
        found = await service.look_up(zone_id, names, size, lambda: True, Priority.USER)
    else:
        found = await content.lists.before_write(service, zone_id, names)

    changed_markers = {marker for marker in markers if marker_at(marker.key, found) != marker}
    returned = {key for key in missing if any(record_set.key == key for record_set in found.get(key.name, ()))}
    unchanged = []
    for group in batch:
        if not changed_markers.isdisjoint(group.markers):
            continue  # the record may have another owner now
        if not returned.isdisjoint(group.missing):
            continue  # the record needs its marker again
        if group.name in unguarded and set(found.get(group.name, ())) != {*group.before, *group.beside}:
            continue  # somebody has written to the name, and the provider would not refuse our change
        unchanged.append(group)

    content.names_in_doubt(unguarded - {group.name for group in unchanged})
    content.names_in_doubt(marker.key.name for marker in changed_markers)
    content.names_in_doubt(key.name for key in returned)
    return tuple(unchanged)


def _collect_markers(batch: Sequence[ChangeGroup]) -> set[Marker]:
    markers: set[Marker] = set()
    for group in batch:
        markers.update(group.markers)
    return markers


def _begins_group(group: ChangeGroup) -> bool:
    """Return True if a change creates the first record sets with set identifiers at a name and type.

    The provider's conditional writes do not notice if somebody else has created such a group since our last read.
    """
    known = {record_set.key.type for record_set in (*group.before, *group.beside)}
    return any(record_set.key.set_identifier and record_set.key.type not in known for record_set in group.after)
