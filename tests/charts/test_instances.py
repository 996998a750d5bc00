# ruff: noqa: S108 — /tmp is a path in the containers
"""The bridge's instances: each has its own pods, and the provider's container gets nothing of the cluster."""

from pathlib import Path
from typing import Any

import pytest

from e2e.kube import Document
from libdnsapi.api.providers.bridge.names import controller_name, lease_name
from tests.charts.alerts import CASES, of_component
from tests.charts.conftest import ALERTS_ON, Render, RenderError, rendered, rules_file
from tests.charts.promtool import answered, question
from tests.charts.rights import LEASES, rights
from tests.charts.values import VALUES, WEBHOOK, arguments, deployed, named, of_kind, open_ports
from tools.values_durations import SERVICES

TWO = VALUES["two instances of the bridge"]
NAMES = ("home", "no")
"""YAML would read the second one as false."""


@pytest.fixture(scope="module")
def two(helm: Path, tmp_path_factory: pytest.TempPathFactory) -> list[Document]:
    shared = {**ALERTS_ON["global"], "serviceMonitor": {"enabled": True}}
    return rendered(helm, tmp_path_factory.mktemp("instances"), {**TWO, "global": shared})


def template(documents: list[Document], instance: str) -> Document:
    found: Document = named(documents, "Deployment", f"dnsapi-bridge-{instance}")["spec"]["template"]
    return found


def one(name: str = "a", webhook: dict[str, Any] | None = None, **values: object) -> dict[str, Any]:
    """Return the values of the chart with one instance."""
    instance = {"identityNamespaces": ["dns"], "webhook": {"image": WEBHOOK["image"], **(webhook or {})}, **values}
    return {"bridge": {"enabled": True, "instances": {name: instance}}}


def selects(selector: dict[str, str], pod: Document) -> bool:
    return selector.items() <= pod["metadata"]["labels"].items()


def test_each_instance_has_its_controller_name_its_lease_and_its_settings(two: list[Document]) -> None:
    lines = [template(two, name)["spec"]["containers"][0]["args"] for name in NAMES]
    read: list[Any] = [SERVICES["bridge"](_cli_parse_args=line) for line in lines]

    assert [each.controller_name for each in read] == [controller_name(name) for name in NAMES]
    assert [each.webhook_url for each in read] == ["http://127.0.0.1:8888", "http://127.0.0.1:8889"]
    assert [each.identity_namespaces for each in read] == [("team-a",), ("team-a", "team-b")]
    assert [(each.drift_interval.seconds, each.debug_page, each.max_delete_count) for each in read] == [
        (3600, True, 100),
        (3600, False, 0),
    ]
    assert rights(two)["bridge in dns-system"] == {
        (LEASES, "leases", "create"),
        *((LEASES, f"leases/={lease_name(name)}", "get update") for name in NAMES),
    }
    accounts = {template(two, name)["spec"]["serviceAccountName"] for name in NAMES}
    assert accounts == {"dnsapi-bridge"}
    assert "system:serviceaccount:dns-system:dnsapi-bridge" in " ".join(arguments(two, "webhook"))


def test_the_values_of_an_instance_reach_only_its_own_pods(two: list[Document]) -> None:
    home, oslo = (template(two, name) for name in NAMES)
    given = TWO["bridge"]["instances"]["no"]["webhook"]
    ours, theirs = oslo["spec"]["containers"]

    assert [(pod["metadata"]["labels"]["team"], pod["metadata"]["labels"]["site"]) for pod in (home, oslo)] == [
        ("dns", "all"),
        ("dns", "oslo"),
    ]
    assert [pod["spec"].get("nodeSelector") for pod in (home, oslo)] == [None, {"site": "oslo"}]
    assert [named(two, "Deployment", f"dnsapi-bridge-{name}")["spec"]["replicas"] for name in NAMES] == [2, 1]
    assert theirs["image"] == "registry.example/external-dns@sha256:" + "b" * 64
    assert theirs["ports"] == [{"name": "http-webhook", "containerPort": 7979}]
    assert [name for name in ("args", "env", "envFrom", "resources") if theirs[name] != given[name]] == []
    assert not {"env", "envFrom"} & ours.keys()


def test_no_replicas_for_the_component_stop_every_instance(render: Render) -> None:
    documents = render({"bridge": {**TWO["bridge"], "replicas": 0}})

    assert [named(documents, "Deployment", f"dnsapi-bridge-{name}")["spec"]["replicas"] for name in NAMES] == [0, 0]


