"""The calls for the networks of a private zone, and the check for a shared zone before anything is removed."""

from dataclasses import replace

from libdnsapi.api.conditions import ConditionType
from libdnsapi.engine.adapter import Network, NetworkAction, Service, ZonePolicy
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.zoneunit._network_memory import NetworkMemory
from libdnsapi.engine.zoneunit.memory import ZoneMemory
from libdnsapi.engine.zoneunit.plan.actions import ChangeNetwork
from libdnsapi.engine.zoneunit.plan.work import zone_condition
from libdnsapi.engine.zoneunit.snapshot import ZoneSnapshot
from libdnsapi.engine.zoneunit.state import UnitState


async def is_shared_now(zone_id: str, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> bool:
    """Read the tags again, and return True if the zone is shared. Raises ServiceError if they cannot be read."""
    if snapshot.dialect.traits.tags_zones:
        try:
            memory.tags_read(await service.tags(zone_id))
        except ServiceError as error:
            why = f"nothing is removed until the tags show that the {snapshot.dialect.words.zone} is not shared"
            raise replace(error, message=f"{why}: {error.message}") from None
    return memory.sight().is_shared


async def see_sharing(snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> None:
    """Read the tags for a new generation of the Zone. It may be the deletion, and core then relies on the status."""
    said = zone_condition(snapshot, ConditionType.ACCEPTED)
    is_new = said is not None and said.generation != snapshot.zone_generation
    if is_new and snapshot.dialect.traits.tags_zones and memory.tags is not None:
        memory.tags_read(await service.tags(memory.zone_id))


async def see_networks(snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> None:
    """Read associations and authorizations if they are due. A failure does not hold up the records."""
    policy, known, zone = snapshot.parameters, memory.networks, memory.zone
    if not isinstance(policy, ZonePolicy) or zone is None or not zone.private:
        return
    if not known.circumstances and not set(map(Network.of, snapshot.state.networks)) <= set(zone.networks):
        known.unanswered_until = snapshot.now + snapshot.settings.unconfirmed_wait  # a call of an earlier process
    known.follow((*memory.circumstances, policy.networks, policy.authorized), snapshot.now)
    if known.reading.rests(snapshot.now):
        return
    try:
        if known.in_doubt:
            memory.zone_read(zone := await service.zone(zone.id))
            known.associations_read()
        is_awaited = not set(policy.authorized) <= set(zone.networks)
        authorized = await _authorized(zone.id, known, service) if is_awaited else None
    except ServiceError as error:
        if error.failure is Failure.NO_SUCH_ZONE:
            raise
        known.reading.note(error, snapshot.now, snapshot.settings)
    else:
        known.authorizations_read(authorized, snapshot.now, snapshot.settings)


async def _authorized(zone_id: str, known: NetworkMemory, service: Service) -> frozenset[Network]:
    return frozenset(await service.authorizations(zone_id)) if known.authorized is None else known.authorized


async def change_network(
    change: ChangeNetwork, snapshot: ZoneSnapshot, state: UnitState, memory: ZoneMemory, service: Service
) -> UnitState:
    """Make one call. Return the state afterwards; a failure is stored in `memory`."""
    network = change.network
    removes = change.action in (NetworkAction.DISASSOCIATE, NetworkAction.REVOKE)
    try:
        if removes and await is_shared_now(change.zone_id, snapshot, memory, service):
            return state
        await service.change_network(change.zone_id, change.action, network)
    except ServiceError as error:
        memory.networks.failed(network, error, snapshot.now, snapshot.settings)
        return state
    memory.networks.changed(network)
    match change.action:
        case NetworkAction.ASSOCIATE | NetworkAction.DISASSOCIATE:
            _note_association(memory, network, exists=not removes)
        case NetworkAction.AUTHORIZE:
            memory.networks.granted(network)
        case NetworkAction.REVOKE:
            memory.networks.doubt()  # the other account may have used the authorization since the last read
            left = tuple(key for key in state.authorizations if key != network.key)
            return state.model_copy(update={"authorizations": left})
    return state


def _note_association(memory: ZoneMemory, network: Network, *, exists: bool) -> None:
    if memory.zone is not None:
        others = tuple(other for other in memory.zone.networks if other != network)
        memory.zone_read(replace(memory.zone, networks=(*others, network) if exists else others))
