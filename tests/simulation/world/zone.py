"""The zone at the provider: what is really in it, what reads show of it, and a log of who did what."""

from collections.abc import Awaitable, Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, field, replace
from itertools import count
from math import inf
from typing import NamedTuple, Protocol, TypeVar

from tests.simulation.world.network import Network

DOMAIN = "example.com"
T = TypeVar("T")


class Key(NamedTuple):
    """A record set's full name and type."""

    name: str
    type: str

    def __str__(self) -> str:
        return f"{self.name} {self.type}"


class Record(NamedTuple):
    """One value, without quotes or final dot. Only some providers show the id."""

    id: str
    key: Key
    ttl: int
    value: str

    def __repr__(self) -> str:
        return f"{self.key} {self.ttl} {self.value}"


Records = dict[str, Record]


@dataclass(frozen=True)
class Write:
    """An entry of the provider's log."""

    ours: bool
    sent_at: float
    before: Records
    after: Records
    creates: frozenset[Key] = frozenset()
    """The record sets that the call tried to create or edit."""
    deletes_zone: bool = False


class Log(Protocol):
    """Whoever reads the provider's log."""

    def written(self, write: Write) -> None: ...
    def read(self, shown: Records, names: Collection[str] | None) -> None: ...
    def zone_created(self) -> None: ...
    def zone_deleted(self) -> None: ...


@dataclass
class Zone:
    """The one zone of the account."""

    network: Network
    log: Log
    excludes: Callable[[str, str], bool]
    id_form: str
    removes_orphans: bool = False
    """Whether it removes a DS without NS after each write, as BIND does. The log shows that as a stranger's write."""
    id: str = ""
    """Empty while there is no zone."""
    token: str = ""
    records: Records = field(default_factory=dict)
    version: int = 1
    propagation: float = 20
    """Seconds until the next change has reached all name servers."""
    refuses: dict[str, float] = field(default_factory=dict)
    """By name: until when new content is refused there."""
    empty_until: float = -inf
    """Until when a provider without a guard lists nothing."""
    last_written: Key = Key(f"www.{DOMAIN}", "A")  # noqa: RUF009 — immutable
    """A record set that our last call tried to change."""
    _lag: tuple[float, Records, int] = (0, {}, 0)
    _numbers: count = field(default_factory=lambda: count(1))

    def new_id(self) -> str:
        return self.id_form.format(next(self._numbers))

    def create(self, token: str = "") -> None:
        self.log.zone_created()
        self.id, self.token = self.new_id(), token

    def delete(self, sent_at: float | None = None) -> None:
        """Delete the zone with all its records."""
        self.store(Write(True, self.now if sent_at is None else sent_at, self.records, {}, deletes_zone=True))
        self.id, self._lag = "", (0, {}, 0)
        self.log.zone_deleted()

    def lag(self, seconds: float) -> None:
        """Have reads show the present state for a while, whatever is written."""
        if not self.lags:
            self._lag = self.now + seconds, self.records, self.version
            self.network.out_of_order(seconds)

    @property
    def lags(self) -> bool:
        return self.now < self._lag[0]

    @property
    def visible(self) -> Records:
        return self._lag[1] if self.lags else self.records

    @property
    def visible_version(self) -> int:
        return self._lag[2] if self.lags else self.version

    def is_refused(self, name: str) -> bool:
        return self.now < self.refuses.get(name, 0)

    def obstacle(self, records: Records, key: Key) -> Record | None:
        """Return a record whose type excludes a record set."""
        others = (each for each in records.values() if each.key.name == key.name and each.key.type != key.type)
        return next((each for each in others if self.excludes(each.key.type, key.type)), None)

    def add(self, records: Records, key: Key, ttl: int, values: Iterable[str]) -> None:
        records.update({(id_ := self.new_id()): Record(id_, key, ttl, value) for value in values})

    def store(self, write: Write, *, new_version: bool = True) -> None:
        if write.after != write.before:
            self.records = write.after
            self.version += new_version
            self.network.counts["writes of ours" if write.ours else "strangers' writes"] += 1
            self.log.written(write)
            if self.removes_orphans:
                kept = {id_: each for id_, each in self.records.items() if not is_orphan(self.records, each.key)}
                self.store(Write(False, self.now, self.records, kept), new_version=False)

    async def ask(self, answer: Callable[[], T]) -> T:
        """Make a call that changes nothing."""
        return await self.network.send("read", _awaitable(answer))

    async def tell(self, act: Callable[[], T]) -> T:
        """Make a call that changes something."""
        return await self.network.send("write", _awaitable(act))

    async def change(
        self, edit: Callable[[Records], T], deletes: Sequence[Key], creates: Sequence[Key], *, atomic: bool = True
    ) -> T:
        """Make a call that edits a copy of the records. If `edit` raises, an atomic call changes nothing."""
        sent = Write(True, self.now, {}, {}, frozenset(creates))
        self.last_written = (*creates, *deletes, self.last_written)[0]

        def act() -> T:
            write = replace(sent, before=self.records, after=dict(self.records))
            try:
                answer = edit(write.after)
            except Exception:
                if not atomic:
                    self.store(write)
                raise
            self.store(write)
            return answer

        return await self.tell(act)

    @property
    def now(self) -> float:
        return self.network.clock.monotonic()


def at(records: Records, key: Key) -> list[Record]:
    """Return the records of one record set."""
    return [record for record in records.values() if record.key == key]


def is_orphan(records: Records, key: Key) -> bool:
    """Return True for a DS whose name has no NS."""
    return key.type == "DS" and not at(records, Key(key.name, "NS"))


def remove(records: Records, going: Iterable[Record]) -> None:
    for record in going:
        del records[record.id]


def spelled(record: Record) -> str:
    """Return a value as in a zone file."""
    if record.key.type in {"CNAME", "NS", "SRV"}:
        return f"{record.value}."
    return f'"{record.value}"' if record.key.type == "TXT" else record.value


def plain(value: str) -> str:
    return value.strip('"').removesuffix(".")


def _awaitable(function: Callable[[], T]) -> Callable[[], Awaitable[T]]:
    async def call() -> T:
        return function()

    return call
