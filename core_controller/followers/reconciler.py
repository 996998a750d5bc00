"""One pass over a follower: take the changed names, gather, plan, apply, and report to core's own passes."""

import asyncio
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import chain, islice

import structlog

from core_controller.followers.apply import CopyApplier
from core_controller.followers.endings import find_deleted_in_history
from core_controller.followers.gather import all_names, claims_at, gather_names, gather_pair, is_filling
from core_controller.followers.plan import Decision, plan_name
from core_controller.followers.snapshot import Ending, NameFacts, PairFacts, as_original
from core_controller.followers.watches import FollowerMemory
from core_controller.followers.writes import Create, Delete, make_ordinary
from core_controller.metrics import CoreMetrics
from core_controller.payloads import Payloads
from core_controller.zoneunit.indexes.caches import BY_ZONE, CoreCaches
from core_controller.zoneunit.indexes.entries import LedgerEntries
from core_controller.zoneunit.indexes.follower_findings import Comparison, Difference, DifferenceKind
from core_controller.zoneunit.plan.acceptance.deletion_policy import Outcome
from core_controller.zoneunit.snapshot import CopyProgress
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import ALLOW_RETAIN_ANNOTATION
from libdnsapi.contract.follower_copies import ZonePair
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.errors import ConflictError, ForbiddenError, InvalidError, KubernetesError
from libdnsapi.runtime.reconciler import Result

NAMES_A_PASS = 100
"""An edit waits for the writes of at most this many other names."""
REPORT_DELAY = timedelta(seconds=1)
"""The status follows this much later, so that a quick copy costs no write of the Zone."""
HISTORY_READS = (timedelta(seconds=5), timedelta(minutes=2))
"""When the history is read after an original is missed. A write enters it a few seconds late."""
LONGEST_RETRY = 60
"""In seconds. A deleted copy must be back within the deletion delay."""
_AT_ONCE = timedelta(milliseconds=1)

log = structlog.get_logger(__name__)


