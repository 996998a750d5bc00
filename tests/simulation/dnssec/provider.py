"""A provider in memory that signs zones, and a controller's connection to it."""

import asyncio
import inspect
from base64 import b64encode
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, replace
from functools import partial
from hashlib import sha512

from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import Guard, ProviderZone, RecordKey, RecordSet, Traits, ZonePolicy
from libdnsapi.engine.dnssec import Signing, Switch
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.identity.adapter import IdentityAdapter
from libdnsapi.testing.memory import MemoryDialect, MemoryProvider
from tests.simulation.dnssec.caches import KEY_TTL, ds_of
from tests.simulation.world.clock import VirtualClock
from tests.simulation.world.network import Network
from tests.simulation.world.records import CHILD_DOMAIN

_ZONES = Traits(Guard.CONTENT, atomic=True, creates_zones=True, stores_tokens=True)
SLOW, PLAIN, MANUAL = "slow-signer", "plain-signer", "manual-signer"
SIGNERS = {
    SLOW: replace(_ZONES, propagates=True, reads_pending=True),
    PLAIN: replace(_ZONES, guard=Guard.NONE, atomic=False),
    MANUAL: _ZONES,
}
"""At the first, changes take time. At the last, an administrator signs, and the DS comes from the CDS."""
PROPAGATION = 40
WRITES = frozenset({"submit", "create_zone", "delete_zone", "prepare", "switch", "clean_up", "withdraw_ds"})
HANGS_FOR = 600


class SignerDialect(MemoryDialect):
    """Reads the fields of Google's Provider object, which core gets."""

    def policy(self, parameters: JsonObject) -> ZonePolicy:
        return ZonePolicy(creates=True, deletes=parameters["zoneDeletionPolicy"] == "Delete", twins=True)

    def adopted_zone(self, payload: JsonObject) -> str:
        return payload["managedZone"]


@dataclass
class Keys:
    """The signing of one child zone. A key is made before it signs, and removed after it has stopped."""

    server: str
    made: tuple[str, ...] = ()
    offered: tuple[str, ...] = ()
    """The keys that the parent should refer to."""
    signs: bool = False
    hides_cds: bool = False
    deletes_ds: bool = False
    hides_keys: bool = False
    """Turned off by half: it still signs, and shows only that it wants no DS."""
    fails: bool = False
    checks_ds: bool = False
    """It refuses to stop while the parent has a DS, as Route 53 and Cloudflare do."""
    shows_ds: bool = False
    """Reads show that DS, and it can ask for its removal, as at Cloudflare."""

    @property
    def published(self) -> tuple[str, ...]:
        return self.made if self.signs else ()


