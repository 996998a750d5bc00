"""`acme.enabled` switches on the controller and the solver, and nothing else."""

import json
import shutil
from pathlib import Path
from typing import Any

import pytest
import yaml

from e2e.kube import Document
from e2e.toolchain.helm import find_oldest_helm
from tests.charts.conftest import ALERTS_ON, CHART, Render, RenderError, rendered
from tests.charts.rights import DNS, EVENTS, EXPECTED, FOLLOW, leases, rights
from tests.charts.values import VALUES, arguments, deployed, named, of_kind
from tools.values_durations import SERVICES

ON = VALUES["certificates"]
API_SERVICE, WEBHOOK, CALLER = "v1alpha1.acme.dns.appthrust.io", "dnsapi-webhook", "dnsapi-acme-solver"
CHALLENGES = ("acme.cert-manager.io", "challenges", FOLLOW)


@pytest.fixture(scope="module")
def documents(helm: Path, tmp_path_factory: pytest.TempPathFactory) -> list[Document]:
    return rendered(helm, tmp_path_factory.mktemp("acme"), ON)


def test_nothing_of_it_is_installed_by_default(render: Render) -> None:
    assert "acme" not in json.dumps(render(ALERTS_ON)).lower()


def test_the_oldest_helm_renders_the_same(documents: list[Document], tmp_path: Path) -> None:
    oldest = rendered(find_oldest_helm(), tmp_path, ON)

    assert sorted(map(json.dumps, oldest)) == sorted(map(json.dumps, documents))


def test_the_defaults_hold_with_reused_values_of_an_earlier_release(
    render: Render, documents: list[Document], tmp_path: Path
) -> None:
    """`helm upgrade --reuse-values` replaces the chart's values.yaml by that of the installed release."""
    chart = Path(shutil.copytree(CHART, tmp_path / "chart"))
    values = yaml.safe_load((chart / "values.yaml").read_text())
    del values["acme"]
    (chart / "values.yaml").write_text(json.dumps(values))

    assert "acme" not in json.dumps(render(chart=chart))
    assert render(ON, chart=chart) == documents


@pytest.mark.parametrize(
    ("pipelines", "controllers", "lease"),
    [(False, {"acme"}, "dnsapi-acme"), (True, {"sources", "acme"}, "dnsapi-sources")],
)
def test_pipelines_run_only_if_the_sources_are_enabled(
    render: Render, pipelines: bool, controllers: set[str], lease: str
) -> None:
    found = render({**ON, "sources": {"enabled": pipelines}})
    settings: Any = SERVICES["sources"](_cli_parse_args=arguments(found, "sources"))

    assert settings.enabled == controllers
    assert settings.lease_of("dnsapi-sources").name == lease
    assert named(found, "Role", "dnsapi-sources-leader")["rules"][1]["resourceNames"] == [lease]


def test_certificates_add_exactly_these_rights(render: Render) -> None:
    documents = render({**ON, **VALUES["without the sources"]})

    assert rights([one for one in documents if one["metadata"]["name"] != CALLER]) == EXPECTED | {
        "sources": {
            CHALLENGES,
            (DNS, "recordsets", "create delete list patch watch"),
            (DNS, "zones", FOLLOW),
            ("", "namespaces", FOLLOW),
            EVENTS,
        },
        "sources in dns-system": leases("acme"),
        "webhook": {
            *EXPECTED["webhook"],
            CHALLENGES,
            ("cert-manager.io", "clusterissuers", "get list"),
            ("", "configmaps/=extension-apiserver-authentication", "get"),
            ("apiregistration.k8s.io", f"apiservices/={API_SERVICE}", "get update"),
        },
    }


def test_only_cert_manager_is_granted_calls_of_the_solver(render: Render, documents: list[Document]) -> None:
    other = render({"acme": {"enabled": True, "certManager": {"serviceAccount": "pki:controller"}}})

    assert named(documents, "ClusterRole", CALLER)["rules"] == [
        {"apiGroups": ["acme.dns.appthrust.io"], "resources": ["recordset"], "verbs": ["create"]}
    ]
    assert [named(one, "ClusterRoleBinding", CALLER)["subjects"] for one in (documents, other)] == [
        [{"kind": "ServiceAccount", "namespace": "cert-manager", "name": "cert-manager"}],
        [{"kind": "ServiceAccount", "namespace": "pki", "name": "controller"}],
    ]


def test_the_api_service_leads_to_the_port_that_the_solver_listens_on(render: Render) -> None:
    found = render({**ON, "webhook": {"acmePort": 10250, "fullnameOverride": "own"}})
    (api,) = of_kind(found, "APIService")

    assert api["spec"]["service"] == {"namespace": "dns-system", "name": "own", "port": 10250}
    assert {"name": "acme", "port": 10250, "targetPort": "acme"} in named(found, "Service", "own")["spec"]["ports"]
    assert {"port": 10250, "protocol": "TCP"} in named(found, "NetworkPolicy", "own")["spec"]["ingress"][1]["ports"]
    assert {"name": "acme", "containerPort": 10250} in deployed(found, "webhook")["containers"][0]["ports"]
    assert "--acme-address=[::]:10250" in arguments(found, "webhook")


def test_kubectl_prefers_record_sets_to_the_solvers_resource_of_the_same_name(documents: list[Document]) -> None:
    """The groups of CRDs have the priority 1000."""
    assert named(documents, "APIService", API_SERVICE)["spec"]["groupPriorityMinimum"] < 1000


@pytest.mark.parametrize("mode", ["defaults", "cert-manager", "an existing certificate"])
def test_the_api_service_gets_its_authority_as_the_webhook_configuration_does(render: Render, mode: str) -> None:
    found = render({**ON, **VALUES[mode]})
    api, hooks = named(found, "APIService", API_SERVICE), named(found, "ValidatingWebhookConfiguration", WEBHOOK)

    assert {one["clientConfig"].get("caBundle", "") for one in hooks["webhooks"]} == {api["spec"].get("caBundle", "")}
    only_for_admission = {"admissions.enforcer/disabled": "true"}
    assert api["metadata"].get("annotations", {}) | only_for_admission == hooks["metadata"]["annotations"]
    assert ("apiservices" in json.dumps(named(found, "ClusterRole", WEBHOOK))) is (mode == "defaults")


def test_orders_are_checked_and_wait_while_the_webhook_is_down(documents: list[Document]) -> None:
    hooks = named(documents, "ValidatingWebhookConfiguration", WEBHOOK)["webhooks"]
    (hook,) = (one for one in hooks if one["rules"][0]["resources"] == ["orders"])

    assert hook["clientConfig"]["service"]["path"] == "/validate-acme-cert-manager-io-v1-order"
    assert hook["failurePolicy"] == "Fail"
    assert hook["rules"][0]["operations"] == ["CREATE", "UPDATE"]


@pytest.mark.parametrize(
    ("values", "message"),
    [
        ({"webhook": {"enabled": False}}, "acme.enabled needs webhook.enabled"),
        ({"webhook": {"port": 9444}}, "must differ from webhook.port"),
        ({"acme": {"enable": True}}, "'enable' not allowed"),
        ({"acme": {"enabled": "no"}}, "/acme/enabled"),
        ({"acme": {"certManager": {"serviceAccount": "cert-manager"}}}, "/acme/certManager/serviceAccount"),
    ],
)
def test_values_that_cannot_work_are_refused(render: Render, values: dict[str, Any], message: str) -> None:
    with pytest.raises(RenderError, match=message):
        render({**ON, **values})
