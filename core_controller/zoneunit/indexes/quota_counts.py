"""Counts the items of a Zone with quotas, and remembers who waits for room. A restart rebuilds both."""

from bisect import bisect_left, insort
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Mapping
from typing import NamedTuple

from core_controller.zoneunit.facts.object_usage import ObjectUsage
from core_controller.zoneunit.facts.quota_room import QuotaFacts, QuotaRoom, Request
from core_controller.zoneunit.plan.ownership.quota_previews import TakeoverFacts
from core_controller.zoneunit.snapshot import NameGroup
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import Namespace, ObjectKey
from libdnsapi.ledger.edits import LedgerRef
from libdnsapi.rules.access.quotas import Limit, list_limits, list_totals, select_quotas
from libdnsapi.runtime.store import Store


class _ObjectCount(NamedTuple):
    version: str
    namespaces: Collection[str]
    used: Counter[Limit]


class QuotaCounts:
    """Valid for one value of `spec.quotas`. Only the ledger objects that have changed are counted again."""

    def __init__(self, zone: Zone, namespaces: Store[Namespace]) -> None:
        """Start with nothing counted."""
        self.quotas = zone.spec.quotas or ()
        self._home = zone.key.namespace
        self._namespaces = namespaces
        self._totals = list_totals(self.quotas)
        self._limits: dict[str, tuple[Limit, ...]] = {}
        self._objects: dict[LedgerRef, _ObjectCount] = {}
        self._used = Counter[Limit]()
        self._queues: dict[tuple[Limit, ...], list[Request]] = {}
        self._requests: dict[str, dict[Request, bool]] = {}
        """By owner name. True for one that was granted, and keeps its place until its item is stored."""
        self._takeover_facts = TakeoverFacts()

    def count(self, usages: Iterable[ObjectUsage], read: Callable[[LedgerRef], Collection[RecordSetItem]]) -> None:
        """Bring the counts up to date with the cached ledger."""
        versions = {usage.ref: usage.resource_version for usage in usages}
        self._drop([ref for ref, old in self._objects.items() if old.version != versions.get(ref)])
        for ref in versions.keys() - self._objects.keys():
            items = read(ref)
            facts = self._describe({item.record_set_namespace for item in items})
            used = Counter(limit for item in items for limit in facts.find_limits(item))
            self._objects[ref] = _ObjectCount(versions[ref], facts.namespaces, used)
            self._used.update(used)

    def forget_namespace(self, namespace: str) -> bool:
        """Have the items of a changed namespace counted again. Return True if it has any."""
        self._limits.pop(namespace, None)
        self._drop(refs := [ref for ref, old in self._objects.items() if namespace in old.namespaces])
        return bool(refs)

    def gather(self, groups: Collection[NameGroup]) -> QuotaFacts:
        """Return what a pass over these names needs."""
        names = {group.name for group in groups}
        keys: list[ObjectKey] = []
        for group in groups:
            keys += group.owners
            keys += (claim_facts.claim.key for claim_facts in group.claims)
        facts = self._describe({key.namespace for key in keys})
        queued = tuple(request for request in self._find_fitting() if request.name not in names)
        return QuotaFacts(facts.totals, facts.namespaces, dict(self._used), queued)

    def remember(self, names: Iterable[str], requests: Mapping[Request, bool]) -> None:
        """Replace the requests at these names."""
        for name in names:
            for old in self._requests.pop(name, ()):
                queue = self._queues[old.limits]
                del queue[bisect_left(queue, old)]
                if not queue:
                    del self._queues[old.limits]
        for new, is_granted in requests.items():
            self._requests.setdefault(new.name, {})[new] = is_granted
            insort(self._queues.setdefault(new.limits, []), new)

    def list_next_names(self) -> list[str]:
        """Return the names of the refused RecordSets for which there is room now."""
        return [request.name for request in self._find_fitting() if not self._requests[request.name][request]]

    def note_takeover_facts(self, facts: TakeoverFacts) -> list[str]:
        """Return the names of all who wait if they may take over other records than at the last call."""
        if facts == self._takeover_facts:
            return []
        self._takeover_facts = facts
        return list(self._requests)

    def _find_fitting(self) -> list[Request]:
        heads: list[Request] = []
        for limits, queue in self._queues.items():
            heads += queue[: max(0, min(limit.most - self._used[limit] for limit in limits))]
        return sorted(QuotaRoom(self._used, heads).granted)

    def _drop(self, refs: Iterable[LedgerRef]) -> None:
        for ref in refs:
            for limit, count in self._objects.pop(ref).used.items():
                self._used[limit] -= count
                if not self._used[limit]:
                    del self._used[limit]

    def _describe(self, namespaces: Collection[str]) -> QuotaFacts:
        for name in namespaces:
            if name not in self._limits and (found := self._namespaces.fitting(ObjectKey("", name))):
                selected = select_quotas(self.quotas, self._home, name, found.metadata.labels)
                self._limits[name] = list_limits(selected, name)
        return QuotaFacts(self._totals, {name: self._limits.get(name) for name in namespaces})
