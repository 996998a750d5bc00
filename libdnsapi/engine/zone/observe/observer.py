"""Reads from the provider what is due: the zone, the state of pending changes, the record sets.

All record sets are read at the start, at each drift check and on request. After a change, only its names are read.
After a failure, the last known data stays valid, and the observation contains the error.

Reading a zone's content takes at least one call. If the ledger changes meanwhile, reading stops after the current call.
A user's change therefore waits for one call at most. A read that no change needs is left for a later round if the
budget is short. Only a zone that is behind with verifying makes a few calls first, so that its batches grow.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from datetime import timedelta

from libdnsapi.engine.adapter import Priority, Service
from libdnsapi.engine.budget.callers import FIRST_READ, DeferredError, current_caller
from libdnsapi.engine.budget.pacing_limits import BACKLOG, CHANGES_PER_READ
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.records import Records
from libdnsapi.engine.zone.memory.listing import RecordListing
from libdnsapi.engine.zone.memory.rechecks import RECHECK_INTERVAL, RECHECK_PAUSE
from libdnsapi.engine.zone.memory.zone import ZoneMemory
from libdnsapi.engine.zone.model.ledger import at_names, share
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.work import may_have_delays
from libdnsapi.engine.zone.observe.follower_apex import see_apex
from libdnsapi.engine.zone.observe.needs import change_waits, is_settled, priority_of
from libdnsapi.engine.zone.observe.polling import is_behind, see_changes
from libdnsapi.engine.zone.observe.zone import see_networks, see_sharing, see_zone
from libdnsapi.engine.zone.plan.evidence.markers import outdated_markers
from libdnsapi.engine.zone.plan.zone.provider_zone import Managed
from libdnsapi.runtime.backoff import Random


class Observer:
    """Updates the memory of a zone with as few calls as possible."""

    def __init__(self, random: Random, is_outdated: Callable[[ZoneSnapshot, ZoneMemory], bool]) -> None:
        """Create an observer of the provider's zones. `random` spreads drift checks and polls over time.

        `is_outdated` returns True if the ledger has changed since a snapshot.
        """
        self._random = random
        self._is_outdated = is_outdated

    async def observe(self, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> Observation:
        """Read what is due and return everything that is known. After a failure, reading pauses for a while.

        Raises DeferredError if a settled zone must wait for its first read, or for a retry. Its status stays then.
        """
        caller = current_caller()
        caller.urgent = change_waits(snapshot)
        memory.content.note_budget(deferred=False)
        if not memory.backoffs.reading.rests(snapshot.now):
            is_first = memory.content.records is None and not memory.content.lost
            can_wait = (is_first or caller.has_failed) and is_settled(snapshot, read_failed=caller.has_failed)
            caller.must_read = caller.has_failed and not can_wait
            try:
                with caller.step(FIRST_READ if is_first and can_wait else Priority.USER):
                    await self._read_surely(snapshot, memory, service)
                memory.backoffs.reading.clear()
            except ServiceError as error:
                memory.backoffs.reading.note(error, snapshot.now, snapshot.settings)
        caller.has_failed = memory.backoffs.reading.hold is not None
        return memory.observation(snapshot.now)

    async def _read_surely(self, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> None:
        """Make the provider reads that are due. If they report a missing zone, check the zone itself and read again."""
        try:
            await self._read(snapshot, memory, service)
        except ServiceError as error:
            if error.failure is not Failure.NO_SUCH_ZONE or memory.lookup.zone is None:
                raise
            memory.lookup.zone_in_doubt()
            await self._read(snapshot, memory, service)

    async def _read(self, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> None:
        step = await see_zone(snapshot, memory, service)
        memory.lookup.zone_decided(managed=isinstance(step, Managed) and bool(snapshot.state.zone_id))
        if memory.lookup.is_managed:
            await see_sharing(snapshot, memory, service)
            await self._read_content(snapshot, memory, service)
            memory.polling.round_ended(snapshot.now, memory.content.stale_names)
            await _see_active_record(snapshot, memory, service)
            await see_networks(snapshot, memory, service)
            await see_apex(snapshot, memory, service)
            await self._recheck(snapshot, memory, service)
            if snapshot.unit.spec.zone.is_compared or snapshot.group:
                memory.content.track_uncovered_hosts()

    async def _recheck(self, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> None:
        """Read the names that wait for somebody else, if nothing else needs a call. Only comparisons report errors."""
        content = memory.content
        rechecks = content.rechecks
        now = snapshot.now
        if memory.comparison.watches_version or content.deferred:
            return
        if rechecks.read_at is not None and rechecks.read_at > now:
            return

        names = rechecks.choose_names(snapshot, memory.attempts.repeats(now))
        if not names:
            rechecks.schedule(None)
            return
        if rechecks.read_at is None:
            rechecks.schedule(now + RECHECK_INTERVAL)
            return

        caller = current_caller()
        look = Look(lambda: self._is_outdated(snapshot, memory), calls=0)
        is_busy = caller.urgent or caller.has_failed or bool(content.stale_names)
        if is_busy or not look.goes_on():
            rechecks.schedule(now + RECHECK_PAUSE, rechecks.unread)
            return
        await _read_waiting_names(names, snapshot, memory, service, look)

    async def _read_content(self, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> None:
        look = Look(lambda: self._is_outdated(snapshot, memory))
        memory.content.names_in_doubt(memory.content.rereads.take_due(snapshot.now))
        needs_reading = bool(memory.content.stale_names) or memory.content.records is None
        with _unless_deferred(memory):
            if is_behind(snapshot, memory):
                await self._catch_up(snapshot, memory, service)
            elif not await see_changes(snapshot, memory, service, look.goes_on, self._random) and not needs_reading:
                return
        if _is_due(snapshot, memory):
            with _unless_deferred(memory):
                await self._refresh(snapshot, memory, service, look)
                memory.content.note_budget(deferred=False)  # the list may have left names to read at once
                return
        if memory.content.stale_names and memory.content.records is not None:
            priority = priority_of(memory.content.stale_names, snapshot, memory.content.records)
            # Between a poll and its read, an edit of these names costs one more call. So few zones stay in between.
            with _unless_deferred(memory), current_caller().step(priority, finishes=True):
                await _see_doubtful(snapshot, memory, service, look, priority)
                memory.content.note_budget(deferred=memory.content.deferred and not memory.content.stale_names)

    async def _catch_up(self, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> None:
        """Reduce the backlog of unverified changes, so that a stream of new ones cannot take the whole rate limit."""
        with current_caller().insisting():
            await see_changes(snapshot, memory, service, Look(lambda: True, calls=BACKLOG).goes_on, self._random)
            if memory.content.stale_names and memory.content.records is not None:
                look = Look(lambda: True, calls=1 + len(memory.polling.settled) // CHANGES_PER_READ)
                await _see_doubtful(snapshot, memory, service, look, Priority.VERIFY)
        memory.polling.went_first()

    async def _refresh(self, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service, look: Look) -> None:
        """Read the whole zone. The first read has the priority of users, regular ones have the lowest."""
        first = memory.content.records is None
        is_requested = memory.comparison.request != snapshot.reconcile_request
        if first:
            priority = Priority.USER
        elif is_requested:
            priority = Priority.VERIFY
        else:
            priority = Priority.DRIFT
        try:
            while (look.goes_on() or first) and not (memory.comparison.listing and memory.comparison.listing.complete):
                with current_caller().step(priority):
                    if await _is_unchanged(snapshot, memory, service):
                        memory.comparison.schedule(snapshot, self._random)
                        return
                    await _read_on(snapshot, memory, service, priority)
        except ServiceError:
            memory.comparison.list_failed()
            raise
        if memory.comparison.listing is not None and memory.comparison.listing.complete:
            share(snapshot.items.values(), memory.comparison.listing.found)
            memory.take_list(memory.comparison.listing, snapshot.now)
            memory.attempts.forget_repairs(before=snapshot.now - timedelta(hours=1))
            memory.content.active_record.doubt()  # or the new cluster's records would be reported as drift
            memory.comparison.schedule(snapshot, self._random)


class Look:
    """One observation of a zone's content, which may take several calls."""

    def __init__(self, is_outdated: Callable[[], bool], *, calls: int = 1) -> None:
        """Allow `calls` provider calls, and more for as long as `is_outdated` returns False."""
        self._is_outdated = is_outdated
        self._calls_left = calls

    def goes_on(self) -> bool:
        """Return True if this read of the zone may make another provider call.

        The first `calls` are always allowed. Later ones are allowed only while no change of the ledger waits.
        """
        if self._calls_left <= 0 and self._is_outdated():
            return False
        self._calls_left -= 1
        return True


