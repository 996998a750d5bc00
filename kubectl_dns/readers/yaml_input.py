"""Reads YAML within the limits, with the files that it includes."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

import yaml

from kubectl_dns.readers.anchors import distinct
from kubectl_dns.readers.expansion import TOO_DEEP, Expansion, LimitError
from kubectl_dns.readers.includes import IncludeError, Includes
from kubectl_dns.readers.yaml_values import INCLUDE, LOADER, MERGE, PLAIN, error_at
from kubectl_dns.terminal.errors import CommandError

Included = Mapping[str, yaml.Node]
"""The content of each file that a file includes, by the name that it gives."""


def documents(text: str, name: str, expansion: Expansion, includes: Includes | None, *, plain: bool) -> list[Any]:
    """Return the documents that are not empty. With `plain`, all values but null are texts."""
    kind = PLAIN if plain else LOADER
    with _errors_of(text, name):
        text = distinct(text, kind)
        included = _Scan(expansion, includes, kind).file(text, name)
        return [document for document in _load(kind(text), included) if document]


@contextmanager
def _errors_of(text: str, name: str) -> Iterator[None]:
    try:
        yield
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


@dataclass(slots=True)
class _Scan:
    """Counts the YAML events of a file before it is loaded. An included file counts each time it is included."""

    expansion: Expansion
    includes: Includes | None
    loader: Any
    files: int = 0

    def file(self, text: str, name: str) -> Included:
        """Check a YAML file against the expansion limits, and return the content of the files that it includes."""
        included: dict[str, yaml.Node] = {}
        scope = self.files
        self.files = self.files + 1
        for event in yaml.parse(text, self.loader):
            try:
                own = getattr(event, "anchor", None)
                anchor = f"{own} in {name} ({scope})" if own and scope else own
                if self.includes and isinstance(event, yaml.ScalarEvent) and event.tag == INCLUDE:
                    self.expansion.begin(anchor)
                    included[event.value] = self._included(self.includes, event.value, name)
                    self.expansion.end()
                elif not (scope and isinstance(event, yaml.DocumentStartEvent)):
                    self._count(event, anchor)
            except (IncludeError, LimitError) as error:
                line = event.start_mark.line + 1 if event.start_mark else 1
                raise CommandError(f"{name}, line {line}: {error}") from error
        return included

    def _count(self, event: yaml.Event, anchor: str | None) -> None:
        if isinstance(event, yaml.ScalarEvent):
            self.expansion.scalar(anchor, event.value)
        elif isinstance(event, yaml.CollectionStartEvent):
            self.expansion.begin(anchor)
        elif isinstance(event, yaml.CollectionEndEvent):
            self.expansion.end()
        elif isinstance(event, yaml.AliasEvent):
            self.expansion.alias(anchor or "")
        elif isinstance(event, yaml.DocumentStartEvent):
            self.expansion.begin_document()

    def _included(self, includes: Includes, file: str, parent: str) -> yaml.Node:
        name = f"{parent}, included {file}"
        with includes.text(file) as text, _errors_of(text, name):
            included = self.file(text, name)
            node = _spliced(
                yaml.compose(text, self.loader) or yaml.MappingNode(yaml.Loader.DEFAULT_MAPPING_TAG, []), included
            )
            _refuse_repeated_keys(node)
            return node


def _load(loader: Any, included: Included) -> Iterator[object]:  # noqa: ANN401 — PyYAML's loaders have no common type
    while loader.check_node():
        node = _spliced(loader.get_node(), included)
        _refuse_repeated_keys(node)
        yield loader.construct_document(node)


def _spliced(node: yaml.Node, included: Included) -> yaml.Node:
    """Return a node with the content of included files in place of their names."""
    if not included:
        return node
    if isinstance(node, yaml.ScalarNode):
        return included[node.value] if node.tag == INCLUDE else node
    if isinstance(node, yaml.MappingNode):
        node.value = [(key, _spliced(value, included)) for key, value in node.value]
    else:
        node.value = [_spliced(value, included) for value in node.value]
    return node


def _refuse_repeated_keys(document: yaml.Node) -> None:
    """Refuse a duplicate top-level key. Otherwise a whole name or manifest would be lost silently."""
    seen: set[str] = set()
    for key, _ in document.value if isinstance(document, yaml.MappingNode) else ():
        if isinstance(key, yaml.ScalarNode) and key.tag != MERGE:
            if key.value in seen:
                raise error_at(key, f"`{key.value}` is there twice: join the two, or put --- between two manifests")
            seen.add(key.value)
