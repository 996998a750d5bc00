"""The zone at the provider: what is really in it, what reads show of it, and a log of who did what."""

from collections import Counter
from collections.abc import Callable, Container, Iterable, Iterator
from dataclasses import dataclass, field, replace
from itertools import count, repeat
from math import inf
from typing import Protocol

from tests.simulation.world.clock import VirtualClock
from tests.simulation.world.network import Network
from tests.simulation.world.records import DOMAIN, Key, Record, Records, Routing, is_orphan, misfits

THEIR_TAG = "department"
"""No class sets this tag."""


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
    in_sync_at: float = -inf
    """When the change has reached all name servers."""


class ZoneLog(Protocol):
    """Whoever reads the log's entries about the zone itself."""

    def created(self, *, is_late: bool) -> None: ...
    def deleted(self, write: Write) -> None: ...
    def tagged(self) -> None: ...
    def tags_read(self) -> None: ...
    def tags_written(self, sent_at: float) -> None: ...


class NetworkLog(Protocol):
    """Whoever reads the log's entries about VPCs. A stranger's have no `sent_at`."""

    def read(self) -> None: ...
    def added(self, vpc: str, sent_at: float | None) -> None: ...
    def removed(self, vpc: str, sent_at: float | None) -> None: ...


class Log(Protocol):
    """Whoever reads the provider's log for one cluster. To it, another cluster is a stranger."""

    @property
    def zone(self) -> ZoneLog: ...
    @property
    def networks(self) -> NetworkLog: ...
    def written(self, write: Write) -> None: ...
    def read(self, shown: Records, names: Container[str] | None) -> None: ...


@dataclass
class Zone:
    """One zone of the account."""

    clock: VirtualClock
    counts: Counter[str]
    excludes: Callable[[Key, Key], bool]
    id_form: str
    removes_orphans: bool = False
    """Whether it removes a DS without NS after each write, as BIND does. The log shows that as a stranger's write."""
    domain: str = DOMAIN
    logs: dict[Network, Log] = field(default_factory=dict)
    """For each cluster."""
    id: str = ""
    """Empty while there is no zone."""
    token: str = ""
    tags: dict[str, str] = field(default_factory=dict)
    vpcs: list[str] = field(default_factory=list)
    """Empty for a public zone."""
    authorized: set[str] = field(default_factory=set)
    records: Records = field(default_factory=dict)
    version: int = 1
    change_ids: set[float] = field(default_factory=set)
    """A change's id is the time at which it is in sync, so no two may have the same."""
    propagation: Iterator[float] = field(default_factory=lambda: repeat(20))
    """For each change: the seconds until it has reached all name servers."""
    refuses: dict[str, float] = field(default_factory=dict)
    """By name: until when new content is refused there."""
    collided_at: dict[Key, float] = field(default_factory=dict)
    """When a call of ours was last refused that tried to create a record set which exists."""
    check_size: Callable[[Write], None] | None = None
    """Raises the provider's error if the zone has no room for a write."""
    page_size: int = 300
    """Record sets in one page of a list, at Route 53 and Google."""
    empty_until: float = -inf
    """Until when a provider without a guard lists nothing."""
    hidden_since: float = inf
    hidden_until: float = -inf
    """From when until when the provider denies that the zone exists."""
    is_signed: bool = False
    """Whether a DNS server keeps signatures at every name that has records, as Knot DNS does."""
    last_written: Key = Key(f"www.{DOMAIN}", "A")  # noqa: RUF009 — immutable
    """A record set that our last call tried to change."""
    _lag: tuple[float, Records, int] = (0, {}, 0)
    _numbers: count = field(default_factory=lambda: count(1))

    def new_id(self) -> str:
        return self.id_form.format(next(self._numbers))

    def create(self, token: str = "", *, is_late: bool = False) -> None:
        self.id, self.token, self.tags, self.vpcs, self.authorized = self.new_id(), token, {}, [], set()
        for log in self.logs.values():
            log.zone.created(is_late=is_late)

    def delete(self, sent_at: float, by: Log | None) -> None:
        """Delete the zone with all its records."""
        write = Write(by is not None, sent_at, self.records, {}, deletes_zone=True)
        self.store(write, by)
        for log in self.logs.values():
            log.zone.deleted(replace(write, ours=log is by))
        self.id, self._lag = "", (0, {}, 0)

    def tag(self, tags: dict[str, str]) -> None:
        self.tags = tags
        for log in self.logs.values():
            log.zone.tagged()

    def out_of_order(self, seconds: float) -> None:
        for network in self.logs:
            network.out_of_order(seconds)

    def lag(self, seconds: float) -> None:
        """Have reads show the present state for a while, whatever is written."""
        if not self.lags:
            self._lag = self.now + seconds, self.records, self.version
            self.out_of_order(seconds)

    @property
    def is_hidden(self) -> bool:
        return self.now < self.hidden_until

    @property
    def lags(self) -> bool:
        return self.now < self._lag[0]

    @property
    def visible(self) -> Records:
        return self._lag[1] if self.lags else self.records

    @property
    def visible_version(self) -> int:
        return self._lag[2] if self.lags else self.version

    @property
    def name_servers(self) -> tuple[str, ...]:
        return (f"ns-{self.id.lower()}.example.net",)

    def is_refused(self, name: str) -> bool:
        return self.now < self.refuses.get(name, 0)

    def obstacle(self, records: Records, key: Key, ttl: int = 0, routing: Routing = ()) -> Record | None:
        """Return a record beside which a record set cannot stand."""
        new = Record("", key, ttl, "", routing)
        return next((each for each in records.values() if self.excludes(each.key, key) or misfits(each, new)), None)

    def add(self, records: Records, key: Key, ttl: int, values: Iterable[str], routing: Routing = ()) -> None:
        records.update({(id_ := self.new_id()): Record(id_, key, ttl, value, routing) for value in values})

    def store(self, write: Write, by: Log | None = None, *, new_version: bool = True) -> None:
        if write.after != write.before:
            self.records = write.after
            self.version += new_version
            self.counts["writes of ours" if write.ours else "strangers' writes"] += 1
            for log in self.logs.values():
                log.written(replace(write, ours=log is by))
            if self.removes_orphans:
                kept = {id_: each for id_, each in self.records.items() if not is_orphan(self.records, each.key)}
                self.store(Write(False, self.now, self.records, kept), new_version=False)

    @property
    def now(self) -> float:
        return self.clock.monotonic()
