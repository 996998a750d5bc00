"""Reads from the provider what is due: the zone, the state of pending changes, the record sets.

All record sets are read at the start, at each drift check and on request. After a change, only its names are read.
After a failure, the last known data stays valid, and the observation contains the error.

Reading a zone's content takes at least one call. If the ledger changes meanwhile, reading stops after the current call.
A user's change therefore waits for one call at most.
"""

from collections.abc import Callable, Iterator
from datetime import timedelta

from libdnsapi.engine.adapter import Priority, Service
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.zoneunit.attention import at_names
from libdnsapi.engine.zoneunit.ledger import share
from libdnsapi.engine.zoneunit.listing import RecordListing
from libdnsapi.engine.zoneunit.memory import ZoneMemory
from libdnsapi.engine.zoneunit.plan.provider_zone import GetZone, ListZones, Managed, Refused, Step, zone_step
from libdnsapi.engine.zoneunit.snapshot import Observation, ZoneSnapshot, ZoneUnitSettings, earliest
from libdnsapi.engine.zoneunit.state import WITHOUT_ID, ZONE_CHANGE, PendingChange, PendingZoneChange, UnitState
from libdnsapi.runtime.backoff import Random, doubled

NEWS = timedelta(seconds=1)
"""How long an edit counts as new."""


