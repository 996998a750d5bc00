"""Decides about the copies at one owner name, and finds what differs there. Pure.

Only a record that the leader provably owns is copied, and a copy is deleted only on evidence (`endings.py`).
"""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import NamedTuple

from core_controller.followers import writes
from core_controller.followers.snapshot import Entry, NameFacts, PairFacts, owner_of, set_key
from core_controller.zoneunit.comparisons import Difference, DifferenceKind
from core_controller.zoneunit.plan.acceptance.deletion_policy import RETAIN, Outcome
from core_controller.zoneunit.plan.ownership.conflicts import ItemOwner
from libdnsapi.api._deletion_delay import IMMEDIATE
from libdnsapi.api._followers import TOGETHER
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns.recordset import RecordSet, RecordSetSpec
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.externaldns.names import YIELDS_TO_ANNOTATION
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.contract._copies import NotCopied, Original
from libdnsapi.contract.targets import Target
from libdnsapi.dns._record_set_key import RecordSetKey
from libdnsapi.dns.ownership import conflict
from libdnsapi.dns.records import canonical_values

_ADOPTION: JsonObject = {"enabled": True, "whenMissing": "Create"}


class Decision(NamedTuple):
    """The result for one record set. Without a difference, it is live in both zones."""

    difference: Difference | None
    write: writes.Write | None = None


def plan_name(zones: PairFacts, facts: NameFacts) -> list[Decision]:
    """Decide about each record set of a name. New copies come before the deletions of those that they replace."""
    copies = {set_key(claim.spec): claim for claim in facts.claims if claim.has_copy_key}
    name = _Name(zones, facts, _published(zones, facts), copies)
    decided = {key: _with_original(name, original, copies.get(key)) for key, original in name.published.items()}
    left = (_without_original(name, copy, decided) for key, copy in copies.items() if key not in decided)
    return [*decided.values(), *left, *_only_here(name)]


@dataclass(frozen=True, slots=True)
class _Name:
    zones: PairFacts
    facts: NameFacts
    published: dict[RecordSetKey, Entry]
    copies: dict[RecordSetKey, RecordSet]

    @property
    def follower(self) -> ObjectKey:
        return self.zones.pair.follower.key

    def own_entries(self) -> list[Entry]:
        """Return the follower's items that are no copies."""
        return [one for key, one in self.facts.entries.items() if key != writes.copy_key(self.follower, one.item)]

    def overrides(self, original: RecordSetItem) -> list[Entry]:
        """Return the follower's own items that rightly stand in the place of an original's copy."""
        allowed = (original.key.namespace, self.follower.namespace)
        own = (one for one in self.own_entries() if one.item.key.namespace in allowed and not one.ends)
        as_copy = ItemOwner(original.model_copy(update={"record_set_namespace": self.follower.namespace}))
        return [one for one in own if conflict(as_copy, [ItemOwner(one.item)], self.zones.rules)]

    def has_record(self, copy: RecordSet | None) -> bool:
        return copy is not None and copy.key in self.facts.entries and self.facts.entries[copy.key].place.is_marked


def _published(zones: PairFacts, facts: NameFacts) -> dict[RecordSetKey, Entry]:
    """Return the items that own a record. For a moment, that includes one whose successor has replaced it."""
    marked = [one for one in facts.originals if one.place.is_marked and zones.pair.needs(one.item)]
    staying = [set_key(one.item) for one in marked if not one.ends]
    replaced = [one for one in marked if one.item.is_leaving and any(map(set_key(one.item).conflicts_with, staying))]
    return {set_key(one.item): one for one in marked if one not in replaced}


def _with_original(name: _Name, original: Entry, copy: RecordSet | None) -> Decision:
    item = original.item
    if copy is not None and (decision := _if_it_goes(copy)):
        return decision
    wanted = _wanted(name, item, copy)
    if not name.has_record(copy) and (overrides := name.overrides(item)):
        return Decision(_override_difference(name, item, wanted, overrides), writes.delete(copy) if copy else None)
    if item.restored is not None or (original.place.is_refused and (copy is None or not _is_same(wanted, copy.spec))):
        return Decision(_unpublished(original))
    if isinstance(wanted, NotCopied):
        return Decision(_not_copied(name, item, copy, wanted), _put(name, item, copy.spec, copy) if copy else None)
    if (write := _put(name, item, wanted, copy)) or copy is None:
        return Decision(_under_way(item)._replace(original=item.key), write)
    at_leader = None if original.is_live or original.ends else _unpublished(original)
    return Decision(_copy_difference(name, item, copy) or at_leader)