class SigningProvider(MemoryProvider):
    """Each zone has its own name server, and an SOA whose TTL is the largest."""

    def __init__(self, name: str, clock: VirtualClock, zone_ttl: int) -> None:
        super().__init__(SIGNERS[name])
        self._clock, self._zone_ttl = clock, zone_ttl
        self.is_manual = name == MANUAL
        self.propagation = PROPAGATION if self.traits.propagates else 0
        self.keys: dict[str, Keys] = {}
        self.trouble = ""
        """What happens to calls about DNSSEC: "denied", "hang" or nothing."""

    def add_zone(self, domain: str, token: str = "") -> ProviderZone:
        found = self.zones[super().add_zone(domain, token).id]
        found.zone = zone = replace(found.zone, name_servers=(f"{found.zone.id}.example.net",))
        if domain == CHILD_DOMAIN:
            self.keys[zone.id] = Keys(*zone.name_servers)
            self.set_ttl(zone.id, self._zone_ttl)
        return zone

    def set_ttl(self, zone_id: str, ttl: int) -> None:
        self.put(zone_id, RecordSet(RecordKey(CHILD_DOMAIN, "SOA"), ttl, ("ns.example.net. a.example. 1 1 1 1 1",)))

    def largest_ttl(self, zone_id: str) -> int:
        return max(each.ttl for records in self.zones[zone_id].records.values() for each in records)

    def new_key(self) -> str:
        return f"257 3 13 {b64encode(sha512(str(next(self._numbers)).encode()).digest()).decode()}"

    def _change(self) -> str:
        return f"{self._clock.monotonic() + self.propagation} {next(self._numbers)}" if self.propagation else ""

    async def is_over(self, _zone_id: str, change_id: str, **_: object) -> bool:
        return self._clock.monotonic() >= float(change_id.split(maxsplit=1)[0])

    async def delete_zone(self, zone_id: str) -> str:
        self._zone(zone_id)
        del self.zones[zone_id], self.keys[zone_id]
        return self._change()

    async def signing(self, zone_id: str) -> Signing:
        keys = self._keys(zone_id)
        if keys.signs and keys.hides_keys:
            return Signing(Switch.HALFWAY, deletes_ds=True, key_ttl=KEY_TTL)
        switch = Switch.ON if keys.signs else Switch.HALFWAY if keys.made else Switch.OFF
        if keys.shows_ds and keys.signs and keys.deletes_ds:
            switch = Switch.HALFWAY
        offers = keys.signs and not (keys.hides_cds or keys.deletes_ds)
        return Signing(
            Switch.MANUAL if self.is_manual else switch,
            keys.published,
            tuple(map(ds_of, keys.offered)) if offers else (),
            deletes_ds=keys.signs and keys.deletes_ds,
            key_ttl=KEY_TTL,
            failure="The key is disabled." if keys.signs and keys.fails else "",
            parent_has_ds=keys.shows_ds and self._has_ds(),
            can_withdraw_ds=keys.shows_ds and switch is Switch.ON,
        )

    def _has_ds(self) -> bool:
        return any(zone.records.get(RecordKey(CHILD_DOMAIN, "DS")) for zone in self.zones.values())

    async def withdraw_ds(self, zone_id: str) -> None:
        self._keys(zone_id).deletes_ds = True

    async def prepare(self, zone_id: str) -> None:
        if not (keys := self._keys(zone_id)).made:
            keys.made = keys.offered = (self.new_key(),)

    async def switch(self, zone_id: str, *, signed: bool) -> str:
        keys = self._keys(zone_id)
        if keys.checks_ds and not signed and self._has_ds():
            raise ServiceError(Failure.PRIOR_REQUEST_NOT_COMPLETE, "The parent has a DS", parent_has_ds=True)
        keys.deletes_ds &= not keys.shows_ds
        keys.signs = signed and bool(keys.made)
        return self._change()

    async def clean_up(self, zone_id: str) -> None:
        if not (keys := self._keys(zone_id)).signs:
            keys.made = keys.offered = ()

    def _keys(self, zone_id: str) -> Keys:
        return self.keys[self._zone(zone_id).zone.id]


@dataclass
class Remote(IdentityAdapter[Identity]):
    """The adapter and service of one controller. `log` gets each call that arrives, its arguments, and its start."""

    provider: SigningProvider
    network: Network
    log: Callable[[str, Sequence[object], float], None]

    def service(self, *_: object, **__: object) -> Remote:
        return self

    def __getattr__(self, name: str) -> Callable[..., object]:
        method = getattr(self.provider, name)
        return partial(self._call, name) if inspect.iscoroutinefunction(method) and name != "account" else method

    async def signing(self, zone_id: str) -> Signing:
        await self._meet_trouble()
        return await self._call("signing", zone_id)

    async def set_signing(self, zone_id: str, _key: str, *, signed: bool) -> str:
        """Take two calls, so that a fault can leave the zone halfway."""
        await self._meet_trouble()
        if signed:
            await self.prepare(zone_id)
        change_id = await self.switch(zone_id, signed=signed)
        if not signed:
            await self.clean_up(zone_id)
        return change_id

    async def _meet_trouble(self) -> None:
        if self.provider.trouble == "denied":
            raise ServiceError(Failure.ACCESS_DENIED, "AccessDenied")
        if self.provider.trouble == "hang":
            await asyncio.sleep(HANGS_FOR)
            raise ServiceError(Failure.UNAVAILABLE, "timeout")

    def _call(self, name: str, *args: object, **kwargs: object) -> Awaitable[object]:
        sent_at = self.network.clock.monotonic()

        async def request() -> object:
            try:
                return await getattr(self.provider, name)(*args, **kwargs)
            finally:
                self.log(name, args, sent_at)

        return self.network.send("write" if name in WRITES else "read", request)
