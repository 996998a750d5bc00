"""The hold that begins while a Zone's own namespace is being deleted. It applies with and without protection. Pure.

The namespace decides, not the Zone, because Kubernetes may delete the RecordSets long before it. Young record sets
begin no hold, so that a test or a trial can delete its namespace.
"""

from collections.abc import Iterable

from libdnsapi.engine.adapter import ZonePolicy
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.plan.sending.zone_size import find_own_young


def would_begin_hold(going: Iterable[Item], snapshot: ZoneSnapshot) -> bool:
    """Return True if deleting the records of these items begins a hold once the Zone's namespace is being deleted."""
    if class_deletes_zones(snapshot):
        return False
    own = [item for item in going if item.key.namespace == snapshot.zone_key.namespace]
    lasting = {item.record_hash for item in own if not item.is_transient}
    if not lasting:
        return False
    return not lasting <= find_own_young(snapshot, snapshot.state.deletion_guard).keys()


def class_deletes_zones(snapshot: ZoneSnapshot) -> bool:
    """Return True if the ZoneClass says that the records are not meant to outlast their Zone."""
    return isinstance(snapshot.parameters, ZonePolicy) and snapshot.parameters.deletes
