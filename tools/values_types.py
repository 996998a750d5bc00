"""The JSON schemas of single chart values."""

from libdnsapi.api.meta import JsonObject

STRING: JsonObject = {"type": "string"}
BOOLEAN: JsonObject = {"type": "boolean"}
PORT: JsonObject = {"type": "integer", "minimum": 1, "maximum": 65535}
OBJECT: JsonObject = {"type": "object"}
STRINGS: JsonObject = {"type": "array", "items": {"type": "string", "minLength": 1}}
OBJECTS: JsonObject = {"type": "array", "items": {"type": "object"}}
TEXTS: JsonObject = {"type": "object", "additionalProperties": {"type": "string"}}
_STANDARD = ("name", "component", "instance", "version", "part-of", "managed-by")
LABELS: JsonObject = {
    **TEXTS,
    "properties": dict.fromkeys(
        ("helm.sh/chart", *(f"app.kubernetes.io/{one}" for one in _STANDARD), "dns.appthrust.io/provider-instance"),
        False,
    ),
}
"""Labels beside the chart's own, by which its selectors find the pods."""
NAMESPACES: JsonObject = {
    "type": "array",
    "items": {"type": "string", "pattern": "^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$"},
    "uniqueItems": True,
}
NUMBER: JsonObject = {"type": ["number", "string", "null"], "minimum": 0, "pattern": "^[0-9]+(\\.[0-9]+)?$"}
"""Helm reads `--set key=2.5` as a string."""
TEXT: JsonObject = {"type": ["string", "null"]}
DURATION: JsonObject = {"type": ["string", "number", "null"], "description": "A duration such as 90s or 1h30m."}
SWITCH: JsonObject = {"type": ["boolean", "null"]}
LEVEL: JsonObject = {"enum": ["debug", "info", "warning", "error", None]}
DIGEST: JsonObject = {"type": "string", "pattern": "^(sha256:[0-9a-f]{64})?$"}
PULL_POLICY: JsonObject = {"enum": ["Always", "IfNotPresent", "Never"]}


def whole(least: int | None, most: int | None = None) -> JsonObject:
    """Return the schema of a whole number within the bounds of the option."""
    bounds = {name: bound for name, bound in (("minimum", least), ("maximum", most)) if bound is not None}
    return {"type": ["integer", "null"], **bounds}


def closed(properties: dict[str, JsonObject]) -> JsonObject:
    """Return the schema of an object that has only these properties."""
    return {"type": "object", "additionalProperties": False, "properties": {**properties}}
