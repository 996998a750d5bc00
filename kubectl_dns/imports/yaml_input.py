"""Reads YAML within the limits, and into values that JSON has, as kubectl does."""

import math
import re
from collections.abc import Callable, Iterator
from typing import Any

import yaml
from yaml.constructor import ConstructorError, SafeConstructor

from kubectl_dns.errors import CommandError
from kubectl_dns.imports.expansion import TOO_DEEP, Expansion, LimitError

_TAG = "tag:yaml.org,2002:"
_LONGEST_NUMBER = 100
"""Longer ones stay texts: converting them takes very long, or fails."""
_Safe: Any = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
Constructor = Callable[[SafeConstructor, Any], object]


def documents(text: str, name: str, expansion: Expansion, *, plain: bool) -> list[Any]:
    """Return the documents that are not empty. With `plain`, all values are texts."""
    try:
        _count(text, name, expansion)
        return [one for one in _load(text, _PLAIN if plain else _LOADER) if one]
    except yaml.MarkedYAMLError as error:
        line, column = (error.problem_mark.line, error.problem_mark.column) if error.problem_mark else (0, 0)
        tab = "".join(text.split("\n")[line : line + 1])[column : column + 1] == "\t"
        problem = "YAML is indented with spaces, not with tabs" if tab else _problem(error)
        raise CommandError(f"{name}, line {line + 1}: {problem}") from error
    except UnicodeDecodeError as error:
        raise CommandError(f"{name}: a tag has % escapes that are not UTF-8") from error
    except yaml.reader.ReaderError as error:
        sign = chr(error.character)
        line = text.partition(sign)[0].count("\n")
        raise CommandError(f"{name}, line {line + 1}: YAML does not allow the character {sign!a}") from error


def _problem(error: yaml.MarkedYAMLError) -> str:
    if "nesting depth" in str(error.problem):  # libyaml looks ahead, and may reach its own higher limit first
        return TOO_DEEP
    has_subject = isinstance(error, yaml.composer.ComposerError) and error.context
    return f"{error.context}, {error.problem}" if has_subject else str(error.problem)


def _count(text: str, name: str, expansion: Expansion) -> None:
    for event in yaml.parse(text, _Safe):
        try:
            if isinstance(event, yaml.ScalarEvent):
                expansion.scalar(event.anchor, event.value)
            elif isinstance(event, yaml.CollectionStartEvent):
                expansion.begin(event.anchor)
            elif isinstance(event, yaml.CollectionEndEvent):
                expansion.end()
            elif isinstance(event, yaml.AliasEvent):
                expansion.alias(event.anchor or "")
            elif isinstance(event, yaml.DocumentStartEvent):
                expansion.begin_document()
        except LimitError as error:
            line = event.start_mark.line + 1 if event.start_mark else 1
            raise CommandError(f"{name}, line {line}: {error}") from error


def _load(text: str, kind: Any) -> Iterator[object]:  # noqa: ANN401 — the loaders of PyYAML have no common type
    loader = kind(text)
    while loader.check_node():
        node = loader.get_node()
        _refuse_repeated_keys(node)
        yield loader.construct_document(node)


def _refuse_repeated_keys(document: yaml.Node) -> None:
    """Refuse a key twice at the top of a document: a whole name or manifest would be lost in silence."""
    seen: set[str] = set()
    for key, _ in document.value if isinstance(document, yaml.MappingNode) else ():
        if isinstance(key, yaml.ScalarNode) and key.tag != f"{_TAG}merge":
            if key.value in seen:
                raise _error(key, f"`{key.value}` is there twice: join the two, or put --- between two manifests")
            seen.add(key.value)


def _error(node: yaml.Node, problem: str) -> ConstructorError:
    return ConstructorError(None, None, problem, node.start_mark)


def _object(loader: SafeConstructor, node: yaml.Node) -> dict[str, object]:
    """Return a mapping whose keys are texts, as they are written."""
    if not isinstance(node, yaml.MappingNode):
        raise _error(node, f"this is not a value for the tag {node.tag}")
    for key, value in node.value:
        if key.tag == f"{_TAG}merge" and value.tag == "!include":
            _unknown(loader, value)
    loader.flatten_mapping(node)
    for key, _ in node.value:
        if not isinstance(key, yaml.ScalarNode):
            raise _error(key, "a key must be a text; if this is a template with {{ }}, render it first")
    return {key.value: loader.construct_object(value) for key, value in node.value}


def _converted(convert: Constructor) -> Constructor:
    """Return a constructor that reports a wrong value with its line."""

    def construct(loader: SafeConstructor, node: yaml.Node) -> object:
        try:
            return convert(loader, node)
        except (LookupError, ValueError) as error:
            if node.tag in {f"{_TAG}int", f"{_TAG}float"}:  # such as 0x_, which only looks like a number
                return node.value
            raise _error(node, f"this is not a value for the tag {node.tag}") from error

    return construct


def _number(convert: Constructor) -> Constructor:
    """Return a constructor that leaves as a text what is no number of JSON."""

    def construct(loader: SafeConstructor, node: yaml.ScalarNode) -> object:
        text = loader.construct_scalar(node)
        number = text if len(text) > _LONGEST_NUMBER else convert(loader, node)
        return text if isinstance(number, float) and not math.isfinite(number) else number

    return _converted(construct)


def _unknown(_: SafeConstructor, node: yaml.Node) -> object:
    if node.tag == "!include":
        raise _error(node, "!include is not supported: put the content of the other file here")
    raise _error(node, f"the tag {node.tag} is not known; write a text that begins with ! in quotes")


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
_LOADER = type("JsonLoader", (_Safe,), {"yaml_constructors": _CONSTRUCTORS})
_PLAIN = type("PlainLoader", (_LOADER,), {"yaml_implicit_resolvers": {"<": [(f"{_TAG}merge", re.compile("<<$"))]}})
