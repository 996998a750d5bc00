"""Checks bodies and query parameters against Google's discovery document."""

import json
from collections.abc import Iterator
from functools import cache
from importlib.metadata import distribution
from pathlib import Path

from e2e.emulators.google.errors import Json

_DOCUMENT = "googleapiclient/discovery_cache/documents/dns.v1.json"
_TYPES = {"string": str, "integer": int, "number": (int, float), "boolean": bool, "array": list, "object": dict}


@cache
def _document() -> Json:
    found: Json = json.loads(Path(str(distribution("google-api-python-client").locate_file(_DOCUMENT))).read_text())
    return found


def method(name: str) -> Json:
    """Return the description of a method such as `changes.create`."""
    resource, _, verb = name.partition(".")
    found: Json = _document()["resources"][resource]["methods"][verb]
    return found


def parameters(name: str) -> set[str]:
    """Return the parameters that a method takes."""
    return {*method(name)["parameters"], *_document()["parameters"]}


def misfits(value: object, schema: Json, path: str = "body") -> Iterator[str]:
    """Yield the paths of unknown fields and of values with a wrong type."""
    schema = _document()["schemas"].get(schema.get("$ref"), schema)
    if not isinstance(value, _TYPES[schema["type"]]) or value not in schema.get("enum", [value]):  # type: ignore[arg-type]
        yield path
    elif isinstance(value, list):
        for index, each in enumerate(value):
            yield from misfits(each, schema["items"], f"{path}[{index}]")
    elif isinstance(value, dict):
        for name, each in value.items():
            field = schema.get("properties", {}).get(name) or schema.get("additionalProperties")
            yield from misfits(each, field, f"{path}.{name}") if field else (f"{path}.{name}",)
