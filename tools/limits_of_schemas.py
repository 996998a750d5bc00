"""Reads the bounds of lists, maps and long texts from the schema of a spec, for `tools.limits`."""

from collections.abc import Iterator
from typing import Any

from pydantic import BaseModel

LONG_TEXT = 1000
"""Shorter texts are names and words. The pages of fields have their bounds."""
Schema = dict[str, Any]


def group_by_bound(spec: type[BaseModel]) -> dict[str, list[str]]:
    """Return the paths of a spec's fields by their bound, such as "400 items"."""
    schema = spec.model_json_schema(by_alias=True)
    paths: dict[str, list[str]] = {}
    for path, bound in _find_bounds("", schema, schema.get("$defs", {})):
        paths.setdefault(bound, []).append(path.removeprefix("."))
    return paths


def _find_bounds(path: str, schema: Schema, definitions: Schema) -> Iterator[tuple[str, str]]:
    if "$ref" in schema:
        name = schema["$ref"].rpartition("/")[2]
        # Free-form JSON refers to itself. Admission limits its values.
        others = {key: definition for key, definition in definitions.items() if key != name}
        yield from _find_bounds(path, definitions.get(name, {}), others)
    for choice in schema.get("anyOf", ()):
        yield from _find_bounds(path, choice, definitions)

    if count := schema.get("maxItems") or schema.get("maxProperties"):
        yield path, f"{count:,} entries"
    if schema.get("maxLength", 0) >= LONG_TEXT:
        yield path, f"{schema['maxLength']:,} characters"

    for name, field in schema.get("properties", {}).items():
        yield from _find_bounds(f"{path}.{name}", field, definitions)
    for keyword in ("items", "additionalProperties"):
        if isinstance(schema.get(keyword), dict):
            yield from _find_bounds(f"{path}[]", schema[keyword], definitions)
