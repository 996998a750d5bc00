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
from libdnsapi.api import _transitions as transitions
from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns._adoption import is_preview
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.externaldns.names import YIELDS_TO_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.api.verdicts import refused, undecided
from libdnsapi.contract._follower_copies import ZonePair
from libdnsapi.contract._follower_overrides import can_replace, describe_removal


def removal_verdict(name: NameState, facts: ClaimFacts) -> Verdict | None:
    """Refuse a new override that excludes records which it cannot replace, as a CNAME does with an MX."""
    snapshot, claim = name.snapshot, facts.claim
    if snapshot.zone is None or snapshot.zone.spec.follows is None or claim.has_copy_key:
        return None
    if any(one.item and not is_preview(one.item.adoption) for one in facts.own_places):
        return None
    item, originals = desired_item(facts), {one.claim.key: one.claim.original_key for one in name.group.claims}
    others = (one for one in _find_wanted(name, item) if not (one.acme_tokens or can_replace(item.type, one.type)))
    lost = [(one.type, originals.get(one.key) or one.key) for one in others if _excludes(name, item, one)]
    return refused(Reason.RECORD_SET_CONFLICT, describe_removal(item.type, lost)) if lost else None


def _find_wanted(name: NameState, new: RecordSetItem) -> list[RecordSetItem]:
    """Return the copies at a name, and the originals that nothing else keeps from getting one."""
    snapshot, staying = name.snapshot, [one.item for one in name.owners if not one.leaving]
    copies = [one for one in staying if snapshot.is_followers_copy(one)]
    if snapshot.leader is None or snapshot.zone is None:
        return copies
    pair = ZonePair(snapshot.leader, snapshot.zone, snapshot.leader.spec.provider)
    rivals = [one for one in staying if one not in copies] + [one.item for one in name.owners if one.type is new.type]
    needed = (one for one in name.group.at_leader if pair.needs(one))
    return copies + [one for one in needed if not any(_excludes(name, one, rival) for rival in rivals)]


def _excludes(name: NameState, one: RecordSetItem, other: RecordSetItem) -> bool:
    return name_conflict(name.snapshot, one, [ItemOwner(transitions.as_staying(other))]) is not None


def displace_copies(name: NameState, item: RecordSetItem) -> Verdict | None:
    """If only copies keep an acceptable item from its name, note them and return why it waits. Else return None."""
    snapshot = name.snapshot
    copies = [one for one in name.owners if snapshot.is_followers_copy(one.item)]
    if not copies or snapshot.is_followers_copy(item) or is_preview(item.adoption):
        return None
    if entry_conflict(snapshot, item, [one for one in name.owners if one not in copies]):
        return None
    in_the_way = [one.item for one in copies if name_conflict(snapshot, item, [one])]
    if any(copy.is_delayed for copy in in_the_way):
        return None  # it was deleted before, so its delay and the guard count
    unnamed = {one.claim.key for one in name.group.claims if one.claim.original_key is None}
    if item.key.namespace != snapshot.key.namespace and any(copy.key in unnamed for copy in in_the_way):
        return None  # a copy from before `follows` was removed no longer says whose it is
    if missing := _missing_member(name, item, in_the_way):
        message = f"The copied routing group is replaced as a whole. Also apply the member {missing} to this Zone."
        return undecided(Reason.OWNER_STATE_NOT_RESOLVED, message)
    for copy in in_the_way:
        name.displaced.setdefault(copy.key, item.key.namespace)
    return undecided(
        Reason.RECONCILING,
        "Waiting to replace the copy of the leader's record. If this lasts, the Zone's status.following says why.",
    )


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
    own = (one for one in name.group.claims if one.claim.key.namespace == item.key.namespace)
    valid = (one.claim.spec for one in own if record_verdict(name.snapshot, name.zone, one) is None)
    applied = {spec.set_identifier for spec in valid if spec.type is item.type}
    return min(
        {one.set_identifier for one in copies if one.type is item.type and one.set_identifier} - applied, default=None
    )
