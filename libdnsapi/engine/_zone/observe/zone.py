"""Reads whether a zone is shared, its apex NS, and the networks of a private one."""

from libdnsapi.api.conditions import ConditionType
from libdnsapi.engine._zone.memory.follower_apex import ApexMemory
from libdnsapi.engine._zone.memory.networks import NetworkMemory
from libdnsapi.engine._zone.memory.zone import ZoneMemory
from libdnsapi.engine._zone.model.observation import ApexRead
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine._zone.model.work import paused, zone_condition
from libdnsapi.engine._zone.plan.cleanup import waits_for_claims
from libdnsapi.engine._zone.plan.zone.follower_apex import wanted_servers, why_unsupported
from libdnsapi.engine.adapter import Network, Service, ZonePolicy
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.failures import Recovery, consequence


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


async def see_apex(snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> None:
    """Read the apex NS after each comparison and each change, while the zone has to do with another."""
    wanted = wanted_servers(snapshot, ends=snapshot.unit.metadata.deleting and not waits_for_claims(snapshot))
    known, zone = memory.content.apex, memory.lookup.zone
    inputs = (*memory.backoffs.circumstances, wanted, paused(snapshot))
    is_due = known.take_due(inputs, memory.comparison.compared_at, snapshot.now)
    target = snapshot.unit.spec.zone
    is_required = bool(wanted or snapshot.state.added_servers or target.serving_zones)
    if not (is_due and zone and (is_required or target.is_compared)) or why_unsupported(snapshot, zone):
        return
    try:
        if known.change_id:
            is_over = await service.is_over(zone.id, known.change_id)
            known.accepted("" if is_over else known.change_id, known.expected, snapshot)
        if not known.change_id:
            if wanted or not snapshot.state.added_servers:  # a removal must not depend on this read
                known.is_signed = await _read_signing(zone.id, known, service, is_required=bool(wanted))
            with known.skip_if_denied("apex", is_required=is_required):
                records = await service.apex_servers(zone)
            memory.zone_read(await service.zone(zone.id))  # or a removed server would count as the zone's own
            known.take(ApexRead(records, bool(wanted and known.is_signed), wanted, snapshot.now), snapshot)
    except ServiceError as error:
        if error.failure is Failure.NO_SUCH_CHANGE:
            known.accepted("", known.expected, snapshot)
        known.reading.note(error, snapshot.now, snapshot.settings)


async def _read_signing(zone_id: str, known: ApexMemory, service: Service, *, is_required: bool) -> bool | None:
    """Return None if the provider refuses the read. Only Together needs that right."""
    try:
        with known.skip_if_denied("signing", is_required=is_required):
            return await service.is_signed(zone_id)
    except ServiceError as error:
        if is_required or consequence(error).mends is Recovery.SOON:
            raise
        return None
