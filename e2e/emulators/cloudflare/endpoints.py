"""The endpoints that our provider calls. Source of paths, parameters and results: Cloudflare's API schema."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from math import ceil
from typing import Any

from pydantic import JsonValue

from e2e.emulators.cloudflare import batch, dnssec
from e2e.emulators.cloudflare.errors import CloudflareError
from e2e.emulators.cloudflare.records import punycode
from e2e.emulators.cloudflare.respelling import respelled
from e2e.emulators.cloudflare.world import Token, World, Zone


@dataclass(frozen=True, slots=True)
class Call:
    """A call with a valid token. `ids` are the variable parts of its path."""

    token: Token
    ids: Mapping[str, str]
    query: Mapping[str, str]
    body: Mapping[str, Any]


Reply = tuple[JsonValue, dict[str, JsonValue] | None]
Endpoint = Callable[[World, Call], Reply]


def _paged(found: Sequence[JsonValue], call: Call, longest: int) -> Reply:
    page, wanted = int(call.query.get("page", "1")), int(call.query.get("per_page", "100"))
    size = min(wanted, longest)
    part: list[JsonValue] = list(found[(page - 1) * size : page * size])
    info: dict[str, JsonValue] = {
        "page": page,
        "per_page": size,
        "count": len(part),
        "total_count": len(found),
        "total_pages": max(1, ceil(len(found) / size)),
    }
    return part, info


def _verify_user_token(world: World, call: Call) -> Reply:
    del world
    if call.token.owned:
        raise CloudflareError(401, 1000, "Invalid API Token")
    return _verified(call.token)


def _verify_account_token(world: World, call: Call) -> Reply:
    del world
    if not call.token.owned or call.ids["account"] not in call.token.accounts:
        raise CloudflareError(401, 1000, "Invalid API Token")
    return _verified(call.token)


def _verified(token: Token) -> Reply:
    ends: dict[str, JsonValue] = {"expires_on": token.expires_on} if token.expires_on else {}
    return {"id": token.id, "status": token.status, **ends}, None


def _list_accounts(world: World, call: Call) -> Reply:
    if call.token.owned:
        raise CloudflareError(400, 1001, "List accounts endpoint does not support account owned tokens.")
    if "order" in call.query:
        # The schema has no such parameter here. Assumed: it is refused.
        raise CloudflareError(400, 1002, "Invalid query parameter: order")
    found: list[JsonValue] = [{"id": i, "name": world.accounts[i], "type": "standard"} for i in call.token.accounts]
    return _paged(found if call.token.reads_accounts else [], call, 50)


def _list_zones(world: World, call: Call) -> Reply:
    name, account = call.query.get("name", ""), call.query.get("account.id", "")
    zones = [zone for zone in world.zones.values() if zone.account in call.token.accounts]
    if call.query.get("order") == "name":
        zones.sort(key=lambda zone: zone.listed_name)
    found: list[JsonValue] = [
        zone.body() for zone in zones if name in {"", zone.listed_name} and account in {"", zone.account}
    ]
    return _paged(found, call, 50)


def _create_zone(world: World, call: Call) -> Reply:
    wanted = call.body
    account = wanted["account"]["id"]
    if account not in call.token.accounts:
        raise CloudflareError(403, 9109, "Unauthorized to access requested resource")
    if any((zone.name, zone.account) == (punycode(wanted["name"]), account) for zone in world.zones.values()):
        raise CloudflareError(400, 1061, f"{wanted['name']} already exists")
    if sum((zone.account, zone.status) == (account, "pending") for zone in world.zones.values()) >= world.pending_zones:
        # The code is from users' reports, the status is assumed.
        raise CloudflareError(400, 1118, "You have exceeded the limit for adding zones. Please activate some zones.")
    return world.add_zone(wanted["name"], account, status="pending").body(), None


def _zone(world: World, call: Call) -> Zone:
    zone = world.zones.get(call.ids["zone"])
    if zone is None:
        raise CloudflareError(404, 1001, "Invalid zone identifier")
    if zone.account not in call.token.accounts:
        raise CloudflareError(403, 9109, "Unauthorized to access requested resource")
    return zone


def _get_zone(world: World, call: Call) -> Reply:
    return _zone(world, call).body(), None


def _delete_zone(world: World, call: Call) -> Reply:
    zone = _zone(world, call)
    del world.zones[zone.id]
    return {"id": zone.id}, None


def _list_records(world: World, call: Call) -> Reply:
    zone = _zone(world, call)
    name = call.query.get("name.exact", "").lower()
    found = [record for record in zone.records.values() if name in {"", record["name"]}]
    found.sort(key=lambda record: str(record["name"]))
    return _paged(list(map(respelled, found)) if world.respells else found, call, world.per_page)


def _change_records(world: World, call: Call) -> Reply:
    if world.edits:
        world.edits.popleft()()
    zone = _zone(world, call)
    zone.records, answer = batch.apply(
        zone.records, zone.name, zone.plan, call.body, points=world.points, ids=world.ids
    )
    done: list[Any] = list(answer.values())
    world.written += [(record["name"], record["type"]) for section in done for record in section]
    return answer, None


def _get_settings(world: World, call: Call) -> Reply:
    """Source: the SDK's `dns.settings.zone`."""
    return {
        "multi_provider": _zone(world, call).multi_provider,
        "ns_ttl": world.apex_ttl or 86_400,
        "flatten_all_cnames": False,
        "internal_dns": {},
        "nameservers": {"type": "cloudflare.standard"},
        "secondary_overrides": False,
        "soa": {},
        "zone_mode": "standard",
    }, None


def _edit_settings(world: World, call: Call) -> Reply:
    zone = _zone(world, call)
    zone.multi_provider = call.body.get("multi_provider", zone.multi_provider)
    return _get_settings(world, call)


def _get_dnssec(world: World, call: Call) -> Reply:
    return dnssec.details(world, _zone(world, call)), None


def _edit_dnssec(world: World, call: Call) -> Reply:
    dnssec.edit(_zone(world, call), call.body.get("status", ""))
    return _get_dnssec(world, call)


def _delete_dnssec(world: World, call: Call) -> Reply:
    dnssec.delete(_zone(world, call))
    return "", None


ROUTES: tuple[tuple[str, str, Endpoint], ...] = (
    ("GET", "/user/tokens/verify", _verify_user_token),
    ("GET", "/accounts/(?P<account>[^/]+)/tokens/verify", _verify_account_token),
    ("GET", "/accounts", _list_accounts),
    ("GET", "/zones", _list_zones),
    ("POST", "/zones", _create_zone),
    ("GET", "/zones/(?P<zone>[^/]+)", _get_zone),
    ("DELETE", "/zones/(?P<zone>[^/]+)", _delete_zone),
    ("GET", "/zones/(?P<zone>[^/]+)/dns_records", _list_records),
    ("POST", "/zones/(?P<zone>[^/]+)/dns_records/batch", _change_records),
    ("GET", "/zones/(?P<zone>[^/]+)/dns_settings", _get_settings),
    ("PATCH", "/zones/(?P<zone>[^/]+)/dns_settings", _edit_settings),
    ("GET", "/zones/(?P<zone>[^/]+)/dnssec", _get_dnssec),
    ("PATCH", "/zones/(?P<zone>[^/]+)/dnssec", _edit_dnssec),
    ("DELETE", "/zones/(?P<zone>[^/]+)/dnssec", _delete_dnssec),
)
