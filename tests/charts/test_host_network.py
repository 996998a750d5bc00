import pytest

from tests.charts.conftest import Render, RenderError
from tests.charts.values import deployed, named, of_kind


def test_only_the_webhook_uses_the_network_of_its_node_and_helm_test_reaches_it(render: Render) -> None:
    webhook = {"hostNetwork": True, "healthPort": 10261, "port": 10262, "acmePort": 10263}
    restricted = {"networkPolicy": {"egress": {"enabled": True}}}

    documents = render({"webhook": webhook, "acme": {"enabled": True}, "global": restricted})

    pod = deployed(documents, "webhook")
    policies = {one["metadata"]["name"]: one["spec"] for one in of_kind(documents, "NetworkPolicy")}
    assert (pod["hostNetwork"], pod["dnsPolicy"]) == (True, "ClusterFirstWithHostNet")
    assert [one["containerPort"] for one in pod["containers"][0]["ports"]] == [10261, 10262, 10263]
    assert "hostNetwork" not in deployed(documents, "core")
    assert "dnsapi-webhook" not in policies
    assert {"ports": [{"port": 10262, "protocol": "TCP"}]} in policies["dnsapi-check"]["egress"]


@pytest.mark.parametrize(
    ("replicas", "strategy"),
    [(1, {"type": "Recreate"}), (2, {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 1, "maxSurge": 1}})],
)
def test_an_update_needs_no_spare_node(render: Render, replicas: int, strategy: object) -> None:
    documents = render({"webhook": {"hostNetwork": True, "replicas": replicas}})

    assert named(documents, "Deployment", "dnsapi-webhook")["spec"]["strategy"] == strategy


def test_one_port_for_admission_and_health_is_refused(render: Render) -> None:
    with pytest.raises(RenderError, match=r"webhook\.port \(8080\) must differ from webhook\.healthPort"):
        render({"webhook": {"port": 8080}})
