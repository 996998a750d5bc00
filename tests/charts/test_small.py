import pytest

from tests.charts.conftest import CHART, Render
from tests.charts.values import PROVIDERS, of_kind, pods, switched


@pytest.mark.parametrize("provider", PROVIDERS)
def test_one_provider_and_the_sources_take_four_pods_and_512_mib_and_block_no_drain(
    render: Render, provider: str
) -> None:
    values = {"route53": {"enabled": False}} | {one: switched(one) for one in (provider, "acme")}

    documents = render(values, arguments=["--values", str(CHART / "values-small.yaml")])

    deployments = of_kind(documents, "Deployment")
    requests = [pod["containers"][0]["resources"]["requests"] for pod in pods(deployments)]
    assert [one["spec"]["replicas"] for one in deployments] == [1, 1, 1, 1]
    assert sum(int(one["memory"].removesuffix("Mi")) for one in requests) <= 512
    assert {one["spec"]["maxUnavailable"] for one in of_kind(documents, "PodDisruptionBudget")} == {1}
