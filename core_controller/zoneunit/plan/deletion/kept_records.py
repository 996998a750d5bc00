"""Applies what the Zone's owner decides about records that have outlived their namespace."""

from core_controller.zoneunit.plan.deletion.choices import apply_choice
from core_controller.zoneunit.plan.ownership.items import newest_places
from core_controller.zoneunit.plan.ownership.name_state import NameState
from libdnsapi.api.deletions.chosen import identify_kept_origin
from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.names import ALLOW_RETAIN_ANNOTATION
from libdnsapi.ledger import transitions
from libdnsapi.ledger.lifecycle import ItemState, state_of


def decide_kept_records(name: NameState) -> None:
    """Delete the kept records that `confirm --only` has chosen. `allow-retain` keeps the undecided ones for good."""
    zone = name.snapshot.zone
    allows_retain = zone is not None and is_true(zone.metadata.annotations.get(ALLOW_RETAIN_ANNOTATION))
    # A RecordSet that has not been released yet would take the deletion back.
    ending = {facts.claim.key for facts in name.group.claims if facts.claim.metadata.deleting}

    for key, place in newest_places(name.group.items).items():
        item = place.item
        if item is None or place.foreign or key in ending or state_of(item) is not ItemState.KEPT:
            continue
        chosen = apply_choice(name.snapshot, item, identify_kept_origin(item.record_set_uid))
        if chosen is not None:
            name.placement.update(place, chosen)
        elif item.undecided and allows_retain:
            name.placement.update(place, transitions.keep(item))
