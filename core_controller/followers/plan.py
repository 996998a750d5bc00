"""Decides about the copies at one owner name, and finds what differs there. Pure.

Only a record that the leader provably owns is copied, and a copy is deleted only on evidence (`endings.py`).
"""

from collections.abc import Iterator
from typing import NamedTuple

from core_controller.followers import writes
from core_controller.followers.differences import (
    copy_difference,
    differs,
    is_same,
    no_original,
    not_copied,
    of_alias,
    only_here,
    override_difference,
    under_way,
    unpublished,
)
from core_controller.followers.names import NamePair
from core_controller.followers.snapshot import Entry, NameFacts, PairFacts, as_original, set_key
from core_controller.zoneunit.indexes.follower_findings import Difference, DifferenceKind
from core_controller.zoneunit.plan.acceptance.deletion_policy import RETAIN, Outcome
from libdnsapi.api._deletion_delay import IMMEDIATE
from libdnsapi.api.dns.bodies import CONTENT_FIELDS
from libdnsapi.api.dns.recordset import RecordSet, RecordSetSpec
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.externaldns.names import YIELDS_TO_ANNOTATION
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.contract._follower_copies import BEHIND_CNAME, HOST_TYPES, NotCopied
from libdnsapi.contract.targets import Target
from libdnsapi.dns._record_set_key import RecordSetKey

_ADOPTION: JsonObject = {"enabled": True, "whenMissing": "Create"}


class Decision(NamedTuple):
    """The result for one record set. Without a difference, it is live in both zones."""

    difference: Difference | None
    write: writes.Write | None = None


def plan_name(zones: PairFacts, facts: NameFacts) -> list[Decision]:
    """Decide about each record set of a name. New copies come before the deletions of those that they replace."""
    name = NamePair(zones, facts)
    decided = {key: _with_original(name, original, name.copies.get(key)) for key, original in name.originals.items()}
    left = (_without_original(name, copy, decided) for key, copy in name.copies.items() if key not in decided)
    others = [*left, *map(Decision, only_here(name))]
    if zones.frozen:
        decided = {key: one._replace(write=_rescue(name, name.originals[key])) for key, one in decided.items()}
        others = [one._replace(write=None) for one in others]
    return [*(each for key, one in decided.items() for each in _for_each_original(name, key, one)), *others]


def _for_each_original(name: NamePair, key: RecordSetKey, decision: Decision) -> list[Decision]:
    """Count the result of a CNAME for each alias that it is the copy of."""
    first, *others = [of_alias(one, decision.difference) for one in name.aliases_of(key)] or [decision.difference]
    return [Decision(first, decision.write), *map(Decision, others)]


def _with_original(name: NamePair, original: Entry, copy: RecordSet | None) -> Decision:
    item = original.item
    if copy is not None and (decision := _if_it_goes(name, copy)):
        return decision
    wanted = _wanted(name, item, copy)
    if not name.has_record(copy) and (overrides := name.overrides(item)):
        return Decision(override_difference(name, item, wanted, overrides), writes.delete(copy) if copy else None)
    if item.restored is not None or (original.place.is_refused and (copy is None or not is_same(wanted, copy.spec))):
        return Decision(unpublished(original, item), _rescue(name, original))
    if isinstance(wanted, NotCopied):
        return Decision(not_copied(name, item, copy, wanted), _put(name, item, copy.spec, copy) if copy else None)
    if (write := _put(name, item, wanted, copy)) or copy is None:
        return Decision(under_way(item)._replace(original=item.key), write)
    at_leader = None if original.is_live or original.ends else unpublished(original, item)
    return Decision(copy_difference(name, item, copy) or at_leader)


def _if_it_goes(name: NamePair, copy: RecordSet) -> Decision | None:
    """Decide about a copy that is being deleted, or that core's planner has found in the way of an override."""
    if copy.metadata.deleting:
        return Decision(under_way(copy.spec))
    if (namespace := copy.metadata.annotations.get(YIELDS_TO_ANNOTATION)) is None:
        return None
    others = (one for one in name.facts.claims if one.key.namespace == namespace and not one.metadata.deleting)
    entries = [name.facts.entries.get(one.key) for one in others if one is not copy]
    if not any(one is None or one.ends for one in entries):  # its successor was taken back
        return Decision(under_way(copy.spec), writes.unannotate(copy, YIELDS_TO_ANNOTATION))
    policy = IMMEDIATE if copy.metadata.annotations.get(DELETION_POLICY_ANNOTATION) == IMMEDIATE else None
    return Decision(under_way(copy.spec), writes.delete(copy, policy=policy, successor_in=namespace))


