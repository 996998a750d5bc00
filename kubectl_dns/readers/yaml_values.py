"""YAML loaders that produce only JSON values, as kubectl does."""

import math
import re
from collections.abc import Callable
from typing import Any

import yaml
from yaml.constructor import ConstructorError, SafeConstructor

_TAG = "tag:yaml.org,2002:"
MERGE = f"{_TAG}merge"
INCLUDE = "!include"
_LONGEST_NUMBER = 100
"""The maximum length of a number. Longer ones stay strings, because converting them is slow or fails."""
_Safe: Any = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
Constructor = Callable[[SafeConstructor, Any], object]


def error_at(node: yaml.Node, problem: str) -> ConstructorError:
    """Return an error with the line of a node."""
    return ConstructorError(None, None, problem, node.start_mark)


def _object(loader: SafeConstructor, node: yaml.Node) -> dict[str, object]:
    """Return a mapping whose keys are texts, as they are written."""
    if not isinstance(node, yaml.MappingNode):
        raise error_at(node, f"this is not a value for the tag {node.tag}")
    for key, value in node.value:
        if key.tag == MERGE and value.tag == INCLUDE:
            _unknown(loader, value)
    loader.flatten_mapping(node)
    for key, _ in node.value:
        if not isinstance(key, yaml.ScalarNode):
            raise error_at(key, "a key must be a text; if this is a template with {{ }}, render it first")
    return {key.value: loader.construct_object(value) for key, value in node.value}


def _converted(convert: Constructor) -> Constructor:
    """Return a constructor that reports a wrong value with its line."""

    def construct(loader: SafeConstructor, node: yaml.Node) -> object:
        try:
            return convert(loader, node)
        except (LookupError, ValueError) as error:
            if node.tag in {f"{_TAG}int", f"{_TAG}float"}:  # such as 0x_, which only looks like a number
                return node.value
            raise error_at(node, f"this is not a value for the tag {node.tag}") from error

    return construct


def _number(convert: Constructor) -> Constructor:
    """Return a constructor that keeps a value as a string if it is not a valid JSON number."""

    def construct(loader: SafeConstructor, node: yaml.ScalarNode) -> object:
        text = loader.construct_scalar(node)
        number = text if len(text) > _LONGEST_NUMBER else convert(loader, node)
        return text if isinstance(number, float) and not math.isfinite(number) else number

    return _converted(construct)


def _unknown(_: SafeConstructor, node: yaml.Node) -> object:
    if node.tag == INCLUDE:
        raise error_at(node, "!include is not supported: put the content of the other file here")
    raise error_at(node, f"the tag {node.tag} is not known; write a text that begins with ! in quotes")


_CONSTRUCTORS: dict[str | None, Constructor] = {
    None: _unknown,
    **{f"{_TAG}{tag}": SafeConstructor.construct_scalar for tag in ("str", "timestamp", "value", "merge")},
    **{f"{_TAG}{tag}": SafeConstructor.construct_yaml_seq for tag in ("seq", "omap", "pairs")},
    **{f"{_TAG}{tag}": _object for tag in ("map", "set")},
    f"{_TAG}null": SafeConstructor.construct_yaml_null,
    f"{_TAG}bool": _converted(SafeConstructor.construct_yaml_bool),
    f"{_TAG}int": _number(SafeConstructor.construct_yaml_int),
    f"{_TAG}float": _number(SafeConstructor.construct_yaml_float),
    f"{_TAG}binary": lambda loader, node: loader.construct_yaml_binary(node).decode(errors="replace"),
}
_NULL = [(f"{_TAG}null", re.compile("(?:~|null|Null|NULL|)$"))]
_PLAIN_RESOLVERS = {"<": [(MERGE, re.compile("<<$"))], **dict.fromkeys(("~", "n", "N", ""), _NULL)}
LOADER: Any = type("JsonLoader", (_Safe,), {"yaml_constructors": _CONSTRUCTORS})
PLAIN: Any = type("PlainLoader", (LOADER,), {"yaml_implicit_resolvers": _PLAIN_RESOLVERS})
"""A loader that keeps all values as strings, except null."""
