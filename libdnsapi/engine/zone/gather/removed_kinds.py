"""Asks the API server whether a Zone or its ledger is deleted only because its CRD is. Then no record is deleted."""

from dataclasses import replace

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import ObjectMeta
from libdnsapi.engine.zone.gather.stores import Claim
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.runtime.definitions import read_definition
from libdnsapi.runtime.kubernetes import Kubernetes


async def with_removals(client: Kubernetes, snapshot: ZoneSnapshot, zone: Claim | None) -> ZoneSnapshot:
    """Return the snapshot with the deletions that a removed CRD caused.

    The CRDs are read only while the Zone or the ZoneUnit is being deleted.
    """
    if not (snapshot.zone_deleting or snapshot.unit.metadata.deleting):
        return snapshot
    zones, units, record_sets = [await read_definition(client, kind) for kind in (ZONES, ZONE_UNITS, RECORD_SETS)]
    created, deleted = zone.life if zone and zone.life else (None, None)
    took_zone = zones.took(ObjectMeta(creation_timestamp=created, deletion_timestamp=deleted))
    took_unit = units.took(snapshot.unit.metadata)
    return replace(
        snapshot,
        # Nobody has asked to delete a Zone that goes with its CRD, so the rules for a deleted Zone do not apply.
        zone_deleting=snapshot.zone_deleting and not took_zone,
        kind_removed=took_zone or took_unit or record_sets.is_removed,
        unit_stays=took_unit and zone is not None and not zone.leaving,
    )
