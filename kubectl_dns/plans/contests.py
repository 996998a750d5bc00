"""Decides among the RecordSets at one name, as core does."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import cast

from kubectl_dns.objects import members
from kubectl_dns.objects.claims import ZoneKey
from kubectl_dns.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.plans.manifests import Key
from kubectl_dns.plans.pairs import PairRules, RecordSet
from libdnsapi.api.admission_warnings import BELONGS_TO
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.dns._addresses import ONE_NAMESPACE, address_owner
from libdnsapi.dns.ownership import MAX_MEMBERS, group_advice


@dataclass(slots=True)
class Contest:
    """The RecordSets at one name."""

    zone: ZoneKey
    name: str
    rules: PairRules
    staying: list[RecordSet] = field(default_factory=list)
    leaving: list[RecordSet] = field(default_factory=list)
    asking: list[tuple[str, RecordSet]] = field(default_factory=list)
    """The RecordSets that do not own the name yet, each with its creation time."""
    is_protected: bool = False

    def in_the_way(self, one: RecordSet, others: Iterable[RecordSet]) -> Iterator[RecordSet]:
        """Yield the RecordSets that conflict with this one."""
        return (other for other in others if other[0] != one[0] and self.rules.exclude(self.zone, other, one))

    def foreign(self, one: RecordSet, others: Iterable[RecordSet]) -> RecordSet | None:
        """Return the first conflicting RecordSet of another namespace."""
        return next((other for other in self.in_the_way(one, others) if other[0][1] != one[0][1]), None)

    def rival(self, one: RecordSet) -> RecordSet | None:
        """Return the RecordSet of another namespace whose address type keeps this one out of a protected Zone."""
        own = (old for old in self.leaving if old[0][1] == one[0][1])
        return address_rival(one, [*self.staying, *own]) if self.is_protected else None

    def refused_successor(self, old: RecordSet) -> str:
        """Return the name of the refused RecordSet that would replace a deleted one, or ""."""
        near = (one for _, one in self.asking if one[0][1] == old[0][1])
        successors = list(self.in_the_way(old, near))
        return "" if not successors or any(one in self.staying for one in successors) else _title(min(successors))


def address_rival(one: RecordSet, owners: Iterable[RecordSet]) -> RecordSet | None:
    """Return the RecordSet of another namespace that owns the address records at this RecordSet's name, or None."""
    by_claim = {_Claim.of(other): other for other in owners if isinstance(other[1].get("type"), str)}
    found = address_owner(_Claim.of(one), by_claim)
    return by_claim[found] if found else None


def decide(name: Contest, result: dict[Key, PlannedChange]) -> None:
    """Decide which RecordSets get a DNS name, as core does if deletions come last (`kubectl apply --prune`).

    The oldest RecordSet goes first, but one that needs a deletion follows the others. A deleted record stays until a
    successor in its namespace is admitted, and until then it blocks other namespaces.
    """
    for one in list(name.staying):
        change = result.get(one[0])
        if change is not None and change.action is PlannedAction.CHANGE and not change.is_refused:
            _refuse(name, one, next(name.in_the_way(one, name.staying), None), result)
    by_age = sorted(name.asking, key=lambda pair: (any(name.in_the_way(pair[1], name.leaving)), pair[0]))
    waiting, pending = [one for _, one in by_age], list(name.leaving)
    while True:
        for one in (one for one in waiting if not name.foreign(one, pending)):
            _admit(name, one, result)
        waiting = [one for one in waiting if name.foreign(one, pending)]
        still = [old for old in pending if name.refused_successor(old)]
        if len(still) == len(pending):
            break
        pending = still
    for one in waiting:
        _refuse(name, one, name.foreign(one, pending), result)
    for old in pending:
        _note(old[0], f"The record stays until RecordSet {name.refused_successor(old)} can replace it.", result)


def _admit(name: Contest, one: RecordSet, result: dict[Key, PlannedChange]) -> None:
    change = result.get(one[0])
    conflict = change.preview.conflict if change and change.preview else ""
    named = {word.rstrip(".") for word in re.findall(r"[\w.-]+/[\w.-]+", conflict)}
    if change and conflict and named.isdisjoint(map(_title, name.leaving)):
        result[change.key] = change.refused(conflict)
    elif owner := next(name.in_the_way(one, name.staying), None):
        _refuse(name, one, owner, result)
    elif change and (rival := name.rival(one)):
        result[change.key] = change.refused(
            f"{rival[1]['type']} {name.name} {BELONGS_TO}{_title(rival)}: {ONE_NAMESPACE}."
        )
    elif change and sum(other[1].get("type") == one[1].get("type") for other in name.staying) >= MAX_MEMBERS:
        result[change.key] = change.refused(f"Its group has {MAX_MEMBERS} members already, which is the limit.")
    else:
        name.staying.append(one)
        if not name.is_protected and (old := name.foreign(one, name.leaving)):
            end = ": use kubectl dns move" if old[1].get("type") == one[1].get("type") else "."
            _note(one[0], f"The name moves here from {_title(old)}. DNS has no answer in between{end}", result)


def _refuse(name: Contest, one: RecordSet, owner: RecordSet | None, result: dict[Key, PlannedChange]) -> None:
    if owner is not None and one[0] in result:
        what = f"{owner[1].get('type')} {name.name} in Zone {'/'.join(name.zone)}"
        advice = group_advice(_Claim.of(one), _Claim.of(owner))
        result[one[0]] = result[one[0]].refused(f"{what} {BELONGS_TO}{_title(owner)}.{advice}")


@dataclass(frozen=True, slots=True)
class _Claim:
    """A RecordSet in the form that core's ownership rules need."""

    key: ObjectKey
    type: RecordType
    set_identifier: str
    leaving: bool = False

    @classmethod
    def of(cls, one: RecordSet) -> "_Claim":
        return cls(ObjectKey(*one[0][1:]), cast("RecordType", one[1].get("type")), members.identifier(one[1]))

    def to_json(self) -> JsonObject:
        return {}


def _note(key: Key, note: str, result: dict[Key, PlannedChange]) -> None:
    if key in result:
        result[key] = result[key].noted(note)


def _title(one: RecordSet) -> str:
    return "/".join(one[0][1:])
