"""Reads the zone itself: whether it exists, whether it is shared, and the networks of a private one."""

from libdnsapi.api.conditions import ConditionType
from libdnsapi.engine.adapter import Network, Service, ZonePolicy
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.zone.memory.networks import NetworkMemory
from libdnsapi.engine.zone.memory.zone import ZoneMemory
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.work import zone_condition
from libdnsapi.engine.zone.plan.zone.provider_zone import GetZone, ListZones, Refused, Step, zone_step


async def see_zone(snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> Step:
    """Look the zone up at the provider as far as needed, and return the planner's next step for it."""
    memory.turn_to(snapshot.state.zone_id)
    memory.lookup.drop_old_list(snapshot.now, snapshot.settings)
    step = await _read_zone(snapshot, memory, service)
    if not isinstance(step, Refused) or not step.again:
        memory.lookup.zone_needs_no_look()
        return step
    is_due = memory.lookup.look_again_at is not None and snapshot.now >= memory.lookup.look_again_at
    if is_due and memory.lookup.listed_at != snapshot.now:
        memory.zones_in_doubt()
        step = await _read_zone(snapshot, memory, service)
    memory.lookup.zone_unusable(snapshot.now, snapshot.settings)
    return step


async def _read_zone(snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> Step:
    step = zone_step(snapshot, memory.sight())
    while isinstance(step, GetZone | ListZones):
        if isinstance(step, ListZones):
            memory.lookup.zones_listed(await service.zones_of(snapshot.unit.spec.zone.domain_name), snapshot.now)
        else:
            await _get_zone(step.zone_id, snapshot, memory, service)
        step = zone_step(snapshot, memory.sight())
    return step


async def _get_zone(zone_id: str, snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> None:
    try:
        memory.zone_read(await service.zone(zone_id))
    except ServiceError as error:
        if error.failure is not Failure.NO_SUCH_ZONE:
            raise
        await _check_account(snapshot, service)
        memory.zone_not_found(zone_id)


async def _check_account(snapshot: ZoneSnapshot, service: Service) -> None:
    """Make sure that the credentials still belong to the identity's account before a zone counts as missing."""
    identity = snapshot.identity
    if identity is not None and await service.account() != identity.account:
        account = snapshot.dialect.words.account
        message = f"the credentials belong to a different {account} than the one in the {snapshot.identity_kind}"
        raise ServiceError(Failure.CREDENTIALS_UNAVAILABLE, message)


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
