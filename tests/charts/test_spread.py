from tests.charts.conftest import Render
from tests.charts.values import PROVIDERS, VALUES, deployed, of_kind, workload


def test_replicas_are_spread_over_nodes_and_zones(render: Render) -> None:
    for deployment in of_kind(render(), "Deployment"):
        pod = deployment["spec"]["template"]
        constraints = {one["topologyKey"]: one for one in pod["spec"]["topologySpreadConstraints"]}

        assert constraints.keys() == {"kubernetes.io/hostname", "topology.kubernetes.io/zone"}
        for one in constraints.values():
            assert one["labelSelector"]["matchLabels"] == deployment["spec"]["selector"]["matchLabels"]


def test_everything_runs_twice_and_may_lose_one_pod(render: Render) -> None:
    documents = render()

    assert {one["spec"]["replicas"] for one in of_kind(documents, "Deployment")} == {2}
    assert {one["spec"]["maxUnavailable"] for one in of_kind(documents, "PodDisruptionBudget")} == {1}


def test_controllers_elect_a_leader_and_the_webhook_needs_none(render: Render) -> None:
    for deployment in of_kind(render(), "Deployment"):
        component = deployment["metadata"]["labels"]["app.kubernetes.io/component"]
        arguments = deployment["spec"]["template"]["spec"]["containers"][0]["args"]

        assert ("--no-leader-elect" in arguments) == (component == "webhook")


def test_constraints_of_the_values_take_the_place_of_the_charts_and_mean_the_components_pods(render: Render) -> None:
    documents = render(VALUES["everything set"])
    own = {"app.kubernetes.io/component": "route53", "app.kubernetes.io/instance": "dnsapi"}

    assert "topologySpreadConstraints" not in deployed(documents, "core")
    assert deployed(documents, "route53")["topologySpreadConstraints"] == [
        {
            "maxSkew": 1,
            "topologyKey": "topology.kubernetes.io/zone",
            "whenUnsatisfiable": "DoNotSchedule",
            "labelSelector": {"matchLabels": {"app.kubernetes.io/name": "dnsapi", **own}},
        },
        {
            "maxSkew": 2,
            "topologyKey": "rack",
            "whenUnsatisfiable": "ScheduleAnyway",
            "labelSelector": {"matchLabels": {"team": "dns"}},
        },
    ]


def test_a_budget_can_be_switched_off(render: Render) -> None:
    budgets = of_kind(render(VALUES["everything set"]), "PodDisruptionBudget")

    assert {one["metadata"]["name"] for one in budgets} == {workload(one) for one in (*PROVIDERS, "sources", "webhook")}
