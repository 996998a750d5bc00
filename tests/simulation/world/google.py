"""Cloud DNS on the simulated zone: a `RestClient` for the real service. The emulator's rules judge changes."""

from collections.abc import Callable
from functools import partial
from typing import Any, ClassVar
from unittest.mock import Mock

import orjson

from e2e.emulators.google import changes
from e2e.emulators.google.errors import ApiError, Json, exists, invalid, not_found
from e2e.emulators.google.world import World, Zone
from google_controller.zones import TOKEN_LABEL
from libdnsapi.engine.rest.client import ApiRequest
from tests.simulation.world.calls import Calls
from tests.simulation.world.pages import Pages
from tests.simulation.world.plain import record_sets
from tests.simulation.world.records import DOMAIN, Key, Records, at, plain, remove


class SimulatedGoogle:
    """One project with one zone at most. A change's id is the time at which it is done."""

    budget: ClassVar = Mock(due=lambda _: 0, take=lambda _: True, give_back=lambda: None, hurry=lambda _: None)

    def __init__(self, calls: Calls) -> None:
        self._calls, self._zone = calls, calls.zone
        self.reserved: set[str] = set()
        self._pages = Pages()

    async def call(self, request: ApiRequest, read: Callable[[int, bytes], Any]) -> Any:  # noqa: ANN401 — its result
        try:
            status, body = 200, await self._answer(request)
        except ApiError as error:
            status, body = error.status, error.body()
        return read(status, orjson.dumps(body))

    async def _answer(self, request: ApiRequest) -> object:
        zone, body = self._zone, request.body
        match request.action:
            case "CreateZone":
                return await self._calls.tell(partial(self._create, body["labels"][TOKEN_LABEL]))
            case "DeleteZone":
                return await self._calls.tell(partial(self._delete, request.zone, zone.now))
            case "CreateChange":
                keys = ([*map(_key, body[part])] for part in ("deletions", "additions"))
                return {"id": str((await self._calls.change(partial(self._change, request), *keys)).in_sync_at)}
        return await self._calls.ask(partial(self._read, request))

    def _read(self, request: ApiRequest) -> Json:
        zone = self._zone
        if request.action == "ListZones":
            return {"managedZones": [self._shown(zone.id)] if zone.id else []}
        shown = self._shown(request.zone)
        match request.action:
            case "ListChanges":
                return {"changes": [{"id": str(zone.visible_version)}]}
            case "GetChange":
                id_ = request.path.rpartition("/")[2]
                return {"id": id_, "status": "done" if zone.now >= float(id_) else "pending"}
            case "ListRecordSets":
                return self._page(plain(request.query.get("name", "")), request.query.get("pageToken"))
        return shown

    def _page(self, name: str, token: str | None) -> Json:
        found = {id_: each for id_, each in self._zone.visible.items() if name in {"", each.key.name}}
        start = Key(*token.split()) if token else None
        records, end = self._pages.read(self._calls, found, start, [name] if name else None)
        return {"rrsets": _listed(records)} | ({"nextPageToken": str(end)} if end else {})

    def _shown(self, zone_id: str) -> Json:
        zone = self._zone
        if zone_id != zone.id:
            raise ApiError(404, not_found("parameters.managedZone", zone_id))
        named = {"id": zone.id, "name": "simulated", "dnsName": f"{DOMAIN}.", "nameServers": zone.name_servers}
        return {**named, "labels": {TOKEN_LABEL: zone.token} if zone.token else {}}

    def _create(self, token: str) -> Json:
        if self._zone.id and self._zone.token == token:
            raise ApiError(409, exists("entity.managedZone", "simulated"))
        self._zone.create(token)
        return self._shown(self._zone.id)

    def _delete(self, zone_id: str, sent_at: float) -> None:
        self._shown(zone_id)
        if self._zone.records:
            raise ApiError(400, ("containerNotEmpty", "The zone is not empty."))
        self._zone.delete(sent_at, self._calls.log)

    def _change(self, request: ApiRequest, records: Records) -> None:
        stored = {(each["name"], each["type"]): each for each in _listed(records)}
        stored[f"{DOMAIN}.", "NS"] = {"name": f"{DOMAIN}.", "type": "NS", "ttl": 300, "rrdatas": ["ns.example.net."]}
        world = World(names_elements=self._zone.version % 2 == 0)
        changes.apply(world, Zone("", self._shown(request.zone), stored), request.body)
        for index, each in enumerate(request.body["additions"]):
            if self._zone.is_refused(_key(each).name):
                raise ApiError(400, invalid(f"entity.change.additions[{index}].name", each["name"]))
        for each in request.body["deletions"]:
            remove(records, at(records, _key(each)))
        for each in request.body["additions"]:
            self._zone.add(records, _key(each), each["ttl"], map(plain, each["rrdatas"]))


def _key(body: Json) -> Key:
    return Key(plain(body["name"]), body["type"])


def _listed(records: Records) -> list[Json]:
    return [
        {"name": f"{each.key.name}.", "type": each.key.type, "ttl": each.ttl, "rrdatas": list(each.values)}
        for each in record_sets(records)
    ]
