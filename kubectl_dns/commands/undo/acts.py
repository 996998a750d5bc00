"""Groups the changes of one name into acts, such as one `kubectl apply`. An act can take several batches.

Nothing stores which changes belong together, so their content decides first, and their distance last. An act never
splits a batch, so the name really had the state before it.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import groupby, pairwise, product

from kubectl_dns.commands.undo.records import Reversal, excludes
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.history.writes import RecordKey

REPLACEMENT = timedelta(minutes=10)
"""The longest time between a deletion and a creation that count as one replacement.

`kubectl replace --force` and pruning tools wait for the deletion before they create.
"""
SHIFT = timedelta(minutes=2)
"""The longest time between two opposite changes of weight that count as one shift of traffic.

The second change can wait until the first has reached all name servers.
"""
APPLY = timedelta(seconds=5)
_BATCHES = 200
"""How many batches before and after a change are examined. That covers one for each member of the largest group."""


@dataclass(frozen=True, slots=True)
class Change:
    """A write, or a change that still waits. `reversal` leads to the state before it."""

    reversal: Reversal
    old: Document | None
    new: Document | None
    owner: ZoneKey
    asked: datetime
    sent: datetime
    is_repair: bool = False

    @property
    def key(self) -> RecordKey:
        """The name, type and set identifier of the changed record set."""
        return self.reversal.record.key

    @property
    def gain(self) -> int:
        """The weight that the change adds to a group member. A member without weighted routing counts as weight 1."""
        old, new = ((one.get("options") or {}).get("weight", 1) if one else 0 for one in (self.old, self.new))
        return new - old if self.key[2] and isinstance(old, int) and isinstance(new, int) else 0


Act = Sequence[Change]


def around(changes: Iterable[Change], sent: datetime) -> Act:
    """Return the changes from the same user action as the batch sent at this time, oldest first."""
    batches = [list(same) for _, same in groupby(sorted(changes, key=lambda one: one.sent), lambda one: one.sent)]
    own = sum(one[0].sent < sent for one in batches)
    acts = batches[max(own - _BATCHES, 0) : own + _BATCHES]
    links = [_link(*pair) for pair in pairwise(acts)]
    while any(links):
        at = links.index(min(filter(None, links)))
        acts[at : at + 2] = [acts[at] + acts[at + 1]]
        start = max(at - 1, 0)
        links[start : at + 2] = [_link(*pair) for pair in pairwise(acts[start : at + 2])]
    return next(one for one in acts if one[-1].sent >= sent)


def _link(first: Act, second: Act) -> tuple[int, timedelta] | None:
    """Rank how closely two consecutive groups of changes are related, closest lowest. None: separate user actions."""
    if any(all(one.is_repair for one in act) for act in (first, second)):
        return None
    keys, left = {one.key for one in first}, {one.key for one in first if one.new}
    if any(other.key in (keys if other.old else left) for other in second):
        return None  # nobody changes a record set twice at once, except to create it again
    distance = _distance(first, second)
    if _replaces([one for one in first if one.new is None], [one for one in second if one.old is None]):
        return (0, distance) if distance <= REPLACEMENT else None
    if distance <= SHIFT and _directions(first, 1) & _directions(second, -1):
        both = *first, *second
        is_balanced = all(one.old and one.new for one in both) and not sum(one.gain for one in both)
        return 0 if is_balanced else 1, distance
    namespaces = {one.owner[0] for one in first} & {one.owner[0] for one in second}
    return (1, distance) if namespaces and distance <= APPLY else None


def _distance(first: Act, second: Act) -> timedelta:
    """Return the shortest time from a request of the second act to a request or write of the first."""
    moments = {(time, 1) for one in first for time in (one.asked, one.sent)} | {(one.asked, 2) for one in second}
    return min(later - time for (time, side), (later, other) in pairwise(sorted(moments)) if side != other)


def _directions(act: Act, sign: int) -> set[tuple[str, str, bool]]:
    """Return namespace and type for each change of weight, and whether its direction agrees with `sign`."""
    return {(one.owner[0], one.key[1], gain * sign > 0) for one in act if (gain := one.gain)}


def _replaces(deleted: Act, created: Act) -> bool:
    """Return True if a record set is created in the place of a deleted one."""
    owners, keys = {one.owner for one in deleted}, {one.key for one in deleted}
    if any(one.owner in owners or one.key in keys for one in created):
        return True
    # All members of a group exclude the same record sets, so one stands for them.
    old, new = ({(one.key[1], bool(one.key[2])): one.key for one in act}.values() for act in (deleted, created))
    return any(excludes(*pair) for pair in product(old, new))
