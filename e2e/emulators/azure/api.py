"""Resource Manager without a socket: a request goes in, an answer comes out."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from urllib.parse import unquote, urlencode

from e2e.emulators.azure import records
from e2e.emulators.azure.throttling import admit
from e2e.emulators.azure.world import CLIENT, GROUP, SUBSCRIPTION, ApiError, Json, World, Zone

VERSIONS = {False: "2018-05-01", True: "2024-06-01"}
"""For public and for private zones [sdk]."""
PREVIEW = "2023-07-01-preview"
"""Only this version shows the keys of a zone [versions]."""
_PATH = re.compile(
    r"/subscriptions/([^/]+)/resourceGroups/([^/]+)/providers/Microsoft\.Network/(private)?dnsZones"
    r"(?:/([^/]+)(?:/all|/([a-z]+)/([^/]+))?)?",
    re.IGNORECASE,
)
Result = tuple[int, Json | None]


@dataclass(frozen=True)
class Request:
    """A request. `origin` is the scheme and host for links to further pages."""

    method: str
    path: str
    headers: Mapping[str, str]
    query: Mapping[str, str]
    body: Json = field(default_factory=dict)
    origin: str = "http://127.0.0.1"


@dataclass(frozen=True)
class Answer:
    """An answer."""

    status: int
    body: Json | None
    headers: Mapping[str, str] = field(default_factory=dict)


def answer(world: World, request: Request) -> Answer:
    """Carry out a request."""
    try:
        given = Answer(*_route(world, request))
    except ApiError as error:
        given = Answer(error.status, error.body(), error.headers)
    world.statuses[given.status] += 1
    return given


def _route(world: World, request: Request) -> Result:
    path = _PATH.fullmatch(request.path)
    if path is None or request.query.get("api-version") not in {VERSIONS[bool(path[3])], PREVIEW}:
        raise ApiError(400, "InvalidResourceType", "The emulator does not have this call.", wrapped=True)
    subscription, group, kind, domain, type_, name = map(unquote, path.groups(""))
    private, type_ = bool(kind), type_.upper()
    zone = world.zones.get((domain.lower(), private))
    operation = _operation(request, domain, (name.lower(), type_) if name else None, zone)
    _authorize(world, request, operation, subscription, group)
    world.calls[operation] += 1
    if world.throttles:
        admit(world, request.method, operation, domain.lower(), private=private)
    if not domain:
        return _page(world, request, [each.body() for each in world.zones.values() if each.private == private])
    if operation.endswith("Zone"):
        return _zone_call(world, request, domain.lower(), private=private)
    if zone is None:  # [cli]
        raise ApiError(404, "ParentResourceNotFound", f"Parent resource '{domain}' not found.", wrapped=True)
    if not name:
        return _page(world, request, [zone.sets[key] for key in sorted(zone.sets)])
    if request.method != "GET" and world.next_writes and (refusal := world.next_writes.popleft()):
        raise refusal
    return _record_call(world, request, zone, name, type_)


def _operation(request: Request, domain: str, key: tuple[str, str] | None, zone: Zone | None) -> str:
    if key is None and request.path.lower().endswith("/all"):
        return "ListRecordSets"
    if key is None:
        return f"{request.method.title()}Zone" if domain else "ListZones"
    if request.method == "PUT":
        return "UpdateRecordSet" if zone and key in zone.sets else "CreateRecordSet"
    return f"{request.method.title()}RecordSet"


def _authorize(world: World, request: Request, operation: str, subscription: str, group: str) -> None:
    """Check token and rights. The code for a missing group is from [report: cert-manager 5841], others [assumed]."""
    ends_at = world.tokens.get(request.headers.get("Authorization", "").removeprefix("Bearer "))
    if ends_at is None or world.monotonic() >= ends_at:
        code = "InvalidAuthenticationToken" if ends_at is None else "ExpiredAuthenticationToken"
        raise ApiError(401, code, "The access token is not valid.", wrapped=True)
    if subscription.lower() != SUBSCRIPTION:
        raise ApiError(404, "SubscriptionNotFound", f"The subscription '{subscription}' was not found.", wrapped=True)
    if (operation == "ListZones" and not world.may_list_zones) or (request.method != "GET" and not world.may_write):
        action = f"Microsoft.Network/dnsZones/{'read' if request.method == 'GET' else 'write'}"
        message = (  # [report: external-dns 1973]
            f"The client '{CLIENT}' with object id '{CLIENT}' does not have authorization to perform action '{action}' "
            f"over scope '{request.path}' or the scope is invalid."
        )
        raise ApiError(403, "AuthorizationFailed", message, wrapped=True)
    if group.lower() != GROUP:
        raise ApiError(404, "ResourceGroupNotFound", f"Resource group '{group}' could not be found.", wrapped=True)


def _page(world: World, request: Request, listed: Sequence[Json]) -> Result:
    """Return 100 entries by default [sdk]. The next page starts at a position, the weakest design [assumed]."""
    size, start = int(request.query.get("$top", 100)), int(request.query.get("$skipToken", 0))
    if size > world.largest_page:
        raise ApiError(400, "BadRequest", "The value of $top is too large.")
    query = urlencode({**request.query, "$skipToken": start + size})
    link = {"nextLink": f"{request.origin}{request.path}?{query}"} if start + size < len(listed) else {}
    return 200, {"value": list(listed[start : start + size]), **link}


def _zone_call(world: World, request: Request, domain: str, *, private: bool) -> Result:
    """Create a zone at once [cli], read it, or begin to delete it with all its record sets [sdk]."""
    zone = world.zones.get((domain, private))
    if request.method == "PUT":
        records.check_conditions(zone.body() if zone else None, request.headers)
        created = zone or world.add_zone(domain, private=private)
        created.tags = request.body.get("tags") or {}
        return 200 if zone else 201, created.body()
    if request.method == "DELETE":
        if zone is not None and zone.reads_until_gone is None:
            zone.reads_until_gone = 1
        return 202 if zone else 204, None
    if zone is None or zone.reads_until_gone == 0:  # the code is [assumed]
        world.zones.pop((domain, private), None)
        raise ApiError(404, "ResourceNotFound", f"The Resource '{domain}' was not found.", wrapped=True)
    if zone.reads_until_gone:
        zone.reads_until_gone -= 1
    body = zone.body()
    if zone.is_signed and request.query["api-version"] == PREVIEW:
        body["properties"]["signingKeys"] = [{"flags": 257, "protocol": 3}]
    return 200, body


def _record_call(world: World, request: Request, zone: Zone, name: str, type_: str) -> Result:
    if type_ not in (records.PRIVATE if zone.private else records.PUBLIC):  # [sdk]; the answer is [assumed]
        raise ApiError(400, "InvalidResourceType", f"The resource type '{type_}' is not known.", wrapped=True)
    if request.method == "PUT":
        if world.is_national and type_ == "TXT":
            records.check_national_text(request.body)
        return records.put(zone, name, type_, request.headers, request.body)
    if request.method == "DELETE":
        return records.delete(zone, name, type_, request.headers)
    return records.get(zone, name, type_)