def _if_it_goes(copy: RecordSet) -> Decision | None:
    """Decide about a copy that is being deleted, or that core's planner has found in the way of an override."""
    if copy.metadata.deleting:
        return Decision(_under_way(copy.spec))
    if namespace := copy.metadata.annotations.get(YIELDS_TO_ANNOTATION):
        return Decision(_under_way(copy.spec), writes.delete(copy, yields_to=namespace))
    return None


def _wanted(name: _Name, item: RecordSetItem, copy: RecordSet | None) -> RecordSetSpec | NotCopied:
    spec = name.zones.pair.copy_of(item)
    if isinstance(spec, NotCopied) or (copy is not None and _is_same(spec, copy.spec)):
        return spec
    return name.zones.pair.refusal(spec, name.zones.version) or spec


def _put(name: _Name, item: RecordSetItem, spec: RecordSetSpec, copy: RecordSet | None) -> writes.Write | None:
    """Return the write of a copy. One that has its record keeps `adoption` until its next edit, to save a write."""
    if copy is not None and name.has_record(copy):
        adopts = copy.spec.adoption == _ADOPTION and _is_same(spec, copy.spec)
    else:
        adopts = (name.zones.adopts or set_key(item) in name.facts.released) and not item.acme_tokens
        adopts = adopts and not name.zones.version.payload_problems(Target.RECORD_SET, {"adoption": _ADOPTION})
    spec = spec.model_copy(update={"adoption": _ADOPTION if adopts else None})
    return writes.put(name.follower, item, spec, copy, retains=item.key in name.facts.retaining)


def _without_original(name: _Name, copy: RecordSet, decided: dict[RecordSetKey, Decision]) -> Decision:
    """Delete a copy if its original was deleted on request, and whatever replaces it can follow without a gap."""
    if decision := _if_it_goes(copy):
        return decision
    key, waiting = set_key(copy.spec), Decision(_under_way(copy.spec))
    related = [
        one for one in name.facts.originals if one.item.type == key.type or key.cname_excludes(set_key(one.item))
    ]
    coming = (one for one in related if set_key(one.item) not in decided and name.zones.pair.needs(one.item))
    if awaited := next((one for one in coming if one.place.may_have_record), None):
        return Decision(_unpublished(awaited)._replace(record=_record(copy.spec)))
    keys = (set_key(one.item) for one in related if not one.ends)
    lacking = {new: found for new in keys if new in decided and (found := decided[new].difference)}
    lacking = {new: found for new, found in lacking.items() if not name.has_record(name.copies.get(new))}
    if any(found.kind is DifferenceKind.UNDER_WAY and new not in name.copies for new, found in lacking.items()):
        return waiting
    ready = any(key.conflicts_with(new) and new in name.copies for new in lacking)
    if lacking and not ready and name.has_record(copy):
        is_stuck = any(found.kind is not DifferenceKind.UNDER_WAY for found in lacking.values())
        return (
            Decision(_differs(DifferenceKind.OUTDATED, copy.spec, "its successor is not copied"))
            if is_stuck
            else waiting
        )
    ending = name.facts.endings.get(key)
    match ending.outcome if ending is not None and ending.original == copy.original_key else None:
        case Outcome.DELETED if ready:
            return waiting._replace(write=writes.delete(copy, yields_to=name.follower.namespace))
        case Outcome() as outcome:
            return waiting._replace(
                write=writes.delete(copy, policy=IMMEDIATE if outcome is Outcome.DELETED else RETAIN)
            )
        case None:
            command = f"kubectl delete recordset {copy.key.name} --namespace {copy.key.namespace}"
            return Decision(
                _differs(DifferenceKind.NO_ORIGINAL, copy.spec, f"no original; to remove it, run `{command}`")
            )