@dataclass(frozen=True, slots=True)
class FollowerReconciler:
    """Keeps the copies of each follower equal to what its leader has published."""

    caches: CoreCaches
    payloads: Payloads
    applier: CopyApplier
    memories: dict[ObjectKey, FollowerMemory]
    queue_names: Callable[[ObjectKey, Iterable[str]], None]
    """Queues names of a Zone for core's own pass."""
    metrics: CoreMetrics
    clock: Clock

    async def reconcile(self, key: ObjectKey) -> Result:
        """Run one pass, and return when the next one is due."""
        zone = self.caches.zones.get(key)
        memory = self.memories.setdefault(key, FollowerMemory())
        leader = zone.leader_key if zone is not None else None
        if memory.leader not in (None, leader):
            self._forget(key, memory)
        memory.leader = leader
        if zone is None or leader is None:
            await self._make_ordinary(key, zone)
            return Result()

        zones = gather_pair(self.caches, self.payloads, zone, leader)
        if isinstance(zones, str):  # no name is compared, but the leader may have freed one for another namespace
            self.queue_names(key, memory.changed)
            memory.changed.clear()
        comparison = self._comparison(zone, zones, memory)
        memory.report_at = memory.report_at or self.clock.now() + REPORT_DELAY
        if isinstance(zones, PairFacts):
            await self._copy(zones, memory, comparison)
            await self._read_history(zones.pair, memory, comparison)
        if memory.report_at <= self.clock.now():
            self._report(zone, zones, memory, comparison)

        if isinstance(zones, PairFacts) and (memory.changed or memory.backlog):
            return Result(_AT_ONCE)
        due = min(filter(None, (memory.report_at, memory.retry_at, *memory.read_history_at)), default=None)
        return Result(None if due is None else max(due - self.clock.now(), _AT_ONCE))

    def _comparison(self, zone: Zone, zones: PairFacts | str, memory: FollowerMemory) -> Comparison:
        """Return the results so far. If something has changed that all of them depend on, begin again."""
        comparison = self.caches.comparisons.by_follower.setdefault(zone.key, Comparison())
        identity = zone.metadata.uid, zone.metadata.generation
        if (memory.basis, comparison.zone) != (_basis(zones), identity):
            memory.basis = _basis(zones)
            memory.retry_at = None
            memory.read_history_at = ()
            names = () if isinstance(zones, str) else chain(all_names(self.caches, zone), comparison.names())
            memory.backlog = list(dict.fromkeys(names))
            memory.changed.clear()
            comparison.zone = identity
            comparison.progress = None
            comparison.is_complete = False
            comparison.is_serving = isinstance(zones, PairFacts) and zones.is_serving
        return comparison

    async def _copy(self, zones: PairFacts, memory: FollowerMemory, comparison: Comparison) -> None:
        names = _take(memory, self.clock.now())
        pair = zones.pair
        try:
            planned = [(facts, plan_name(zones, facts)) for facts in gather_names(self.caches, pair, memory, names)]
            # A stale cache must not delete the copies of a Zone that has stopped following.
            if any(_has_write(decisions, Delete) for _, decisions in planned):
                await self._confirm(zones)
            await asyncio.gather(
                *(self._apply(pair, facts, decisions, memory, comparison) for facts, decisions in planned)
            )
        except BaseException:
            memory.changed.update(names)
            raise
        comparison.is_complete |= not memory.backlog
        if memory.failed and memory.retry_at is None:
            memory.retry_at = self.clock.now() + timedelta(seconds=min(2**memory.failures, LONGEST_RETRY))
            memory.failures += 1
        elif not (memory.failed or memory.backlog):
            memory.failures = 0

    async def _confirm(self, zones: PairFacts) -> None:
        """Raise ConflictError if the cache did not show a removed `follows`, a pause, or the end of the leader."""
        key = zones.pair.follower.key
        leader = zones.pair.leader.key
        await self.applier.refresh((key, leader))
        zone = self.caches.zones.get(key)
        if zone is not None and zone.leader_key == leader:
            live = gather_pair(self.caches, self.payloads, zone, leader)
            if _basis(live) == _basis(zones):
                return
        raise ConflictError(409, "Conflict", f"Zone {key} or its leader has a change that the cache did not show")

    async def _apply(
        self, pair: ZonePair, facts: NameFacts, decisions: list[Decision], memory: FollowerMemory, results: Comparison
    ) -> None:
        """Carry out the decisions about a name, and note its result."""
        name = facts.name
        differences: list[Difference] = []
        for difference, write in decisions:
            error = await self.applier.apply(write)
            if error is not None:
                memory.failed[name] = None
            if difference is not None:
                differences.append(_after(error, difference, pair))

        # The leader's ledger keeps a completed deletion until the copies have followed, or a crash would lose it as
        # evidence. The copy that a new one replaces is deleted only in the next pass.
        results.completed.pop(name, None)
        has_new_copy = name not in memory.failed and _has_write(decisions, Create)
        if facts.completed and not has_new_copy:
            results.completed[name] = facts.completed
            self.queue_names(pair.leader.key, [name])

        now = self.clock.now()
        if _has_newly_missed_original(name, differences, results):
            first, last = (now + delay for delay in HISTORY_READS)
            memory.read_history_at = (min((first, *memory.read_history_at)), last)
        if self._may_change_warnings(pair.leader.key, name, (*differences, *results.at(name))):
            memory.warned[name] = None
        if any(claim.key not in facts.entries and not claim.has_copy_key for claim in facts.claims):
            self.queue_names(pair.follower.key, [name])  # the leader may have freed the name for it

        if not differences and not _may_need_evidence(facts, memory):
            memory.endings.pop(name, None)
            memory.released.pop(name, None)
        results.put(name, len(decisions) - len(differences), tuple(differences), now)

    def _may_change_warnings(self, leader: ObjectKey, name: str, differences: Iterable[Difference]) -> bool:
        """Return True if one of the leader's RecordSets at a name has a warning, or these differences give it one."""
        if any(claim.status.warnings for claim in claims_at(self.caches, leader, name)):
            return True
        return any(difference.warning for difference in differences)

    async def _read_history(self, pair: ZonePair, memory: FollowerMemory, comparison: Comparison) -> None:
        """Look for the deletions that this process has not seen."""
        if not memory.read_history_at or self.clock.now() < memory.read_history_at[0]:
            return
        leader = pair.leader
        unit = self.caches.units.fitting(leader.key)
        if unit is None:
            return

        names = dict.fromkeys(name for name, _ in comparison.of_kind(DifferenceKind.NO_ORIGINAL))
        try:
            pages = await self.applier.history(leader.key) if names else []
        except KubernetesError as error:
            log.warning("copies without an original stay because the history cannot be read", error=str(error))
            memory.read_history_at = (self.clock.now() + HISTORY_READS[-1],)
            return
        memory.read_history_at = memory.read_history_at[1:]

        # The history outlasts a Zone. The records that went with an earlier leader must stay at the follower.
        since = max(meta.creation_timestamp or self.clock.now() for meta in (leader.metadata, unit.metadata))
        copies = list[RecordSet]()
        for name in names:
            copies += claims_at(self.caches, pair.follower.key, name)
        for copy in find_deleted_in_history(pages, leader.spec.domain_name, since, copies):
            if (original := copy.original_key) is not None:
                memory.note(as_original(copy), Ending(original, Outcome.DELETED))

    def _report(self, zone: Zone, zones: PairFacts | str, memory: FollowerMemory, comparison: Comparison) -> None:
        memory.report_at = None
        frozen = zones if isinstance(zones, str) else zones.frozen
        if frozen:
            if comparison.progress is None:
                self._queue_leader(memory)  # its completed deletions need not wait any longer
            comparison.progress = CopyProgress(frozen=frozen)
        elif comparison.is_complete or is_filling(zone):
            comparison.progress = comparison.summary()
        if isinstance(zones, PairFacts) and comparison.is_complete and memory.warned:
            self.queue_names(zones.pair.leader.key, memory.warned)
            memory.warned = {}
        self.queue_names(zone.key, ())
        self.metrics.follower(zone, comparison, self.clock)

    def _forget(self, key: ObjectKey, memory: FollowerMemory) -> None:
        """Drop what is known about a former leader, and let core remove the warnings of its RecordSets."""
        self.caches.comparisons.by_follower.pop(key, None)
        self.metrics.forget_follower(key)
        memory.endings.clear()
        self._queue_leader(memory)

    def _queue_leader(self, memory: FollowerMemory) -> None:
        if memory.leader is not None:
            self.queue_names(memory.leader, LedgerEntries(self.caches, memory.leader).names())

    async def _make_ordinary(self, key: ObjectKey, zone: Zone | None) -> None:
        """Turn the copies of a Zone without `follows` into ordinary RecordSets. Those of a missing Zone wait for it."""
        claims = self.caches.record_sets
        keys = claims.by_index(BY_ZONE, str(key))
        if zone is not None:
            writes = [make_ordinary(claim) for claim in map(claims.fitting, keys) if claim and claim.original_key]
            for error in filter(None, await asyncio.gather(*map(self.applier.apply, writes))):
                raise error
        if zone is not None or not keys:
            del self.memories[key]


