"""The chart values of a local stack. For people it has the chart's defaults, so that it hides nothing from them."""

import json
from collections.abc import Iterator
from pathlib import Path

import yaml

from e2e.kube import Document
from e2e.stack.charts import ChartError

SOURCES = (
    *(f"gateway-{kind}" for kind in ("httproute", "grpcroute", "tlsroute", "tcproute", "udproute")),
    *("service", "ingress", "crd", "istio-gateway", "istio-virtualservice"),
)
"""What the sources read, which the suite starts with the rights of their account."""
REFERENCES = ({"apiGroups": ["example.net"], "resources": ["frontdoors"]},)
"""What target-from refers to in the examples."""
SECRET_NAMESPACES = ("team-b",)
"""Where identities of the examples have their keys."""

FOR_TESTS: Document = {
    "sources": {
        "enabled": True,  # the charts of older releases need it
        "managed": {"enabled": True},
        "references": list(REFERENCES),
        "settings": {"source": list(SOURCES)},
    },
    "route53": {"settings": {"credentialCheckInterval": "1h", "secretNamespaces": list(SECRET_NAMESPACES)}},
}
"""Tests start the sources themselves. Credentials that work are not checked again, because tests count the calls."""

LOCAL_ROUTE53: Document = {"changePollInitial": "500ms", "runtimeIdentityNamespaces": ["*"]}
"""The emulator is fast, and examples and tests have identities without a Secret in namespaces of their own."""


def local(ca_bundle: str) -> Document:
    """Return what every stack changes: the webhook has no Service to be certified for, and Route 53 is emulated."""
    return {
        "webhook": {"tls": {"mode": "secret", "secretName": "local", "caBundle": ca_bundle}},
        "route53": {"settings": LOCAL_ROUTE53},
    }


def merged(base: Document, more: Document) -> Document:
    """Return `base` with the values of `more`, as Helm merges two files."""
    both = (key for key in more if isinstance(base.get(key), dict) and isinstance(more[key], dict))
    return base | more | {key: merged(base[key], more[key]) for key in both}


def read(file: Path) -> Document:
    """Return the values of a user's file. Raises ChartError."""
    try:
        found = yaml.safe_load(file.read_bytes()) or {}
    except (OSError, yaml.YAMLError) as error:
        raise ChartError(f"cannot read {file}: {error}") from None
    if not isinstance(found, dict):
        raise ChartError(f"{file} has no chart values, such as `rbac: {{zonesForAdmins: true}}`")
    return found


def changes(values: Document) -> str:
    """Return a line that lists values, without certificates."""
    return f"chart values that differ from the defaults: {', '.join(_listed(values))}"


def _listed(values: Document, path: str = "") -> Iterator[str]:
    for key, value in values.items():
        if isinstance(value, dict):
            yield from _listed(value, f"{path}{key}.")
        elif key != "caBundle":
            yield f"{path}{key}={value if isinstance(value, str) else json.dumps(value)}"