def _rescue(name: NamePair, original: Entry) -> writes.Write | None:
    """Keep a name answering whose copy or override was deleted, while the leader's content is not to be copied.

    A deleted copy comes back as it was. Anything else gets the accepted content, unless that may be a backup's.
    """
    item, key = original.item, set_key(original.item)
    waiting = [one.item for one in name.facts.entries.values() if one.ends and key.conflicts_with(set_key(one.item))]
    if key in name.copies or not waiting or name.overrides(item):
        return None
    spec = _wanted(name, item, None)
    is_owned = item.restored is None or original.is_live or original.place.reason == Reason.PROVIDER_INVALID_REQUEST
    earlier = next((one for one in waiting if one.key == writes.copy_key(name.follower, item)), None)
    if isinstance(spec, NotCopied) or not (earlier or is_owned):
        return None
    content = {field: getattr(earlier, field) for field in CONTENT_FIELDS} if earlier else {}
    return _put(name, item, spec.model_copy(update=content), None)


def _wanted(name: NamePair, item: RecordSetItem, copy: RecordSet | None) -> RecordSetSpec | NotCopied:
    if name.is_behind_cname(set_key(item)):
        return BEHIND_CNAME
    spec = name.zones.pair.copy_of(item, [one.item for one in name.facts.originals if one.place.may_have_record])
    if isinstance(spec, NotCopied) or (copy is not None and is_same(spec, copy.spec)):
        return spec
    return name.zones.pair.refusal(spec, name.zones.version) or spec


def _put(name: NamePair, item: RecordSetItem, spec: RecordSetSpec, copy: RecordSet | None) -> writes.Write | None:
    """Return the write of a copy. One that has its record keeps `adoption` until its next edit, to save a write."""
    if copy is not None and name.has_record(copy):
        adopts = copy.spec.adoption == _ADOPTION and is_same(spec, copy.spec)
    else:
        adopts = (name.zones.adopts or set_key(item) in name.facts.released) and not item.acme_tokens
        adopts = adopts and not name.zones.version.payload_problems(Target.RECORD_SET, {"adoption": _ADOPTION})
    spec = spec.model_copy(update={"adoption": _ADOPTION if adopts else None})
    original = next((one.item for one in name.aliases_of(set_key(item))), item)
    return writes.put(name.follower, original, spec, copy, retains=item.key in name.facts.retaining)


def _without_original(name: NamePair, copy: RecordSet, decided: dict[RecordSetKey, Decision]) -> Decision:
    """Delete a copy if its original was deleted on request, and whatever replaces it can follow without a gap."""
    key, waiting = set_key(copy.spec), under_way(copy.spec)
    if decision := _if_it_goes(name, copy):
        return decision
    if awaited := next((one for one in name.related(key) if set_key(one.item) not in decided), None):
        return Decision(unpublished(awaited, copy.spec))
    lacking = dict(_lacking(name, key, decided))
    hosts = [new for new in lacking if new.type in HOST_TYPES]  # a CNAME's clients need these, and not a TXT
    is_replaced = any(name.replaces(new, copy) for new in hosts or lacking)
    pending = (new for new, kind in lacking.items() if kind is DifferenceKind.UNDER_WAY)
    if any(new not in name.copies or not is_replaced for new in pending):
        return Decision(waiting)
    if lacking and not is_replaced and name.has_record(copy):
        return Decision(differs(DifferenceKind.OUTDATED, copy.spec, "its successor is not copied"))
    write = _deletion(name, copy, is_replaced=is_replaced)
    return Decision(waiting if write else no_original(copy), write)


def _lacking(
    name: NamePair, old: RecordSetKey, decided: dict[RecordSetKey, Decision]
) -> Iterator[tuple[RecordSetKey, DifferenceKind]]:
    """Yield the leader's record sets that get an old one's clients, and that the follower does not have yet."""
    for key in (
        set_key(one.item) for one in name.related(old) if not one.ends or old.conflicts_with(set_key(one.item))
    ):
        if (difference := decided[key].difference) and not name.has_record(name.copies.get(key)):
            yield key, difference.kind


def _deletion(name: NamePair, copy: RecordSet, *, is_replaced: bool) -> writes.Write | None:
    key = set_key(as_original(copy))
    if (edited := name.published.get(key)) is not None:  # it has become an alias, or is none any more
        may_go = edited.item.restored is None and (is_replaced or not name.has_record(copy))
        return writes.delete(copy, successor_in=name.follower.namespace if is_replaced else None) if may_go else None
    ending = name.facts.endings.get(key)
    match ending.outcome if ending is not None and ending.original == copy.original_key else None:
        case Outcome.DELETED:
            return writes.delete(copy, policy=IMMEDIATE, successor_in=name.follower.namespace if is_replaced else None)
        case Outcome.RETAINED:
            return writes.delete(copy, policy=RETAIN)
        case _:
            return None
