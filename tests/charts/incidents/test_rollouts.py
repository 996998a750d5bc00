"""Pods replace each other. Prometheus keeps a pod's last sample for five minutes, unless it marks it as stale."""

from pathlib import Path
from typing import Any

import pytest

from tests.charts.alerts import HERE, Series
from tests.charts.promtool import answered

SCRAPE_SECONDS = 47
"""Rules are evaluated every minute."""
LEADS = {'leader_election_master_status{name="dnsapi-route53"}': 1, "dnsapi_process_start_time_seconds{}": 1}
DENIED = LEADS | {
    'route53_zone_problems{zone="dns/blue",team="shop",reason="ProviderAccessDenied"}': 1,
    'route53_zone_failing_calls{zone="dns/blue",identity="dns/main",outcome="AccessDenied"}': 1,
    'route53_zone_programmed{zone="dns/blue"}': 0,
}


def pod(name: str, page: dict[str, int], first: int, last: int, end: str = "") -> Series:
    """Return the series of a pod that is scraped from one scrape until another."""
    found = {}
    for series, value in page.items():
        scrapes = ["_"] * first + [str(value)] * (last - first + 1) + [end]
        found[series.replace("{", f'{{{HERE},pod="{name}",')] = " ".join(scrapes).strip()
    return found


def firing(series: Series, names: list[str], minutes: range, *, fires: bool) -> dict[str, Any]:
    """Return a test that these alerts all fire in each of the minutes, or that none does."""
    count = [{"labels": "{}", "value": len(names)}] if fires else []
    asked = [
        {"expr": 'count(ALERTS{alertstate="firing"})', "eval_time": f"{at}m", "exp_samples": count} for at in minutes
    ]
    return {
        "interval": f"{SCRAPE_SECONDS}s",
        "input_series": [{"series": name, "values": values} for name, values in series.items()],
        "alert_rule_test": [{"alertname": name, "eval_time": "0m"} for name in names],
        "promql_expr_test": asked,
    }


@pytest.mark.parametrize("end", ["stale", ""], ids=["marked as stale", "not marked"])
def test_an_upgrade_and_a_rollback_make_neither_two_leaders_nor_none(end: str, all_rules: Path, tmp_path: Path) -> None:
    names = ["DnsapiTwoLeaders", "DnsapiNoLeader", "DnsapiRoute53Absent", "DnsapiPodRestarts"]
    tests = []
    for rollback in (12, 14, 16, 19):
        series = pod("old", LEADS, 0, 10, end) | pod("new", LEADS, 11, rollback, end)
        series |= pod("old-again", LEADS, rollback + 1, 50)
        tests.append(firing(series, names, range(30), fires=False))

    assert answered(all_rules, tmp_path, *tests) == ""


def test_a_pod_that_two_jobs_scrape_is_one_leader(all_rules: Path, tmp_path: Path) -> None:
    once = pod("a", LEADS, 0, 20)
    twice = once | {name.replace("{", '{job="annotated",'): values for name, values in once.items()}

    assert answered(all_rules, tmp_path, firing(twice, ["DnsapiTwoLeaders"], range(10), fires=False)) == ""


def test_a_denial_stays_firing_while_no_pod_reports_the_zone(all_rules: Path, tmp_path: Path) -> None:
    names = ["DnsapiRoute53Denied", "DnsapiRecordSetsFailing", "DnsapiZoneNotProgrammed"]
    series = pod("old", DENIED, 0, 90, "stale") | pod("new", DENIED, 93, 120)

    assert answered(all_rules, tmp_path, firing(series, names, range(62, 85), fires=True)) == ""