@contextmanager
def _unless_deferred(memory: ZoneMemory) -> Iterator[None]:
    """Leave the block if its read must wait for the budget. The plan then uses what is known."""
    try:
        yield
    except DeferredError:
        caller = current_caller()
        if caller.has_failed or (memory.content.records is None and caller.line == FIRST_READ):
            raise
        memory.content.note_budget(deferred=True)


async def _read_waiting_names(
    names: frozenset[str], snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service, look: Look
) -> None:
    """Read names with the lowest priority, schedule their next read, and store those that have changed."""
    content = memory.content
    known = content.records or {}
    found = Records()
    with _unless_deferred(memory), suppress(ServiceError), current_caller().step(Priority.DRIFT):
        if content.lists is None:
            found.update(await service.look_up(memory.zone_id, names, len(known), look.goes_on, Priority.DRIFT))
        else:
            listed = await content.lists.whole(service, memory.zone_id, Priority.DRIFT, known)
            found.update((name, listed.get(name, ())) for name in names)

    if not content.deferred:
        # An interrupted read goes on soon. One that has failed waits for the whole interval.
        unread = names.difference(found) if found else frozenset[str]()
        pause = RECHECK_PAUSE if unread else RECHECK_INTERVAL
        content.rechecks.schedule(snapshot.now + pause, unread)

    changed = {name: record_sets for name, record_sets in found.items() if record_sets != known.get(name, ())}
    if changed:
        _store_read(snapshot, memory, changed)
        content.active_record.doubt()  # or the records of a newly active cluster would be reported as drift
        await _see_active_record(snapshot, memory, service)


