"""The sources run beside core by default, so that a cluster has them exactly once."""

import json
import shutil
from pathlib import Path

import pytest
import yaml

from e2e.kube import Document
from e2e.toolchain.helm import find_oldest_helm
from tests.charts.conftest import ALERTS_ON, CHART, Render, RenderError, rendered
from tests.charts.values import VALUES, arguments, of_kind

NO_CORE = {"core": {"enabled": False}}


def list_kinds_of_sources(documents: list[Document]) -> set[str]:
    return {document["kind"] for document in documents if document["metadata"]["name"] == "dnsapi-sources"}


@pytest.mark.parametrize(
    ("values", "has_sources"),
    [
        ({}, True),
        ({"sources": {"enabled": False}}, False),
        (VALUES["a second provider controller"], False),
        ({**NO_CORE, "sources": {"enabled": True}}, True),
    ],
    ids=["by default", "switched off", "without core", "switched on without core"],
)
def test_the_sources_come_with_their_rights_policy_and_alerts_or_not_at_all(
    render: Render, values: Document, has_sources: bool
) -> None:
    documents = render(ALERTS_ON | values)

    whole = {
        "Deployment",
        "ServiceAccount",
        "ClusterRole",
        "ClusterRoleBinding",
        "NetworkPolicy",
        "PodDisruptionBudget",
    }
    assert list_kinds_of_sources(documents) == (whole if has_sources else set())
    assert ("DnsapiSourcesAbsent" in json.dumps(of_kind(documents, "PrometheusRule"))) is has_sources


def test_without_core_dnsendpoints_and_certificates_bring_no_other_source(render: Render) -> None:
    with_endpoints = render({**NO_CORE, "sources": {"dnsEndpoints": {"enabled": True}}})
    with_certificates = render({**NO_CORE, "acme": {"enabled": True}})

    assert "--source=crd" in arguments(with_endpoints, "sources")
    assert "--controllers=acme" in arguments(with_certificates, "sources")


@pytest.mark.parametrize(("values", "has_sources"), [({}, True), (NO_CORE, False)])
def test_the_oldest_helm_decides_alike(tmp_path: Path, values: Document, has_sources: bool) -> None:
    assert bool(list_kinds_of_sources(rendered(find_oldest_helm(), tmp_path, values))) is has_sources


def test_reused_values_of_an_earlier_release_leave_the_sources_as_they_were(render: Render, tmp_path: Path) -> None:
    """`helm upgrade --reuse-values` replaces the chart's values.yaml by that of the installed release."""
    chart = Path(shutil.copytree(CHART, tmp_path / "chart"))
    values = yaml.safe_load((chart / "values.yaml").read_text())
    values["sources"]["enabled"] = False
    (chart / "values.yaml").write_text(json.dumps(values))

    assert not list_kinds_of_sources(render(chart=chart))
    assert list_kinds_of_sources(render({"sources": {"enabled": True}}, chart=chart))


def test_a_text_that_only_looks_like_a_switch_is_refused(render: Render) -> None:
    with pytest.raises(RenderError, match="enabled"):
        render({"sources": {"enabled": "off"}})
