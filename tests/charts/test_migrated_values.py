"""The values that `kubectl dns migrate external-dns` prints fit the chart."""

import pytest

from tests.charts.conftest import Render
from tests.charts.values import arguments
from tests.kubectl_dns.commands.migrate.external_dns.installations import SAMPLES, WITNESS, translated


@pytest.mark.parametrize("sample", ["everything at cloudflare", "plain rfc2136", "a role and a Gateway"])
def test_the_chart_accepts_the_values_and_gives_the_sources_their_kinds(sample: str, render: Render) -> None:
    done = translated(*SAMPLES[sample], options="--pipeline-namespace dns")

    assert f"--source={','.join(done.spec['sources'])}" in str(render(done.values))


@pytest.mark.parametrize("sample", ["a sidecar", "a built-in provider"])
def test_the_chart_runs_the_providers_container_with_its_arguments(sample: str, render: Render) -> None:
    done = translated(*SAMPLES[sample], options=WITNESS)
    expected = done.values["bridge"]["instances"]["external-dns"]["webhook"]["args"]

    assert f"'args': {expected}" in str(render(done.values))


@pytest.mark.parametrize(
    ("options", "namespaces"),
    [("", "dns-system,dns-platform"), ("--pipeline-namespace dns", "dns-system,dns-platform,dns")],
)
def test_the_values_lend_the_role_to_the_pipeline_and_take_it_from_nobody(
    options: str, namespaces: str, render: Render
) -> None:
    done = translated(*SAMPLES["a role and a Gateway"], options=options)

    assert f"--runtime-identity-namespaces={namespaces}" in arguments(render(done.values), "route53")
