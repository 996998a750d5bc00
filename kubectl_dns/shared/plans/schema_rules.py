"""Evaluates the CEL rules of our CRDs, which the API server applies before it asks the webhook."""

from collections.abc import Iterator
from functools import cache
from typing import Any

from kubectl_dns.client.cluster import Document
from libdnsapi.api.kubernetes.schema import CLAIM_RULES
from libdnsapi.api.meta import WireModel
from libdnsapi.contract.cel import default_engine
from libdnsapi.contract.cel.engine import CelProblem, CelValue, Environment, Program

_RULES = ("x-kubernetes-validations", CLAIM_RULES)
_ENVIRONMENT = Environment(("self", "oldSelf"))


def problems(model: type[WireModel], spec: Document, before: Document | None) -> Iterator[str]:
    """Yield the rules that a spec of the right form breaks. `before` is the spec that it edits."""
    schema = _schema(model)
    return _problems(schema, schema.get("$defs", {}), "spec", spec, before)


def _problems(schema: Document, definitions: Document, path: str, value: Any, old: Any) -> Iterator[str]:  # noqa: ANN401 — JSON
    if value is None:
        return
    referred = [definitions[schema["$ref"].rpartition("/")[2]]] if "$ref" in schema else []
    for other in (*referred, *schema.get("anyOf", ())):
        yield from _problems(other, definitions, path, value, old)
    yield from _find_broken_rules(schema, path, value, old)
    if isinstance(value, list) and "items" in schema:
        yield from _repeats(schema, path, value)
        for position, item in enumerate(value):
            yield from _problems(schema["items"], definitions, f"{path}[{position}]", item, None)
    if not isinstance(value, dict):
        return
    for name, inner in value.items():
        field = schema.get("properties", {}).get(name, schema.get("additionalProperties"))
        if isinstance(field, dict):
            before = old.get(name) if isinstance(old, dict) else None
            yield from _problems(field, definitions, f"{path}.{name}", inner, before)


def _find_broken_rules(schema: Document, path: str, value: object, old: object) -> Iterator[str]:
    for extension in _RULES:
        for rule in schema.get(extension, ()):
            if _is_broken(rule["rule"], value, old):
                yield f"{path}{rule.get('fieldPath', '')}: {rule['message']}"


def _repeats(schema: Document, path: str, items: list[Any]) -> Iterator[str]:
    """Yield a problem for each repeated item of a list that is a set or a map."""
    keys = schema.get("x-kubernetes-list-map-keys")
    if not keys and schema.get("x-kubernetes-list-type") != "set":
        return
    seen = set()
    for position, item in enumerate(items):
        identity = repr([item.get(key) for key in keys] if keys else item)
        if identity in seen:
            yield f"{path}[{position}]: is listed twice"
        seen.add(identity)


def _is_broken(expression: str, value: Any, old: Any) -> bool:  # noqa: ANN401 — JSON
    """Return True if a rule is false. A rule that cannot be evaluated here is left to the server."""
    if old is None and "oldSelf" in expression:
        return False
    program = _compiled(expression)
    if isinstance(program, CelProblem):
        return False
    return program.evaluate({"self": value, "oldSelf": old}) == CelValue(value=False)


@cache
def _schema(model: type[WireModel]) -> Document:
    return model.model_json_schema(by_alias=True)


@cache
def _compiled(expression: str) -> Program | CelProblem:
    return default_engine().compile(expression, _ENVIRONMENT)
