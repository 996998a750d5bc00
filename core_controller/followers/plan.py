"""Decides about the copies at one owner name, and finds what differs there. Pure.

Only a record that the leader provably owns is copied, and a copy is deleted only on evidence (`endings.py`).
"""

from typing import NamedTuple

from core_controller.followers import writes
from core_controller.followers.differences import (
    compare_copy,
    differs,
    find_only_at_follower,
    is_same,
    no_original,
    not_copied,
    of_alias,
    override_difference,
    under_way,
    unpublished,
)
from core_controller.followers.names import NamePair
from core_controller.followers.snapshot import Entry, NameFacts, PairFacts, as_original, set_key
from core_controller.zoneunit.indexes.follower_findings import Difference, DifferenceKind
from core_controller.zoneunit.plan.acceptance.deletion_policy import RETAIN, Outcome
from libdnsapi.api.deletions.delay import IMMEDIATE
from libdnsapi.api.dns.bodies import CONTENT_FIELDS
from libdnsapi.api.dns.recordset import RecordSet, RecordSetSpec
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.api.source_metadata.names import YIELDS_TO_ANNOTATION
from libdnsapi.contract.follower_copies import BEHIND_CNAME, HOST_TYPES, NotCopied
from libdnsapi.contract.targets import Target
from libdnsapi.dns.record_set_key import RecordSetKey

_ADOPTION: JsonObject = {"enabled": True, "whenMissing": "Create"}


class Decision(NamedTuple):
    """The result for one record set. Without a difference, it is live in both zones."""

    difference: Difference | None
    write: writes.Write | None = None


def plan_name(zones: PairFacts, facts: NameFacts) -> list[Decision]:
    """Decide about each record set of a name. New copies come before the deletions of those that they replace."""
    name = NamePair(zones, facts)
    decided = {}
    for key, original in name.originals.items():
        decided[key] = _decide_with_original(name, original, name.copies.get(key))

    others = []
    for key, copy in name.copies.items():
        if key not in decided:
            others.append(_decide_without_original(name, copy, decided))
    others += map(Decision, find_only_at_follower(name))

    if zones.frozen:
        # Nothing is copied or deleted while the leader is paused, but no name may stop answering.
        for key, original in name.originals.items():
            decided[key] = decided[key]._replace(write=_plan_rescue(name, original))
        others = [decision._replace(write=None) for decision in others]

    decisions = []
    for key, decision in decided.items():
        decisions += _repeat_for_aliases(name, key, decision)
    return decisions + others


def _repeat_for_aliases(name: NamePair, key: RecordSetKey, decision: Decision) -> list[Decision]:
    """Count the result of a CNAME for each alias that it is the copy of. Only the first has the write."""
    aliases = name.aliases_of(key)
    if not aliases:
        return [decision]
    first, *others = [of_alias(alias, decision.difference) for alias in aliases]
    return [Decision(first, decision.write), *map(Decision, others)]


def _decide_with_original(name: NamePair, original: Entry, copy: RecordSet | None) -> Decision:
    """Decide about the copy of a record that the leader has published."""
    item = original.item
    if copy is not None:
        if decision := _decide_leaving_copy(name, copy):
            return decision
    wanted = _build_spec(name, item, copy)

    # An override needs no copy. But a copy that has a record must hand it over, or the name would have a gap.
    if not name.has_record(copy):
        if overrides := name.find_overrides(item):
            write = writes.delete(copy) if copy else None
            return Decision(override_difference(name, item, wanted, overrides), write)

    if _is_content_withheld(original, wanted, copy):
        return Decision(unpublished(original, item), _plan_rescue(name, original))

    # If an edit cannot be copied, the old copy keeps answering. Only its metadata follows the original.
    if isinstance(wanted, NotCopied):
        write = _plan_put(name, item, copy.spec, copy) if copy else None
        return Decision(not_copied(name, item, copy, wanted), write)

    write = _plan_put(name, item, wanted, copy)
    if write is not None or copy is None:
        return Decision(under_way(item)._replace(original=item.key), write)
    at_leader = None if original.is_live or original.ends else unpublished(original, item)
    return Decision(compare_copy(name, item, copy) or at_leader)


