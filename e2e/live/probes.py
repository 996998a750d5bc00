"""A probe asks the provider one thing that its emulator only assumes."""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from copy import copy
from dataclasses import dataclass, field, fields, replace
from typing import Any, NamedTuple

import orjson

from e2e.live.fence import Fence
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import JsonObject
from libdnsapi.dns.dnssec import fits
from libdnsapi.engine.adapter import Dialect, NameChange, Priority, RecordKey, RecordSet
from libdnsapi.engine.dnssec import Switch
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.rest.client import ApiRequest, RestClient
from libdnsapi.engine.rest.service import RestService

ACCEPTED = "accepted"


class Answer(NamedTuple):
    """An answer of a JSON API. `body` is None if it is no JSON."""

    status: int
    body: Any


@dataclass(frozen=True, slots=True)
class _RecordingClient(RestClient):
    answers: list[Answer] = field(default_factory=list, kw_only=True, repr=False)

    async def call[ResultT](self, request: ApiRequest, read: Callable[[int, bytes], ResultT]) -> ResultT:
        def recording(status: int, content: bytes) -> ResultT:
            self.answers.append(_answer(status, content))
            return read(status, content)

        return await RestClient.call(self, request, recording)


def _answer(status: int, content: bytes) -> Answer:
    try:
        return Answer(status, orjson.loads(content))
    except orjson.JSONDecodeError:
        return Answer(status, None)


class ProbeZone:
    """The names of one probe. Names in arguments are relative to `domain`."""

    def __init__(self, fence: Fence, dialect: Dialect, identity: Any) -> None:  # noqa: ANN401 — the provider's model
        """Record the answers if the service has a `RestClient`."""
        self.dialect, self.identity = dialect, identity
        self.domain, self.zone_id, self.zone_domain = fence.domain, fence.real.id, fence.real.domain
        self.answers: list[Answer] = []
        self.notes: list[str] = []
        self.service = fence
        self._api: RestClient | None = None
        if isinstance(fence.inner, RestService):
            inner = copy(fence.inner)
            parts = {each.name: getattr(inner.api, each.name) for each in fields(RestClient)}
            self._api = inner.api = _RecordingClient(**parts, answers=self.answers)
            self.service = replace(fence, inner=inner)

    @property
    def last(self) -> Answer:
        """The latest answer of the API."""
        return self.answers[-1]

    def note(self, text: str) -> None:
        """Add a finding to the report."""
        self.notes.append(text)

    def name(self, relative: str) -> str:
        """Return the full name."""
        return f"{relative}.{self.domain}"

    def record_set(self, name: str, type_: str, *values: str, ttl: int | None = 300, **more: Any) -> RecordSet:  # noqa: ANN401 — its fields
        """Return a record set with exactly these values, which the dialect has not checked."""
        return RecordSet(RecordKey(self.name(name), type_), ttl, values, **more)

    def written(self, item: JsonObject) -> RecordSet:
        """Return the record set that the dialect makes of an item."""
        return self.dialect.desired(RecordSetItem.model_validate(item), self.domain)

    async def create(self, *record_sets: RecordSet) -> str:
        """Create record sets in one batch. Returns the same as `change`."""
        names = dict.fromkeys(each.key.name for each in record_sets)
        at = {name: tuple(each for each in record_sets if each.key.name == name) for name in names}
        return await self._submit([NameChange(name, (), after) for name, after in at.items()])

    async def change(self, name: str, before: Sequence[RecordSet] = (), after: Sequence[RecordSet] = ()) -> str:
        """Change one name. Return "accepted", or the kind of failure and the provider's code."""
        return await self._submit([NameChange(self.name(name), tuple(before), tuple(after))])

    async def read(self, name: str, type_: str) -> RecordSet | None:
        """Return a record set as the provider lists it."""
        found = await self.service.look_up(self.zone_id, [self.name(name)], 1, lambda: True, Priority.USER)
        return next((each for each in found[self.name(name)] if each.key.type == type_), None)

    async def get(self, path: str, query: Mapping[str, str] | None = None) -> Answer:
        """Send any GET. There is no such way to write."""
        assert self._api is not None, "this provider has no JSON API"
        return await self._api.call(ApiRequest("Probe", "GET", path, query or {}), _answer)

    async def _submit(self, batch: Sequence[NameChange]) -> str:
        try:
            await self.service.submit(self.zone_id, batch)
        except ServiceError as error:
            return f"{error.failure} {error.code}".strip()
        return ACCEPTED


@dataclass(frozen=True, slots=True)
class Probe:
    """`run` returns a few words, without ids or the provider's messages. The emulator gives `expected`."""

    assumption: str
    expected: str
    run: Callable[[ProbeZone], Awaitable[str]]
    is_needed: bool = False
    """If it does not pass, the run ends: further checks could leave records that cannot be found or deleted."""


async def _key_and_ds(zone: ProbeZone) -> str:
    seen = await zone.service.inner.signing(zone.zone_id)
    assert seen is not None
    zone.note(f"The zone's signing is {seen.switch.name}. Keys: {len(seen.keys)}. DS values: {len(seen.ds)}.")
    if bool(seen.keys) == (seen.switch is Switch.OFF):
        return f"{seen.switch.name} with {len(seen.keys)} keys"
    return "yes" if seen.switch is not Switch.ON or fits(zone.zone_domain, seen.ds, seen.keys) else "the DS fits no key"


KEY_AND_DS = Probe("A zone shows a key exactly if it is signed, and its DS fits that key", "yes", _key_and_ds)
