"""Zones as Cloudflare lists them, and what their states mean. Pure."""

from dataclasses import dataclass

import msgspec

from cloudflare_controller.idn import to_ascii
from libdnsapi.provider import JsonObject, ProviderZone


class Account(msgspec.Struct, frozen=True):
    """An account in Cloudflare's API. Within a zone object, it has only an id and a name."""

    id: str = ""
    name: str | None = None
    type: str | None = None


class ApiZone(msgspec.Struct, frozen=True):
    """A zone in Cloudflare's API, with only the fields that dnsapi reads."""

    id: str
    name: str
    status: str = ""
    type: str = "full"
    name_servers: tuple[str, ...] | None = None
    account: Account = Account()


@dataclass(frozen=True, slots=True)
class CloudflareZone(ProviderZone):
    """A zone with its status and type at Cloudflare, which `Zone.status.provider.data` shows."""

    status: str = ""
    type: str = ""


_UNFIT = {"deactivated": "is deactivated", "deleted": "is deleted"}
_MOVED = (
    "The domain is no longer delegated to Cloudflare, which deletes a free zone 7 days after it has noticed that. "
    "Restore the delegation, or finish the move to another provider by then."
)
"""Source: Cloudflare's page "Zone status"."""
_WAITS = {"initializing": "is still being set up by Cloudflare"}
FULL = "full"


def new_zone(domain: str, account_id: str) -> JsonObject:
    """Return the request for a new zone. The name stays in Punycode, which has only one reading."""
    return {"name": domain, "type": FULL, "account": {"id": account_id}}


def provider_zone(zone: ApiZone) -> CloudflareZone:
    """Return a zone as the engine sees it.

    A pending zone counts as active: its name servers are known and answer, and delegating to them is its owner's task.
    So does a moved one, because its followers get only what it has published.
    """
    unfit = _UNFIT.get(zone.status, "")
    if zone.type != FULL:
        unfit = f"is of type {zone.type}"
    return CloudflareZone(
        id=zone.id,
        domain=to_ascii(zone.name),
        unfit=unfit,
        waits=_WAITS.get(zone.status, ""),
        expires=_MOVED if zone.status == "moved" else "",
        name_servers=tuple(name.lower().removesuffix(".") for name in zone.name_servers or ()),
        status=zone.status,
        type=zone.type,
    )
