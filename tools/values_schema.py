"""`python -m tools.values_schema [--check]`: values.schema.json of the umbrella chart and of each component.

A misspelt or mistyped value stops `helm install` with its path, instead of being ignored.
"""

import json
import sys
from pathlib import Path

from libdnsapi.api.meta import JsonObject
from libdnsapi.api.status.active_passive import CLUSTER_NAME
from sources_controller.settings import KNOWN_SOURCES as SOURCES
from tools.generated import ROOT, run
from tools.providers.package import PACKAGES
from tools.providers.values import own_schemas, setting_schemas
from tools.values_names import OTHER_NAMES, elsewhere, let_pass
from tools.values_types import (
    BOOLEAN,
    DIGEST,
    DURATION,
    LABELS,
    LEVEL,
    OBJECT,
    OBJECTS,
    PORT,
    PULL_POLICY,
    STRING,
    STRINGS,
    SWITCH,
    TEXT,
    TEXTS,
    closed,
    whole,
)

CHART = ROOT / "charts" / "dnsapi"
DRAFT = "http://json-schema.org/draft-07/schema#"
ACCOUNT: JsonObject = {"type": "string", "pattern": "^[a-z0-9-]+:[a-z0-9.-]+$"}

SETTINGS: dict[str, dict[str, JsonObject]] = {
    "core": {
        "logLevel": LEVEL,
        "debugPage": SWITCH,
        "inlineRecordSets": whole(0, 1000),
        "recordSetsPerSlice": whole(1, 1000),
        "ledgerObjectBytes": whole(64 * 1024, 1024 * 1024),
        "workers": whole(1, 64),
        "statusWorkers": whole(1, 64),
    },
    **{package.row.name: setting_schemas(package) for package in PACKAGES},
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
        "openshiftRouterName": TEXT,
        "traefikEnableLegacy": SWITCH,
        "traefikDisableNew": SWITCH,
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
    "core": {"zoneGrants": closed({"enabled": BOOLEAN}), "followers": closed({"enabled": BOOLEAN})},
    **{package.row.name: own_schemas(package) for package in PACKAGES},
    "sources": {
        "enabled": {"enum": [True, False, "auto"]},
        "managed": {"type": "object", "properties": {"enabled": BOOLEAN}, "additionalProperties": False},
        "dnsEndpoints": closed({"enabled": BOOLEAN}),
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
        "acmePort": PORT,
        "hostNetwork": BOOLEAN,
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


def _global(*more_components: str) -> JsonObject:
    """Return the schema of what all components share; one that is installed alone knows the same."""
    accounts = closed(dict.fromkeys((*SETTINGS, *more_components), STRING))
    monitor = closed({"enabled": BOOLEAN, "interval": STRING, "labels": LABELS})
    egress = closed({"enabled": BOOLEAN, "ports": {"type": "array", "items": PORT}, "extra": OBJECTS})
    policy = closed({"enabled": BOOLEAN, "healthFrom": OBJECTS, "egress": egress})
    return closed(
        {
            "clusterName": {"type": "string", "pattern": f"^{CLUSTER_NAME}$"},
            "image": closed({"registry": STRING, "tag": STRING}),
            "imagePullSecrets": OBJECTS,
            "serviceAccountNames": accounts,
            "extraControllerAccounts": {"type": "array", "items": ACCOUNT},
            "commonLabels": LABELS,
            "bindAddress": STRING,
            "platformAssignsUsers": BOOLEAN,
            "podSecurityContext": OBJECT,
            "containerSecurityContext": OBJECT,
            "podMonitor": monitor,
            "serviceMonitor": monitor,
            "networkPolicy": policy,
            "prometheusRule": closed({"enabled": BOOLEAN, "labels": LABELS, "runbookURL": STRING}),
            "dashboards": closed({"enabled": BOOLEAN, "labels": LABELS}),
        }
    )


def _common() -> dict[str, JsonObject]:
    """Return the values that every component has, beside `global` and its settings."""
    image: dict[str, JsonObject] = {"registry": STRING, "repository": {"type": "string", "minLength": 1}, "tag": STRING}
    image |= {"digest": DIGEST, "pullPolicy": PULL_POLICY}
    return {
        "enabled": BOOLEAN,
        "fullnameOverride": {"type": "string", "maxLength": 63},
        "replicas": {"type": "integer", "minimum": 0},
        "image": closed(image),
        "serviceAccount": closed({"annotations": TEXTS}),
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
        "podDisruptionBudget": closed({"enabled": BOOLEAN}),
        "env": OBJECTS,
        "envFrom": OBJECTS,
        "extraVolumes": OBJECTS,
        "extraVolumeMounts": OBJECTS,
        "extraArgs": STRINGS,
    }


def component_schema(component: str) -> JsonObject:
    """Return the schema of one component's values."""
    return schema_of(component, SETTINGS[component], OWN[component])


def schema_of(component: str, settings: dict[str, JsonObject], own: dict[str, JsonObject]) -> JsonObject:
    """Return the schema of a component with these settings and own values. It need not be built in."""
    shared = let_pass(_global(component), names_below_global())
    values = closed({"global": shared, **_common(), "settings": closed(settings), **own})
    return {"$schema": DRAFT, "title": f"Values of the component {component}", **let_pass(values, OTHER_NAMES)}


def umbrella_schema() -> JsonObject:
    """Return the schema of the umbrella chart's values.

    What stands below a component is checked by the component's own schema, but nobody asks that of one that is switched
    off: a misspelt `enabled` would never be noticed. So the names are checked here.
    """
    properties = {**_umbrella(), "global": let_pass(_global(), names_below_global())}
    for component, own in OWN.items():
        names = {"global", "settings", *_common(), *own}
        properties[component] = let_pass(closed({}), dict.fromkeys([*sorted(names), *OTHER_NAMES], ""))
    values = let_pass(closed(properties), names_at_the_top())
    return {"$schema": DRAFT, "title": "Values of the chart dnsapi", **values}


def names_below_global() -> dict[str, str]:
    """Return what people may look for below `global`, with the names that it has."""
    return elsewhere(closed({**_common(), "settings": OBJECT}), _global())


def names_at_the_top() -> dict[str, str]:
    """Return what people may look for at the top of the umbrella's values, with the names that it has."""
    return elsewhere(closed({**_common(), "settings": OBJECT}), closed(_umbrella()))


def _umbrella() -> dict[str, JsonObject]:
    return {
        "global": _global(),
        "rbac": closed(dict.fromkeys(("aggregateToDefaultRoles", "zonesForAdmins", "platformRole"), BOOLEAN)),
        "uninstall": closed({"release": BOOLEAN, "extraRules": OBJECTS}),
        "acme": closed({"enabled": BOOLEAN, "certManager": closed({"serviceAccount": ACCOUNT}), "global": OBJECT}),
        "tests": closed({"enabled": BOOLEAN}),
        **dict.fromkeys(SETTINGS, OBJECT),
    }


def files() -> dict[Path, str]:
    """Return every schema file."""
    schemas = {CHART: umbrella_schema()}
    schemas |= {CHART / "charts" / component: component_schema(component) for component in SETTINGS}
    return {folder / "values.schema.json": json.dumps(schema, indent=2) + "\n" for folder, schema in schemas.items()}


if __name__ == "__main__":
    sys.exit(run("tools.values_schema", files()))
