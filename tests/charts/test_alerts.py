"""The alerts, asked of Prometheus itself: each fires when it should, and only then."""

import json
import subprocess
from pathlib import Path

import pytest
import yaml

from e2e.kube import load_documents
from e2e.pages import commands, words
from tests.charts.alerts import ABSENT, CASES, HERE, Series, discoveries, of_component, others_of
from tests.charts.conftest import ALERTS_ON, CHART, Render, rules_file
from tests.charts.promtool import ALERTS, answered, processes_of, promtool, question
from tests.charts.values import switched

ROOT = CHART.parents[1]


def test_every_alert_has_its_case() -> None:
    assert CASES.keys() == ALERTS.keys()


def test_the_rules_are_in_the_form_that_prometheus_takes(all_rules: Path) -> None:
    assert promtool("check", "rules", "--lint-fatal", str(all_rules)) == ""


@pytest.mark.parametrize("name", CASES)
def test_an_alert_fires_when_it_should(name: str, all_rules: Path, tmp_path: Path) -> None:
    case = CASES[name]

    assert answered(all_rules, tmp_path, question(name, case, case.fires, fires=True)) == ""


@pytest.mark.parametrize("name", CASES)
def test_an_alert_is_silent_when_all_is_well(name: str, all_rules: Path, tmp_path: Path) -> None:
    case = CASES[name]

    assert answered(all_rules, tmp_path, question(name, case, case.silent, fires=False)) == ""


def of_target(series: Series, target: str) -> Series:
    """Return the series with further labels."""
    return {name.replace("{", f"{{{target},"): values for name, values in series.items()}


def test_another_program_with_the_same_metrics_fires_nothing(all_rules: Path, tmp_path: Path) -> None:
    """It is in our namespace, and even in our pod."""
    tests = []
    for name, case in CASES.items():
        has_our_name = any(series.startswith("dnsapi_") for series in case.fires)
        is_about_our_lease = name.endswith("Absent") or name == "DnsapiTwoInstallations"
        if not (has_our_name or is_about_our_lease):
            ours = of_target(processes_of(case.fires), 'job="pods",instance="10.0.0.1:8080"')
            theirs = of_target(case.fires, 'job="pods",instance="10.0.0.1:9090"')
            tests.append(answered(all_rules, tmp_path, question(name, case, ours | theirs, fires=False)))

    assert set(tests) == {""}


@pytest.mark.parametrize(
    ("name", "suffix"), [("DnsapiDrift", "drift_total"), ("DnsapiZoneNotProgrammed", "zone_record_sets")]
)
def test_another_programs_metrics_that_differ_only_in_their_prefix_break_no_rule(
    name: str, suffix: str, all_rules: Path, tmp_path: Path
) -> None:
    case = CASES[name]
    theirs = {f'{prefix}_{suffix}{{{HERE},pod="other",zone="a"}}': "0+1x90" for prefix in ("disk", "clock")}
    series = case.fires | processes_of(case.fires) | theirs

    assert answered(all_rules, tmp_path, question(name, case, series, fires=True)) == ""


def test_a_scrape_configuration_without_namespaces_misses_no_component(all_rules: Path, tmp_path: Path) -> None:
    series = discoveries("a", "0+2x90") | others_of("")
    plain = {name.replace(HERE, 'job="dnsapi"'): values for name, values in series.items()}
    names = [name for name in CASES if name.endswith(("Absent", "SolverUnavailable"))]

    assert answered(all_rules, tmp_path, *(question(name, CASES[name], plain, fires=False) for name in names)) == ""


def test_a_wrong_expectation_is_told(all_rules: Path, tmp_path: Path) -> None:
    case = CASES["DnsapiNoLeader"]

    assert "exp" in answered(all_rules, tmp_path, question("DnsapiNoLeader", case, case.silent, fires=True))
    assert "exp" in answered(all_rules, tmp_path, question("DnsapiNoLeader", case, case.fires, fires=False))


@pytest.mark.parametrize("component", ABSENT)
def test_a_component_that_never_started_or_has_gone_is_told(component: str, all_rules: Path, tmp_path: Path) -> None:
    name = f"Dnsapi{component.title()}Absent"
    gone = {**others_of(component), **of_component(component, "1x4 stale")}
    tests = [question(name, CASES[name], series, fires=True) for series in ({}, others_of(component), gone)]

    assert answered(all_rules, tmp_path, *tests) == ""


