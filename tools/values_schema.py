"""`python -m tools.values_schema [--check]`: values.schema.json of the umbrella chart and of each component.

A misspelt or mistyped value stops `helm install` with its path, instead of being ignored.
"""

import json
import sys
from pathlib import Path

from libdnsapi.api.meta import JsonObject
from sources_controller.settings import KNOWN_SOURCES as SOURCES
from tools.generated import ROOT, run
from tools.values_names import OTHER_NAMES, elsewhere, let_pass

CHART = ROOT / "charts" / "dnsapi"
DRAFT = "http://json-schema.org/draft-07/schema#"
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
    "properties": {"helm.sh/chart": False, **{f"app.kubernetes.io/{one}": False for one in _STANDARD}},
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


def _whole(least: int, most: int | None = None) -> JsonObject:
    """Return the schema of a whole number within the bounds of the option."""
    bounds: JsonObject = {"type": ["integer", "null"], "minimum": least}
    return bounds if most is None else bounds | {"maximum": most}


SETTINGS: dict[str, dict[str, JsonObject]] = {
    "core": {
        "logLevel": LEVEL,
        "debugPage": SWITCH,
        "inlineRecordSets": _whole(0, 1000),
        "recordSetsPerSlice": _whole(1, 1000),
        "ledgerObjectBytes": _whole(64 * 1024, 1024 * 1024),
        "workers": _whole(1, 64),
        "statusWorkers": _whole(1, 64),
    },
    "route53": {
        "logLevel": LEVEL,
        "debugPage": SWITCH,
        "controllerName": TEXT,
        "providerName": TEXT,
        "providerVersion": TEXT,
        "workers": _whole(1, 64),
        "driftInterval": DURATION,
        "changePollInitial": DURATION,
        "changePollMax": DURATION,
        "retryInitial": DURATION,
        "retryMax": DURATION,
        "requestsPerSecond": NUMBER,
        "requestBurst": _whole(1, 1000),
        "changesPerSecond": NUMBER,
        "changeBurst": _whole(100, 100000),
        "awsConnectTimeout": DURATION,
        "awsReadTimeout": DURATION,
        "credentialCheckInterval": DURATION,
        "credentialRetryInterval": DURATION,
        "maxDeleteCount": _whole(0),
        "maxDeletePercent": _whole(0, 100),
        "runtimeIdentityNamespaces": STRINGS,
        "allowedRoleArns": STRINGS,
        "secretNamespaces": NAMESPACES,
    },
    "cloudflare": {
        "logLevel": LEVEL,
        "debugPage": SWITCH,
        "controllerName": TEXT,
        "providerName": TEXT,
        "providerVersion": TEXT,
        "workers": _whole(1, 64),
        "driftInterval": DURATION,
        "retryInitial": DURATION,
        "retryMax": DURATION,
        "requestsPerSecond": NUMBER,
        "requestBurst": _whole(2, 1000),
        "apiTimeout": DURATION,
        "credentialCheckInterval": DURATION,
        "credentialRetryInterval": DURATION,
        "maxDeleteCount": _whole(0),
        "maxDeletePercent": _whole(0, 100),
        "secretNamespaces": NAMESPACES,
    },
    "rfc2136": {
        "logLevel": LEVEL,
        "debugPage": SWITCH,
        "controllerName": TEXT,
        "providerName": TEXT,
        "providerVersion": TEXT,
        "workers": _whole(1, 64),
        "driftInterval": DURATION,
        "serialInterval": DURATION,
        "allowedServers": {"type": "array", "items": {"type": "string", "pattern": "^[A-Za-z0-9*.:/-]+$"}},
        "transferTimeout": DURATION,
        "maxTransferRecords": _whole(1),
        "maxTransferBytes": _whole(1),
        "retryInitial": DURATION,
        "retryMax": DURATION,
        "credentialCheckInterval": DURATION,
        "credentialRetryInterval": DURATION,
        "maxDeleteCount": _whole(0),
        "maxDeletePercent": _whole(0, 100),
        "secretNamespaces": NAMESPACES,
    },
    "webhook": {"logLevel": LEVEL, "debugPage": SWITCH, "drain": DURATION},
    "sources": {
        "logLevel": LEVEL,
        "debugPage": SWITCH,
        "source": {"type": "array", "uniqueItems": True, "items": {"enum": [*SOURCES]}},
        "labelFilter": TEXT,
        "annotationFilter": TEXT,
        "gatewayName": TEXT,
        "gatewayNamespace": TEXT,
        "gatewayLabelFilter": TEXT,
        "ignoreHostnameAnnotation": SWITCH,
        "fqdnTemplate": TEXT,
        "combineFqdnAnnotation": SWITCH,
        "targetNetFilter": STRINGS,
        "excludeTargetNet": STRINGS,
        "gatewayAddressGrace": DURATION,
        "targetFromPoll": DURATION,
        "pipelineNamespace": TEXT,
    },
}
"""The settings of each component: the key is the flag's name in camelCase."""

