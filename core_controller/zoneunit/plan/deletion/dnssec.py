"""Decides when a DS with `rdata.fromZone` must go although its child Zone stays. `withdrawals.py` withdraws it.

Resolvers refuse a child zone if the parent's DS fits none of its keys. Without a DS, the child is only unsigned.
"""

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.acceptance.child_zones import (
    child_values,
    has_values_of,
    is_ds,
    needs_no_ds,
    own_report,
    points_at,
)
from core_controller.zoneunit.plan.acceptance.record_sets import zone_refuses
from core_controller.zoneunit.plan.ownership.items import is_served
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.snapshot import ClaimFacts
from libdnsapi.api.dns.zone import Zone
from libdnsapi.dns.dnssec import fits
from libdnsapi.rules.zones.children import name_servers


def must_withdraw_ds(name: NameState, facts: ClaimFacts, place: PlacedItem) -> bool:
    """Return True if the child Zone wants no DS, or if the old DS keeps the delegation from moving to that Zone."""
    if facts.child is None or not is_ds(facts.claim):
        return False
    child = facts.child.zone
    if child is None or child.status.dnssec is None:
        return False  # a missing Zone or status says nothing about the keys

    # A RecordSet that the parent's rules refuse cannot remove its DS by naming another Zone.
    if place.item is not None and zone_refuses(name.snapshot, facts):
        if not points_at(facts.claim, place.item, child):
            return False
    if needs_no_ds(facts):
        return True

    # The rest is about a move between two signed zones. It needs a published DS of ours, and a new one to follow it.
    if not place.is_marked or not child_values(facts):
        return False
    report = own_report(name.snapshot, facts)
    if report is None or report.dnssec is None or not report.dnssec.ds:
        return False

    # The provider's controller moves no delegation under a DS that does not fit, so each would wait for the other.
    is_moving = not report.reaches(name_servers(child)) and _asks_for_delegation(name, child)
    return is_moving and not fits(report.domain_name, report.dnssec.ds, child.status.dnssec.keys)


def _asks_for_delegation(name: NameState, child: Zone) -> bool:
    """Return True if the ledger has an NS record with the child's name servers, which the provider may publish."""
    for place in name.group.items:
        item = place.item
        if item is not None and item.ns and is_served(item) and has_values_of(item, child):
            return True
    return False