async def _see_active_record(snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> None:
    """Read the record that names the active ledger if the plan needs it, and regularly when no other read waits."""
    content, known = memory.content, memory.content.active_record
    if not known.name:
        return
    if known.found is None:
        with current_caller().insisting(), current_caller().step(Priority.USER):
            known.note_read(await service.read_txt(memory.zone_id, known.name, Priority.USER), snapshot.now)
    elif known.read_at and known.read_at <= snapshot.now and not (content.deferred or content.stale_names):
        priority = Priority.USER if known.awaited_until else Priority.DRIFT
        with _unless_deferred(memory), current_caller().step(priority):
            known.note_read(await service.read_txt(memory.zone_id, known.name, priority), snapshot.now)


async def _read_on(snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service, priority: Priority) -> None:
    """Read the next page of the current list. If there is none, begin one by reading version, zone and tags."""
    listing, content = memory.comparison.listing, memory.content
    if listing is not None and content.lists is not None:
        expected = None if content.stale_names or content.changed else content.records
        listing.found = await content.lists.whole(service, memory.zone_id, priority, expected)
        listing.complete = True
        return
    if listing is not None:
        start, is_whole = listing.start, listing.whole or listing.start is not None
        page = service.page(memory.zone_id, start, priority=priority) if is_whole else service.catch_up(memory.zone_id)
        listing.take(await page)
        return
    listing = RecordListing(
        snapshot.reconcile_request, frozenset(memory.content.stale_names), whole=_needs_all(snapshot, memory)
    )
    if snapshot.dialect.traits.versions:
        listing.version = await service.version(memory.zone_id, priority=priority)
    if memory.content.records is not None:
        memory.zone_read(await service.zone(memory.zone_id, priority=priority))
    if snapshot.dialect.traits.tags_zones:
        memory.content.tags_read(await service.tags(memory.zone_id, priority=priority))
    memory.comparison.list_began(listing)


async def _is_unchanged(snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> bool:
    """Return True if no full listing is due, and the zone's version is the same as at the last listing."""
    if memory.comparison.listing is not None or _needs_all(snapshot, memory):
        return False
    return await service.version(memory.zone_id) == memory.comparison.version


def _needs_all(snapshot: ZoneSnapshot, memory: ZoneMemory) -> bool:
    """Return True if the whole zone must be listed. The zone's version can only bring a listing forward."""
    is_time = memory.comparison.list_at is None or snapshot.now >= memory.comparison.list_at
    return is_time or not memory.comparison.version or memory.comparison.request != snapshot.reconcile_request


def _is_due(snapshot: ZoneSnapshot, memory: ZoneMemory) -> bool:
    if memory.content.records is None or memory.comparison.refresh_at is None:
        return True
    return snapshot.now >= memory.comparison.refresh_at or memory.comparison.request != snapshot.reconcile_request


async def _see_doubtful(
    snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service, look: Look, priority: Priority
) -> None:
    if memory.content.lists is None:
        found = await _look_up(snapshot, memory, service, look, priority)
    else:
        found = (
            await memory.content.lists.look_up(service, memory.zone_id, priority, memory.content.stale_names)
            if look.goes_on()
            else {}
        )
    _store_read(snapshot, memory, found)
    if memory.comparison.version and memory.comparison.outdated:
        memory.comparison.version_read(await service.version(memory.zone_id, priority=priority))


def _store_read(snapshot: ZoneSnapshot, memory: ZoneMemory, found: Records) -> None:
    there = at_names(found, snapshot.objects, snapshot.items)
    share((item for items in there.values() for item in items), found)
    markers = outdated_markers(snapshot, memory.content.records or {}, found)
    memory.content.names_read(found)
    memory.comparison.overtaken(found)
    memory.content.names_in_doubt(markers)


async def _look_up(
    snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service, look: Look, priority: Priority
) -> Records:
    """Read the names whose cached records may be stale. In a protected Zone, finish an interrupted read first.

    A service may read in the order of the zone. While RecordSets keep coming back, it would never reach the last
    names, and each of their pages would later cost a write of every slice.
    """
    content = memory.content
    size, names = len(content.records or ()), content.stale_names & content.interrupted or content.stale_names
    found = dict(await service.look_up(memory.zone_id, names, size, look.goes_on, priority))
    if names <= found.keys() and (names := content.stale_names.difference(found)):
        found.update(await service.look_up(memory.zone_id, names, size, look.goes_on, priority))
    if found:
        content.read_stopped(names.difference(found) if may_have_delays(snapshot) else ())
    return found
