"""Checks large documents against a model's JSON schema and stops at the first problem, which is fast."""

from collections.abc import Sequence
from functools import lru_cache
from typing import cast

import jsonschema_rs
from pydantic import JsonValue

from libdnsapi.api.meta import JsonObject, KubernetesObject
from libdnsapi.dns.problems import Problem


def first_problem(model: type[KubernetesObject], document: JsonObject) -> Problem | None:
    """Return the first problem of a document's form. The time does not depend on the number of problems."""
    try:
        _validator(model).validate(document)
    except jsonschema_rs.ValidationError as error:
        return Problem(
            written(error.instance_path), f"{error.message} (only the first error of a large object is shown)"
        )
    return None


def written(location: Sequence[int | str]) -> str:
    """Return a path as people write it: spec.mx.records[1].exchange."""
    path = "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in location)
    return path.lstrip(".")


@lru_cache(maxsize=32)
def _validator(model: type[KubernetesObject]) -> jsonschema_rs.Draft202012Validator:
    schema = cast("JsonObject", _without_alternatives(model.model_json_schema(by_alias=True)))
    return jsonschema_rs.Draft202012Validator(
        schema, validate_formats=True, pattern_options=jsonschema_rs.RegexOptions(), mask="the value"
    )


def _without_alternatives(schema: JsonValue) -> JsonValue:
    """Return a JSON schema in which each `anyOf` of a type and null is replaced by that type.

    With alternatives, the validator would search for all problems, and null has none.
    """
    if isinstance(schema, list):
        return [_without_alternatives(inner) for inner in schema]
    if not isinstance(schema, dict):
        return schema
    options = schema.get("anyOf")
    if isinstance(options, list) and {"type": "null"} in options and len(options) == 2:  # noqa: PLR2004 — this or null
        first = next(option for option in options if option != {"type": "null"})
        rest = {name: value for name, value in schema.items() if name not in {"anyOf", "default"}}
        return _without_alternatives({**rest, **first}) if isinstance(first, dict) else schema
    return {name: _without_alternatives(inner) for name, inner in schema.items()}
