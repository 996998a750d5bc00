"""Azure's API on the simulated zone, for the adapter's real service. Each record set takes a call of its own."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import Any
from urllib.parse import unquote

import orjson

from azure_controller.service import AzureService
from libdnsapi.engine.adapter import NameChange
from libdnsapi.engine.rest.client import ApiRequest, RestClient
from tests.azure_controller.builders import RacingClock, scope_of, service_with
from tests.simulation.world.calls import Calls
from tests.simulation.world.plain import ACCOUNT, key_of
from tests.simulation.world.records import DOMAIN, Key, Record, Records, at, remove

ZONE_ID = scope_of().zone_id(DOMAIN)
_FIELDS = {
    "A": ("ipv4Address",),
    "AAAA": ("ipv6Address",),
    "CNAME": ("cname",),
    "DS": ("keyTag", "algorithm", "digestType", "digest"),
    "NS": ("nsdname",),
    "SRV": ("priority", "weight", "port", "target"),
}
Json = dict[str, Any]


class RefusedError(Exception):
    """Has the HTTP status, Azure's code and its message."""


@dataclass
class Change:
    """The change of a name that the present calls belong to. The judge sees them as parts of one change."""

    began: float = 0.0
    creates: Sequence[Key] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class SimulatedAzure(RestClient):
    """One resource group with one zone at most."""

    calls: Calls
    change: Change = field(default_factory=Change)

    async def _send(self, request: ApiRequest, _token: str) -> tuple[int, bytes]:
        try:
            status, body = 200, await self._answer(request)
        except RefusedError as error:
            status, body = error.args[0], {"code": error.args[1], "message": error.args[2]}
        return status, orjson.dumps(body)

    async def _answer(self, request: ApiRequest) -> object:
        calls = self.calls
        match request.action:
            case "GetZone":
                return await calls.ask(self._shown)
            case "CreateZone":
                return await calls.tell(partial(self._create, request.body["tags"]["dnsapi_token"]))
            case "DeleteZone":
                return await calls.tell(partial(self._delete, calls.zone.now))
            case "ListRecordSets":
                return await calls.ask(self._list)
        type_, name = map(unquote, request.path.split("/")[-2:])
        key = Key(DOMAIN if name == "@" else f"{name}.{DOMAIN}", type_)
        successors = [each for each in self.change.creates if calls.zone.excludes(each, key)]
        creates = {"PutRecordSet": [key], "DeleteRecordSet": successors}[request.action]
        await calls.change(partial(self._write, request, key), [key], creates, began=self.change.began)
        return {}

    def _shown(self) -> Json:
        zone = self.calls.zone
        if not zone.id:
            raise RefusedError(404, "ResourceNotFound", "")
        return {"name": DOMAIN, "tags": {"dnsapi_token": zone.token}, "properties": {"nameServers": ["ns.example.net"]}}

    def _create(self, token: str) -> Json:
        zone = self.calls.zone
        if zone.id:
            raise RefusedError(412, "PreconditionFailed", "")
        zone.create(token)
        zone.id = ZONE_ID
        return self._shown()

    def _delete(self, sent_at: float) -> None:
        """Delete the zone with everything in it."""
        if self.calls.zone.id:
            self.calls.zone.delete(sent_at, self.calls.log)

    def _list(self) -> Json:
        self._shown()
        visible = self.calls.zone.visible
        self.calls.log.read(visible, None)
        return {"value": [_listed(at(visible, key)) for key in sorted({each.key for each in visible.values()})]}

    def _write(self, request: ApiRequest, key: Key, records: Records) -> None:
        self._shown()
        zone, there = self.calls.zone, at(records, key)
        if request.method == "DELETE" and not there:
            raise RefusedError(204, "", "")
        if request.headers.get("If-Match") != (_etag(there) if there else None):
            raise RefusedError(412, "PreconditionFailed", "")
        remove(records, there)
        if request.method == "PUT":
            if zone.is_refused(key.name):
                raise RefusedError(400, "BadRequest", "")
            if zone.obstacle(records, key):
                raise RefusedError(409, "Conflict", "A CNAME is in the way.")
            sent = request.body["properties"]
            values = sent.get(f"{key.type}Records") or [sent["CNAMERecord"]]
            zone.add(records, key, sent["TTL"], (_value(key.type, each) for each in values))


class SimulatedService(AzureService):
    """The real service. It only tells the simulated API which calls belong together."""

    async def submit(self, zone_id: str, batch: Sequence[NameChange]) -> str:
        self.api.change.began = self.api.calls.zone.now
        self.api.change.creates = [key_of(new) for change in batch for new in change.after]
        return await super().submit(zone_id, batch)


def connect(calls: Calls) -> AzureService:
    """Return the service of a new process. Its budgets never run out."""
    real = service_with(SimulatedAzure, RacingClock(), session=None, url="", token="", calls=calls)
    return SimulatedService(real.api, ACCOUNT, real.scope, real.budgets)


def _etag(records: Sequence[Record]) -> str:
    return str([(each.id, each.ttl, each.value) for each in records])


def _listed(records: Sequence[Record]) -> Json:
    name, type_ = records[0].key.group
    values = [
        {"value": [each.value]} if type_ == "TXT" else dict(zip(_FIELDS[type_], each.value.split(), strict=True))
        for each in records
    ]
    content = {"CNAMERecord": values[0]} if type_ == "CNAME" else {f"{type_}Records": values}
    relative = name.removesuffix(DOMAIN)[:-1] or "@"
    return {"name": relative, "type": type_, "etag": _etag(records), "properties": {"TTL": records[0].ttl, **content}}


def _value(type_: str, record: Json) -> str:
    return "".join(record["value"]) if type_ == "TXT" else " ".join(str(record[name]) for name in _FIELDS[type_])
