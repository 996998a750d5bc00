"""Lets a RecordSet that was written for a follower take the place of the copies in its way.

Each such copy gets the annotation `yields-to`. `core_controller.followers` then deletes it, and its record is handed
over like that of a pipeline: in one change, and without a delay or the guard.
"""

from dataclasses import replace

from core_controller.zoneunit.plan.acceptance.record_sets import record_verdict
from core_controller.zoneunit.plan.ownership.conflicts import ItemOwner, name_conflict
from core_controller.zoneunit.plan.ownership.decisions import annotated
from core_controller.zoneunit.plan.ownership.entry_rules import entry_conflict
from core_controller.zoneunit.plan.ownership.items import desired_item
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.snapshot import ClaimFacts
from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.reasons import Reason
from libdnsapi.api.source_metadata.names import YIELDS_TO_ANNOTATION
from libdnsapi.api.status.previews import is_preview
from libdnsapi.api.verdicts import refused, undecided
from libdnsapi.contract.follower_copies import ZonePair
from libdnsapi.contract.follower_overrides import can_replace, describe_removal
from libdnsapi.ledger import transitions


def removal_verdict(name: NameState, facts: ClaimFacts) -> Verdict | None:
    """Refuse a new override that excludes records which it cannot replace, as a CNAME does with an MX."""
    zone = name.snapshot.zone
    if zone is None or zone.spec.follows is None or facts.claim.has_copy_key:
        return None  # it is no override
    if any(place.item and not is_preview(place.item.adoption) for place in facts.own_places):
        return None  # an override that was accepted earlier stays

    override = desired_item(facts)
    removed = []
    for record in _find_leaders_records(name, override):
        if record.acme_tokens or can_replace(override.type, record.type):
            continue
        if _excludes(name, override, record):
            # The message names the leader's RecordSet, because that is the one to remove.
            copy = name.group.find_claim(record.key)
            original = copy.claim.original_key if copy is not None else None
            removed.append((record.type, original or record.key))
    if not removed:
        return None
    return refused(Reason.RECORD_SET_CONFLICT, describe_removal(override.type, removed))


def _find_leaders_records(name: NameState, override: RecordSetItem) -> list[RecordSetItem]:
    """Return the copies at a name, and the originals that nothing else keeps from getting one."""
    snapshot = name.snapshot
    staying = [owner.item for owner in name.owners if not owner.leaving]
    copies = [item for item in staying if snapshot.is_followers_copy(item)]
    if snapshot.leader is None or snapshot.zone is None:
        return copies

    # The follower does not lose an original that is hidden already, by another override or by a record of this type.
    # That record counts even if it is deleted, so that an override can come back under another object name.
    rivals = [item for item in staying if item not in copies]
    rivals += [owner.item for owner in name.owners if owner.type is override.type]

    # An original counts before it is copied. Otherwise an override could overtake the copy, and keep it out.
    pair = ZonePair(snapshot.leader, snapshot.zone, snapshot.leader.spec.provider)
    originals = []
    for original in name.group.at_leader:
        if pair.needs(original) and not any(_excludes(name, original, rival) for rival in rivals):
            originals.append(original)
    return copies + originals


def _excludes(name: NameState, item: RecordSetItem, other: RecordSetItem) -> bool:
    return name_conflict(name.snapshot, item, [ItemOwner(transitions.as_staying(other))]) is not None


def displace_copies(name: NameState, item: RecordSetItem) -> Verdict | None:
    """If only copies keep an acceptable item from its name, note them and return why it waits. Else return None."""
    snapshot = name.snapshot
    copies = [owner for owner in name.owners if snapshot.is_followers_copy(owner.item)]
    if not copies or snapshot.is_followers_copy(item):
        return None  # only an override displaces a copy
    if is_preview(item.adoption):
        return None  # it would publish nothing in the copy's place

    other_owners = [owner for owner in name.owners if owner not in copies]
    if entry_conflict(snapshot, item, other_owners):
        return None  # the copies would go, and the item could still not enter

    in_the_way = [copy.item for copy in copies if name_conflict(snapshot, item, [copy])]
    if any(copy.is_delayed for copy in in_the_way):
        return None  # it was deleted before, so its delay and the guard count

    is_from_team = item.key.namespace != snapshot.key.namespace
    if is_from_team and _has_unknown_original(name, in_the_way):
        return None  # the record could be another team's

    if missing := _missing_member(name, item, in_the_way):
        message = f"The copied routing group is replaced as a whole. Also apply the member {missing} to this Zone."
        return undecided(Reason.OWNER_STATE_NOT_RESOLVED, message)

    for copy in in_the_way:
        name.displaced.setdefault(copy.key, item.key.namespace)  # the oldest override asks first
    return undecided(
        Reason.RECONCILING,
        "Waiting to replace the copy of the leader's record. If this lasts, the Zone's status.following says why.",
    )


def _has_unknown_original(name: NameState, copies: list[RecordSetItem]) -> bool:
    """Return True if a copy no longer says whose it is, because it is from before `follows` was removed."""
    without_original = {facts.claim.key for facts in name.group.claims if facts.claim.original_key is None}
    return any(copy.key in without_original for copy in copies)


def annotate_displaced_copies(name: NameState) -> None:
    """Name the successor's namespace on each copy that has to go."""
    for key, namespace in name.displaced.items():
        decision = name.decisions.get(key)
        if decision is None or decision.finalizers is not None:
            continue
        if decision.facts.claim.metadata.annotations.get(YIELDS_TO_ANNOTATION) != namespace:
            name.decisions[key] = replace(
                decision, finalizers=annotated(decision.facts, YIELDS_TO_ANNOTATION, namespace)
            )


def _missing_member(name: NameState, item: RecordSetItem, copies: list[RecordSetItem]) -> str | None:
    """Return a copied member that the item's group lacks. Without it, the others would get its traffic."""
    if item.set_identifier is None:
        return None

    applied = set()
    for facts in name.group.claims:
        spec = facts.claim.spec
        is_in_group = facts.claim.key.namespace == item.key.namespace and spec.type is item.type
        if is_in_group and record_verdict(name.snapshot, name.zone, facts) is None:
            applied.add(spec.set_identifier)

    copied = {copy.set_identifier for copy in copies if copy.type is item.type and copy.set_identifier}
    return min(copied - applied, default=None)