@pytest.mark.parametrize("instance", NAMES)
def test_every_selector_of_an_instance_meets_only_its_own_pods(two: list[Document], instance: str) -> None:
    name = f"dnsapi-bridge-{instance}"
    selectors = [
        *(
            named(two, kind, name)["spec"]["selector"]
            for kind in ("Deployment", "PodDisruptionBudget", "ServiceMonitor")
        ),
        named(two, "NetworkPolicy", name)["spec"]["podSelector"],
        {"matchLabels": named(two, "Service", f"{name}-metrics")["spec"]["selector"]},
    ]

    for selector in selectors:
        met = [
            each for each in of_kind(two, "Deployment") if selects(selector["matchLabels"], each["spec"]["template"])
        ]
        assert [each["metadata"]["name"] for each in met] == [name]


def test_only_the_controller_gets_a_token_of_the_cluster(two: list[Document]) -> None:
    pod = template(two, "no")["spec"]
    ours, theirs = ({mount["name"]: mount["mountPath"] for mount in each["volumeMounts"]} for each in pod["containers"])

    assert pod["automountServiceAccountToken"] is False
    assert not {"shareProcessNamespace", "hostPID", "hostNetwork"} & pod.keys()
    (volume,) = (each for each in pod["volumes"] if "serviceAccountToken" in str(each))
    sources = [source for each in volume["projected"]["sources"] for source in each.values()]
    files = {item["path"] for source in sources for item in source.get("items", [source])}
    assert (volume["name"], files) == ("api-token", {"token", "ca.crt", "namespace"})
    assert ours == {"tmp": "/tmp", "api-token": "/var/run/secrets/kubernetes.io/serviceaccount"}
    assert theirs == {"webhook-tmp": "/tmp", "ca": "/etc/ssl/ca"}


@pytest.mark.parametrize(
    ("policy", "types"),
    [
        ({}, ["Ingress"]),
        ({"enabled": False, "egress": {"enabled": True}}, ["Ingress"]),
        (VALUES["everything set"]["global"]["networkPolicy"], ["Ingress", "Egress"]),
    ],
)
def test_no_policy_of_the_chart_opens_a_port_of_the_provider(
    render: Render, policy: dict[str, Any], types: list[str]
) -> None:
    documents = render({**one(), "global": {"networkPolicy": policy}, "uninstall": {"release": True}})
    pod = template(documents, "a")

    (own,) = (
        each for each in of_kind(documents, "NetworkPolicy") if selects(each["spec"]["podSelector"]["matchLabels"], pod)
    )

    assert own["spec"]["policyTypes"] == types
    assert open_ports(own) == [port["containerPort"] for port in pod["spec"]["containers"][0]["ports"]] == [9440]


HEALTHZ = {"path": "/healthz", "port": "http-webhook"}


def test_probes_and_security_context_are_merged_with_their_defaults(render: Render) -> None:
    given = {
        "livenessProbe": {"httpGet": {"path": "/health"}, "initialDelaySeconds": 0},
        "readinessProbe": {"tcpSocket": {"port": 8080}},
        "securityContext": {"readOnlyRootFilesystem": False, "runAsUser": 1000650000},
    }

    found = deployed(render(one(webhook=given)), "bridge")["containers"][1]

    assert found["livenessProbe"] == {
        **given["livenessProbe"],
        "httpGet": {**HEALTHZ, "path": "/health"},
        "timeoutSeconds": 5,
    }
    assert found["readinessProbe"] == {"tcpSocket": {"port": 8080}, "timeoutSeconds": 5}
    assert found["securityContext"] == {
        "allowPrivilegeEscalation": False,
        "capabilities": {"drop": ["ALL"]},
        **given["securityContext"],
    }


def test_a_probe_can_be_removed_and_tmp_can_be_replaced(render: Render) -> None:
    given = {"livenessProbe": {}, "extraVolumeMounts": [{"name": "cache", "mountPath": "/tmp/"}]}

    found = deployed(render(one(webhook=given, extraVolumes=[{"name": "cache", "emptyDir": {}}])), "bridge")[
        "containers"
    ][1]

    assert ("livenessProbe" in found, found["readinessProbe"]["httpGet"]) == (False, HEALTHZ)
    assert found["volumeMounts"] == given["extraVolumeMounts"]


