"""The calls for the networks of a private zone, and the check for a shared zone before anything is removed."""

from dataclasses import replace

from libdnsapi.engine._zone.memory.zone import ZoneMemory
from libdnsapi.engine._zone.model.actions import ChangeNetwork
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine._zone.model.state import UnitState
from libdnsapi.engine.adapter import Network, NetworkAction, Service
from libdnsapi.engine.errors import ServiceError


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
