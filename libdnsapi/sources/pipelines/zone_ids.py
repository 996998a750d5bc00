"""`spec.zoneIDFilter`: as in ExternalDNS, a zone passes if its id ends with an entry. Pure."""

from dataclasses import dataclass

from pydantic import JsonValue

from libdnsapi.api.externaldns.pipeline_types.table import DESCRIBED
from libdnsapi.api.meta import JsonObject

_PLACES = {
    **{path: "" for type_ in DESCRIBED.values() for path in type_.zone_ids},
    ("hostedZoneId",): "/hostedzone/",
    ("hostedZoneID",): "/hostedzone/",
    ("zoneID",): "",
    ("zone", "id"): "",
}
"""The path of the zone id in an adoption or in a Zone's provider data, and the id's prefix in the provider's API."""


@dataclass(frozen=True, slots=True)
class ZoneIDFilter:
    """A filter for zone ids. Without entries, all zones pass."""

    entries: tuple[str, ...] = ()

    def admits(self, *documents: JsonObject | None) -> bool:
        """Whether the id in a Zone's adoption or provider data passes. A zone whose id is unknown does not."""
        return not self.entries or any(
            id_.endswith(self.entries) for document in documents for id_ in zone_ids(document)
        )


def zone_ids(document: JsonObject | None) -> set[str]:
    """Return the ids in a Zone's adoption or provider data."""
    return {f"{prefix}{id_}" for path, prefix in _PLACES.items() if (id_ := _at(document, path))}


def _at(value: JsonValue, path: tuple[str, ...]) -> JsonValue:
    for name in path:
        value = value.get(name) if isinstance(value, dict) else None
    return value
