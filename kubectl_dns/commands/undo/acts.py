"""Groups the changes of one name into acts, such as one `kubectl apply`. An act can take several batches.

Nothing stores which changes belong together, so their content decides first, and their distance last. An act never
splits a batch, so the name really had the state before it.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import groupby, pairwise, product
from typing import NamedTuple

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.undo.records import Reversal, excludes
from kubectl_dns.shared.history.writes import RecordKey
from libdnsapi.api.meta import ObjectKey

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
    owner: ObjectKey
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
        old = _read_weight(self.old)
        new = _read_weight(self.new)
        if not self.key.set_identifier or not isinstance(old, int) or not isinstance(new, int):
            return 0
        return new - old


def _read_weight(content: Document | None) -> object:
    if not content:
        return 0
    return (content.get("options") or {}).get("weight", 1)


Act = Sequence[Change]


class _Link(NamedTuple):
    """How closely two consecutive groups of changes are related. The closest link sorts first."""

    is_loose: bool
    distance: timedelta


def find_act(changes: Iterable[Change], sent: datetime) -> Act:
    """Return the changes from the same user action as the batch sent at this time, oldest first."""
    in_order = sorted(changes, key=lambda change: change.sent)
    batches = [list(batch) for _, batch in groupby(in_order, key=lambda change: change.sent)]
    position = sum(batch[0].sent < sent for batch in batches)
    acts = batches[max(position - _BATCHES, 0) : position + _BATCHES]

    # The closest neighbours are joined first. Each join changes the links on both of its sides.
    links = [_find_link(first, second) for first, second in pairwise(acts)]
    while any(links):
        at = links.index(min(link for link in links if link))
        acts[at : at + 2] = [acts[at] + acts[at + 1]]
        start = max(at - 1, 0)
        links[start : at + 2] = [_find_link(first, second) for first, second in pairwise(acts[start : at + 2])]
    return next(act for act in acts if act[-1].sent >= sent)


def _find_link(first: Act, second: Act) -> _Link | None:
    """Return how two consecutive groups of changes are related, or None if they are separate user actions."""
    if _is_repair(first) or _is_repair(second) or _changes_again(first, second):
        return None
    distance = _measure_distance(first, second)

    if _is_replacement(first, second):
        return _Link(is_loose=False, distance=distance) if distance <= REPLACEMENT else None
    if distance <= SHIFT and _is_shift(first, second):
        return _Link(is_loose=not _is_balanced([*first, *second]), distance=distance)

    namespaces = {change.owner.namespace for change in first}
    if distance <= APPLY and any(change.owner.namespace in namespaces for change in second):
        return _Link(is_loose=True, distance=distance)
    return None


def _is_repair(act: Act) -> bool:
    return all(change.is_repair for change in act)


def _changes_again(first: Act, second: Act) -> bool:
    """Return True if both change the same record set. Nobody does that at once, except to create it again."""
    changed = {change.key for change in first}
    published = {change.key for change in first if change.new}
    return any(change.key in (changed if change.old else published) for change in second)


def _measure_distance(first: Act, second: Act) -> timedelta:
    """Return the shortest time from a request of the second act to a request or write of the first."""
    moments = {(change.asked, "first") for change in first}
    moments |= {(change.sent, "first") for change in first}
    moments |= {(change.asked, "second") for change in second}
    distances = []
    for (time, act), (next_time, next_act) in pairwise(sorted(moments)):
        if act != next_act:
            distances.append(next_time - time)
    return min(distances)


def _is_replacement(first: Act, second: Act) -> bool:
    """Return True if the second act creates a record set in the place of one that the first deletes."""
    deleted = [change for change in first if change.new is None]
    created = [change for change in second if change.old is None]
    owners = {change.owner for change in deleted}
    keys = {change.key for change in deleted}
    if any(change.owner in owners or change.key in keys for change in created):
        return True
    return any(
        excludes(old, new) for old, new in product(_pick_one_of_each_group(deleted), _pick_one_of_each_group(created))
    )


def _pick_one_of_each_group(changes: Act) -> Iterable[RecordKey]:
    """Return few keys to compare in pairs. All members of a group exclude the same record sets."""
    keys = (change.key for change in changes)
    return {(key.type, bool(key.set_identifier)): key for key in keys}.values()


def _is_shift(first: Act, second: Act) -> bool:
    """Return True if a namespace changes weights of one group in opposite directions."""
    directions = _list_directions(first)
    return any((namespace, type_, not rises) in directions for namespace, type_, rises in _list_directions(second))


def _list_directions(act: Act) -> set[tuple[str, str, bool]]:
    """Return namespace and type for each change of weight, and whether the weight rises."""
    directions = set()
    for change in act:
        if gain := change.gain:
            directions.add((change.owner.namespace, change.key.type, gain > 0))
    return directions


def _is_balanced(changes: Act) -> bool:
    """Return True if all changes are edits, and the sum of the weights stays the same."""
    are_edits = all(change.old and change.new for change in changes)
    return are_edits and sum(change.gain for change in changes) == 0