def _is_content_withheld(original: Entry, wanted: RecordSetSpec | NotCopied, copy: RecordSet | None) -> bool:
    """Return True if the follower must not get an item's content, because the leader may answer with another."""
    if original.item.restored is not None:
        return True  # Content from a backup would revert the copy.
    if not original.place.is_refused:
        return False
    # The leader's provider refuses this content. A copy that has it already is treated as any other.
    return copy is None or not is_same(wanted, copy.spec)


def _decide_leaving_copy(name: NamePair, copy: RecordSet) -> Decision | None:
    """Decide about a copy that is being deleted, or that core's planner has found in the way of an override."""
    if copy.metadata.deleting:
        return Decision(under_way(copy.spec))
    namespace = copy.metadata.annotations.get(YIELDS_TO_ANNOTATION)
    if namespace is None:
        return None

    # If the successor was taken back, nothing would replace the copy's record.
    if not _has_waiting_successor(name, copy, namespace):
        return Decision(under_way(copy.spec), writes.unannotate(copy, YIELDS_TO_ANNOTATION))

    # An earlier pass may have set the policy and failed to delete. The record must not get a second delay then.
    is_immediate = copy.metadata.annotations.get(DELETION_POLICY_ANNOTATION) == IMMEDIATE
    write = writes.delete(copy, policy=IMMEDIATE if is_immediate else None, successor_in=namespace)
    return Decision(under_way(copy.spec), write)


def _has_waiting_successor(name: NamePair, copy: RecordSet, namespace: str) -> bool:
    """Return True if another RecordSet of this namespace waits to enter the ledger, or to take its deletion back."""
    for claim in name.facts.claims:
        if claim is copy or claim.key.namespace != namespace or claim.metadata.deleting:
            continue
        entry = name.facts.entries.get(claim.key)
        if entry is None or entry.ends:
            return True
    return False


def _plan_rescue(name: NamePair, original: Entry) -> writes.Write | None:
    """Keep a name answering whose copy or override was deleted, while the leader's content is not to be copied.

    A deleted copy comes back as it was. Anything else gets the accepted content, unless that may be a backup's.
    """
    item = original.item
    key = set_key(item)
    if key in name.copies:
        return None
    ending = (entry.item for entry in name.facts.entries.values() if entry.ends)
    deleted = [old for old in ending if key.conflicts_with(set_key(old))]
    if not deleted:
        return None  # No answer is about to end.
    if name.find_overrides(item):
        return None  # An override keeps answering.
    spec = _build_spec(name, item, None)
    if isinstance(spec, NotCopied):
        return None

    copy_key = writes.copy_key(name.follower, item)
    deleted_copy = next((old for old in deleted if old.key == copy_key), None)
    if deleted_copy is not None:
        content = {field: getattr(deleted_copy, field) for field in CONTENT_FIELDS}
        return _plan_put(name, item, spec.model_copy(update=content), None)

    # A copy follows accepted edits anyway, so only a restored item needs a result from the leader's provider.
    # Invalid content is such a result: unlike a conflict, it does not say that the record is somebody else's.
    is_invalid = original.place.reason == Reason.PROVIDER_INVALID_REQUEST
    if item.restored is None or original.is_live or is_invalid:
        return _plan_put(name, item, spec, None)
    return None


def _build_spec(name: NamePair, item: RecordSetItem, copy: RecordSet | None) -> RecordSetSpec | NotCopied:
    """Return the spec that an item's copy should have, or why the follower cannot have it."""
    if name.is_behind_cname(set_key(item)):
        return BEHIND_CNAME
    spec = name.zones.pair.copy_of(item, name.possible_records)
    if isinstance(spec, NotCopied):
        return spec
    if copy is not None and is_same(spec, copy.spec):
        return spec
    return name.zones.pair.refusal(spec, name.zones.version) or spec


def _plan_put(name: NamePair, item: RecordSetItem, spec: RecordSetSpec, copy: RecordSet | None) -> writes.Write | None:
    """Return the write of a copy. One that has its record keeps `adoption` until its next edit, to save a write."""
    if copy is not None and name.has_record(copy):
        adopts = copy.spec.adoption == _ADOPTION and is_same(spec, copy.spec)
    else:
        adopts = _may_adopt(name, item)
    spec = spec.model_copy(update={"adoption": _ADOPTION if adopts else None})
    aliases = name.aliases_of(set_key(item))
    original = aliases[0].item if aliases else item
    return writes.put(name.follower, original, spec, copy, retains=item.key in name.facts.retaining)


