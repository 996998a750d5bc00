"""The records and Zones that most pages show, and the rule for when they are read again."""

import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing
from dataclasses import dataclass
from typing import NamedTuple, TypeVar

from kubectl_dns.commands.records import listing as records
from kubectl_dns.commands.records.listing import RecordList
from kubectl_dns.commands.ui.clusters import MOST_RECORDS, CachingCluster, Lists
from kubectl_dns.commands.ui.session import Session
from kubectl_dns.commands.zones import listing as zones
from kubectl_dns.commands.zones.listing import Grant, ListedZone
from kubectl_dns.objects import grants, ledgers
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import ZoneKey
from kubectl_dns.shared.diagnosis.view import View, read_view
from kubectl_dns.shared.problems.finding import find_problems
from kubectl_dns.shared.problems.model import Problem
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import FORBIDDEN, CommandError, RequestError

T = TypeVar("T")
LIFETIME_IN_READS = 40
"""A snapshot is used this many times as long as it took to read, so that large clusters are read rarely."""
LONGEST_LIFETIME = 300.0


@dataclass(frozen=True, slots=True)
class Snapshot:
    """The answers of `records` and `zones`. A list is None if the user may not read it."""

    namespace: str
    """The namespace of the records, "" for all."""
    scope: str
    """The namespace and the Zone of the records, for sentences."""
    records: Sequence[ClaimedRecord] | None
    copies: Sequence[ClaimedRecord]
    """The followers' copies. They are in `records` only if the console was started for their Zone."""
    problems: Sequence[Problem]
    unchecked: Sequence[str]
    """What the list of problems could not see."""
    untold: Sequence[str]
    """The names of which the user cannot see whether they are problems."""
    zones: Sequence[ListedZone] | None
    grants: Sequence[Grant] | None
    limits: Sequence[str]
    """What the lists may lack."""
    view: View
    lists: Lists
    version: str
    """Changes with what the lists show."""

    def records_in(self, zone: str) -> list[ClaimedRecord]:
        """Return the records of the Zone NAMESPACE/NAME, with its copies."""
        found = (one for one in (*(self.records or ()), *self.copies) if "/".join(one.zone) == zone)
        return sorted(found, key=lambda one: one.name.split(".")[::-1])


def read(session: Session, before: Snapshot | None) -> Snapshot:
    """Read the cluster. Raises CommandError."""
    home, only = session.home, session.zone
    with closing(CachingCluster(session, {}, before.view.around.listed if before else ())) as cluster:
        if only and _unless_forbidden(lambda: not cluster.find("zones", only)):
            raise _no_zone(only)
        view = read_view(cluster, home, only and "/".join(only))
        namespace = "" if view.whole and not session.only_home else home
        found = _unless_forbidden(lambda: records.read(cluster, namespace, zone="/".join(only or ())))
        above = "" if view.around.has_all_zones and (only or not session.only_home) else only[0] if only else home
        listed = _unless_forbidden(lambda: [one for one in zones.read(cluster, above) if only in (None, one.key)])
        granted = [one for one in zones.granted(cluster, home) if only in (None, one.key)]
        troubles = find_problems(view, namespace, with_copies=bool(only))
        listed = listed and zones.with_problems(listed, troubles)
        has_grants = grants.read(cluster, home) is not None
    if only and not (listed or granted or view.pairs):
        raise _no_zone(only)
    return Snapshot(
        namespace=namespace,
        scope=(namespace or "all namespaces") + (f", in Zone {'/'.join(only)}" if only else ""),
        records=troubles.correct(found.items) if found else None,
        copies=found.copies if found else (),
        problems=troubles.items,
        unchecked=troubles.unseen,
        untold=troubles.untold,
        zones=listed,
        grants=granted if has_grants else None,
        limits=[*_limits(view, found, is_narrowed=cluster.is_narrowed)],
        view=view,
        lists={key: one for key, one in cluster.lists.items() if key[0] not in ledgers.RESOURCES.values()},
        version=f"{hash(repr((found, listed, granted, troubles.items, troubles.unseen))):x}",
    )


def _no_zone(key: ZoneKey) -> CommandError:
    return CommandError(f"you can see no Zone {'/'.join(key)}", f"To list your Zones: {spell_dns('zones')}")


def _unless_forbidden(reading: Callable[[], T]) -> T | None:
    try:
        return reading()
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
    return None


def _limits(view: View, found: RecordList | None, *, is_narrowed: bool) -> Iterator[str]:
    if found is None:
        return
    if is_narrowed:
        yield f"Other namespaces count as unreadable, because the cluster has more than {MOST_RECORDS:,} records."
    elif not view.whole:
        yield f"You may not list the RecordSets of all namespaces, so lists and counts have only {view.namespace}."
    if found.doubt:
        yield found.doubt
    if found.lacks_kept:
        yield records.KEPT_UNSEEN


class Cached(NamedTuple):
    """A snapshot with the time at which its reading began, and the seconds for which it is used."""

    snapshot: Snapshot
    began: float
    lifetime: float


class Snapshots:
    """The newest snapshot, for all threads. Nothing is read while no page is open."""

    def __init__(self, session: Session, clock: Callable[[], float] = time.time) -> None:
        self.session = session
        self.clock = clock
        """Not the monotonic one, which stops while a laptop sleeps."""
        self._newest: Cached | None = None
        self._reading = threading.Lock()

    def get(self, *, early: bool = False) -> Cached:
        """Return the snapshot, and read it if it is too old. Open pages ask `early`, so that no click has to wait."""
        if found := self._usable(early=early):
            return found
        with self._reading:
            if not (found := self._usable(early=early)):
                began, snapshot = self.clock(), read(self.session, self._newest.snapshot if self._newest else None)
                lifetime = min((self.clock() - began) * LIFETIME_IN_READS, LONGEST_LIFETIME)
                found = self._newest = Cached(snapshot, began, lifetime)
            return found

    def forget(self) -> None:
        """Make the next page read the cluster."""
        with self._reading:
            self._newest = None

    def _usable(self, *, early: bool) -> Cached | None:
        found = self._newest
        return found if found and 0 <= self.clock() - found.began < found.lifetime / (2 if early else 1) else None
