"""Decides among the RecordSets at one name, as core does if deletions come last (`kubectl apply --prune`). Pure."""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import cast

from kubectl_dns.objects import claims, members
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.contents import content_of
from kubectl_dns.shared.plans import differences
from kubectl_dns.shared.plans.changes import PlannedAction
from kubectl_dns.shared.plans.pairs import PairRules, RecordSet, provider_field
from libdnsapi.api._providers import is_standby
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.dns._addresses import address_owner
from libdnsapi.dns.ownership import MAX_MEMBERS


@dataclass(frozen=True, slots=True, eq=False)
class Claim:
    """A RecordSet, or the record of a deleted one, in the form that core's ownership rules need."""

    key: ObjectKey
    spec: Document
    since: str = ""
    """A text that sorts by age."""
    position: int = -1
    """Its place in the files; -1 if core has seen what matters about it before."""
    conflict: str = ""
    """The cluster's message about who has the name."""
    is_delayed: bool = False
    """True for a deleted record that a protected Zone keeps, unless a successor replaces it."""
    can_wait: bool = False
    """True for a deleted record that can stay until a RecordSet of another namespace replaces it."""
    is_immediate: bool = False
    """True if its deletion policy or the Zone's owner skips the delay."""
    is_held: bool = False
    """True for a deletion that waits for something that no plan changes, such as a confirmation."""
    original: str = ""
    """For a follower's copy, namespace/name of its original."""
    leaving = False

    @property
    def type(self) -> RecordType:
        """The record type. The manifest may be invalid."""
        return cast("RecordType", str(self.spec.get("type")))

    @property
    def set_identifier(self) -> str:
        """The set identifier; empty for a simple record set."""
        return members.identifier(self.spec)

    @property
    def is_preview(self) -> bool:
        """True if it is only compared with the provider."""
        return isinstance(self.spec.get("adoption"), dict) and claims.is_preview({"spec": self.spec})

    @property
    def is_reserved(self) -> bool:
        """True for a record that the Zone's owner has kept for its namespace."""
        return bool(self.spec.get("reserved"))

    @property
    def is_standby(self) -> bool:
        """True for a member that gets clients only if the others fail."""
        return is_standby(provider_field(self.spec, "name"), members.routing(self.spec))

    @property
    def record_set(self) -> RecordSet:
        """Its key in the plan, and its spec."""
        return ("RecordSet", *self.key), self.spec

    def to_json(self) -> JsonObject:
        """Return nothing: `PairRules` runs the Provider's rules."""
        return {}

    def overrides(self, other: "Claim") -> bool:
        """Return True if the other is a copy that must make room for this RecordSet."""
        is_rightful = self.key.namespace in {other.key.namespace, other.original.partition("/")[0]}
        return bool(other.original) and is_rightful and not (self.original or self.is_preview)

    def shares_group(self, other: "Claim") -> bool:
        """Return True if both are members of one routing group."""
        are_members = bool(self.set_identifier and other.set_identifier)
        return are_members and (self.key.namespace, self.type) == (other.key.namespace, other.type)