@pytest.mark.parametrize("instances", [{}, {"removed": None}])
def test_without_instances_there_is_no_pod_no_alert_for_one_and_no_right_to_a_lease(
    render: Render, instances: dict[str, None]
) -> None:
    documents = render({"bridge": {"enabled": True, "instances": instances}, **ALERTS_ON})

    assert [each for each in of_kind(documents, "Deployment") if "bridge" in each["metadata"]["name"]] == []
    assert "DnsapiBridgeAbsent" not in str(named(documents, "PrometheusRule", "dnsapi"))
    assert rights(documents)["bridge in dns-system"] == {(LEASES, "leases", "create")}


def test_an_absent_instance_is_told_while_another_runs(two: list[Document], tmp_path: Path) -> None:
    name, other = "DnsapiBridgeAbsent", of_component("bridge-no", "1x90")
    both = other | of_component("bridge", "1x90")
    tests = (question(name, CASES[name], other, fires=True), question(name, CASES[name], both, fires=False))

    assert answered(rules_file(two, tmp_path), tmp_path, *tests) == ""


def mounting(volume: str) -> dict[str, Any]:
    return {"extraVolumeMounts": [{"name": volume, "mountPath": "/x"}]}


def token(**fields: str) -> list[Document]:
    return [{"name": "t", "projected": {"sources": [{"serviceAccountToken": {"path": "token", **fields}}]}}]


OUR_VOLUME = {"bridge": {**one(webhook=mounting("t"))["bridge"], "extraVolumes": token()}}
TOKENS: dict[str, tuple[dict[str, Any], str]] = {
    "our token": (one(webhook=mounting("api-token")), "a.webhook.extraVolumeMounts: api-token is not in"),
    "a volume of the controller": (OUR_VOLUME, "a.webhook.extraVolumeMounts: t is not in"),
    "the name of our token": (
        one(webhook=mounting("api-token"), extraVolumes=[{"name": "api-token", "emptyDir": {}}]),
        "a.extraVolumes: the pod already has a volume api-token",
    ),
    "a second token": (one(extraVolumes=token()), "a.extraVolumes: t has a service account token"),
    "a token with an audience": (one(extraVolumes=token(audience="k3s")), "t has a service account token"),
    "the node's files": (one(extraVolumes=[{"name": "n", "hostPath": {"path": "/var"}}]), "n is a hostPath"),
    "privileges": (one(webhook={"securityContext": {"privileged": True}}), "securityContext.privileged would"),
}


@pytest.mark.parametrize(("values", "message"), TOKENS.values(), ids=TOKENS.keys())
def test_values_that_would_give_the_provider_a_token_are_refused(
    render: Render, values: dict[str, Any], message: str
) -> None:
    with pytest.raises(RenderError) as refusal:
        render(values)

    assert message in str(refusal.value)


WRONG: dict[str, tuple[dict[str, Any], str]] = {
    "our port": (one(webhook={"port": 9440}), "a.webhook.port: the controller in the same pod listens on 9440"),
    "its health port": ({"bridge": {**one()["bridge"], "healthPort": 8080}}, "8080. Change bridge.healthPort"),
    "no tag": (one(webhook={"image": {"repository": "r"}}), "bridge.instances.a.webhook.image needs a tag"),
    "a number as tag": (one(webhook={"image": {"repository": "r", "tag": 1.10}}), "'/instances/a/webhook/image/tag'"),
    "no namespace": (one(identityNamespaces=[]), "'/instances/a/identityNamespaces'"),
    "a name in upper case": (one("UniFi"), "'UniFi' does not match"),
    "a misspelt value": (one(webhook={"envs": []}), "additional properties 'envs' not allowed"),
    "a wrong duration": (one(settings={"driftInterval": "soon"}), "bridge.instances.a.settings.driftInterval: soon"),
    "the label of another instance": (one(podLabels={"dns.appthrust.io/provider-instance": "b"}), "/podLabels/"),
    "rights to Secrets": ({"bridge": {"enabled": True, "settings": {"secretNamespaces": ["a"]}}}, "secretNamespaces"),
    "a name that would be cut": (
        {"bridge": {**one()["bridge"], "fullnameOverride": "x" * 54}},
        "more than 55 characters. Shorten it with bridge.fullnameOverride",
    ),
}


@pytest.mark.parametrize(("values", "message"), WRONG.values(), ids=WRONG.keys())
def test_a_wrong_value_of_an_instance_is_named(render: Render, values: dict[str, Any], message: str) -> None:
    with pytest.raises(RenderError) as refusal:
        render(values)

    assert message in str(refusal.value)