def _has_write(decisions: Iterable[Decision], kind: type[Create | Delete]) -> bool:
    return any(isinstance(decision.write, kind) for decision in decisions)


def _has_newly_missed_original(name: str, differences: Iterable[Difference], results: Comparison) -> bool:
    """Return True if a copy lacks its original, and no complete comparison has shown that before."""
    for difference in differences:
        if difference.kind is not DifferenceKind.NO_ORIGINAL:
            continue
        if not results.is_complete or difference not in results.at(name):
            return True
    return False


def _may_need_evidence(facts: NameFacts, memory: FollowerMemory) -> bool:
    """Return True if a later pass may need to know what became of the records at a name that is equal now."""
    if facts.name in memory.changed:
        return True  # The evidence may have arrived during this pass.
    # Evidence can arrive while the item is still in the ledger, as for a retained record. It is needed only afterwards.
    return bool(facts.completed) or any(original.ends for original in facts.originals)


def _basis(zones: PairFacts | str) -> object:
    if isinstance(zones, str):
        return zones
    pair = zones.pair
    leader = pair.leader.metadata
    ids = pair.leader.status.provider, pair.follower.status.provider
    permissions = leader.annotations.get(ALLOW_RETAIN_ANNOTATION), zones.adopts
    return leader.uid, ids, permissions, pair.has_same_clients, zones.frozen, zones.is_serving


def _take(memory: FollowerMemory, now: datetime) -> dict[str, None]:
    """Return the names of this pass, and remove them from the memory."""
    if memory.retry_at is not None and memory.retry_at <= now:
        memory.backlog += memory.failed
        memory.failed = {}
        memory.retry_at = None
    names = dict.fromkeys(islice(memory.changed, NAMES_A_PASS))
    room = NAMES_A_PASS - len(names)
    names |= dict.fromkeys(memory.backlog[:room])
    del memory.backlog[:room]
    for name in names:
        memory.changed.pop(name, None)
    return names


def _after(error: KubernetesError | None, difference: Difference, pair: ZonePair) -> Difference:
    """Return a difference with the API server's refusal, such as that of a quota. Its text is only for the log."""
    if not isinstance(error, ForbiddenError | InvalidError):
        return difference
    log.warning("the API server refuses the write of a copy", record=difference.record, error=str(error))
    cause = f"the API server refuses the copy ({error.reason})"
    warning = f"The follower {pair.follower.key} lacks this content: {cause}. Core tries again and logs the details."
    return difference._replace(cause=cause, warning=warning)
