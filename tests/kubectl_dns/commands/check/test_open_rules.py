"""`check` warns of a stored rule that gives all namespaces power over each other's names, or all room."""

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.check import findings
from kubectl_dns.commands.init.teams import build_open_rule
from kubectl_dns.terminal import manual
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.check.installation import Listed
from tests.libdnsapi.acme.objects import zone


def test_only_the_zone_that_lets_everybody_delegate_is_named() -> None:
    widened = build_open_rule()
    widened["records"][0]["types"].append("NS")
    zones = [zone("plain", "example.org", [build_open_rule()]), zone("widened", "example.net", [widened])]

    (finding,) = findings.open_rules(Listed({"zones": zones}), "dns")

    assert finding.result == "wait"
    assert "dns/widened" in finding.message
    assert "lets every namespace delegate another team's name with NS" in finding.message
    assert "Many teams in one Zone" in manual.page(finding.page)


EVERYBODY = build_open_rule()["namespaces"]
ONE_TEAM = {"selector": {"matchLabels": {"kubernetes.io/metadata.name": "shop"}}}
ONE_NAME = [{"name": {"pattern": "www|{namespace}"}, "types": ["A"]}]


@pytest.mark.parametrize(
    ("rule", "quota", "is_unlimited"),
    [
        ({}, None, True),
        ({}, {"namespaces": EVERYBODY, "disposable": True}, True),
        ({}, {"namespaces": ONE_TEAM, "perNamespace": 5}, True),
        ({}, {"namespaces": EVERYBODY, "perNamespace": 5}, False),
        ({}, {"namespaces": EVERYBODY, "total": 500}, False),
        ({"namespaces": ONE_TEAM}, None, False),
        ({"records": ONE_NAME}, None, False),
    ],
)
def test_a_zone_that_every_namespace_may_fill_gets_a_remark(
    rule: Document, quota: Document | None, *, is_unlimited: bool
) -> None:
    stored = zone("shared", "example.org", [build_open_rule() | rule])
    if quota:
        stored["spec"]["quotas"] = [{"name": "teams", **quota}]

    found = list(findings.missing_quotas(Listed({"zones": [stored]}), "dns"))

    assert [finding.result for finding in found] == (["info"] if is_unlimited else [])
    assert all("Add spec.quotas to dns/shared" in finding.message for finding in found)


@pytest.mark.parametrize(("teams", "count"), [("--all-namespaces", 1), ("--owner=shop", 0)])
def test_init_says_that_no_quota_limits_all_namespaces(teams: str, count: int) -> None:
    ended = called("init", "example.org", "--provider=route53", "--aws-account-id=123456789012", teams)

    assert (ended.status, ended.err.count("No quota limits a team")) == (0, count)
