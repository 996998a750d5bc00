"""Counts how much YAML aliases would expand a file, before the file is loaded."""

from dataclasses import dataclass, field

from kubectl_dns.inputs import limits

TOO_DEEP = f"lists and objects are nested deeper than the limit of {limits.DEPTH} levels"


class LimitError(Exception):
    """A file exceeds a limit. The message says which."""


@dataclass(slots=True)
class _Node:
    """A node with its aliases expanded: how many nodes it is, and how many levels it has."""

    size: int = 1
    levels: int = 0
    open: bool = False


@dataclass(slots=True)
class Expansion:
    """Takes the events of a YAML parser. Its methods raise LimitError."""

    _written: int = 0
    _added: int = 0
    _anchors: dict[str, _Node] = field(default_factory=dict)
    _path: list[_Node] = field(default_factory=list)

    def begin_document(self) -> None:
        """Reset the anchors, but keep the counts."""
        self._anchors = {}
        self._path = [_Node()]

    def scalar(self, anchor: str | None, text: str) -> None:
        """Count a text or number."""
        size = 1 + len(text) // limits.NODE_CHARACTERS
        self._written += 1
        self._path[-1].size += size
        if anchor:
            self._anchors[anchor] = _Node(size)

    def begin(self, anchor: str | None) -> None:
        """Enter a list or an object."""
        if len(self._path) > limits.DEPTH:
            raise LimitError(TOO_DEEP)
        self._written += 1
        self._path.append(_Node(levels=1, open=True))
        if anchor:
            self._anchors[anchor] = self._path[-1]

    def end(self) -> None:
        """Leave a list or an object."""
        node = self._path.pop()
        node.open = False
        self._hold(node)

    def alias(self, anchor: str) -> None:
        """Count the nodes that an alias expands to. The loader reports unknown aliases."""
        node = self._anchors.get(anchor) or _Node()
        if node.open:
            raise LimitError(f"the alias *{anchor} is inside its own anchor, so it would expand without limit")
        if len(self._path) - 1 + node.levels > limits.DEPTH:
            raise LimitError(TOO_DEEP)
        self._written += 1
        self._added += node.size
        most = min(limits.ALIASED_NODES + limits.ALIASED_PER_NODE * self._written, limits.MOST_ALIASED_NODES)
        if self._added > most:
            raise LimitError(f"aliases expand to more than the limit of {most:,} nodes")
        self._hold(node)

    def _hold(self, node: _Node) -> None:
        parent = self._path[-1]
        parent.size += node.size
        parent.levels = max(parent.levels, node.levels + 1)
