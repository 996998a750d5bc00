"""The parent's side of `ns.fromZone`: which name servers a claim gets from its child Zone, or why it gets none.

A child that is missing or failing never changes an item. Only a child whose ledger is about to be deleted does.
"""

from core_controller.zoneunit.snapshot import ClaimFacts
from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.reasons import Reason
from libdnsapi.api.verdicts import refused, undecided
from libdnsapi.dns._child_zones import child_mismatch, is_failing, name_servers


def child_servers(facts: ClaimFacts) -> tuple[str, ...]:
    """Return the name servers that a claim may have from its child Zone. Empty if there are none."""
    child = facts.child
    if child is None or child.zone is None or child.ends or child_mismatch(child.zone, child.domain):
        return ()
    servers = name_servers(child.zone)
    is_doubtful = child.zone.metadata.deleting or is_failing(child.zone)
    return () if is_doubtful and set(servers) != set(placed_servers(facts)) else servers


def placed_servers(facts: ClaimFacts) -> tuple[str, ...]:
    """Return the name servers in a claim's item, unless that is being deleted."""
    newest = max(facts.placed, key=lambda place: place.generation, default=None)
    item = newest.item if newest is not None else None
    return item.ns.name_servers if item is not None and item.ns is not None and not item.is_leaving else ()


def child_verdict(facts: ClaimFacts) -> Verdict | None:
    """Return why a claim gets no name servers from its child Zone. None if it does, or names no child.

    The message reveals nothing about another namespace's Zone unless it has the right domain.
    """
    child, key = facts.child, facts.claim.child_key
    if child is None or key is None or child_servers(facts):
        return None
    zone = child.zone
    mismatch = child_mismatch(zone, child.domain) if zone is not None else None
    if mismatch is not None and key.namespace == facts.claim.metadata.namespace:
        return refused(Reason.DENIED_BY_POLICY, mismatch)
    if zone is None or mismatch is not None:
        cause = f"There is no public Zone {key} for {child.domain}. Create it, or correct spec.ns.fromZone."
    elif zone.metadata.deleting:
        cause = f"Zone {key} of spec.ns.fromZone is being deleted."
    else:
        cause = f"Waiting for the name servers of Zone {key}; see its status."
    stays = " The current delegation stays published." if placed_servers(facts) else ""
    return undecided(Reason.ZONE_NOT_RESOLVED, f"{cause}{stays}")


def child_ends(facts: ClaimFacts, item: RecordSetItem) -> bool:
    """Return whether the item delegates to a child Zone whose ledger is deleted next."""
    child = facts.child
    return child is not None and child.zone is not None and child.ends and points_at(facts.claim, item, child.zone)


def points_at(claim: RecordSet, item: RecordSetItem, child: Zone) -> bool:
    """Return whether the item of a claim with `ns.fromZone` delegates to a Zone.

    An item from an earlier generation may have other name servers than those of the Zone that the claim names now.
    """
    if item.observed_generation == claim.metadata.generation:
        return claim.child_key == child.key
    return item.ns is not None and not set(item.ns.name_servers).isdisjoint(name_servers(child))
