"""Arranges the records of a Zone by their labels. Pure."""

from collections import deque
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace

from kubectl_dns.commands.ui.visit import ROWS
from kubectl_dns.objects.claimed_record import ClaimedRecord
from libdnsapi.api.domains import is_subdomain
from libdnsapi.api.status.states import State

SIBLINGS = 30
"""The most names that are shown directly below one name."""
RECORDS_OF_A_NAME = 30
"""The most records that are shown for one name. Any number of RecordSets can ask for the same name."""


@dataclass(slots=True)
class Node:
    """A name with its own records, and the names directly below it."""

    label: str
    name: str
    records: list[ClaimedRecord] = field(default_factory=list)
    children: list[Node] = field(default_factory=list)
    omitted: int = 0
    """The number of records below it that are not in `children`."""


@dataclass(frozen=True, slots=True)
class Row:
    """One row of the tree's table: a record, a name without records, or the number of records that are left out."""

    node: Node
    guides: tuple[str, ...]
    """The line that is drawn at each level before the label: "through", "blank", "branch" or "last"."""
    record: ClaimedRecord | None = None
    omitted: int = 0
    search: str = ""
    """The search that finds the omitted records."""


def build_tree(domain: str, records: Iterable[ClaimedRecord], room: int = ROWS) -> Node:
    """Return at most `room` names below the apex. Higher names come first; among them problems and large branches."""
    root = Node(domain, domain)
    queue = deque([(root, _branches(root, (record for record in records if is_subdomain(record.name, domain))))])
    while queue:
        node, branches = queue.popleft()
        ranked = sorted(branches, key=lambda label: _rank(label, branches[label]))
        share = max(room - sum(len(later) for _, later in queue), room // (len(queue) + 1))
        share = min(share, SIBLINGS)
        node.children = [Node(label, f"{label}.{node.name}") for label in sorted(ranked[:share])]
        node.omitted = sum(len(branches[label]) for label in ranked[share:])
        room -= len(node.children)
        queue += ((child, below) for child in node.children if (below := _branches(child, branches[child.label])))
    return root


def list_rows(root: Node) -> list[Row]:
    """Return the rows of a tree from top to bottom. Each record has its own row."""
    return [*_list_own_rows(root, ()), *_list_rows_below(root, ())]


def _list_own_rows(node: Node, guides: tuple[str, ...]) -> list[Row]:
    if not node.records:
        return [Row(node, guides)]
    # The winner of a conflict stands above its rivals.
    records = sorted(node.records, key=lambda record: (record.type, record.summary.state is not State.LIVE))
    rows = [Row(node, guides, record) for record in records[:RECORDS_OF_A_NAME]]
    if len(records) > len(rows):
        rows.append(Row(node, guides, omitted=len(records) - len(rows), search=node.name))
    return rows


def _list_rows_below(parent: Node, guides: tuple[str, ...]) -> Iterator[Row]:
    for node in parent.children:
        is_last = node is parent.children[-1] and not parent.omitted
        rows = _list_own_rows(node, (*guides, "branch"))
        if is_last:
            rows[-1] = replace(rows[-1], guides=(*guides, "last"))
        yield from rows
        yield from _list_rows_below(node, (*guides, "blank" if is_last else "through"))
    if parent.omitted:
        yield Row(parent, (*guides, "last"), omitted=parent.omitted, search=f"*.{parent.name}")


def _branches(node: Node, records: Iterable[ClaimedRecord]) -> dict[str, list[ClaimedRecord]]:
    """Give a node its own records, and return the others by their next label."""
    found: dict[str, list[ClaimedRecord]] = {}
    for record in records:
        found.setdefault(record.name[: -len(node.name) - 1].rpartition(".")[2], []).append(record)
    node.records = found.pop("", [])
    return found


def _rank(label: str, records: list[ClaimedRecord]) -> tuple[bool, int, str]:
    is_notable = label == "*" or any(record.problem or record.type == "NS" for record in records)
    return not is_notable, -len(records), label
