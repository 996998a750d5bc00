"""The parent's side of `fromZone`: which name servers or DS a claim gets from its child Zone, or why it gets none.

A child that is missing or failing never changes an item. Only a child whose ledger is about to be deleted does, or
one that says that it should have no DS.
"""

from core_controller.zoneunit.snapshot import ClaimFacts, UnitSnapshot
from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.fields.child_report import ChildReport
from libdnsapi.api.dns.fields.dnssec import DNSSECStatus
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.dnssec import STATES, SigningState
from libdnsapi.api.verdicts import refused, undecided
from libdnsapi.dns.dnssec import fits
from libdnsapi.rules.zones.children import child_mismatch, explain_impossible_ds, is_failing, name_servers


def child_values(facts: ClaimFacts) -> tuple[str, ...]:
    """Return the name servers or DS values that a claim may have from its child Zone. Empty if there are none."""
    child = facts.child
    if child is None or child.zone is None:
        return ()
    if child.ends or child_mismatch(child.zone, child.domain):
        return ()  # its servers do not answer for this domain, or soon will not

    if is_ds(facts.claim):
        values = _offered_ds(facts, child.zone)
    else:
        values = name_servers(child.zone)
        if values:
            partners_servers = child.serving_partners.delegated(child.zone.key.name, placed_values(facts))
            values = tuple(sorted(partners_servers.union(values)))

    # A deleted or failing child may not serve new values. It only keeps those that the item has already.
    is_doubtful = child.zone.metadata.deleting or is_failing(child.zone)
    if is_doubtful and set(values) != set(placed_values(facts)):
        return ()
    return values


def is_ds(claim: RecordSet) -> bool:
    """Return True for a RecordSet of type DS."""
    return claim.spec.type is RecordType.DS


def _offered_ds(facts: ClaimFacts, child: Zone) -> tuple[str, ...]:
    """Return the DS that a child Zone offers its parent."""
    signing = child.status.dnssec
    if signing is None:
        return ()
    placed = placed_values(facts)

    if signing.state == SigningState.SETTLING:
        # A new DS would come too early. But a child whose ledger was lost settles again, and keeps a DS that fits.
        is_published = any(place.is_programmed for place in facts.placed)
        if is_published and fits(child.spec.domain_name, placed, signing.keys):
            return placed
        return ()

    # In a state that does not ask for a DS, the child can only confirm the one that the item has.
    if _has_ds(signing) or signing.ds == placed:
        return signing.ds or ()
    return ()


def _has_ds(signing: DNSSECStatus | None) -> bool | None:
    return STATES[signing.state].has_ds if signing is not None and signing.state in STATES else None


def needs_no_ds(facts: ClaimFacts) -> DNSSECStatus | None:
    """Return the signing of a DS's child Zone if that works, and says that it should have no DS now."""
    child = facts.child
    if child is None or child.zone is None or not is_ds(facts.claim) or child_values(facts):
        return None
    is_usable = not (child_mismatch(child.zone, child.domain) or is_failing(child.zone))
    return child.zone.status.dnssec if is_usable and _has_ds(child.zone.status.dnssec) is False else None


def values_in(item: RecordSetItem) -> tuple[str, ...]:
    """Return the name servers or `rdata` values of an item."""
    if item.ns is not None:
        return item.ns.name_servers
    if item.rdata is not None:
        return item.rdata.values
    return ()


def placed_values(facts: ClaimFacts) -> tuple[str, ...]:
    """Return the name servers or DS values in a claim's item, unless that is being deleted."""
    newest = max(facts.placed, key=lambda place: place.generation, default=None)
    item = newest.item if newest is not None else None
    return values_in(item) if item is not None and not item.is_leaving else ()


def child_verdict(facts: ClaimFacts) -> Verdict | None:
    """Return why a claim gets no values from its child Zone. None if it does, or names no child.

    The message reveals nothing about another namespace's Zone unless it has the right domain.
    """
    child, key = facts.child, facts.claim.child_key
    if child is None or key is None or child_values(facts):
        return None
    zone, body = child.zone, facts.claim.spec.type.body
    mismatch = child_mismatch(zone, child.domain, body) if zone is not None else None
    if mismatch is not None and key.namespace == facts.claim.metadata.namespace:
        return refused(Reason.DENIED_BY_POLICY, mismatch)
    if zone is None or mismatch is not None:
        cause = f"There is no public Zone {key} for {child.domain}. Create it, or correct spec.{body}.fromZone."
    elif zone.metadata.deleting:
        cause = f"Zone {key} of spec.{body}.fromZone is being deleted."
    elif is_ds(facts.claim):
        advice = (
            "see its status" if zone.spec.dnssec or zone.status.dnssec else "it needs spec.dnssec, even an empty one"
        )
        cause = explain_impossible_ds(zone) or f"Waiting for the DS of Zone {key}; {advice}."
    else:
        cause = f"Waiting for the name servers of Zone {key}; see its status."
    stays = (
        f" The current {'DS' if is_ds(facts.claim) else 'delegation'} stays published." if placed_values(facts) else ""
    )
    return undecided(Reason.ZONE_NOT_RESOLVED, f"{cause}{stays}")


def child_ends(facts: ClaimFacts, item: RecordSetItem) -> bool:
    """Return whether the item delegates to a child Zone whose ledger is deleted next."""
    child = facts.child
    return child is not None and child.zone is not None and child.ends and points_at(facts.claim, item, child.zone)


def points_at(claim: RecordSet, item: RecordSetItem, child: Zone) -> bool:
    """Return whether the item of a claim with `fromZone` delegates to a Zone.

    An item from an earlier generation may have other name servers than those of the Zone that the claim names now.
    """
    if item.observed_generation == claim.metadata.generation:
        return claim.child_key == child.key
    return has_values_of(item, child)


def has_values_of(item: RecordSetItem, child: Zone) -> bool:
    """Return True if an item has a Zone's name servers, or the DS of one of its keys."""
    if item.type is RecordType.DS and child.status.dnssec is not None:
        return fits(child.spec.domain_name, values_in(item), child.status.dnssec.keys)
    return item.ns is not None and not set(item.ns.name_servers).isdisjoint(name_servers(child))


def own_report(snapshot: UnitSnapshot, facts: ClaimFacts) -> ChildReport | None:
    """Return what the provider shows at the name of a claim with `fromZone`."""
    status = snapshot.unit.status.zone if snapshot.unit is not None else None
    reports = (status.child_zones if status is not None else None) or ()
    own = (report for report in reports if facts.child is not None and report.domain_name == facts.child.domain)
    return next(own, None)
