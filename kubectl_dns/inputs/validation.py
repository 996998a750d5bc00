"""Validates a RecordSet locally, as the API server would."""

from collections.abc import Iterator, Mapping
from typing import Any

from pydantic import ValidationError

from libdnsapi.api.dns.bodies import RecordContent
from libdnsapi.api.dns.recordset import RecordSetSpec
from libdnsapi.api.meta import WireModel
from libdnsapi.contract.provider_rules import new_payload_problems
from libdnsapi.dns.names import record_name_problem
from libdnsapi.dns.records import content_problems
from libdnsapi.dns.records.caa import new_value_problems
from libdnsapi.dns.validations import REQUIRE_ALIAS_BODY, RecordSetValidation

ALIAS_VALIDATIONS = frozenset(
    {
        RecordSetValidation.REQUIRE_TTL,
        RecordSetValidation.REQUIRE_A_ADDRESSES,
        RecordSetValidation.REQUIRE_AAAA_ADDRESSES,
        RecordSetValidation.REQUIRE_CNAME_TARGET,
        REQUIRE_ALIAS_BODY,
    }
)
"""The validations that do not apply to an alias."""
_PLAIN = {
    "missing": "is required",
    "string_type": "must be a text; write numbers and words such as `no` in quotes",
    "tuple_type": "must be a list, such as [one, two]",
    "dict_type": "must be an object with fields",
    "model_type": "must be an object with fields",
}
"""Replacements for pydantic's messages that mention Python types."""


def modelled[M: WireModel](model: type[M], spec: Mapping[str, Any]) -> M:
    """Return a spec as its model. Raises ValueError with the first field that is wrong."""
    try:
        return model.model_validate(spec)
    except ValidationError as error:
        first = error.errors(include_input=False)[0]
        path = "".join(f"[{part}]" if isinstance(part, int) else f".{part}" for part in first["loc"])
        raise ValueError(f"spec{path}: {_PLAIN.get(first['type'], first['msg'])}") from error


def checked(spec: Mapping[str, Any]) -> RecordSetSpec:
    """Return a spec as core accepts it. Raises ValueError with the first thing that is wrong."""
    content = modelled(RecordSetSpec, spec)
    if problem := record_name_problem(content.name, content.type):
        raise ValueError(f"its name {problem}")
    disabled = ALIAS_VALIDATIONS if "options" in spec else frozenset()
    if problems := list(content_problems(content.name, content.type, content, disabled)):
        raise ValueError(str(problems[0].at("spec")))
    return content


def new_value_problem(spec: Mapping[str, Any], before: Mapping[str, Any] | None = None) -> str:
    """Return why admission refuses a value of a valid spec, or "". Values that `before` has are not new."""
    if problem := next(new_payload_problems(spec, before or {}), None):
        return str(problem)
    if spec.get("caa") is None:
        return ""
    try:
        stored = [RecordContent.model_validate({"caa": (before or {}).get("caa")})]
    except ValidationError:
        stored = []
    problems = new_value_problems(RecordContent.model_validate(spec), stored)
    return next((str(problem.at("spec")) for problem in problems), "")


def misread(given: object, read: object, path: str = "spec", *, only_unknown: bool = False) -> Iterator[str]:
    """Yield where the API server is stricter than a model: fields that it does not know, and numbers written as text.

    `read` is what the model made of `given`.
    """
    if isinstance(given, Mapping) and isinstance(read, Mapping):
        for name, value in given.items():
            if name in read:
                yield from misread(value, read[name], f"{path}.{name}", only_unknown=only_unknown)
            elif value is not None:
                yield f"{path}.{name}: there is no such field"
    elif isinstance(given, list) and isinstance(read, list):
        for number, (value, other) in enumerate(zip(given, read, strict=False)):
            yield from misread(value, other, f"{path}[{number}]", only_unknown=only_unknown)
    elif not only_unknown and (problem := _converted(given, read)):
        yield f"{path}: {problem}"


def _converted(given: object, read: object) -> str:
    """Return how to write a value that the model has converted, or ""."""
    if isinstance(given, str) and isinstance(read, int):
        return f"must be {read}, without quotes"
    if isinstance(read, str) and isinstance(given, int | float | list | dict):
        return _PLAIN["string_type"]
    if isinstance(given, bool) != isinstance(read, bool):
        return "must be true or false" if isinstance(read, bool) else "must be a number"
    return ""
