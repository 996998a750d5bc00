"""Reads record sets with as few calls as possible. An incomplete answer proves nothing.

A page has all record sets of each name in it, except perhaps the last name. If a name sorts between two names of a page
and is missing, it does not exist. Neighbouring names therefore share a call, and reading many names costs at most a few
calls more than a full list.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Callable
from dataclasses import dataclass, field
from itertools import pairwise

from libdnsapi.provider import Priority, RecordKey, Records, RecordSet, by_name
from route53_controller.aws import wire
from route53_controller.aws.api import RecordPage, Route53

PAGE = 300
SINGLE = 20
"""Page size for one name: enough for all its types."""
DENSE = PAGE // 3
"""A page with this many wanted names is as useful as a page of a whole list, and an edit can interrupt after it."""


@dataclass(slots=True)
class NameReading:
    """The state of reading some names. Names move from `unread` to `found`. An absent name has no record sets there."""

    unread: set[str]
    found: Records = field(default_factory=dict)
    calls: int = 0
    """The calls so far, without those that were `DENSE`."""
    _ordered: list[str] = field(init=False)

    def __post_init__(self) -> None:
        """Sort the names once, so that a page costs no work for those beyond it."""
        self._ordered = sorted(self.unread, key=wire.sort_key)

    def next_name(self) -> str:
        """Return the first unread DNS name in Route 53's sort order."""
        return next(filter(self.unread.__contains__, self._ordered))

    def resolve(self, name: str, record_sets: tuple[RecordSet, ...]) -> None:
        """Store all record sets that Route 53 has at a DNS name, and mark the name as read."""
        self.found[name] = record_sets
        self.unread.discard(name)

    def take(self, start: str, page: RecordPage) -> None:
        """Store the DNS names that a page of record sets shows completely or proves absent. It begins at `start`."""
        runs = by_name(page.record_sets)
        complete = runs if page.next is None or not runs or page.next.name != runs[-1][0] else runs[:-1]
        if not runs or runs[0][0] != start:
            self.resolve(start, ())
        for name, record_sets in complete:
            self.resolve(name, record_sets)
        self._take_gaps([start, *(name for name, _ in runs)], last=page.next is None)

    def _take_gaps(self, names: list[str], *, last: bool) -> None:
        r"""Mark the unread DNS names that a page skips as absent, if the page is sorted as we expect.

        AWS does not document whether a wildcard sorts as `*` or as `\052`, so this never proves a wildcard absent.
        """
        keys = [wire.sort_key(name) for name in names if wire.is_plain(name)]
        if not keys or any(key > following for key, following in pairwise(keys)):
            return
        first = bisect_right(self._ordered, keys[0], key=wire.sort_key)
        end = None if last else bisect_left(self._ordered, keys[-1], key=wire.sort_key)
        for name in self.unread.intersection(self._ordered[first:end]).difference(names):
            if wire.is_plain(name):
                self.resolve(name, ())


async def read_names(
    route53: Route53, zone_id: str, names: set[str], known_names: int, go_on: Callable[[], bool], priority: Priority
) -> Records:
    """Return the record sets of these names, with an empty tuple for a name that has none.

    `known_names` is the approximate number of names in the zone. If a full list is cheaper, all names are returned.
    `go_on` is called before each request. If it returns False, the names read so far are returned.
    """
    reading, whole = NameReading(set(names)), max(1, known_names // PAGE)
    while reading.unread and go_on():
        # Pages that begin at plain names hardly overlap. Unlike a list, a user's change can interrupt them.
        is_paging = priority is Priority.DRIFT and wire.is_plain(reading.next_name())
        if reading.calls >= whole and len(reading.unread) > whole and not is_paging:
            return {**dict.fromkeys(names, ()), **await _read_all(route53, zone_id, priority)}
        await _read_one(route53, zone_id, reading, priority)
    return reading.found


async def _read_all(route53: Route53, zone_id: str, priority: Priority) -> Records:
    found: list[RecordSet] = []
    start = None
    while True:
        page = await route53.list_record_sets(zone_id, start=start, max_items=PAGE, priority=priority)
        found += page.record_sets
        start = page.next
        if start is None:
            return dict(by_name(found))


async def _read_one(route53: Route53, zone_id: str, reading: NameReading, priority: Priority) -> None:
    start = reading.next_name()
    size = PAGE if len(reading.unread) > 1 else SINGLE
    page = await route53.list_record_sets(zone_id, start=RecordKey(start, ""), max_items=size, priority=priority)
    while _is_cut(start, page):
        more = await route53.list_record_sets(zone_id, start=page.next, max_items=PAGE, priority=priority)
        reading.calls += 1
        page = RecordPage((*page.record_sets, *more.record_sets), more.next)
    wanted = len(reading.unread)
    reading.take(start, page)
    if wanted - len(reading.unread) < DENSE:
        reading.calls += 1


def _is_cut(start: str, page: RecordPage) -> bool:
    """Return True if the record sets of the DNS name `start` continue on the next page."""
    return page.next is not None and page.next.name == start
