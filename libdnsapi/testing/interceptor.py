"""A `Service` between engine and adapter, so that tests can act before and after each call."""

from collections import Counter
from collections.abc import Awaitable, Callable, Collection, Hashable, Mapping, Sequence

from libdnsapi.api.dns.identity import Identity
from libdnsapi.engine.adapter import (
    Allowance,
    CreatedZone,
    NameChange,
    Network,
    NetworkAction,
    Page,
    Priority,
    ProviderZone,
    RecordSet,
    Service,
)
from libdnsapi.engine.dnssec import Signing

Hook = Callable[[str], Awaitable[None]]
"""A function that gets the name of a call, such as submit. If it raises a ServiceError, the engine gets that."""
WRITES = frozenset(
    {"submit", "create_zone", "delete_zone", "change_tags", "change_network", "set_signing", "withdraw_ds"}
)


async def nothing(_: str) -> None:
    """Let a call pass."""


class Interceptor(Service):
    """Passes calls on and counts them.

    A failure in `before` means that the provider was never asked, one in `after` that its answer was lost.
    `check_batch` may refuse a batch as the provider would.
    """

    def __init__(self, inner: Service) -> None:
        """Start without hooks."""
        self.inner = inner
        self.log: list[str] = []
        """The names of all calls, in order."""
        self.before: Hook = nothing
        self.after: Hook = nothing
        self.check_batch: Callable[[Sequence[NameChange]], None] = lambda _: None

    def service(self, identity: Identity, *, cleanup: bool = False) -> Service:
        """Return this service for every identity, as a `ServiceSource` does."""
        del identity, cleanup
        return self

    @property
    def calls(self) -> Counter[str]:
        """How often each call was made."""
        return Counter(self.log)

    @property
    def writes(self) -> int:
        """How many calls would have changed something."""
        return sum(call in WRITES for call in self.log)

    async def _pass[ResultT](self, call: str, answer: Callable[[], Awaitable[ResultT]]) -> ResultT:
        self.log.append(call)
        await self.before(call)
        result = await answer()
        await self.after(call)
        return result

    async def account(self) -> str:
        """Forward the call to the wrapped service."""
        return await self._pass("account", self.inner.account)

    async def zone(self, zone_id: str, *, priority: Priority = Priority.USER) -> ProviderZone:
        """Forward the call to the wrapped service."""
        return await self._pass("zone", lambda: self.inner.zone(zone_id, priority=priority))

    async def zones_of(self, domain: str) -> tuple[ProviderZone, ...]:
        """Forward the call to the wrapped service."""
        return await self._pass("zones_of", lambda: self.inner.zones_of(domain))

    async def page(self, zone_id: str, start: Hashable = None, *, priority: Priority = Priority.USER) -> Page:
        """Forward the call to the wrapped service."""
        return await self._pass("page", lambda: self.inner.page(zone_id, start, priority=priority))

    async def catch_up(self, zone_id: str) -> Page:
        """Forward the call to the wrapped service."""
        return await self._pass("page", lambda: self.inner.catch_up(zone_id))

    async def look_up(
        self, zone_id: str, names: Collection[str], known: int, goes_on: Callable[[], bool], priority: Priority
    ) -> Mapping[str, tuple[RecordSet, ...]]:
        """Forward the call to the wrapped service."""
        return await self._pass("look_up", lambda: self.inner.look_up(zone_id, names, known, goes_on, priority))

    async def read_txt(self, zone_id: str, name: str, priority: Priority) -> tuple[RecordSet, ...]:
        """Forward the call to the wrapped service. It counts as a `look_up`."""
        return await self._pass("look_up", lambda: self.inner.read_txt(zone_id, name, priority))

    async def submit(self, zone_id: str, batch: Sequence[NameChange]) -> str:
        """Forward the batch, unless `check_batch` refuses it."""

        async def answer() -> str:
            self.check_batch(batch)
            return await self.inner.submit(zone_id, batch)

        return await self._pass("submit", answer)

    async def is_over(self, zone_id: str, change_id: str, *, priority: Priority = Priority.USER) -> bool:
        """Forward the call to the wrapped service."""
        return await self._pass("is_over", lambda: self.inner.is_over(zone_id, change_id, priority=priority))

    async def version(self, zone_id: str, *, priority: Priority = Priority.DRIFT) -> str:
        """Forward the call to the wrapped service."""
        return await self._pass("version", lambda: self.inner.version(zone_id, priority=priority))

    async def create_zone(self, domain: str, token: str) -> CreatedZone:
        """Forward the call to the wrapped service."""
        return await self._pass("create_zone", lambda: self.inner.create_zone(domain, token))

    async def create_private_zone(self, domain: str, token: str, network: Network) -> CreatedZone:
        """Forward the call to the wrapped service."""
        return await self._pass("create_zone", lambda: self.inner.create_private_zone(domain, token, network))

    async def change_network(self, zone_id: str, action: NetworkAction, network: Network) -> None:
        """Forward the call to the wrapped service."""
        await self._pass("change_network", lambda: self.inner.change_network(zone_id, action, network))

    async def authorizations(self, zone_id: str) -> tuple[Network, ...]:
        """Forward the call to the wrapped service."""
        return await self._pass("authorizations", lambda: self.inner.authorizations(zone_id))

    async def delete_zone(self, zone_id: str) -> str:
        """Forward the call to the wrapped service."""
        return await self._pass("delete_zone", lambda: self.inner.delete_zone(zone_id))

    async def tags(self, zone_id: str, *, priority: Priority = Priority.USER) -> dict[str, str]:
        """Forward the call to the wrapped service."""
        return await self._pass("tags", lambda: self.inner.tags(zone_id, priority=priority))

    async def change_tags(self, zone_id: str, add: Mapping[str, str], remove: Sequence[str]) -> None:
        """Forward the call to the wrapped service."""
        await self._pass("change_tags", lambda: self.inner.change_tags(zone_id, add, remove))

    async def signing(self, zone_id: str) -> Signing | None:
        """Forward the call to the wrapped service."""
        return await self._pass("signing", lambda: self.inner.signing(zone_id))

    async def set_signing(self, zone_id: str, key: str, *, signed: bool) -> str:
        """Forward the call to the wrapped service."""
        return await self._pass("set_signing", lambda: self.inner.set_signing(zone_id, key, signed=signed))

    async def withdraw_ds(self, zone_id: str) -> None:
        """Forward the call to the wrapped service."""
        await self._pass("withdraw_ds", lambda: self.inner.withdraw_ds(zone_id))

    async def apex_servers(self, zone: ProviderZone) -> RecordSet:
        """Forward the call to the wrapped service."""
        return await self._pass("apex_servers", lambda: self.inner.apex_servers(zone))

    async def is_signed(self, zone_id: str) -> bool:
        """Forward the call to the wrapped service."""
        return await self._pass("is_signed", lambda: self.inner.is_signed(zone_id))

    def allowance(self, zone_id: str, waiting: int) -> Allowance:
        """Forward the call to the wrapped service."""
        return self.inner.allowance(zone_id, waiting)

    def reserve(self, zone_id: str, changes: int) -> bool:
        """Forward the call to the wrapped service."""
        return self.inner.reserve(zone_id, changes)

    def give_back(self, zone_id: str) -> None:
        """Forward the call to the wrapped service."""
        self.inner.give_back(zone_id)

    def hurry(self, zone_id: str) -> None:
        """Forward the call to the wrapped service."""
        self.inner.hurry(zone_id)
