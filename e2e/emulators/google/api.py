"""The DNS calls, without HTTP. Paths, parameters and bodies are those of the discovery document."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from e2e.emulators.google import changes, dnssec, schema
from e2e.emulators.google.errors import ApiError, Json, exists, invalid, not_found, required
from e2e.emulators.google.world import PROJECT, World, Zone

_PATH = re.compile(r"/projects/([^/]+)/managedZones(?:/([^/]+)(?:/(rrsets|changes|dnsKeys|operations)(?:/([^/]+))?)?)?")
_METHODS = {
    ("GET", ""): "managedZones.list",
    ("POST", ""): "managedZones.create",
    ("GET", "zone"): "managedZones.get",
    ("DELETE", "zone"): "managedZones.delete",
    ("GET", "rrsets"): "resourceRecordSets.list",
    ("GET", "changes"): "changes.list",
    ("POST", "changes"): "changes.create",
    ("GET", "changes/id"): "changes.get",
    ("PATCH", "zone"): "managedZones.patch",
    ("GET", "dnsKeys"): "dnsKeys.list",
    ("GET", "operations/id"): "managedZoneOperations.get",
}
_ZONE_NAME = re.compile(r"[a-z]([-a-z0-9]{0,61}[a-z0-9])?")
_LABEL = re.compile(r"[a-z][-_a-z0-9]{0,62}=[-_a-z0-9]{0,63}")
"""Google's general rules for labels; that Cloud DNS has the same is assumed."""


@dataclass(frozen=True)
class Request:
    """One call. `path` follows /dns/v1."""

    method: str
    path: str
    authorization: str
    query: Mapping[str, str] = field(default_factory=dict)
    body: Json = field(default_factory=dict)


def answer(world: World, request: Request) -> tuple[int, Json | None]:
    """Return status and body."""
    path = _PATH.fullmatch(request.path)
    project, zone, part, change = path.groups("") if path else ("", "", "unknown", "")
    name = _METHODS.get((request.method, f"{part}/id" if change else part or (zone and "zone")))
    if name is None:
        return 404, None
    world.calls[name] += 1
    try:
        _admit(world, name, project, request)
        body = _in_zone(world, name, _zone(world, project, zone), change, request) if zone else None
        body = body if zone else _in_project(world, name, project, request)
    except ApiError as error:
        return error.status, error.body()
    if body is None:
        return 204, None
    assert not (wrong := list(schema.misfits(body, schema.method(name)["response"]))), wrong
    return 200, body


def _admit(world: World, name: str, project: str, request: Request) -> None:
    if not world.principal(request.authorization):  # the words are assumed
        raise ApiError(401, ("authError", "Invalid Credentials"))
    if error := world.refuses(name):
        raise error
    if project != PROJECT and all(each.project != project for each in world.zones.values()):  # assumed
        raise ApiError(404, not_found("parameters.project", project))
    # Google may ignore unknown fields. Refusing them shows our typos.
    wrong = [*(set(request.query) - schema.parameters(name))]
    wrong += schema.misfits(request.body, schema.method(name).get("request", {"type": "object"}))
    if wrong:
        raise ApiError(400, invalid(wrong[0], ""))


def _zone(world: World, project: str, name_or_id: str) -> Zone:
    for zone in world.zones.values():
        if zone.project == project and name_or_id in {zone.id, zone.body["name"]}:
            return zone
    raise ApiError(404, not_found("parameters.managedZone", name_or_id))


def _in_project(world: World, name: str, project: str, request: Request) -> Json:
    zones, body = [zone.body for zone in world.zones.values() if zone.project == project], request.body
    if name == "managedZones.list":
        found = [zone for zone in zones if request.query.get("dnsName") in {None, zone["dnsName"]}]
        return _page(world, request, "managedZones", found)
    if missing := [key for key in ("name", "dnsName", "description") if key not in body]:  # errors
        raise ApiError(400, required(f"entity.managedZone.{missing[0]}"))
    labels = all(_LABEL.fullmatch(f"{key}={value}") for key, value in body.get("labels", {}).items())
    fits = {"name": _ZONE_NAME.fullmatch(body["name"]), "dnsName": body["dnsName"].endswith("."), "labels": labels}
    if wrong := [key for key in fits if not fits[key]]:  # java
        raise ApiError(400, invalid(f"entity.managedZone.{wrong[0]}", body[wrong[0]]))
    if any(zone["name"] == body["name"] for zone in zones):  # discovery
        raise ApiError(409, exists("entity.managedZone", body["name"]))
    return world.add_zone(domain=body["dnsName"].removesuffix("."), project=project, **body).body


def _in_zone(world: World, name: str, zone: Zone, change: str, request: Request) -> Json | None:
    match name:
        case "resourceRecordSets.list":
            wanted = request.query.get("name")
            found = [zone.record_sets[key] for key in sorted(zone.record_sets) if wanted in {None, key[0]}]
            return _page(world, request, "rrsets", found)
        case "changes.list":
            step = -1 if request.query.get("sortOrder") == "descending" else 1
            return _page(world, request, "changes", zone.changes[::step])
        case "changes.create":
            return changes.apply(world, zone, request.body)
        case "changes.get":
            return _change(zone, change)
        case _:
            return _of_zone(world, name, zone, change, request)


def _of_zone(world: World, name: str, zone: Zone, operation: str, request: Request) -> Json | None:
    match name:
        case "managedZones.get":
            return zone.body
        case "managedZones.delete":
            _delete(world, zone)
            return None
        case "managedZones.patch":
            return dnssec.patch(zone, request.body)
        case "dnsKeys.list":
            return _page(world, request, "dnsKeys", dnssec.listed_keys(zone))
        case _:
            return dnssec.operation(zone, operation)


def _delete(world: World, zone: Zone) -> None:
    """Delete a zone that has only its own NS and SOA (tetratelabs/tetrate-service-bridge-sandbox#256)."""
    if set(zone.record_sets) - {(zone.body["dnsName"], type_) for type_ in ("NS", "SOA")}:
        raise ApiError(400, ("containerNotEmpty", f"The resource named '{zone.body['name']}' is not empty."))
    del world.zones[zone.id]


def _change(zone: Zone, id_: str) -> Json:
    """Return a change. It is pending, then done (discovery); here at the first question (assumed)."""
    if not id_.isdigit() or int(id_) >= len(zone.changes):  # java
        raise ApiError(404, not_found("parameters.changeId", id_))
    zone.changes[int(id_)] = {**zone.changes[int(id_)], "status": "done"}
    return zone.changes[int(id_)]


def _page(world: World, request: Request, name: str, found: Sequence[Json]) -> Json:
    """Return a page. Pages are no snapshot (discovery). Tokens are offsets, so a change can hide an item (assumed)."""
    start = int(request.query.get("pageToken", 0))
    end = start + min(int(request.query.get("maxResults", world.page_size)), world.page_size)
    return {name: list(found[start:end]), **({"nextPageToken": str(end)} if end < len(found) else {})}
