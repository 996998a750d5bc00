"""The limits of a Zone's quotas, and who gets the room that they have left. Pure."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import NamedTuple

from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.previews import is_preview
from libdnsapi.rules.access.quotas import Limit, add_stored_totals, select_stored_totals

MAX_CHALLENGE_RECORDS = 300
"""For each namespace with a limit. It is enough for 60 Challenges at once, each with four copies of a wildcard."""
MAX_EXCESS = 100
"""How far above a limit further successors still pass. It is enough for a whole routing group."""


class Request(NamedTuple):
    """A RecordSet that needs one place in each of these limits. The oldest sorts first."""

    created: datetime
    key: ObjectKey
    name: str
    limits: tuple[Limit, ...]


@dataclass(frozen=True, slots=True)
class QuotaFacts:
    """What a pass knows about quotas. It is empty for a Zone without any."""

    totals: tuple[Limit, ...] = ()
    namespaces: Mapping[str, tuple[Limit, ...] | None] = field(default_factory=dict)
    """The limits of each namespace; None if it is gone."""
    used: Mapping[Limit, int] = field(default_factory=dict)
    queued: tuple[Request, ...] = ()
    """The requests at the names of other passes for which there is room."""

    def find_limits(self, item: RecordSetItem) -> tuple[Limit, ...]:
        """Return the limits that count an item. Today's labels decide, so a new quota counts old items at once."""
        if item.undecided:
            return ()  # other teams must not wait for the owner's decision
        limits = () if is_preview(item.adoption) else self.namespaces.get(item.record_set_namespace)
        if limits is None:
            return select_stored_totals(self.totals, item)
        if limits and item.acme_tokens:
            return (Limit("challenges", item.record_set_namespace, MAX_CHALLENGE_RECORDS),)
        return add_stored_totals(limits, self.totals, item)


class QuotaRoom:
    """Gives out the free places, and records who has asked."""

    def __init__(self, used: Mapping[Limit, int], first: Iterable[Request] = ()) -> None:
        """Give places to the oldest of `first`."""
        self._used = used
        self._taken: dict[Limit, int] = {}
        self.granted: set[Request] = set()
        self.asked: list[Request] = []
        for request in sorted(first):
            self.take(request)
        self.asked.clear()

    def take(self, request: Request) -> list[Limit]:
        """Take the places of a request, or return the limits that have none."""
        self.asked.append(request)
        if request in self.granted:
            return []
        full = [limit for limit in request.limits if limit.is_full(self._count(limit))]
        if not full:
            self.granted.add(request)
            self._taken.update({limit: self._taken.get(limit, 0) + 1 for limit in request.limits})
        return full

    def _count(self, limit: Limit) -> int:
        return self._used.get(limit, 0) + self._taken.get(limit, 0)
