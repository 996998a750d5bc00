"""Applies the Zone's annotation `chosen-deletions`: a confirmed deletion is due now, and a released one waits again."""

from core_controller.zoneunit.plan.deletion.delays import delayed
from core_controller.zoneunit.snapshot import UnitSnapshot
from libdnsapi.api.deletions.chosen import identify_deletion, is_chosen, read_choices
from libdnsapi.api.deletions.delay import DEFAULT_DELAY
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.ledger import transitions
from libdnsapi.ledger.lifecycle import Delay, can_be_chosen


def apply_choice(snapshot: UnitSnapshot, item: RecordSetItem, uid: str = "") -> RecordSetItem | None:
    """Return an item with the delay that the owner chose, or None. An item without a delay needs its claim's uid."""
    if snapshot.zone is None:
        return None
    choices = read_choices(snapshot.zone.metadata.annotations)
    if not choices:
        return None
    # Only a confirmation of the whole Zone covers these deletions.
    if snapshot.zone_deleting or not can_be_chosen(item):
        return None

    deletion = identify_deletion(item.key, item.waiting_since or uid)
    for chosen_at, choice in choices.items():
        if chosen_at == item.waiting_since:
            continue  # the item has its delay from this choice, and a choice works once
        if deletion in choice.released:
            # A record that leaves a hold must not go at once: its team gets time to notice a mistake.
            delay = max(DEFAULT_DELAY, snapshot.protection.delay) if snapshot.protection else DEFAULT_DELAY
            waiting = delayed(snapshot, transitions.revoke(item, snapshot.now), delay)
            return transitions.release_from_hold(waiting, chosen_at)
        if deletion in choice.confirmed:
            due_at = item.deletion_due_at or snapshot.now.replace(microsecond=0)  # `ends_wait_of` overrides it
            return transitions.delay(transitions.skip_delay(item), Delay(chosen_at, due_at))
    return None


def is_held(snapshot: UnitSnapshot, item: RecordSetItem) -> bool:
    """Return True if the Zone holds its deletions, and its owner has not confirmed or released this one."""
    if snapshot.unit is None or not snapshot.holds_deletions(item):
        return False
    choices = read_choices(snapshot.unit.metadata.annotations)
    return not is_chosen(item.waiting_since, choices, unconfirmed=item.is_unconfirmed)
