"""The four calls of the protocol. They need no socket and no clock."""

import json
import shlex
from dataclasses import dataclass
from http import HTTPStatus
from itertools import takewhile

from e2e.emulators.bridge.world import Json, Key, World

MEDIA_TYPE = "application/external.dns.webhook+json;version=1"


class ProviderError(Exception):
    """Any failure of the provider. It becomes an empty 500. Source: server."""


def answer(world: World, method: str, path: str, body: bytes | None) -> tuple[int, bytes]:
    """Return the status and the body of the answer."""
    world.calls[f"{method} {path}"] += 1
    try:
        match method, path:
            case "GET", "/":
                return HTTPStatus.OK, json.dumps(world.domain_filter).encode()
            case "GET", "/records":
                return HTTPStatus.OK, json.dumps(_listed(world) or None).encode()  # server: an empty list is null
            case "POST", "/adjustendpoints":
                return HTTPStatus.OK, json.dumps(_adjusted(world, json.loads(body or b"")) or None).encode()
            case "POST", "/records":
                _apply(world, json.loads(body or b""))
                return HTTPStatus.NO_CONTENT, b""
            case _:
                return HTTPStatus.NOT_FOUND, b""
    except ProviderError:
        return HTTPStatus.INTERNAL_SERVER_ERROR, b""


@dataclass
class InProcess:
    """The bridge's `Transport`, without sockets."""

    world: World

    async def send(self, method: str, path: str, body: bytes | None) -> tuple[int, bytes]:
        """Answer at once."""
        return answer(self.world, method, path, body)

    async def aclose(self) -> None:
        """Do nothing."""


def _listed(world: World) -> list[Json]:
    if world.empty_lists:
        world.empty_lists -= 1
        return []
    records = world.cache.pop() if world.cache else world.records
    if world.short_lists:
        world.short_lists -= 1
        records = {key: entry for key, entry in records.items() if not world.omits(key)}
    return [_shown(world, entry) for key, entry in records.items() if key[1] not in world.unlisted_types]


def _shown(world: World, entry: Json) -> Json:
    if not world.lists_ttl:
        entry = {name: value for name, value in entry.items() if name != "recordTTL"}
    if entry["recordType"] == "TXT" and world.txt == "Quoted":
        return entry | {"targets": [f'"{text}"' for text in entry["targets"]]}
    return entry


def _stored(world: World, entry: Json) -> Json:
    targets = entry["targets"]
    if entry["recordType"] == "TXT" and world.txt == "QuotedWrites":
        targets = [string for target in targets for string in shlex.split(target)]  # rfc2136: spaces split bare text
    elif entry["recordType"] == "TXT" and world.txt == "Quoted":
        if not all(target.startswith('"') for target in targets):
            raise ProviderError  # pdns: PowerDNS refuses bare text
        targets = [target[1:-1] for target in targets]
    return entry | {"targets": targets, "recordTTL": max(entry.get("recordTTL", 0), world.min_ttl)}


def _adjusted(world: World, entries: list[Json]) -> list[Json]:
    for entry in entries if world.added_settings else ():
        settings = world.added_settings | {one["name"]: one["value"] for one in entry.get("providerSpecific", ())}
        entry["providerSpecific"] = [{"name": name, "value": value} for name, value in settings.items()]
    for entry in entries:
        if world.keeps_dots and entry["recordType"] == "CNAME":
            entry["targets"] = [target.removesuffix(".") + "." for target in entry["targets"]]
    return [entry for entry in entries if entry["recordType"] not in world.dropped_types]


def _steps(world: World, changes: Json) -> list[tuple[Json | None, Json | None]]:
    """Return old and new entries. By default: create, then update, then delete. Source: rfc2136, inmemory."""
    created, old, new, deleted = (changes.get(verb, []) for verb in ("create", "updateOld", "updateNew", "delete"))
    if world.deletes_first:
        return [*((each, None) for each in old + deleted), *((None, each) for each in created + new)]
    return [*((None, each) for each in created), *zip(old, new, strict=True), *((each, None) for each in deleted)]


def _apply(world: World, changes: Json) -> None:
    world.cache = [dict(world.records)] * world.cached_lists
    limit, world.fails_after = world.fails_after, None
    for old, new in [] if world.ignores_writes else _steps(world, changes)[:limit]:
        if new and not world.bad_targets.isdisjoint(new["targets"]):
            _refuse_value(world, new)
        _step(world, old, new)
    if world.fails_after_writes or limit is not None:
        world.fails_after_writes = max(world.fails_after_writes - 1, 0)
        raise ProviderError


def _refuse_value(world: World, new: Json) -> None:
    earlier = list(takewhile(lambda target: target not in world.bad_targets, new["targets"]))
    if earlier and world.deletes_first:
        _step(world, None, new | {"targets": earlier})
    raise ProviderError


def _step(world: World, old: Json | None, new: Json | None) -> None:
    key = _key(new or old or {})
    if any(entry is not None and "labels" not in entry for entry in (old, new)):
        raise ProviderError  # designate: it writes into the labels, and crashes without them
    if not world.accepts(key[0]):
        return
    there = world.records.get(key)
    if world.appends and there and new and not old:
        old, new = _shown(world, there), new | {"targets": [*_shown(world, there)["targets"], *new["targets"]]}
    is_expected = there is None if old is None else there and there["targets"] == _stored(world, old)["targets"]
    if not (is_expected or world.overwrites) or (new and (key[0] in world.bad_names or key[1] in world.bad_types)):
        raise ProviderError
    if new is None:
        world.records.pop(key, None)
    elif not _is_beside_cname(world, key):  # rfc2136: BIND drops it without an error
        world.records[key] = _stored(world, new)


def _is_beside_cname(world: World, key: Key) -> bool:
    name, type_ = key
    others = ("A", "AAAA", "TXT", "MX", "NS", "SRV") if type_ == "CNAME" else ("CNAME",)
    return any((name, other) in world.records for other in others)


def _key(entry: Json) -> Key:
    return entry["dnsName"].lower().removesuffix("."), entry["recordType"]
