"""Only the memory's own methods replace its parts, and only a part's own methods change its fields."""

import ast
from dataclasses import fields
from pathlib import Path

import pytest

from libdnsapi.engine.zone.memory import zone as memory

MUTATORS = {"add", "clear", "difference_update", "discard", "pop", "popitem", "remove", "setdefault", "update"}
WITH_METHODS = {"reading", "writing", "tagging", "losses"}
"""These have a method `clear` or `add` of their own."""
PARTS = {each.name for each in fields(memory.ZoneMemory)} - {"uid", "zone_id"}


def field_of(node: ast.expr) -> str:
    """Return the field of the memory or of a part that an expression names or indexes, or an empty string."""
    node = node.value if isinstance(node, ast.Subscript) else node
    if not isinstance(node, ast.Attribute):
        return ""
    owner = ast.unparse(node.value).split(".")[-1]
    return node.attr if "memor" in owner or owner in PARTS else ""


def changed_fields(source: str) -> set[str]:
    found = set()
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Attribute | ast.Subscript) and not isinstance(node.ctx, ast.Load):
            found.add(field_of(node))
        elif isinstance(node, ast.Attribute) and node.attr in MUTATORS:
            found |= {field_of(node.value)} - WITH_METHODS
    return found - {""}


@pytest.mark.parametrize(
    "line",
    [
        "memory.zone = None",
        "self.memory.zone |= more",
        "del memory.zone[key]",
        "self._memories[key].zone, other = 1, 2",
        "memory.zone.pop(key)",
        "memory.lookup.zone = None",
        "self.lookup.zone.clear()",
        "lookup.zone = None",
    ],
)
def test_a_change_of_a_field_is_recognised(line: str) -> None:
    assert changed_fields(line) == {"zone"}


def test_no_other_file_changes_a_field() -> None:
    home = Path(memory.__file__)
    found = {file: changed_fields(file.read_text()) for file in home.parents[2].rglob("*.py")}

    assert {file: names for file, names in found.items() if names} == {}
