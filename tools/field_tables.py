"""Schemas as Markdown: a table of fields with their types and limits in words, and a list of rules."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import cast

from libdnsapi.api.meta import JsonObject
from tools.structural import RULES

_HEAD = "| field | type | description |\n| --- | --- | --- |\n"
_FORMATS = {"date-time": "timestamp", "byte": "base64 string"}


@dataclass(frozen=True)
class Field:
    """A field with its full path, such as `spec.mx.records[].exchange`."""

    path: str
    schema: JsonObject
    required: bool = False

    def children(self, everyday: Sequence[str] = ()) -> list[Field]:
        """Return the fields in it: the required ones, then the `everyday` paths in that order, then the others."""
        if self.path.endswith("conditions"):
            return []  # they are the same in all of Kubernetes

        holder = cast("JsonObject", self.schema.get("items", self.schema))
        prefix = f"{self.path}[]" if "items" in self.schema else self.path
        required = cast("list[str]", holder.get("required", []))
        properties = cast("dict[str, JsonObject]", holder.get("properties", {}))
        fields = [Field(f"{prefix}.{name}", schema, name in required) for name, schema in properties.items()]

        places = {path: place for place, path in enumerate(everyday)}
        return sorted(fields, key=lambda field: (not field.required, places.get(field.path, len(places))))

    def descendants(self) -> Iterator[Field]:
        """Yield the fields in it at any depth, each before its own fields."""
        for child in self.children():
            yield child
            yield from child.descendants()


def table(rows: Iterable[str]) -> str:
    """Return a table of the rows that `row` made."""
    return _HEAD + "".join(rows)


def row(field: Field, remark: str = "") -> str:
    """Return the row of a field. The remark is Markdown, and ends the description."""
    sentences = [
        "**Required.**" if field.required else "",
        plain(str(field.schema.get("description", ""))),
        limits(field.schema),
        remark,
    ]
    return f"| `{field.path}` | {type_name(field.schema)} | {cell(' '.join(sentences))} |\n"


def type_name(schema: JsonObject) -> str:
    """Return a type as people say it, such as "list of strings"."""
    if schema["type"] == "array":
        return f"list of {type_name(cast('JsonObject', schema['items']))}s"
    if isinstance(schema.get("additionalProperties"), dict):
        return f"map of {type_name(cast('JsonObject', schema['additionalProperties']))}s"
    return _FORMATS.get(str(schema.get("format")), str(schema["type"]))


def limits(schema: JsonObject) -> str:
    """Return a sentence such as "1 to 400 items, each 1 to 64 characters.", or "" if any value is allowed."""
    phrase = _list_limits(schema) if schema["type"] == "array" else _value_limits(schema)
    if not phrase:
        return ""
    return f"{phrase[0].upper()}{phrase[1:]}."


def _list_limits(schema: JsonObject) -> str:
    count = _range(schema.get("minItems"), schema.get("maxItems"), "item")
    of_each = _value_limits(cast("JsonObject", schema["items"]))
    if count and of_each:
        return f"{count}, each {of_each}"
    if of_each:
        return f"each item {of_each}"
    return count


def _value_limits(schema: JsonObject) -> str:
    if "enum" in schema:
        return _choices(cast("list[str | bool]", schema["enum"]))
    if schema["type"] == "string":
        return _range(schema.get("minLength"), schema.get("maxLength"), "character")
    return _range(schema.get("minimum"), schema.get("maximum"))


def _choices(values: list[str | bool]) -> str:
    words = [f"`{str(value).lower() if isinstance(value, bool) else value}`" for value in values]
    if len(words) == 1:
        return f"only {words[0]}"
    return f"one of {', '.join(words[:-1])} or {words[-1]}"


def _range(low: object, high: object, unit: str = "") -> str:
    if low is None and high is None:
        return ""
    if high is None:
        return f"at least {_amount(low, unit)}"
    if low is None:
        return f"at most {_amount(high, unit)}"
    if low == high:
        return f"exactly {_amount(high, unit)}"
    return f"{low:,} to {_amount(high, unit)}"


def _amount(number: object, unit: str) -> str:
    if not unit:
        return f"{number:,}"
    return f"1 {unit}" if number == 1 else f"{number:,} {unit}s"


def rule_lines(path: str, schema: JsonObject) -> Iterator[str]:
    """Yield what is said where a rule of the schema, or of one in it, does not hold."""
    for rule in cast("list[dict[str, str]]", schema.get(RULES, [])):
        at = (path + rule.get("fieldPath", "")).strip(".")
        yield f"- {f'`{at}`: ' if at else ''}{plain(rule['message'])}\n"
    items = schema.get("items")
    if isinstance(items, dict):
        yield from rule_lines(f"{path}[]", items)
    for name, child in cast("dict[str, JsonObject]", schema.get("properties", {})).items():
        yield from rule_lines(f"{path}.{name}", child)


def plain(text: str) -> str:
    """Return a text in one line, in which Markdown takes no wildcard for emphasis and no `<name>` for a tag."""
    pieces = re.split(r"(`[^`]*`)", " ".join(text.split()))
    return "".join(piece if piece.startswith("`") else _escaped(piece) for piece in pieces)


def _escaped(text: str) -> str:
    return text.replace("*", "\\*").replace("<", "&lt;")


def cell(text: str) -> str:
    """Return a text that can stand in a cell of a table."""
    return " ".join(text.replace("|", "\\|").split())
