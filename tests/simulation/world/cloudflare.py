"""Cloudflare's API on the simulated zone: a `RestClient` for the adapter's real service."""

from collections.abc import Callable
from functools import partial
from typing import Any, ClassVar
from unittest.mock import Mock

import orjson

from libdnsapi.engine.rest.client import ApiRequest
from tests.simulation.world.calls import Calls
from tests.simulation.world.records import (
    AUTOMATIC,
    DOMAIN,
    Key,
    Record,
    Records,
    at,
    is_orphan,
    plain,
    routing_of,
    spelled,
)

_DATA = {
    "SRV": ("priority", "weight", "port", "target"),
    "DS": ("key_tag", "algorithm", "digest_type", "digest"),
    "HTTPS": ("priority", "target"),
}


class RefusedError(Exception):
    """Has the HTTP status, Cloudflare's code and a pointer into the request."""


class SimulatedCloudflare:
    """One account with one zone at most. Its budget for changes never runs out."""

    budget: ClassVar = Mock(due=lambda _: 0, take=lambda _: True, give_back=lambda: None, hurry=lambda _: None)

    def __init__(self, calls: Calls) -> None:
        self._calls, self._zone = calls, calls.zone
        self.reserved: set[str] = set()

    async def call(self, request: ApiRequest, read: Callable[[int, bytes], Any]) -> Any:  # noqa: ANN401 — its result
        try:
            status, body = 200, {"result": await self._answer(request)}
        except RefusedError as error:
            status, code, pointer = error.args
            body = {"errors": [{"code": code, "message": "refused", "source": {"pointer": pointer}}]}
        return read(status, orjson.dumps(body))

    async def _answer(self, request: ApiRequest) -> object:
        zone, name = self._zone, request.query.get("name.exact")
        match request.action:
            case "GetZone":
                return await self._calls.ask(partial(self._shown, request.zone))
            case "ListZones":
                return await self._calls.ask(lambda: [self._shown(zone.id)] if zone.id else [])
            case "CreateZone":
                return await self._calls.tell(self._create)
            case "DeleteZone":
                return await self._calls.tell(partial(self._delete, request.zone, zone.now))
            case "ListRecords":
                return await self._calls.ask(partial(self._list, request.zone, name))
        written = [_key(body) for part in ("patches", "posts") for body in request.body.get(part, ())]
        deleted = [
            zone.records[body["id"]].key for body in request.body.get("deletes", ()) if body["id"] in zone.records
        ]
        write = await self._calls.change(partial(self._batch, request), deleted, written)
        return {"posts": [_listed(each) for each in write.after.values() if each.id not in write.before]}

    def _shown(self, zone_id: str) -> dict[str, object]:
        if zone_id != self._zone.id:
            raise RefusedError(404, 7003, "")
        return {"id": zone_id, "name": DOMAIN, "status": "active", "name_servers": ["ns.example.net"]}

    def _create(self) -> dict[str, object]:
        if self._zone.id:
            raise RefusedError(400, 1061, "")
        self._zone.create()
        return self._shown(self._zone.id)

    def _delete(self, zone_id: str, sent_at: float) -> dict[str, object]:
        """Delete the zone with everything in it."""
        shown = self._shown(zone_id)
        self._zone.delete(sent_at, self._calls.log)
        return shown

    def _list(self, zone_id: str, name: str | None) -> list[dict[str, object]]:
        self._shown(zone_id)
        self._calls.log.read(self._zone.visible, None if name is None else [name])
        return [_listed(record) for record in self._zone.visible.values() if name in (None, record.key.name)]

    def _batch(self, request: ApiRequest, records: Records) -> None:
        self._shown(request.zone)
        for part in ("deletes", "patches", "posts"):
            for index, body in enumerate(request.body.get(part, ())):
                old = _listed(records.pop(body["id"])) if body.get("id") in records else {}
                if part != "posts" and not old:
                    raise RefusedError(400, 81044, f"/{part}/{index}")
                if part == "deletes":
                    continue
                new = _record(body.get("id") or self._zone.new_id(), old | body)
                if code := self._problem(new, records):
                    raise RefusedError(400, code, f"/{part}/{index}")
                records[new.id] = new

    def _problem(self, new: Record, records: Records) -> int:
        beside = at(records, new.key)
        if self._zone.is_refused(new.key.name):
            return 9005
        if is_orphan(records, new.key):
            return 9999
        if self._zone.obstacle(records, new.key) or (beside and new.key.type == "CNAME"):
            return 81053
        return 81058 if any(each.value == new.value for each in beside) else 0


def _listed(record: Record) -> dict[str, object]:
    settings = {"ttl": 1 if record.ttl == AUTOMATIC else record.ttl, **dict(record.routing)}
    return {"id": record.id, "name": record.key.name, "type": record.key.type, **settings, **_content(record)}


def _record(id_: str, body: dict[str, Any]) -> Record:
    options = routing_of({name: body[name] for name in ("proxied", "comment", "tags") if body.get(name)})
    return Record(id_, _key(body), AUTOMATIC if body["ttl"] == 1 else body["ttl"], _value(body), options)


def _key(body: dict[str, Any]) -> Key:
    return Key(body["name"], body["type"])


def _value(body: dict[str, Any]) -> str:
    fields = _DATA.get(body["type"])
    return plain(" ".join(str(body["data"][field]) for field in fields) if fields else body["content"])


def _content(record: Record) -> dict[str, object]:
    if fields := _DATA.get(record.key.type):
        *numbers, text = record.value.split()
        return {"content": record.value, "data": dict(zip(fields, (*map(int, numbers), text), strict=True))}
    if record.key.type == "MX":
        priority, host = record.value.split()
        return {"content": host, "priority": int(priority)}
    return {"content": spelled(record).removesuffix(".")}
