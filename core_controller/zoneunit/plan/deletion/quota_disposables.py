"""Takes the mark `disposable` away. Only a new item gets it, so a wrong label unguards no existing record."""

from core_controller.zoneunit.plan.ownership.name_state import NameState
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.ledger import transitions


def guard_ordinary_records(name: NameState) -> None:
    """Unmark the items whose namespace is no longer disposable, and those that are about to adopt a record.

    A managed pipeline sets `adoption` on all its RecordSets, so only the provider knows which of them adopt anything.
    """
    for facts in name.group.claims:
        for place in facts.own_places:
            is_ordinary = facts.is_disposable is False or place.cause == WaitCause.GUARD
            if not is_ordinary:
                continue
            item = name.placement.find_outcome(place)
            if item is not None and item.disposable:
                name.placement.update(place, transitions.guard(item))
