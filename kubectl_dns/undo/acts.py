"""Groups the changes of one name into acts, such as one `kubectl apply`. An act can take several batches.

Nothing stores which changes belong together, so their content decides first, and their distance last. An act never
splits a batch, so the name really had the state before it.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import groupby, pairwise, product

from kubectl_dns.history.writes import RecordKey
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.undo.records import Reversal, excludes

REPLACEMENT = timedelta(minutes=10)
"""`kubectl replace --force` and pruning tools wait for the deletion before they create."""
SHIFT = timedelta(minutes=2)
"""The second half of a shift can wait until the first has reached all name servers."""
APPLY = timedelta(seconds=5)
_BATCHES = 200
"""Enough to replace each member of the largest group by itself."""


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
        """The record set."""
        return self.reversal.record.key

    @property
    def gain(self) -> int:
        """The weight that a member gains. One of another policy weighs 1."""
        old, new = ((one.get("options") or {}).get("weight", 1) if one else 0 for one in (self.old, self.new))
        return new - old if self.key[2] and isinstance(old, int) and isinstance(new, int) else 0


Act = Sequence[Change]


def around(changes: Iterable[Change], sent: datetime) -> Act:
    """Return the act that has the batch of this time, oldest change first."""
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
    """Return how closely two neighbours belong together, the closest lowest. None: they are two acts."""
    pairs = list(product(first, second))
    if any(all(one.is_repair for one in act) for act in (first, second)):
        return None
    if any(one.key == other.key and (one.new or other.old) for one, other in pairs):
        return None  # nobody changes a record set twice at once, except to create it again
    distance = min(abs(other.asked - time) for one, other in pairs for time in (one.asked, one.sent))
    if any(_replaces(*pair) for pair in pairs):
        return (0, distance) if distance <= REPLACEMENT else None
    own = [(one, other) for one, other in pairs if one.owner[0] == other.owner[0]]
    shifts = [(one, other) for one, other in own if one.key[1] == other.key[1] and one.gain * other.gain < 0]
    if shifts and distance <= SHIFT:
        both = *first, *second
        is_balanced = all(one.old and one.new for one in both) and not sum(one.gain for one in both)
        return 0 if is_balanced else 1, distance
    return (1, distance) if own and distance <= APPLY else None


def _replaces(one: Change, other: Change) -> bool:
    """Return True if a record set is created in the place of a deleted one."""
    is_in_place = one.owner == other.owner or one.key == other.key or excludes(one.key, other.key)
    return one.new is None and other.old is None and is_in_place