OWN: dict[str, dict[str, JsonObject]] = {
    "core": {},
    "route53": {
        "provider": {"type": "object", "properties": {"install": BOOLEAN}, "additionalProperties": False},
        "aws": {
            "type": "object",
            "additionalProperties": False,
            "properties": {
                "region": {"type": "string", "pattern": "^[a-z0-9-]*$"},
                "roleARN": {"type": "string", "pattern": "^(arn:aws[a-z-]*:iam::[0-9]{12}:role/.+)?$"},
                "secretName": {"type": "string", "pattern": "^[a-z0-9.-]*$"},
            },
        },
    },
    "cloudflare": {
        "provider": {"type": "object", "properties": {"install": BOOLEAN}, "additionalProperties": False},
    },
    "rfc2136": {
        "provider": {"type": "object", "properties": {"install": BOOLEAN}, "additionalProperties": False},
    },
    "sources": {
        "managed": {"type": "object", "properties": {"enabled": BOOLEAN}, "additionalProperties": False},
        "references": {
            "type": "array",
            "items": {
                "type": "object",
                "required": ["apiGroups", "resources"],
                "additionalProperties": False,
                "properties": {"apiGroups": {"type": "array", "items": STRING}, "resources": STRINGS},
            },
        },
    },
    "webhook": {
        "port": PORT,
        "timeoutSeconds": {"type": "integer", "minimum": 1, "maximum": 30},
        "ledgerWriters": STRINGS,
        "tls": {
            "type": "object",
            "additionalProperties": False,
            "properties": {
                "mode": {"enum": ["selfSigned", "certManager", "secret"]},
                "secretName": STRING,
                "caBundle": {"type": "string", "contentEncoding": "base64"},
                "certManager": {
                    "type": "object",
                    "additionalProperties": False,
                    "properties": {"issuerRef": OBJECT},
                },
            },
        },
    },
}


def _closed(properties: dict[str, JsonObject]) -> JsonObject:
    return {"type": "object", "additionalProperties": False, "properties": {**properties}}


def _global() -> JsonObject:
    """Return the schema of what all components share; one that is installed alone knows the same."""
    account: JsonObject = {"type": "string", "pattern": "^[a-z0-9-]+:[a-z0-9.-]+$"}
    accounts = _closed(dict.fromkeys(SETTINGS, STRING))
    monitor = _closed({"enabled": BOOLEAN, "interval": STRING, "labels": LABELS})
    egress = _closed({"enabled": BOOLEAN, "ports": {"type": "array", "items": PORT}, "extra": OBJECTS})
    policy = _closed({"enabled": BOOLEAN, "healthFrom": OBJECTS, "egress": egress})
    return _closed(
        {
            "image": _closed({"registry": STRING, "tag": STRING}),
            "imagePullSecrets": OBJECTS,
            "serviceAccountNames": accounts,
            "extraControllerAccounts": {"type": "array", "items": account},
            "commonLabels": LABELS,
            "bindAddress": STRING,
            "platformAssignsUsers": BOOLEAN,
            "podSecurityContext": OBJECT,
            "containerSecurityContext": OBJECT,
            "podMonitor": monitor,
            "serviceMonitor": monitor,
            "networkPolicy": policy,
            "prometheusRule": _closed({"enabled": BOOLEAN, "labels": LABELS, "runbookURL": STRING}),
            "dashboards": _closed({"enabled": BOOLEAN, "labels": LABELS}),
        }
    )