def _only_here(name: _Name) -> Iterator[Decision]:
    """Yield the records of deleted copies that still answer. Under Together, the follower's own records differ too."""
    follows, own = name.zones.pair.follower.spec.follows, name.own_entries()
    overrides = [one for original in name.published.values() for one in name.overrides(original.item)] if own else []
    for one in name.facts.entries.values():
        if not one.place.is_marked or set_key(one.item) in name.published | name.copies or one in overrides:
            continue
        if one not in own:
            cause = "its deletion waits" if one.ends else "its copy is missing"
            yield Decision(_differs(DifferenceKind.OTHER, one.item, cause))
        elif follows is not None and follows.serve == TOGETHER:
            yield Decision(_differs(DifferenceKind.OTHER, one.item, f"only here, from RecordSet {owner_of(one.item)}"))


def _override_difference(
    name: _Name, item: RecordSetItem, wanted: RecordSetSpec | NotCopied, overrides: list[Entry]
) -> Difference | None:
    if late := next((one for one in overrides if not one.is_live), None):
        return _differs(DifferenceKind.OTHER, item, f"RecordSet {late.item.key} is not published")
    must_match = name.zones.pair.has_same_clients and not isinstance(wanted, NotCopied)
    if must_match and not any(_is_same(wanted, one.item) for one in overrides):
        return _differs(DifferenceKind.OTHER, item, f"overridden by RecordSet {overrides[0].item.key}")
    return None


def _copy_difference(name: _Name, item: RecordSetItem, copy: RecordSet) -> Difference | None:
    """Return why an up-to-date copy is not live. Its message may show a stranger's record, so teams get the reason."""
    entry, generation = name.facts.entries.get(copy.key), copy.metadata.generation
    accepted = find_condition(copy.status.conditions, ConditionType.ACCEPTED)
    if entry is not None and entry.place.generation == generation and not entry.ends:
        if entry.is_live:
            return None
        reason = entry.place.reason if entry.place.is_refused else ""
    else:
        reason = (
            accepted.reason if accepted and accepted.is_false and accepted.observed_generation == generation else ""
        )
    if reason in ("", Reason.ZONE_NOT_ACCEPTED):
        return _under_way(item)
    if reason == Reason.RECORD_SET_CONFLICT and name.copies.keys() - name.published.keys():
        return _differs(DifferenceKind.OTHER, item, "an earlier copy is in its way")
    failure = NotCopied(f"{reason} in RecordSet {copy.key}", "The Zone's owner can see the cause in its status.")
    return _not_copied(name, item, copy, failure)


def _not_copied(name: _Name, item: RecordSetItem, copy: RecordSet | None, why: NotCopied) -> Difference:
    is_outdated = name.has_record(copy)
    kind = DifferenceKind.OUTDATED if is_outdated else DifferenceKind.NOT_COPIED
    effect = "still has the old content of" if is_outdated else "lacks"
    warning = f"The follower {name.follower} {effect} this record ({why.cause}). {why.remedy(item.key.namespace)}"
    return Difference(kind, _record(item), why.cause, item.key, warning)


def _unpublished(original: Entry) -> Difference:
    return _differs(
        DifferenceKind.OTHER, original.item, f"the leader has not published RecordSet {owner_of(original.item)}"
    )


def _under_way(record_set: Original) -> Difference:
    return _differs(DifferenceKind.UNDER_WAY, record_set, "pending")


def _differs(kind: DifferenceKind, record_set: Original, cause: str) -> Difference:
    return Difference(kind, _record(record_set), cause)


def _record(record_set: Original) -> str:
    return " ".join(filter(None, (record_set.name, *set_key(record_set))))


def _is_same(wanted: RecordSetSpec | NotCopied, other: Original) -> bool:
    return not isinstance(wanted, NotCopied) and _content(wanted) == _content(other)


def _content(one: Original) -> tuple[object, ...]:
    return set_key(one), one.ttl, one.options or None, canonical_values(one.type, one)
