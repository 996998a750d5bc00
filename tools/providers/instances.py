"""The values of a provider with instances: each entry of `instances` is a Deployment with a second container.

Their defaults and descriptions are in `instance_chart/files/instance.yaml`.
"""

from libdnsapi.api.meta import JsonObject
from libdnsapi.api.provider_table import ProviderRow
from tools.values_types import (
    DIGEST,
    LABELS,
    NAMESPACES,
    OBJECT,
    OBJECTS,
    PORT,
    PULL_POLICY,
    STRING,
    TEXTS,
    closed,
)

NOT_SETTINGS = frozenset({"instance", "webhook_url", "identity_namespaces", "controller_name", "secret_namespaces"})
"""Options that follow from an instance's values. The credentials are in the other container, so it reads no Secrets."""
DESCRIPTION = (
    "The instances by name. Each is a Deployment with this controller and the provider's container. "
    "Their values are in files/instance.yaml of this component, and in the reference."
)
_WARNING = (
    '{{ if not (include "dnsapi.instanceNames" .Values) }}{{ if not .Chart.IsRoot }}{{ .Chart.Name }}.{{ end }}'
    "instances is empty, so no controller runs. Add an instance for each provider{{ end }}"
)
_WORDS: JsonObject = {"type": "array", "items": STRING}
_OBJECT_OR_NULL: JsonObject = {"type": ["object", "null"]}
_FILLED: JsonObject = {"type": "string", "minLength": 1}


def fillings(row: ProviderRow) -> dict[str, str]:
    """Return what differs in the files that all providers' charts have. Port 8080 belongs to the other container."""
    return {"controllerName": f"{row.group}/<instance>", "healthPort": "9440", "warning": _WARNING}


def instances_schema(row: ProviderRow, settings: dict[str, JsonObject]) -> JsonObject:
    """Return the schema of `instances`. An upgrade removes an instance by setting it to null."""
    values: dict[str, JsonObject] = {
        "identityNamespaces": {**NAMESPACES, "minItems": 1},
        "webhook": _container(),
        "extraVolumes": _items_with("name"),
        "podLabels": LABELS,
        "podAnnotations": TEXTS,
        "settings": closed(settings),
        "replicas": {"type": ["integer", "null"], "minimum": 0},
        **dict.fromkeys(("resources", "nodeSelector", "affinity"), _OBJECT_OR_NULL),
        "tolerations": {**OBJECTS, "type": ["array", "null"]},
    }
    instance: JsonObject = {**closed(values), "type": ["object", "null"], "required": ["identityNamespaces", "webhook"]}
    return {"type": "object", "propertyNames": {"pattern": row.instance_pattern}, "additionalProperties": instance}


def _container() -> JsonObject:
    image = closed({"repository": _FILLED, "tag": STRING, "digest": DIGEST, "pullPolicy": PULL_POLICY})
    values: dict[str, JsonObject] = {
        "image": {**image, "required": ["repository"]},
        **dict.fromkeys(("command", "args"), _WORDS),
        "env": _items_with("name"),
        "envFrom": OBJECTS,
        **dict.fromkeys(("resources", "securityContext", "livenessProbe", "readinessProbe", "startupProbe"), OBJECT),
        **dict.fromkeys(("port", "healthPort"), PORT),
        "extraVolumeMounts": _items_with("name", "mountPath"),
    }
    return {**closed(values), "required": ["image"]}


def _items_with(*fields: str) -> JsonObject:
    item: JsonObject = {"type": "object", "required": [*fields], "properties": dict.fromkeys(fields, _FILLED)}
    return {"type": "array", "items": item}