class Observer:
    """Updates the memory of a zone with as few calls as possible."""

    def __init__(self, random: Random, is_outdated: Callable[[ZoneSnapshot, ZoneMemory], bool]) -> None:
        """Store the parts. `random` spreads the drift checks over time.

        `is_outdated` returns True if the ledger has changed since a snapshot.
        """
        self._random = random
        self._is_outdated = is_outdated

    async def observe(self, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> Observation:
        """Read what is due and return everything that is known. After a failure, reading pauses for a while."""
        if not memory.reading.rests(snapshot.now):
            try:
                await self._read_surely(snapshot, memory, service)
                memory.reading.clear()
            except ServiceError as error:
                memory.reading.note(error, snapshot.now, snapshot.settings)
        return memory.observation(snapshot.now)

    async def _read_surely(self, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> None:
        """Read. If the zone turns out to be missing, check the zone itself and read again."""
        try:
            await self._read(snapshot, memory, service)
        except ServiceError as error:
            if error.failure is not Failure.NO_SUCH_ZONE or memory.zone is None:
                raise
            memory.zone = None
            await self._read(snapshot, memory, service)

    async def _read(self, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> None:
        step = await _see_zone(snapshot, memory, service)
        memory.within = isinstance(step, Managed) and bool(snapshot.state.zone_id)
        if not memory.within:
            return
        # An edit that came before this look may need the doubtful names, but not a question for each pending change.
        edit_waits = memory.unplanned and not memory.doubtful and len(snapshot.state.pending_record_set_changes) > 1
        look = Look(lambda: edit_waits or self._is_outdated(snapshot, memory))
        await _see_changes(snapshot, memory, service, look)
        if _is_due(snapshot, memory):
            await self._refresh(snapshot, memory, service, look)
        elif memory.doubtful and memory.records is not None:
            await _see_doubtful(snapshot, memory, service, look)

    async def _refresh(self, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service, look: "Look") -> None:
        """Read the whole zone. The first read has the priority of users, later ones have the lowest priority."""
        first = memory.records is None
        priority = Priority.USER if first else Priority.DRIFT
        if await _is_unchanged(snapshot, memory, service):
            memory.schedule(snapshot, self._random)
            return
        try:
            while (look.goes_on() or first) and not (memory.listing and memory.listing.complete):
                await _read_on(snapshot, memory, service, priority)
        except ServiceError:
            memory.listing = None
            raise
        if memory.listing is not None and memory.listing.complete:
            share(snapshot.items.values(), memory.listing.found)
            memory.take_list(memory.listing)
            memory.schedule(snapshot, self._random)


class Look:
    """One look at the content of a zone."""

    def __init__(self, is_outdated: Callable[[], bool]) -> None:
        """Start without a call."""
        self._is_outdated = is_outdated
        self._called = False

    def goes_on(self) -> bool:
        """Return True if another call is allowed.

        The first call is always allowed. Later ones are allowed only while no change of the ledger waits.
        """
        if self._called and self._is_outdated():
            return False
        self._called = True
        return True


async def _read_on(snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service, priority: Priority) -> None:
    """Read the next page of the current list. If there is none, begin one by reading version, zone and tags."""
    if memory.listing is not None:
        memory.listing.take(await service.page(memory.zone_id, memory.listing.start, priority=priority))
        return
    listing = RecordListing(snapshot.reconcile_request, frozenset(memory.doubtful))
    if snapshot.dialect.traits.versions:
        listing.version = await service.version(memory.zone_id, priority=priority)
    if memory.records is not None:
        memory.zone = await service.zone(memory.zone_id, priority=priority)
    if snapshot.dialect.traits.tags_zones:
        memory.tags = await service.tags(memory.zone_id, priority=priority)
    memory.listing = listing


async def _is_unchanged(snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> bool:
    """Return True if the zone's version is the same as at the last list.

    A reconcile request always causes a new list, so the version is not read then.
    """
    if not memory.version or memory.listing is not None or memory.request != snapshot.reconcile_request:
        return False
    if memory.list_at is not None and snapshot.now >= memory.list_at:
        return False
    return await service.version(memory.zone_id) == memory.version


def _is_due(snapshot: ZoneSnapshot, memory: ZoneMemory) -> bool:
    if memory.records is None or memory.refresh_at is None:
        return True
    return snapshot.now >= memory.refresh_at or memory.request != snapshot.reconcile_request


async def _see_zone(snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> Step:
    memory.turn_to(snapshot.state.zone_id)
    memory.drop_old_list(snapshot.now, snapshot.settings)
    step = await _read_zone(snapshot, memory, service)
    if not isinstance(step, Refused) or not step.again:
        memory.look_again_at, memory.looks = None, 0
        return step
    if memory.look_again_at is not None and snapshot.now >= memory.look_again_at:
        if memory.listed_at != snapshot.now:
            memory.zone, memory.missing, memory.same_name = None, "", None
            step = await _read_zone(snapshot, memory, service)
        memory.look_again_at = None
    if memory.look_again_at is None:
        memory.looks += 1
        wait = doubled(snapshot.settings.later_first, memory.looks, snapshot.settings.drift_interval)
        memory.look_again_at = snapshot.now + wait
    return step


async def _read_zone(snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> Step:
    step = zone_step(snapshot, memory.sight())
    while isinstance(step, GetZone | ListZones):
        if isinstance(step, ListZones):
            memory.same_name = await service.zones_of(snapshot.unit.spec.zone.domain_name)
            memory.listed_at = snapshot.now
        else:
            await _get_zone(step.zone_id, snapshot, memory, service)
        step = zone_step(snapshot, memory.sight())
    return step


async def _get_zone(zone_id: str, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> None:
    try:
        memory.zone, memory.missing = await service.zone(zone_id), ""
    except ServiceError as error:
        if error.failure is not Failure.NO_SUCH_ZONE:
            raise
        await _check_account(snapshot, service)
        memory.zone, memory.missing = None, zone_id


async def _check_account(snapshot: ZoneSnapshot, service: Service) -> None:
    """Make sure that the credentials still belong to the identity's account before a zone counts as missing."""
    identity = snapshot.identity
    if identity is not None and await service.account() != identity.account:
        message = f"the credentials belong to another account than the {snapshot.identity_kind} names"
        raise ServiceError(Failure.CREDENTIALS_UNAVAILABLE, message)


async def _see_changes(snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service, look: Look) -> None:
    """Ask about the pending changes, the oldest first, until one is not complete. They end roughly in this order."""
    _count_lost_answers(snapshot, memory)
    if memory.ask_at is not None and snapshot.now < memory.ask_at:
        return
    memory.ask_at = None
    pending = [(ref, change) for ref, change in _in_flight(snapshot.state) if ref not in memory.settled]
    if not pending:
        memory.took = None
    for ref, change in pending:
        if change.id not in WITHOUT_ID and not look.goes_on():
            memory.ask_at = snapshot.now
            return
        age = snapshot.now - change.submitted_at
        if await _is_over(change.id, memory, service, _priority(snapshot)):
            memory.settle(ref, _names(change, snapshot))
            memory.took = min(age, memory.took or age)
            continue
        newest = snapshot.now - pending[-1][1].submitted_at
        memory.ask_at = earliest(memory.ask_at, snapshot.now + pause_after(age, newest, memory.took, snapshot.settings))
        if age < snapshot.settings.propagation:
            return


def _priority(snapshot: ZoneSnapshot) -> Priority:
    """Return the priority of verifying calls. After a new edit it is high, because the edit waits for them."""
    has_news = snapshot.arrived_at is not None and snapshot.now - snapshot.arrived_at < NEWS
    return Priority.USER if has_news else Priority.VERIFY


def pause_after(oldest: timedelta, newest: timedelta, took: timedelta | None, settings: ZoneUnitSettings) -> timedelta:
    """Return how long to wait before asking again about pending changes.

    `took` is how long other changes needed; the newest one probably needs as long. Without `took`, or if the oldest one
    needs longer, the wait grows each time.
    """
    overdue = oldest - (took or timedelta())
    wait = took - newest if took is not None and oldest < took else 2 * overdue
    return min(max(wait, settings.change_poll_first), settings.change_poll_limit)


def _in_flight(state: UnitState) -> Iterator[tuple[str, PendingChange | PendingZoneChange]]:
    """Yield the pending changes that have an answer, the oldest first."""
    if state.pending_zone_change is not None and state.pending_zone_change.id:
        yield ZONE_CHANGE, state.pending_zone_change
    yield from ((change.ref, change) for change in state.pending_record_set_changes if change.id)


def _count_lost_answers(snapshot: ZoneSnapshot, memory: ZoneMemory) -> None:
    """Mark changes without an answer as decided when their calls can no longer take effect."""
    for change in snapshot.state.pending_record_set_changes:
        if change.id or change.ref in memory.settled:
            memory.decided_at.pop(change.ref, None)
            continue
        # Another process with another clock may have sent it.
        over_at = min(change.submitted_at, snapshot.now) + snapshot.settings.unconfirmed_wait
        if snapshot.now >= memory.decided_at.setdefault(change.ref, over_at):
            memory.settle(change.ref, _names(change, snapshot), confirmed=False)


async def _is_over(change_id: str, memory: ZoneMemory, service: Service, priority: Priority) -> bool:
    """Return True if the provider has propagated a change, or no longer knows it."""
    if change_id in WITHOUT_ID:
        return True
    try:
        return await service.is_over(memory.zone_id, change_id, priority=priority)
    except ServiceError as error:
        if error.failure is not Failure.NO_SUCH_CHANGE:
            raise
        return True


def _names(change: PendingChange | PendingZoneChange, snapshot: ZoneSnapshot) -> frozenset[str]:
    """Return the names that a change affects."""
    if isinstance(change, PendingZoneChange):
        return frozenset()
    contents = change.contents
    return frozenset(item.name for item in snapshot.items.values() if item.hash in contents)


async def _see_doubtful(snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service, look: Look) -> None:
    records = memory.records if memory.records is not None else {}
    priority = _priority(snapshot)
    found = dict(await service.look_up(memory.zone_id, memory.doubtful, len(records), look.goes_on, priority))
    there = at_names(found, snapshot.objects, snapshot.items)
    share((item for items in there.values() for item in items), found)
    memory.attention.note_read(found)
    for name, record_sets in found.items():
        if record_sets:
            records[name] = record_sets
        else:
            records.pop(name, None)
    memory.doubtful.difference_update(found)
    memory.changed.difference_update(found)
    if memory.version and memory.outdated:
        await _take_version(snapshot, memory, service, priority)


async def _take_version(snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service, priority: Priority) -> None:
    """Store the zone's version after our own change, so that this change alone does not cause a complete list."""
    memory.version, memory.outdated = await service.version(memory.zone_id, priority=priority), False
    memory.list_at = memory.list_at or snapshot.now + snapshot.settings.drift_interval
