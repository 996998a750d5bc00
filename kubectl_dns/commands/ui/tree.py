"""Arranges the records of a Zone by their labels. Pure."""

from collections import deque
from collections.abc import Iterable
from dataclasses import dataclass, field

from kubectl_dns.commands.ui.visit import ROWS
from kubectl_dns.objects.claimed_record import ClaimedRecord
from libdnsapi.api._domains import is_subdomain

SIBLINGS = 30
"""The most names that are shown directly below one name."""


@dataclass(slots=True)
class Node:
    """A name with its own records, and the names directly below it."""

    label: str
    name: str
    records: list[ClaimedRecord] = field(default_factory=list)
    children: list["Node"] = field(default_factory=list)
    omitted: int = 0
    """The number of records below it that are not in `children`."""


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