@pytest.mark.parametrize("component", ABSENT)
def test_a_component_that_is_away_for_a_short_time_is_not_told(component: str, all_rules: Path, tmp_path: Path) -> None:
    name = f"Dnsapi{component.title()}Absent"
    away = {**others_of(component), **of_component(component, "1x6 stale _x9")}

    assert answered(all_rules, tmp_path, question(name, CASES[name], away, fires=False)) == ""


def test_a_solver_that_was_never_reached_or_has_gone_is_reported(all_rules: Path, tmp_path: Path) -> None:
    name = "DnsapiAcmeSolverUnavailable"
    tests = [question(name, CASES[name], series, fires=True) for series in ({}, discoveries("a", "0+2x5 stale"))]

    assert answered(all_rules, tmp_path, *tests) == ""


def test_a_zone_stays_paused_though_another_pod_leads_meanwhile(all_rules: Path, tmp_path: Path) -> None:
    name, case = "DnsapiZonePaused", CASES["DnsapiZonePaused"]
    old, new = (f'route53_zone_paused{{{HERE},pod="{pod}",zone="team/example"}}' for pod in "ab")
    handed_over = {old: "1x300 stale", new: "_x302 1x500"}

    assert answered(all_rules, tmp_path, question(name, case, handed_over, fires=True)) == ""


@pytest.mark.parametrize("component", ABSENT)
def test_a_component_that_is_switched_off_is_missed_by_nobody(component: str, render: Render, tmp_path: Path) -> None:
    switches = {one: switched(one, one != component) for one in ABSENT}
    rules = rules_file(render({**ALERTS_ON, **switches}), tmp_path)
    tests = [
        question(name, CASES[name], {}, fires=one != component)
        for one in ABSENT
        for name in (f"Dnsapi{one.title()}Absent",)
    ]

    assert answered(rules, tmp_path, *tests) == ""


def test_rules_without_the_prometheus_operator_are_had_as_the_page_tells(helm: Path, tmp_path: Path) -> None:
    (line,) = (one for one in commands(ROOT / "docs" / "how-to" / "monitor.md") if one.startswith("helm template"))
    (tmp_path / "charts").symlink_to(ROOT / "charts")
    (tmp_path / "values.yaml").write_text("route53: {enabled: false}")
    answer = subprocess.run(  # noqa: S603 — a line of our own page
        [str(helm), *words(line)[1:]], cwd=tmp_path, capture_output=True, text=True, check=True
    )
    rules = rules_file(load_documents(answer.stdout), tmp_path)

    assert promtool("check", "rules", "--lint-fatal", str(rules)) == ""
    assert "DnsapiCoreAbsent" in rules.read_text()
    assert "Route53" not in rules.read_text()


@pytest.mark.parametrize(
    ("series", "fires"),
    [
        ({"kube_cronjob_created": "0x120", "kube_cronjob_status_last_successful_time": "0+60x120"}, False),
        ({"kube_cronjob_created": "0x120", "kube_cronjob_status_last_successful_time": "600x120"}, True),
        ({"kube_cronjob_created": "6000x120"}, False),
        ({"kube_cronjob_created": "0x120"}, True),
        ({}, True),
    ],
    ids=["it passes", "it has stopped passing", "it is new", "it has never passed", "it is gone"],
)
def test_the_example_alerts_unless_the_check_from_outside_passes(series: Series, fires: bool, tmp_path: Path) -> None:
    spec = yaml.safe_load((ROOT / "examples" / "check" / "alert.yaml").read_text())["spec"]
    (rules := tmp_path / "rules.json").write_text(json.dumps(spec))
    (rule,) = spec["groups"][0]["rules"]
    expected = [{"exp_labels": rule["labels"], "exp_annotations": rule["annotations"]}] * fires
    labels = '{namespace="dns-platform", cronjob="dns-check"}'
    listed = [{"series": name + labels, "values": values} for name, values in series.items()]
    asked = {"alertname": rule["alert"], "eval_time": "120m", "exp_alerts": expected}

    assert answered(rules, tmp_path, {"interval": "1m", "input_series": listed, "alert_rule_test": [asked]}) == ""
