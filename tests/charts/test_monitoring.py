"""Alerts and dashboard: they ask for metrics that the services have, and every alert has its page."""

import json
import re
from collections.abc import Iterator
from typing import Any

import pytest
import yaml
from yarl import URL

from libdnsapi.api.provider_table import BUILT_IN, ProviderRow
from tests.charts.conftest import ALERTS_ON, CHART, Render
from tests.charts.values import COMPONENTS, INSTANCE, VALUES, named, of_kind, switched
from tests.docs.pages import YAML
from tools.metrics import names

ALERTS_PAGE = (CHART.parents[1] / "docs" / "alerts.md").read_text()
ALERTS: list[dict[str, Any]] = [
    rule for group in yaml.safe_load((CHART / "files" / "alerts.yaml").read_text())["groups"] for rule in group["rules"]
]
DASHBOARD: dict[str, Any] = json.loads((CHART / "dashboards" / "dnsapi.json").read_text())
WORDS = frozenset({"histogram_quantile", "label_values", "last_over_time", "min_over_time", "query_result"})
"""Functions whose names look like those of metrics."""
_METRIC = re.compile(r"\b[a-z][a-z0-9_]*_[a-z0-9_]+\b(?!\s*=)")


def asked(expression: str) -> set[str]:
    """Return what looks like the name of a metric in a query."""
    without_labels = re.sub(r"\{[^}]*\}|(?:by|on) \([^)]*\)|\[[^\]]*\]", "", expression)
    patterns = re.findall(r'__name__=~?"([^"]+)"', expression)
    of_all_providers = {name for name in names() for pattern in patterns if re.fullmatch(pattern, name)}
    return set(_METRIC.findall(without_labels)) - WORDS | of_all_providers


def queries(provider: str) -> Iterator[str]:
    """Yield the queries of the dashboard when a provider is chosen."""
    for panel in DASHBOARD["panels"]:
        for target in panel.get("targets", []):
            yield target["expr"].replace("${provider}", provider)
    for variable in DASHBOARD["templating"]["list"]:
        if variable["type"] == "query":
            yield variable["query"].replace("${provider}", provider)


@pytest.mark.parametrize("alert", ALERTS, ids=lambda alert: alert["alert"])
def test_an_alert_asks_for_metrics_that_are_served(alert: dict[str, Any]) -> None:
    assert asked(alert["expr"])
    assert asked(alert["expr"]) <= names()


def test_each_query_that_others_could_answer_keeps_only_our_processes() -> None:
    """The name of one of our leases is as good."""
    for query in (*(alert["expr"] for alert in ALERTS), *queries("route53")):
        has_only_our_names = all(name.startswith("dnsapi_") for name in asked(query))
        names_our_lease = re.search(r'name=~?"dnsapi-[(a-z]', query)
        assert has_only_our_names or names_our_lease or "dnsapi_process_start_time_seconds" in query, query


@pytest.mark.parametrize("alert", ALERTS, ids=lambda alert: alert["alert"])
def test_an_alert_links_to_its_section_on_alerts(alert: dict[str, Any]) -> None:
    name, severity = alert["alert"], alert["labels"]["severity"]

    assert alert["annotations"]["runbook_url"] == f"ALERTS_PAGE#{name.lower()}"
    assert severity in {"warning", "critical"}
    assert f"\n### {name}\n\n*{severity.capitalize()}.* " in ALERTS_PAGE


def test_the_values_of_the_guide_turn_on_scraping_alerts_and_the_dashboard(render: Render) -> None:
    (values,) = YAML.findall((CHART.parents[1] / "docs" / "how-to" / "monitor.md").read_text())

    documents = render(yaml.safe_load(values))

    selected = of_kind(documents, "PodMonitor", "PrometheusRule")
    assert {document["kind"] for document in selected} == {"PodMonitor", "PrometheusRule"}
    assert {document["metadata"]["labels"]["release"] for document in selected} == {"prometheus"}
    assert any("grafana_dashboard" in found["metadata"]["labels"] for found in of_kind(documents, "ConfigMap"))


def test_every_section_is_of_an_alert() -> None:
    names = {alert["alert"] for alert in ALERTS}

    assert {*re.findall(r"^### (Dnsapi\w+)$", ALERTS_PAGE, re.MULTILINE)} == names


def test_the_dashboard_asks_for_metrics_that_are_served() -> None:
    for query in queries("route53"):
        assert asked(query), query
        assert asked(query) <= names(), query


@pytest.mark.parametrize("row", BUILT_IN, ids=lambda row: row.name)
def test_the_dashboard_shows_calls_and_zones_of_the_chosen_provider(row: ProviderRow) -> None:
    """Only the panels of budgets may stay empty, because not every provider limits its requests."""
    for query in queries(row.name):
        if "budget" not in query:
            assert asked(query), query
            assert asked(query) <= names(), query