def _common() -> dict[str, JsonObject]:
    """Return the values that every component has, beside `global` and its settings."""
    image: dict[str, JsonObject] = {"registry": STRING, "repository": {"type": "string", "minLength": 1}, "tag": STRING}
    image |= {"digest": {"type": "string", "pattern": "^(sha256:[0-9a-f]{64})?$"}}
    image |= {"pullPolicy": {"enum": ["Always", "IfNotPresent", "Never"]}}
    return {
        "enabled": BOOLEAN,
        "fullnameOverride": {"type": "string", "maxLength": 63},
        "replicas": {"type": "integer", "minimum": 0},
        "image": _closed(image),
        "serviceAccount": _closed({"annotations": TEXTS}),
        "podLabels": LABELS,
        "podAnnotations": TEXTS,
        "priorityClassName": STRING,
        "terminationGracePeriodSeconds": {"type": "integer", "minimum": 0},
        "healthPort": PORT,
        "resources": OBJECT,
        "nodeSelector": TEXTS,
        "tolerations": OBJECTS,
        "affinity": OBJECT,
        "topologySpreadConstraints": {"type": ["array", "null"], "items": OBJECT},
        "podDisruptionBudget": _closed({"enabled": BOOLEAN}),
        "env": OBJECTS,
        "envFrom": OBJECTS,
        "extraVolumes": OBJECTS,
        "extraVolumeMounts": OBJECTS,
        "extraArgs": STRINGS,
    }


def component_schema(component: str) -> JsonObject:
    """Return the schema of one component's values."""
    settings, shared = _closed(SETTINGS[component]), let_pass(_global(), names_below_global())
    values = _closed({"global": shared, **_common(), "settings": settings, **OWN[component]})
    return {"$schema": DRAFT, "title": f"Values of the component {component}", **let_pass(values, OTHER_NAMES)}


def umbrella_schema() -> JsonObject:
    """Return the schema of the umbrella chart's values.

    What stands below a component is checked by the component's own schema, but nobody asks that of one that is switched
    off: a misspelt `enabled` would never be noticed. So the names are checked here.
    """
    properties = {**_umbrella(), "global": let_pass(_global(), names_below_global())}
    for component, own in OWN.items():
        names = {"global", "settings", *_common(), *own}
        properties[component] = let_pass(_closed({}), dict.fromkeys([*sorted(names), *OTHER_NAMES], ""))
    values = let_pass(_closed(properties), names_at_the_top())
    return {"$schema": DRAFT, "title": "Values of the chart dnsapi", **values}


def names_below_global() -> dict[str, str]:
    """Return what people may look for below `global`, with the names that it has."""
    return elsewhere(_closed({**_common(), "settings": OBJECT}), _global())


def names_at_the_top() -> dict[str, str]:
    """Return what people may look for at the top of the umbrella's values, with the names that it has."""
    return elsewhere(_closed({**_common(), "settings": OBJECT}), _closed(_umbrella()))


def _umbrella() -> dict[str, JsonObject]:
    return {
        "global": _global(),
        "rbac": _closed(dict.fromkeys(("aggregateToDefaultRoles", "zonesForAdmins", "platformRole"), BOOLEAN)),
        "uninstall": _closed({"release": BOOLEAN}),
        "tests": _closed({"enabled": BOOLEAN}),
        **dict.fromkeys(SETTINGS, OBJECT),
    }


def files() -> dict[Path, str]:
    """Return every schema file."""
    schemas = {CHART: umbrella_schema()}
    schemas |= {CHART / "charts" / component: component_schema(component) for component in SETTINGS}
    return {folder / "values.schema.json": json.dumps(schema, indent=2) + "\n" for folder, schema in schemas.items()}


if __name__ == "__main__":
    sys.exit(run("tools.values_schema", files()))
