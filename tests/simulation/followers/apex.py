"""The apex NS of a zone. It is kept apart from the records, so the adapters' own code for it does not run."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial

from libdnsapi.engine.adapter import CreatedZone, NameChange, ProviderZone, RecordKey, RecordSet, Service
from libdnsapi.engine.errors import Cause, Failure, Refusal, ServiceError
from libdnsapi.testing.interceptor import Interceptor
from tests.simulation.world.calls import Calls
from tests.simulation.world.records import DOMAIN, plain

KEY, TTL = RecordKey(DOMAIN, "NS"), 300


class Apex:
    """`own` is the provider's name server. A DNS server knows its servers only from the apex."""

    def __init__(self, own: str, *, is_dns_server: bool) -> None:
        self.own, self.servers, self._is_dns_server = own, {own}, is_dns_server
        self.added: set[str] = set()
        """The servers that dnsapi has added."""
        self.written: Callable[[set[str], float], None] = lambda _servers, _sent_at: None

    def shown(self, zone: ProviderZone) -> ProviderZone:
        return replace(zone, name_servers=tuple(sorted(self.servers)) if self._is_dns_server else (self.own,))

    def read(self) -> RecordSet:
        return RecordSet(KEY, TTL, tuple(f"{each}." for each in sorted(self.servers)))

    def write(self, change: NameChange, sent_at: float) -> None:
        before, after = ({*map(plain, each[0].values)} for each in (change.before, change.after))
        if before != self.servers:
            raise ServiceError(Failure.BATCH_REFUSED, "stale", refusals=(Refusal(DOMAIN, "NS", Cause.STALE, "stale"),))
        self.written(after, sent_at)
        self.servers = after


class WithApex(Interceptor):
    """Calls about the apex meet the same faults as all others."""

    def __init__(self, inner: Service, calls: Calls, apex: Apex) -> None:
        super().__init__(inner)
        self._calls, self._apex = calls, apex

    async def zone(self, zone_id: str, **how: object) -> ProviderZone:
        return self._apex.shown(await super().zone(zone_id, **how))

    async def zones_of(self, domain: str) -> tuple[ProviderZone, ...]:
        return tuple(map(self._apex.shown, await super().zones_of(domain)))

    async def create_zone(self, domain: str, token: str) -> CreatedZone:
        created = await super().create_zone(domain, token)
        return replace(created, zone=self._apex.shown(created.zone))

    async def is_signed(self, _zone_id: str) -> bool:
        return await self._calls.ask(lambda: self._calls.zone.is_signed)

    async def apex_servers(self, _zone: ProviderZone) -> RecordSet:
        return await self._calls.ask(self._apex.read)

    async def submit(self, zone_id: str, batch: Sequence[NameChange]) -> str:
        if not any(each.key == KEY for change in batch for each in change.before):
            return await super().submit(zone_id, batch)
        await self._calls.tell(partial(self._apex.write, *batch, self._calls.zone.now))
        return ""
