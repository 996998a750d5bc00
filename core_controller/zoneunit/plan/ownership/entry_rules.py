"""The rules that keep a new item from its name because of the name's owners. Add a new rule to `entry_conflict`."""

from collections.abc import Sequence

from core_controller.zoneunit.plan.ownership.addresses import find_address_conflict
from core_controller.zoneunit.plan.ownership.conflicts import ItemOwner, LostName, name_conflict
from core_controller.zoneunit.snapshot import UnitSnapshot
from libdnsapi.api.dns.zoneunit import RecordSetItem


def entry_conflict(snapshot: UnitSnapshot, item: RecordSetItem, owners: Sequence[ItemOwner]) -> LostName | None:
    """Return the conflict that keeps a new item from owning its DNS name, or None. The first conflict decides.

    These rules apply to a new RecordSet, a preview, and a successor from another namespace. An item that owns its name
    already is checked only by `name_conflict`, so a new rule here takes no published record away.
    """
    # A record set has one owner, and some cannot exist together, such as a CNAME and an A.
    if (lost := name_conflict(snapshot, item, owners)) is not None:
        return lost

    # No team can divert another team's clients with a second type of address.
    return find_address_conflict(snapshot, item, owners)