def test_the_dashboard_begins_with_the_owners_rows_and_keeps_the_ids_that_links_use() -> None:
    titles = {panel["id"]: panel["title"] for panel in DASHBOARD["panels"]}

    assert DASHBOARD["panels"][0]["title"] == "Are my zones working?"
    assert len(titles) == len(DASHBOARD["panels"])
    assert (DASHBOARD["uid"], titles[1], titles[2]) == ("dnsapi", "Health", "Leaders")


def test_panels_of_the_dashboard_do_not_cover_each_other() -> None:
    places = [panel["gridPos"] for panel in DASHBOARD["panels"]]
    cells = [(x, y) for p in places for x in range(p["x"], p["x"] + p["w"]) for y in range(p["y"], p["y"] + p["h"])]

    assert len(cells) == len(set(cells))
    assert max(x for x, _ in cells) < 24


def test_the_rules_reach_the_prometheus_operator_with_links_to_the_pages(render: Render) -> None:
    documents = render({**VALUES["everything set"], "acme": {"enabled": True}})
    rule = named(documents, "PrometheusRule", "dnsapi")
    rendered = [alert for group in rule["spec"]["groups"] for alert in group["rules"]]

    assert [alert["expr"] for alert in rendered] == [
        alert["expr"].replace("NAMESPACE", "dns-system").replace("INSTANCE", INSTANCE) for alert in ALERTS
    ]
    assert [alert["labels"] for alert in rendered] == [alert["labels"] for alert in ALERTS]
    assert rendered[0]["annotations"]["runbook_url"] == "https://x.test/r/../alerts.md#dnsapinoleader"
    assert rule["metadata"]["labels"]["release"] == "prometheus"


@pytest.mark.parametrize(
    ("value", "page"),
    [
        ("https://git.test/dnsapi/docs/alerts.md", "https://git.test/dnsapi/docs/alerts.md"),
        ("https://site.test/alerts/", "https://site.test/alerts/"),
        ("https://git.test/dnsapi/docs/runbooks", "https://git.test/dnsapi/docs/alerts.md"),
        ("https://git.test/dnsapi/docs/runbooks/", "https://git.test/dnsapi/docs/alerts.md"),
    ],
)
def test_alerts_link_to_the_page_also_from_a_stored_address_of_the_former_folder(
    render: Render, value: str, page: str
) -> None:
    documents = render({"global": {"prometheusRule": {"enabled": True, "runbookURL": value}}})
    first_alert = named(documents, "PrometheusRule", "dnsapi")["spec"]["groups"][0]["rules"][0]

    assert URL(first_alert["annotations"]["runbook_url"]) == URL(f"{page}#dnsapinoleader")  # URL resolves ".."


@pytest.mark.parametrize("component", COMPONENTS)
def test_a_component_that_is_switched_off_has_no_rules(render: Render, component: str) -> None:
    switches = {one: switched(one, one != component) for one in COMPONENTS}
    groups = named(render({**ALERTS_ON, **switches}), "PrometheusRule", "dnsapi")["spec"]["groups"]

    assert {group["name"] for group in groups} == {
        "dnsapi.controllers",
        *(f"dnsapi.{one}" for one in COMPONENTS if one != component),
    }


def test_the_dashboard_reaches_grafana_unchanged(render: Render) -> None:
    carried = named(render(VALUES["everything set"]), "ConfigMap", "dnsapi-dashboard")

    assert json.loads(carried["data"]["dnsapi.json"]) == DASHBOARD
    assert carried["metadata"]["labels"]["grafana_dashboard"] == "1"


def test_a_service_monitor_finds_the_metrics_of_every_component(render: Render) -> None:
    documents = render({"global": {"serviceMonitor": {"enabled": True, "labels": {"release": "prometheus"}}}})
    pods = {one["metadata"]["name"]: one["spec"]["template"] for one in of_kind(documents, "Deployment")}

    for name, pod in pods.items():
        monitor, service = named(documents, "ServiceMonitor", name), named(documents, "Service", f"{name}-metrics")
        (endpoint,), (port,) = monitor["spec"]["endpoints"], service["spec"]["ports"]
        assert monitor["metadata"]["labels"]["release"] == "prometheus"
        assert monitor["spec"]["selector"]["matchLabels"].items() <= service["metadata"]["labels"].items()
        assert service["spec"]["selector"].items() <= pod["metadata"]["labels"].items()
        assert endpoint["port"] == port["name"]
        assert port["targetPort"] in {one["name"] for one in pod["spec"]["containers"][0]["ports"]}


def test_nothing_of_it_is_created_unless_asked_for(render: Render) -> None:
    kinds = {document["kind"] for document in render()}

    assert not kinds & {"PrometheusRule", "PodMonitor", "ServiceMonitor", "ConfigMap"}