def _may_adopt(name: NamePair, item: RecordSetItem) -> bool:
    """Return True if a copy may take over an equal record that the follower's zone has already."""
    # It could be somebody else's record, unless an earlier copy has left it there.
    was_released = set_key(item) in name.facts.released
    if not (name.zones.adopts or was_released):
        return False
    if item.acme_tokens:
        return False  # With `adoption`, the copy would not count as tokens, which skip the delay and the guard.
    # The follower's Provider would refuse the whole copy for an `adoption` that does not fit its schema.
    return not name.zones.version.payload_problems(Target.RECORD_SET, {"adoption": _ADOPTION})


def _decide_without_original(name: NamePair, copy: RecordSet, decided: dict[RecordSetKey, Decision]) -> Decision:
    """Delete a copy if its original was deleted on request, and whatever replaces it can follow without a gap."""
    if decision := _decide_leaving_copy(name, copy):
        return decision
    key = set_key(copy.spec)

    # A successor gets no copy until the leader has published it, so the old copy must answer until then.
    for related in name.find_related(key):
        if set_key(related.item) not in decided:
            return Decision(unpublished(related, copy.spec))

    lacking = _find_lacking_successors(name, key, decided)
    hosts = [new for new in lacking if new.type in HOST_TYPES]  # a CNAME's clients need these, and not a TXT
    is_replaced = any(name.replaces(new, copy) for new in hosts or lacking)

    # The record is handed over only when all successors that are under way have their copies. If they can stand
    # beside it, there is no hand-over, and they must be published first. Either way, the name has no gap.
    pending = [new for new, kind in lacking.items() if kind is DifferenceKind.UNDER_WAY]
    can_hand_over = is_replaced and all(new in name.copies for new in pending)
    if pending and not can_hand_over:
        return Decision(under_way(copy.spec))

    # If the successor cannot be copied, the old answer is better than none.
    if lacking and not is_replaced and name.has_record(copy):
        return Decision(differs(DifferenceKind.OUTDATED, copy.spec, "its successor is not copied"))

    write = _plan_deletion(name, copy, is_replaced=is_replaced)
    if write is None:
        return Decision(no_original(copy))
    return Decision(under_way(copy.spec), write)


def _find_lacking_successors(
    name: NamePair, old: RecordSetKey, decided: dict[RecordSetKey, Decision]
) -> dict[RecordSetKey, DifferenceKind]:
    """Return the leader's record sets that get an old one's clients, and that the follower does not have yet."""
    lacking = {}
    for related in name.find_related(old):
        key = set_key(related.item)
        # A record that waits for its own deletion is no successor, unless the leader has it in the old one's place.
        if related.ends and not old.conflicts_with(key):
            continue
        difference = decided[key].difference
        if difference is not None and not name.has_record(name.copies.get(key)):
            lacking[key] = difference.kind
    return lacking


def _plan_deletion(name: NamePair, copy: RecordSet, *, is_replaced: bool) -> writes.Write | None:
    """Return the deletion of a copy that has no original, or None if nothing proves that it should go."""
    key = set_key(as_original(copy))
    successor_in = name.follower.namespace if is_replaced else None

    # The leader still has the record, but it has become an alias, or is none any more. So its copy changes type.
    edited = name.published.get(key)
    if edited is not None:
        if edited.item.restored is not None:
            return None  # A backup must not delete a copy.
        if name.has_record(copy) and not is_replaced:
            return None  # The name would have a gap.
        return writes.delete(copy, successor_in=successor_in)

    # An item also goes missing with a lost ledger or an old backup. And the end of another RecordSet of this name
    # says nothing about the copy's own original.
    ending = name.facts.endings.get(key)
    if ending is None or ending.original != copy.original_key:
        return None
    match ending.outcome:
        case Outcome.DELETED:  # The leader has applied its own delay, so the follower adds none.
            return writes.delete(copy, policy=IMMEDIATE, successor_in=successor_in)
        case Outcome.RETAINED:  # The record still answers at the leader, so it must stay here too.
            return writes.delete(copy, policy=RETAIN)
        case _:  # The original owned no record when it was deleted, so nothing was deleted at the leader.
            return None
