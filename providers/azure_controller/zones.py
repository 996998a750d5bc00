"""Zones as Azure lists them. Pure."""

import msgspec

from libdnsapi.api.providers.azure.resources import ZoneScope
from libdnsapi.provider import JsonObject, ProviderZone

TOKEN_TAG = "dnsapi_token"  # noqa: S105 — the name of a tag
"""The tag that stores a zone's creation token. Azure forbids the slash that our other tags have."""


class _Properties(msgspec.Struct, frozen=True, rename="camel"):
    name_servers: tuple[str, ...] | None = None
    number_of_record_sets: int | None = None
    zone_type: str | None = None
    signing_keys: tuple[object, ...] | None = None


class ApiZone(msgspec.Struct, frozen=True):
    """One zone, without the fields that nobody reads."""

    name: str
    properties: _Properties
    tags: dict[str, str | None] | None = None


def new_zone(token: str) -> JsonObject:
    """Return the request for a new public zone."""
    return {"location": "global", "tags": {TOKEN_TAG: token}}


def provider_zone(zone: ApiZone, scope: ZoneScope) -> ProviderZone:
    """Return a zone as the engine sees it."""
    is_retired = not scope.private and zone.properties.zone_type == "Private"
    return ProviderZone(
        id=scope.zone_id(zone.name),
        domain=zone.name.lower(),
        token=(zone.tags or {}).get(TOKEN_TAG) or "",
        unfit="is a private zone of the retired preview" if is_retired else "",
        name_servers=tuple(name.lower().removesuffix(".") for name in zone.properties.name_servers or ()),
        record_sets=zone.properties.number_of_record_sets,
        private=scope.private,
    )
