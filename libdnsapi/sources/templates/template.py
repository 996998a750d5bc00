"""A parsed template, which can be rendered with any data."""

from functools import lru_cache, partial

from libdnsapi.sources.templates.evaluation import MissingKey, Rendering
from libdnsapi.sources.templates.functions import NAMES
from libdnsapi.sources.templates.lexer import position
from libdnsapi.sources.templates.nodes import Node
from libdnsapi.sources.templates.parser import parse_nodes
from libdnsapi.sources.templates.values import Value

SHORT_TEMPLATE = 512
PARSED_SHORT, PARSED_LONG = 1024, 32
"""How many templates stay parsed. A long one takes up to 200 KiB, and each edit of an annotation can bring another."""


class TextTemplate:
    """A successfully parsed template."""

    def __init__(self, source: str, nodes: tuple[Node, ...]) -> None:
        """Store the nodes, and the source for the positions in errors."""
        self.source = source
        self._nodes = nodes

    def render(self, data: Value, missing: MissingKey = MissingKey.ERROR) -> str:
        """Return the output over JSON data.

        Raises EvaluationError if template and data do not fit, and LimitError if it takes too many steps or makes a
        value or an output of more than 64 KiB.
        """
        return Rendering(data, missing, partial(position, self.source)).run(self._nodes)


def parse(source: str) -> TextTemplate:
    """Parse a template; raises ParseError with line and column."""
    return _parse_short(source) if len(source) <= SHORT_TEMPLATE else _parse_long(source)


def _parse(source: str) -> TextTemplate:
    return TextTemplate(source, parse_nodes(source, NAMES))


_parse_short = lru_cache(maxsize=PARSED_SHORT)(_parse)
_parse_long = lru_cache(maxsize=PARSED_LONG)(_parse)
