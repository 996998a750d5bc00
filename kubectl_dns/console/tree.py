"""Arranges the records of a Zone by their labels. Pure."""

from collections import deque
from collections.abc import Iterable
from dataclasses import dataclass, field

from kubectl_dns.console.visit import ROWS
from kubectl_dns.objects.claimed_record import ClaimedRecord
from libdnsapi.api._domains import is_subdomain


@dataclass(slots=True)
class Node:
    """A name with its own records, and the names directly below it."""

    label: str
    name: str
    records: list[ClaimedRecord] = field(default_factory=list)
    children: list["Node"] = field(default_factory=list)
    omitted: int = 0
    """The number of records below it that are not in `children`."""


def of(domain: str, records: Iterable[ClaimedRecord], room: int = ROWS) -> Node:
    """Return at most `room` names below the apex. Higher names come first; among them problems and large branches."""
    root = Node(domain, domain)
    queue = deque([(root, [one for one in records if is_subdomain(one.name, domain)])])
    while queue:
        node, within = queue.popleft()
        branches: dict[str, list[ClaimedRecord]] = {}
        for one in within:
            branches.setdefault(one.name[: -len(node.name) - 1].rpartition(".")[2], []).append(one)
        node.records = branches.pop("", [])
        ranked = sorted(branches, key=lambda label: _rank(label, branches[label]))
        share = room if len(ranked) + len(queue) <= room else room // (len(queue) + 1)
        node.children = [Node(label, f"{label}.{node.name}") for label in sorted(ranked[:share])]
        node.omitted = sum(len(branches[label]) for label in ranked[share:])
        room -= len(node.children)
        queue += ((child, branches[child.label]) for child in node.children)
    return root


def _rank(label: str, records: list[ClaimedRecord]) -> tuple[bool, int, str]:
    is_notable = label == "*" or any(one.problem or one.type == "NS" for one in records)
    return not is_notable, -len(records), label
