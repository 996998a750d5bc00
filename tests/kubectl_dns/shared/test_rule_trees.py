"""The stored trees of the built-in Providers' rules are those of the parser."""

from dataclasses import astuple

from kubectl_dns.generated.rule_trees import TREES
from libdnsapi.contract.cel.syntax.parse import parse


def add_types(value: object) -> object:
    """A uint equals the int of its number, and is also printed like it."""
    if isinstance(value, tuple):
        return [add_types(part) for part in value]
    return type(value), value


def test_each_stored_tree_is_the_parsed_one() -> None:
    assert TREES
    for expression, tree in TREES.items():
        assert tree == parse(expression)
        assert add_types(astuple(tree)) == add_types(astuple(parse(expression)))
