"""How Cloud DNS writes records: the engine's `Dialect`. Pure."""

from collections.abc import Iterable

from google_controller.payloads import ClassParameters, ZoneAdoption
from libdnsapi.provider import (
    Guard,
    InvalidPayloadError,
    JsonObject,
    ProviderZone,
    RecordSet,
    Terms,
    Traits,
    ZoneFileDialect,
    ZonePolicy,
    parsed,
)

_LIKE_ALIAS = frozenset({"A", "AAAA"})


class GoogleDialect(ZoneFileDialect):
    """Cloud DNS takes values as zone files write them. It splits unquoted TXT at spaces, but ours is always quoted."""

    words = Terms(provider="Cloud DNS", zone="managed zone", event="Google", change="CreateChange", account="project")
    traits = Traits(
        guard=Guard.CONTENT,
        atomic=True,
        propagates=True,
        edits_apex=True,
        batch_load=(1000, 100_000),  # Cloud DNS, "Quotas and limits"
        creates_zones=True,
        versions=True,
        stores_tokens=True,
        names_zones=True,
    )

    def excludes(self, one: str, other: str) -> bool:
        """Return True if one type is CNAME, or if an ALIAS already answers with addresses."""
        types = {one, other}
        return super().excludes(one, other) or ("ALIAS" in types and not types.isdisjoint(_LIKE_ALIAS))

    def load(self, record_sets: Iterable[RecordSet]) -> tuple[int, ...]:
        """Return the number of additions and deletions together, and the bytes of their values."""
        sizes = [sum(len(value.encode()) for value in record_set.values) for record_set in record_sets]
        return len(sizes), sum(sizes)

    def shown(self, record_set: RecordSet) -> str:
        """Return the values. A record set with a routing policy has none."""
        return super().shown(record_set) or record_set.foreign

    def policy(self, parameters: JsonObject) -> ZonePolicy:
        """Read the parameters of a ZoneClass. Private zones are never created or deleted."""
        read = parsed(ClassParameters, parameters)
        if read.zone_type == "Private":
            return ZonePolicy(private=True)
        return ZonePolicy(
            creates=read.zone_creation_policy == "Create",
            deletes=read.zone_deletion_policy == "Delete",
            twins=read.same_name_zone_policy == "Allow",
        )

    def adopted_zone(self, payload: JsonObject) -> str:
        """Return the name or the id in `Zone.spec.adoption`. Raises InvalidPayloadError."""
        read = parsed(ZoneAdoption, payload)
        if bool(read.managed_zone) == bool(read.managed_zone_id):
            raise InvalidPayloadError("exactly one of managedZone and managedZoneID must be set")
        return read.managed_zone or read.managed_zone_id

    def zone_data(self, zone: ProviderZone) -> JsonObject:
        """Return the zone's id and name."""
        return {"managedZoneID": zone.id, "managedZone": zone.name}


DIALECT = GoogleDialect()
