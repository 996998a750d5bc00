"""Only ZoneMemory's own methods change its fields."""

import ast
from pathlib import Path

import pytest

from libdnsapi.engine._zone.memory import zone as memory

MUTATORS = {"add", "clear", "difference_update", "discard", "pop", "popitem", "remove", "setdefault", "update"}
RETRY_STATES = {"reading", "writing", "tagging"}
"""These have a method `clear` of their own."""


def field_of(node: ast.expr) -> str:
    """Return the field of the memory that an expression names or indexes, or an empty string."""
    node = node.value if isinstance(node, ast.Subscript) else node
    return node.attr if isinstance(node, ast.Attribute) and "memor" in ast.unparse(node.value).split(".")[-1] else ""


def changed_fields(source: str) -> set[str]:
    found = set()
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Attribute | ast.Subscript) and not isinstance(node.ctx, ast.Load):
            found.add(field_of(node))
        elif isinstance(node, ast.Attribute) and node.attr in MUTATORS:
            found |= {field_of(node.value)} - RETRY_STATES
    return found - {""}


@pytest.mark.parametrize(
    "line",
    [
        "memory.zone = None",
        "self.memory.zone |= more",
        "del memory.zone[key]",
        "self._memories[key].zone, other = 1, 2",
        "memory.zone.pop(key)",
    ],
)
def test_a_change_of_a_field_is_recognised(line: str) -> None:
    assert changed_fields(line) == {"zone"}


def test_no_other_file_changes_a_field() -> None:
    home = Path(memory.__file__)
    found = {file.name: changed_fields(file.read_text()) for file in home.parents[2].rglob("*.py") if file != home}

    assert {name: fields for name, fields in found.items() if fields} == {}
