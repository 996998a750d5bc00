"""Finds the members of groups whose content core refuses. The provider never sees it, so it cannot wait for it.

Until such a member is corrected, the others of its group keep their options and are not deleted. Only the Provider
knows which options move traffic, so all count.
"""

from core_controller.zoneunit.plan.acceptance.adoption import adoption_verdict, as_permitted
from core_controller.zoneunit.plan.acceptance.record_sets import (
    ZoneVerdicts,
    record_verdict,
    rules_verdict,
    zone_admits,
)
from core_controller.zoneunit.plan.ownership.items import desired_item
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, UnitSnapshot
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.previews import is_preview


def refused_members(snapshot: UnitSnapshot, zone: ZoneVerdicts, group: NameGroup) -> dict[ObjectKey, RecordSet]:
    """Return a DNS name's new or edited routing group members that the Zone allows, but whose content core refuses."""
    changed = (facts for facts in group.claims if _is_changed_member(facts) and zone_admits(snapshot, zone, facts))
    return {facts.claim.key: facts.claim for facts in changed if _is_refused(snapshot, zone, facts)}


def _is_changed_member(facts: ClaimFacts) -> bool:
    claim = facts.claim
    if not claim.spec.set_identifier or claim.metadata.deleting or is_preview(claim.spec.adoption):
        return False
    return bool(facts.delayed_places) or all(place.generation != claim.metadata.generation for place in facts.placed)


def _is_refused(snapshot: UnitSnapshot, zone: ZoneVerdicts, facts: ClaimFacts) -> bool:
    if record_verdict(snapshot, zone, facts) or rules_verdict(snapshot, facts):
        return True
    return adoption_verdict(snapshot, facts, as_permitted(snapshot, facts, desired_item(facts))) is not None
