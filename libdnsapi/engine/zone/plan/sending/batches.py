"""Chooses the next batch: small changes first, within the provider's limits, and all changes of a name together.

A record set is sent before those that refer to it.
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from contextlib import suppress
from graphlib import CycleError, TopologicalSorter

from libdnsapi.engine.adapter import Dialect
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.record_sets import fits

Groups = Sequence[ChangeGroup]
MOST_CALLS = 50
"""The maximum number of names in one intent, unless the provider is atomic."""


def in_order(groups: Groups, dialect: Dialect) -> list[ChangeGroup]:
    """Return the groups in sending order. Namespaces with the fewest waiting record sets come first."""
    waiting = Counter(affected.namespace for group in groups for affected in group.affected)
    return targets_first(sorted(groups, key=lambda group: (least_waiting(group, waiting), _place(group))), dialect)


def _place(group: ChangeGroup) -> list[str]:
    """Return a sort key in the order of zone listings, so that a batch's markers can be read in few pages."""
    return group.name.split(".")[::-1] if group.markers else []


def least_waiting(group: ChangeGroup, waiting: Counter[str]) -> int:
    """Return how many record sets wait in the group's namespace.

    With several namespaces, the smallest number counts.
    """
    return min((waiting[affected.namespace] for affected in group.affected), default=0)


def pack(groups: Groups, record_sets: int, dialect: Dialect) -> tuple[ChangeGroup, ...]:
    """Return the first groups that fit into one batch with at most this many record sets.

    If the provider is not atomic, the result contains what can be sent in a few seconds. Without `Traits.bulk`, each
    name then gets its own call.
    """
    atomic, nothing = dialect.traits.atomic, (0,) * len(dialect.traits.batch_load)
    total = nothing
    for taken, group in enumerate(groups if atomic else groups[:MOST_CALLS]):
        before = total if atomic or dialect.traits.bulk else nothing
        total = tuple(map(sum, zip(before, dialect.load(group.record_sets), strict=True)))
        record_sets -= len(group.affected)
        if record_sets < 0 or not fits(total, dialect):
            return tuple(groups[:taken])
    return tuple(groups if atomic else groups[:MOST_CALLS])


def first(groups: Groups, changes: int) -> tuple[ChangeGroup, ...]:
    """Return the first groups with at most this many changes in total."""
    for taken, group in enumerate(groups):
        changes -= len(group.record_sets)
        if changes < 0:
            return tuple(groups[:taken])
    return tuple(groups)


def targets_first(groups: Groups, dialect: Dialect) -> list[ChangeGroup]:
    """Return the groups in an order in which targets come before the records that refer to them. Cycles come last."""
    by_name = {group.name: group for group in groups}
    targets = {group.name: [name for name in targets_of(group, dialect) if name in by_name] for group in groups}
    if not any(targets.values()):
        return list(groups)
    sorter = TopologicalSorter(targets)
    with suppress(CycleError):
        sorter.prepare()
    ordered: list[str] = []
    while ready := sorter.get_ready():
        ordered += ready
        sorter.done(*ready)
    circles = by_name.keys() - set(ordered)
    return [by_name[name] for name in (*ordered, *(name for name in by_name if name in circles))]


def targets_of(group: ChangeGroup, dialect: Dialect) -> Iterable[str]:
    """Return the names that the group's new record sets refer to, without its own name."""
    return (name for found in group.after for name in dialect.targets(found) if name != group.name)
