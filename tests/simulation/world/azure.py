"""Azure's API on the simulated zone, for the adapter's real service. Each record set takes a call of its own."""

import asyncio
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from functools import partial
from math import inf
from typing import Any
from urllib.parse import unquote

import orjson

from azure_controller.service import AzureService
from e2e.emulators.azure.world import ApiError
from libdnsapi.engine.adapter import NameChange
from libdnsapi.engine.rest.client import ApiRequest, RestClient
from tests.azure_controller.builders import RacingClock, scope_of, service_with
from tests.simulation.world.calls import Calls
from tests.simulation.world.plain import ACCOUNT, key_of
from tests.simulation.world.records import DOMAIN, Key, Record, Records, alias_target, at, remove
from tests.simulation.world.zone import Write

ZONE_ID = scope_of().zone_id(DOMAIN)
_FIELDS = {
    "A": ("ipv4Address",),
    "AAAA": ("ipv6Address",),
    "CNAME": ("cname",),
    "DS": ("keyTag", "algorithm", "digestType", "digest"),
    "MX": ("preference", "exchange"),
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
    calls_in_gap: int | None = None
    """How many record sets were sent since a deletion made room for them. None while the name has an answer."""


class SleepingClock(RacingClock):
    """No budget waits, but a pause between two tries takes its time."""

    async def sleep(self, duration: timedelta) -> None:
        await asyncio.sleep(duration.total_seconds())


class AzureServer:
    """What Azure keeps beside the records. Call it to get the service of a new process."""

    def __init__(self, calls: Calls) -> None:
        self._calls, self._zone = calls, calls.zone
        self.next_busy: tuple[int, float, int] | None = None
        """How many calls pass in the next gap, then for how long writes are refused, and with which status."""
        self.refuses_successor = False
        self.gaps: list[tuple[str, float, float]] = []
        """A name that was empty when Azure became busy, that time, and its end."""
        self._busy = -inf, 0
        self._emptied: dict[Key, tuple[str, Callable[[], bool]]] = {}

    def __call__(self) -> AzureService:
        fields = {"session": None, "url": "", "token": "", "calls": self._calls, "server": self}
        real = service_with(SimulatedAzure, SleepingClock(), **fields)
        return SimulatedService(real.api, ACCOUNT, real.scope, real.budgets)

    def admit(self, key: Key, calls_in_gap: int | None) -> None:
        """Raise RefusedError if a write meets one of the faults."""
        now = self._zone.now
        if self.next_busy and self.next_busy[0] == calls_in_gap:
            (_, seconds, status), self.next_busy = self.next_busy, None
            self._busy = now + seconds, status
            self.gaps.append((key.name, now, now + seconds))
            self._zone.counts["interrupted changes"] += 1
        if now < self._busy[0]:
            raise RefusedError(self._busy[1], "Conflict", "Another operation is pending." * (self._busy[1] == 409))
        if self.refuses_successor and calls_in_gap is not None:
            self.refuses_successor = False
            self._zone.refuses[key.name] = max(now, self._zone.refuses.get(key.name, now))
            raise RefusedError(400, "BadRequest", "")

    def empty(self, key: Key, has_owner: Callable[[], bool]) -> None:
        """Remove all values. Somebody deletes the rest by hand once it has no RecordSet.

        Unlike at Azure and its emulator, the ETag changes: the judge relies on it for the history's old contents.
        """
        before = self._zone.records
        self._emptied[key] = self._zone.new_id(), has_owner
        after = {id_: each for id_, each in before.items() if each.key != key}
        self._zone.store(Write(False, self._zone.now, before, after))

    def empty_sets(self, records: Records) -> dict[Key, str]:
        """Return the ETags of the record sets without values."""
        free = (key for key in self._emptied if not at(records, key) and not self._zone.obstacle(records, key))
        return {key: self._emptied[key][0] for key in free if self._emptied[key][1]()}

    def written(self, key: Key) -> None:
        self._emptied.pop(key, None)


@dataclass(frozen=True, slots=True, kw_only=True)
class SimulatedAzure(RestClient):
    """One resource group with one zone at most."""

    calls: Calls
    server: AzureServer
    change: Change = field(default_factory=Change)

    async def _send(self, request: ApiRequest, _token: str) -> tuple[int, bytes]:
        try:
            status, body = 200, await self._answer(request)
        except RefusedError as error:
            status, body = error.args[0], {"code": error.args[1], "message": error.args[2]}
        except ApiError as error:
            status, body = error.status, error.body()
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
        if request.method == "GET":
            return await calls.ask(partial(self._get, key))
        successors = [each for each in self.change.creates if calls.zone.excludes(each, key)]
        creates = {"PutRecordSet": [key], "DeleteRecordSet": successors}[request.action]
        change = self.change
        in_gap = change.calls_in_gap if request.method == "PUT" else None
        if in_gap is not None:
            change.calls_in_gap += 1
        done = await calls.change(partial(self._write, request, key, in_gap), [key], creates, began=change.began)
        change.calls_in_gap = 0 if request.method == "DELETE" and successors and at(done.before, key) else None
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
        listed = [_listed(at(visible, key)) for key in sorted({each.key for each in visible.values()})]
        empty = (_entry(key, etag, {"TTL": 300}) for key, etag in self.server.empty_sets(visible).items())
        return {"value": [*listed, *empty]}

    def _get(self, key: Key) -> Json:
        """Zones are so small that only the record of the active cluster is read by itself."""
        self._shown()
        visible = self.calls.zone.visible
        if key.type == "TXT":
            self.calls.log.read(visible, [key.name])
        if not at(visible, key):
            raise RefusedError(404, "NotFound", "")
        return _listed(at(visible, key))

    def _write(self, request: ApiRequest, key: Key, calls_in_gap: int | None, records: Records) -> None:
        self._shown()
        self.server.admit(key, calls_in_gap)
        zone, there = self.calls.zone, at(records, key)
        etag = _etag(there) if there else self.server.empty_sets(records).get(key)
        if request.method == "DELETE" and not etag:
            raise RefusedError(204, "", "")
        if request.headers.get("If-Match") != etag:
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
        self.server.written(key)


class SimulatedService(AzureService):
    """The real service. It only tells the simulated API which calls belong together."""

    async def submit(self, zone_id: str, batch: Sequence[NameChange]) -> str:
        if any(key.name != batch[0].name for key in self.api.change.creates) or batch[0].before:
            self.api.change.calls_in_gap = None
        self.api.change.began = self.api.calls.zone.now
        self.api.change.creates = [key_of(new) for change in batch for new in change.after]
        return await super().submit(zone_id, batch)


def _etag(records: Sequence[Record]) -> str:
    return str([(each.id, each.ttl, each.value) for each in records])


def _listed(records: Sequence[Record]) -> Json:
    type_ = records[0].key.type
    if target := alias_target(records[0]):
        resource = {"id": f"{scope_of().resource_id(DOMAIN)}/{type_}/{target.removesuffix(f'.{DOMAIN}')}"}
        return _entry(records[0].key, _etag(records), {"TTL": 60, "targetResource": resource})
    values = [
        {"value": [each.value]} if type_ == "TXT" else dict(zip(_FIELDS[type_], each.value.split(), strict=True))
        for each in records
    ]
    content = {"CNAMERecord": values[0]} if type_ == "CNAME" else {f"{type_}Records": values}
    return _entry(records[0].key, _etag(records), {"TTL": records[0].ttl, **content})


def _entry(key: Key, etag: str, properties: Json) -> Json:
    return {"name": key.name.removesuffix(DOMAIN)[:-1] or "@", "type": key.type, "etag": etag, "properties": properties}


def _value(type_: str, record: Json) -> str:
    return "".join(record["value"]) if type_ == "TXT" else " ".join(str(record[name]) for name in _FIELDS[type_])
