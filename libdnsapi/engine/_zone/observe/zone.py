"""Reads whether a zone is shared, and the networks of a private one."""

from libdnsapi.api.conditions import ConditionType
from libdnsapi.engine._zone.memory.networks import NetworkMemory
from libdnsapi.engine._zone.memory.zone import ZoneMemory
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine._zone.model.work import zone_condition
from libdnsapi.engine.adapter import Network, Service, ZonePolicy
from libdnsapi.engine.errors import Failure, ServiceError


async def see_sharing(snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> None:
    """Read the zone's tags again when the Zone has a new generation, to learn whether the zone is shared.

    The new generation may be the Zone's deletion, and core then relies on the status.
    """
    accepted = zone_condition(snapshot, ConditionType.ACCEPTED)
    is_new = accepted is not None and accepted.generation != snapshot.zone_generation
    if is_new and snapshot.dialect.traits.tags_zones and memory.content.tags is not None:
        memory.content.tags_read(await service.tags(memory.zone_id))


async def see_networks(snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> None:
    """Read associations and authorizations if they are due. A failure does not hold up the records."""
    policy, known, zone = snapshot.parameters, memory.content.networks, memory.lookup.zone
    if not isinstance(policy, ZonePolicy) or zone is None or not zone.private:
        return
    if not known.circumstances and not set(map(Network.of, snapshot.state.networks)) <= set(zone.networks):
        known.unanswered_until = snapshot.now + snapshot.settings.unconfirmed_wait  # a call of an earlier process
    known.follow((*memory.backoffs.circumstances, policy.networks, policy.authorized), snapshot.now)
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
