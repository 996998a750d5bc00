"""Reads the apex NS of a zone that follows another, or is followed."""

from libdnsapi.engine.adapter import Service
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.failures import Recovery, consequence_of
from libdnsapi.engine.zone.memory.follower_apex import ApexMemory
from libdnsapi.engine.zone.memory.zone import ZoneMemory
from libdnsapi.engine.zone.model.observation import ApexRead
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.work import paused
from libdnsapi.engine.zone.plan.cleanup import waits_for_claims
from libdnsapi.engine.zone.plan.zone.follower_apex import wanted_servers, why_unsupported


async def see_apex(snapshot: ZoneSnapshot, memory: ZoneMemory, service: Service) -> None:
    """Read the apex NS after each comparison and each change, while the zone has to do with another."""
    ends = snapshot.unit.metadata.deleting and not waits_for_claims(snapshot)
    wanted = wanted_servers(snapshot, ends=ends)
    known = memory.content.apex
    inputs = (*memory.backoffs.circumstances, wanted, paused(snapshot))
    if not known.take_due(inputs, memory.comparison.compared_at, snapshot.now):
        return

    zone = memory.lookup.zone
    target = snapshot.unit.spec.zone
    is_required = bool(wanted or snapshot.state.added_servers or target.serving_zones)
    if not is_required and not target.is_compared:
        return
    if zone is None or why_unsupported(snapshot, zone):
        return

    try:
        if known.change_id:
            is_over = await service.is_over(zone.id, known.change_id)
            known.accepted("" if is_over else known.change_id, known.expected, snapshot)
        if known.change_id:
            return  # our last change has not reached all name servers yet

        only_removes = bool(snapshot.state.added_servers) and not wanted
        if not only_removes:  # a removal must not depend on this read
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
        if is_required or consequence_of(error).mends is Recovery.SOON:
            raise
        return None