@dataclass(slots=True)
class Contest:
    """The RecordSets at one name. `play` moves them between the lists."""

    zone: ZoneKey
    name: str
    rules: PairRules
    is_protected: bool = False
    owners: list[Claim] = field(default_factory=list)
    previews: list[Claim] = field(default_factory=list)
    """Those that the ledger has as previews. They block only other previews."""
    pruned: list[Claim] = field(default_factory=list)
    """The owners and previews that the plan deletes."""
    leaving: list[Claim] = field(default_factory=list)
    """The records of deleted RecordSets. They block only other namespaces."""
    asking: list[Claim] = field(default_factory=list)
    """Those that want the name, in the order in which core sees them."""
    faulty: list[Claim] = field(default_factory=list)
    """Those that the Zone's policy allows, but whose content core refuses. Deletions wait for them."""
    unpublished: list[Claim] = field(default_factory=list)
    """The owners that had no record before the plan, because a deleted one was still in their place."""
    admitted: list[Claim] = field(default_factory=list)
    gone: list[Claim] = field(default_factory=list)
    replaced: list[Claim] = field(default_factory=list)
    """The records that are gone because a successor took their place."""
    lost_to: dict[Claim, Claim] = field(default_factory=dict)
    """Those that do not get the name even after all delays, each with a RecordSet that has it then."""

    def play(self) -> None:
        """Apply the manifests and prune. Then admit the oldest RecordSets, until no more records go."""
        self.unpublished = [one for one in self.owners if self.predecessors(one)]
        self._admit()
        self.leaving += [one for one in self.pruned if one in self.owners and one not in self.unpublished]
        self.owners = [one for one in self.owners if one not in self.pruned]
        self.asking.sort(key=lambda one: (one in self.previews, one.since))
        self.previews = [one for one in self.previews if one not in self.pruned]
        while True:
            self._admit()
            free = [old for old in self.leaving if not self.awaited(old)]
            self.replaced += filter(self._is_replaced, free)
            gone = [old for old in free if old in self.replaced or not (old.is_delayed or old.is_held)]
            if not gone:
                break
            self.gone += gone
            self.leaving = [old for old in self.leaving if old not in gone]
        self._find_losers()

    def excludes(self, one: Claim, other: Claim) -> bool:
        """Return True if two record sets cannot share the name."""
        return other is not one and self.rules.exclude(self.zone, other.record_set, one.record_set)

    def blocker(self, one: Claim, others: Iterable[Claim]) -> Claim | None:
        """Return the first of these that keeps a RecordSet out of the ledger, by its type or as an address record."""
        known = [other for other in (*self._rivals(one), *self.leaving) if other is not one]
        own = [other for other in known if other.key.namespace == one.key.namespace]
        listed = [other for other in others if other is not one and not self._gives_way(other, one)]
        if any(one.overrides(other) and other.type == one.type for other in listed):
            listed = [other for other in listed if not other.original]  # it shares the name as its original does
        listed = [other for other in listed if not one.overrides(other)]
        found = next((other for other in listed if self.excludes(one, other)), None)
        return found or (address_owner(one, [*listed, *own]) if self.is_protected else None)

    def _rivals(self, one: Claim) -> list[Claim]:
        """Return the RecordSets that can block this one for good."""
        return [*self.owners, *(self.previews if one.is_preview else ())]

    def conflict(self, one: Claim) -> str:
        """Return the cluster's conflict, unless it names a RecordSet that is known not to keep the name."""
        named = {word.rstrip(".") for word in re.findall(r"[\w.-]+/[\w.-]+", one.conflict)}
        others = (*self.pruned, *self.leaving, *self.previews, *self.gone, *filter(one.overrides, self.owners))
        return one.conflict if named.isdisjoint(str(other.key) for other in others) else ""

    def is_full(self, one: Claim) -> bool:
        """Return True if a RecordSet's group has no room for it."""
        return sum(other.type == one.type for other in self.owners) >= MAX_MEMBERS

    def awaited(self, old: Claim) -> Claim | None:
        """Return the refused RecordSet for which a deleted record stays, or None. One refused member is enough."""
        successors = self._successors(old)
        if any(one in self.owners for one in successors):
            successors = [one for one in successors if one in self.faulty and one.set_identifier]
        return min(successors, key=lambda one: one.key, default=None)

    def predecessors(self, one: Claim) -> list[Claim]:
        """Return the deleted records that must go before an owner can be published."""
        return [old for old in self.leaving if self.excludes(old, one)]

    def _is_replaced(self, old: Claim) -> bool:
        """Return True if a record has successors. Standbys alone wait until a main record is due."""
        successors = self._successors(old)
        if old.is_delayed and not (old.is_standby or old.is_reserved or old.is_immediate):
            return any(not one.is_standby or one.set_identifier == old.set_identifier for one in successors)
        return bool(successors)

    def _gives_way(self, old: Claim, new: Claim) -> bool:
        """Return True if a deleted record lets a RecordSet in. A reserved one does so only for a successor."""
        if old not in self.leaving or old.key.namespace != new.key.namespace:
            return False
        return not old.is_reserved or bool(self._successors(old))

    def _admit(self) -> None:
        for one in list(self.asking):
            if self.conflict(one) or self.is_full(one) or self.blocker(one, [*self._rivals(one), *self.leaving]):
                continue
            self.asking.remove(one)
            self.previews = [other for other in self.previews if other is not one]
            (self.previews if one.is_preview else self.owners).append(one)
            self.admitted.append(one)

    def _find_losers(self) -> None:
        lasting = [old for old in self.leaving if old.is_held or (self.awaited(old) and not old.is_reserved)]
        next_owners: list[Claim] = []
        for one in (*(each for each in self.previews if each.is_preview), *self.asking):
            if winner := self.blocker(one, [*self._rivals(one), *lasting, *next_owners]):
                self.lost_to[one] = winner
            elif not (one.is_preview or self.conflict(one)):
                next_owners.append(one)

    def _successors(self, old: Claim) -> list[Claim]:
        new = (one for one in (*self.admitted, *self.unpublished, *self.asking, *self.faulty) if one not in self.pruned)
        near = [one for one in new if one.key.namespace == old.key.namespace and not one.is_preview]
        conflicting = [one for one in near if self.excludes(old, one)]
        joining = [one for one in near if one.shares_group(old)]
        if not old.is_delayed:
            return conflicting + joining
        return conflicting or [one for one in joining if self._renames(one, old)]

    def _renames(self, new: Claim, old: Claim) -> bool:
        """Return True if a member is a deleted one under a new set identifier. Any other is published beside it."""
        if new in self.owners and old in self.pruned:
            return False  # it has entered the ledger before the deletion
        others = (one for one in (*self.owners, *self.leaving, *self.gone) if one is not new and one.type == new.type)
        if any(one.set_identifier == new.set_identifier for one in others):
            return False
        before, after = (content_of({"spec": one.spec}) for one in (old, new))
        return new in self.faulty or differences.action(before, after) is PlannedAction.NONE
