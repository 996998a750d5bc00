"""Classes and Providers for tests."""

from collections.abc import Mapping
from pathlib import Path

from e2e.kube import load_documents
from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.providers.route53.identity import Route53Identity
from tests.route53_controller.identity.builders import identity

PROVIDER_FILE = Path(__file__).parents[4] / "charts/dnsapi/charts/route53/files/provider.yaml"


def zone_class(
    *,
    spec: Mapping[str, object] | None = None,
    status: Mapping[str, object] | None = None,
    name: str = "public",
) -> ZoneClass:
    """Return platform/public with a spec that is merged into a good one."""
    good = {
        "provider": {"name": "route53.dns.appthrust.io", "version": "v1alpha1"},
        "controllerName": "route53.dns.appthrust.io/controller",
        "identityRef": {"name": "main"},
        "parameters": {},
        "allowedZones": {"namespaces": {"from": "Same"}},
    }
    return ZoneClass.model_validate(
        {
            "apiVersion": "dns.appthrust.io/v1alpha1",
            "kind": "ZoneClass",
            "metadata": {"namespace": "platform", "name": name, "uid": "uid-2", "generation": 1},
            "spec": {**good, **(spec or {})},
            "status": status or {},
        }
    )


def provider() -> Provider:
    """Return the Provider object that the chart installs."""
    (document,) = load_documents(PROVIDER_FILE.read_text())
    document["metadata"] |= {"uid": "uid-3", "generation": 1}
    return Provider.model_validate(document)


def accepted_identity(status: str = "True", generation: int = 1) -> Route53Identity:
    condition = {
        "type": "Accepted",
        "status": status,
        "reason": "Accepted" if status == "True" else "DeniedByPolicy",
        "message": "",
        "observedGeneration": generation,
        "lastTransitionTime": "2026-01-01T00:00:00Z",
    }
    return identity(status={"conditions": [condition]})
