"""Which identities get the cloud role of a controller's own pod, with the options that the chart gives it."""

from pathlib import Path
from typing import Any

import pytest

from e2e.kube import Document
from e2e.toolchain.helm import find_oldest_helm
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.reasons import Reason
from route53_controller.identity.acceptance import Claimed, refusal
from route53_controller.settings import Route53Settings
from tests.charts.conftest import CHART, Render, rendered
from tests.charts.values import arguments
from tests.route53_controller.identity.builders import identity
from tools.values_durations import SERVICES

NAMESPACES = ("dns-system", "dns-platform", "pipelines", "guest", "default")
PIPELINES = {"sources": {"enabled": True, "settings": {"pipelineNamespace": "pipelines"}}}
THROUGH_A_ROLE: JsonObject = {"assumeRoleChain": [{"roleARN": "arn:aws:iam::123456789012:role/dns"}]}


def list_admitted(documents: list[Document], spec: JsonObject | None = None) -> list[str]:
    """Return the namespaces in which the rendered Route 53 controller accepts an identity without a Secret."""
    policy = Route53Settings(_cli_parse_args=arguments(documents, "route53")).identity_policy
    admitted = []
    for namespace in NAMESPACES:
        verdict = refusal(Claimed(namespace, identity(spec=spec or {}).spec, "aws", policy))
        if verdict is None:
            admitted.append(namespace)
        else:
            assert verdict.reason == Reason.DENIED_BY_POLICY
            assert "route53.settings.runtimeIdentityNamespaces" in verdict.message
    return admitted


def listing(namespaces: list[str] | None) -> dict[str, Any]:
    return {"route53": {"settings": {"runtimeIdentityNamespaces": namespaces}}}


@pytest.mark.parametrize("spec", [None, THROUGH_A_ROLE], ids=["directly", "through a role"])
@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({}, ["dns-system", "dns-platform"]),
        (listing(None), ["dns-system", "dns-platform"]),
        (PIPELINES, ["dns-system", "dns-platform", "pipelines"]),
        (PIPELINES | listing(["guest"]), ["guest"]),
        (listing(["*"]), list(NAMESPACES)),
    ],
)
def test_only_the_platforms_namespaces_get_the_controllers_own_role(
    render: Render, values: dict[str, Any], expected: list[str], spec: JsonObject | None
) -> None:
    assert list_admitted(render(values), spec) == expected


def test_the_oldest_helm_also_tells_route53_of_the_pipelines_namespace(tmp_path: Path) -> None:
    documents = rendered(find_oldest_helm(), tmp_path, PIPELINES)

    assert list_admitted(documents) == ["dns-system", "dns-platform", "pipelines"]


def test_a_release_of_route53_alone_admits_its_own_namespace_and_the_platforms(render: Render) -> None:
    assert list_admitted(render(chart=CHART / "charts" / "route53")) == ["dns-system", "dns-platform"]


@pytest.mark.parametrize("cloud", ["google", "azure"])
def test_other_clouds_lend_their_credentials_to_no_namespace_that_is_not_listed(render: Render, cloud: str) -> None:
    documents = render({cloud: {"enabled": True}, **PIPELINES})
    settings: Any = SERVICES[cloud](_cli_parse_args=arguments(documents, cloud))

    for namespace in NAMESPACES:
        assert settings.runtime_refusal(namespace, None).reason == Reason.DENIED_BY_POLICY
