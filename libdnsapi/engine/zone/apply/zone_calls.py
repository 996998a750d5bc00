"""The calls that change the zone itself: creation, networks, apex NS and deletion. The memory stores failures."""

from dataclasses import replace

from libdnsapi.api.dns.fields.child_report import server_names
from libdnsapi.engine.adapter import NameChange, Network, NetworkAction, Service
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.failures import Recovery, consequence_of
from libdnsapi.engine.zone.apply.active_passive import RoleCheck
from libdnsapi.engine.zone.memory.zone import ZoneMemory
from libdnsapi.engine.zone.model.actions import (
    ChangeApex,
    ChangeNetwork,
    CreateProviderZone,
    DeleteProviderZone,
    Notice,
)
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import ANSWERED, PendingZoneChange, UnitState, named
from libdnsapi.engine.zone.model.work import zone_notice
from libdnsapi.runtime.backoff import Random


async def is_shared_now(zone_id: str, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> bool:
    """Read the tags again, and return True if the zone is shared. Raises ServiceError if they cannot be read."""
    if snapshot.dialect.traits.tags_zones:
        try:
            memory.content.tags_read(await service.tags(zone_id))
        except ServiceError as error:
            why = f"nothing is removed until the tags show that the {snapshot.dialect.words.zone} is not shared"
            raise replace(error, message=f"{why}: {error.message}") from None
    return memory.content.is_shared


async def change_network(
    change: ChangeNetwork,
    snapshot: ZoneSnapshot,
    state: UnitState,
    memory: ZoneMemory,
    service: Service,
    may_write: RoleCheck,
) -> UnitState:
    """Change one network of a private zone. Return the unit's new state; a failure is stored in `memory`."""
    network = change.network
    removes = change.action in (NetworkAction.DISASSOCIATE, NetworkAction.REVOKE)
    try:
        if (removes and await is_shared_now(change.zone_id, snapshot, memory, service)) or not await may_write():
            return state
        await service.change_network(change.zone_id, change.action, network)
    except ServiceError as error:
        memory.content.networks.failed(network, error, snapshot.now, snapshot.settings)
        return state
    memory.content.networks.changed(network)
    match change.action:
        case NetworkAction.ASSOCIATE | NetworkAction.DISASSOCIATE:
            _note_association(memory, network, exists=not removes)
        case NetworkAction.AUTHORIZE:
            memory.content.networks.granted(network)
        case NetworkAction.REVOKE:
            memory.content.networks.doubt()  # the other account may have used the authorization since the last read
            left = tuple(key for key in state.authorizations if key != network.key)
            return state.model_copy(update={"authorizations": left})
    return state


def _note_association(memory: ZoneMemory, network: Network, *, exists: bool) -> None:
    if memory.lookup.zone is not None:
        others = tuple(other for other in memory.lookup.zone.networks if other != network)
        memory.zone_read(replace(memory.lookup.zone, networks=(*others, network) if exists else others))


async def change_apex(
    change: ChangeApex,
    snapshot: ZoneSnapshot,
    state: UnitState,
    memory: ZoneMemory,
    service: Service,
    may_write: RoleCheck,
) -> tuple[UnitState, list[Notice]]:
    """Change the apex NS. After a refusal, its new servers are not ours: somebody may now add them by hand."""
    earlier = tuple(server for server in state.added_servers if server in snapshot.state.added_servers)
    unsent, name = state.model_copy(update={"added_servers": earlier}), change.before.key.name
    beside = tuple(
        record_set for record_set in (memory.content.records or {}).get(name, ()) if record_set.key != change.before.key
    )
    try:
        if await is_shared_now(change.zone_id, snapshot, memory, service) or not await may_write():
            return unsent, []
        change_id = await service.submit(change.zone_id, [NameChange(name, (change.before,), (change.after,), beside)])
    except ServiceError as error:
        memory.content.apex.write_failed(error, snapshot)
        return state if consequence_of(error).maybe_applied else unsent, []
    servers, words = server_names(change.after.values), snapshot.dialect.words
    memory.content.apex.accepted(change_id, servers, snapshot)
    note = f"{named(change_id)} of the apex NS was submitted: {', '.join(sorted(servers))}."
    return state, [zone_notice(snapshot, words.zone_event("ChangeSubmitted"), note, words.change)]


async def create_zone(
    action: CreateProviderZone,
    snapshot: ZoneSnapshot,
    state: UnitState,
    memory: ZoneMemory,
    service: Service,
    random: Random,
) -> tuple[UnitState, list[Notice]]:
    """Create the zone. Return the state afterwards, and the Events to emit."""
    try:
        if action.network is None:
            created = await service.create_zone(action.domain, action.reference)
        else:
            created = await service.create_private_zone(action.domain, action.reference, action.network)
    except ServiceError as error:
        memory.creation_failed(action.reference, error, snapshot.now, snapshot.settings)
        # A refusal can mean that an earlier call without an answer has just created the zone.
        is_open = (
            memory.lookup.tried_at is not None
            and snapshot.now <= memory.lookup.tried_at + snapshot.settings.unconfirmed_wait
        )
        return state if is_open else _without_reservation(state, error), []
    memory.take_created(created.zone, snapshot, random)
    change = PendingZoneChange(id=created.change_id or ANSWERED, operation="CREATE", submitted_at=snapshot.now)
    after = state.model_copy(update={"zone_id": created.zone.id, "pending_zone_change": change})
    return after, [_submitted(snapshot, change, f"{created.zone.id} for {action.domain}")]


def _without_reservation(state: UnitState, error: ServiceError) -> UnitState:
    """Return the state after a failed creation. If no zone can exist, the state no longer names an account."""
    means = consequence_of(error)
    if means.maybe_applied or means.mends is Recovery.SOON:
        return state
    return state.model_copy(update={"account": ""})


async def delete_zone(
    action: DeleteProviderZone,
    snapshot: ZoneSnapshot,
    state: UnitState,
    memory: ZoneMemory,
    service: Service,
    may_write: RoleCheck,
) -> tuple[UnitState, list[Notice]]:
    """Delete the zone, unless it is shared. Return the state afterwards, and the Events to emit."""
    try:
        if await is_shared_now(action.zone_id, snapshot, memory, service) or not await may_write():
            return state, []
        change_id = await service.delete_zone(action.zone_id)
    except ServiceError as error:
        if error.failure is not Failure.NO_SUCH_ZONE:
            memory.backoffs.writing.note(error, snapshot.now, snapshot.settings)
        # After a lost answer, the zone may be deleted already.
        if error.failure is Failure.NO_SUCH_ZONE or consequence_of(error).maybe_applied:
            memory.lookup.zone_in_doubt()
        return state, []
    memory.polling.zone_change_accepted(snapshot.now, snapshot.settings)
    change = PendingZoneChange(id=change_id or ANSWERED, operation="DELETE", submitted_at=snapshot.now)
    return state.model_copy(update={"pending_zone_change": change}), [_submitted(snapshot, change, action.zone_id)]


def _submitted(snapshot: ZoneSnapshot, change: PendingZoneChange, zone: str) -> Notice:
    words = snapshot.dialect.words
    note = f"{named(change.id)} ({change.operation}) of {words.zone} {zone} was submitted."
    return zone_notice(snapshot, words.zone_event("ChangeSubmitted"), note, words.zone_action(change.operation.title()))
