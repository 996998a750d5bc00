"""A zone's DNSSEC, and what its name servers answer. Sources: "DNSSEC states"; the API schema for the fields."""

from collections.abc import Iterator

from pydantic import JsonValue

from e2e.emulators.cloudflare.errors import invalid
from e2e.emulators.cloudflare.records import DATES, Record
from e2e.emulators.cloudflare.world import NAME_SERVERS, World, Zone
from e2e.emulators.dns_port import Served
from e2e.emulators.dnssec_signer import ALGORITHM, ZONE_SIGNING, Key, Signer

_KEY = Key("cloudflare")
"""Assumed: all zones have the same one. dnsapi does not depend on that."""
_AUTOMATIC = 300
"""Source: "Time to Live (TTL)"."""


def details(world: World, zone: Zone) -> dict[str, JsonValue]:
    """Return the state. Source of the form of `ds`: jikig-ai/soleur#1835."""
    waiting = {"active": "pending"} if not zone.parent_has_ds else {"disabled": "pending-disabled"}
    status = waiting.get(zone.dnssec, zone.dnssec or "disabled")
    key: dict[str, JsonValue] = {
        "flags": _KEY.flags,
        "algorithm": str(ALGORITHM),
        "public_key": _KEY.public,
        "ds": f"{zone.name}. 3600 IN DS {_KEY.ds(zone.name)}",
    }
    is_shown = zone.dnssec and (status != "disabled" or world.shows_disabled_key)
    return {
        "status": status,
        "modified_on": DATES["modified_on"] if zone.dnssec else None,
        "dnssec_multi_signer": zone.multi_signer,
        **(key if is_shown else dict.fromkeys(key)),
    }


def edit(zone: Zone, status: str) -> None:
    """Enable or disable. Assumed: an edit that changes nothing is refused, with this code."""
    if status not in {"active", "disabled"} - {zone.dnssec or "disabled"}:
        raise invalid(1002, "DNSSEC cannot get this status.")
    zone.dnssec = status


def delete(zone: Zone) -> None:
    """Stop signing, which only a disabled zone can. The code is assumed."""
    if zone.dnssec != "disabled" or zone.parent_has_ds:
        raise invalid(1004, "DNSSEC must be disabled first.")
    zone.dnssec = ""


def served(world: World) -> Iterator[Served]:
    """Yield the zones for the DNS port. It has no proxy and no CDS, and flattens only a CNAME at the apex.

    On the standard servers, only a name with records ends a wildcard. Sources: Cloudflare's "Wildcard DNS records",
    and the differences in "Set up advanced nameservers".
    """
    signer = Signer((_KEY, Key(_KEY.seed, ZONE_SIGNING)), world.apex_ttl or 3600)
    for zone in world.zones.values():
        yield Served(
            zone.name, _records(world, zone), signer if zone.dnssec else None, wildcards_cover_empty_names=True
        )


def _records(world: World, zone: Zone) -> Iterator[tuple[str, str, int, str]]:
    """Yield all records. The API lists neither SOA nor NS of the apex; their TTLs are the API schema's examples."""
    ttl = world.apex_ttl
    yield zone.name, "SOA", ttl or 3600, f"{NAME_SERVERS[0]} dns.cloudflare.com 1 10000 2400 604800 {ttl or 1800}"
    yield from ((zone.name, "NS", ttl or 86_400, server) for server in NAME_SERVERS)
    for one in zone.records.values():
        if (one["name"], one["type"]) == (zone.name, "NS") and not zone.multi_provider:  # "Nameserver options"
            continue
        is_apex_cname = (one["name"], one["type"]) == (zone.name, "CNAME")
        for record in _flatten(world, one) if is_apex_cname else [one]:
            value = f"{record.get('priority', '')} {record['content']}".strip()
            yield str(one["name"]), str(record["type"]), _AUTOMATIC if one["ttl"] == 1 else int(str(one["ttl"])), value


def _flatten(world: World, cname: Record) -> list[Record]:
    """Return the addresses of a CNAME's target, or the CNAME itself if no zone here has any.

    Source: "CNAME flattening". Cloudflare would resolve any target, but the emulator asks nobody.
    """
    addresses = []
    for zone in world.zones.values():
        for record in zone.records.values():
            if record["name"] == cname["content"] and record["type"] in {"A", "AAAA"}:
                addresses.append(record)
    return addresses or [cname]
