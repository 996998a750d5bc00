"""A higher limit gets a warning only if a lower one overrules it."""

import pytest

from libdnsapi.api.dns.zone import AllowedNamespaces, Quota
from libdnsapi.rules.warnings.quota_advice import warn_of_idle_limits

NAME = "kubernetes.io/metadata.name"
ADMITTED = {"matchLabels": {"dns": "true"}}
PARTNERS = {"matchLabels": {"partner": "true"}}
LARGE = {"matchLabels": {"size": "large"}}
TEAM_B = {"matchLabels": {NAME: "team-b"}}


def require(key: str, operator: str, *values: str) -> dict:
    return {"matchExpressions": [{"key": key, "operator": operator, "values": values}]}


def list_warnings(first: dict, second: dict, rules: list[dict]) -> list[str]:
    quotas = [Quota.model_validate(first | {"name": "teams"}), Quota.model_validate(second | {"name": "big"})]
    return list(warn_of_idle_limits(quotas, [AllowedNamespaces.model_validate({"selector": rule}) for rule in rules]))


@pytest.mark.parametrize(
    ("low", "high", "rules", "warns"),
    [
        (ADMITTED, TEAM_B, [ADMITTED], True),
        (ADMITTED, TEAM_B, [ADMITTED, PARTNERS], True),
        (ADMITTED, LARGE, [ADMITTED], True),
        (ADMITTED, ADMITTED, [], True),
        (ADMITTED, require(NAME, "In", "a", "b"), [ADMITTED], True),
        (require("size", "Exists"), LARGE, [ADMITTED], True),
        (ADMITTED | require(NAME, "NotIn", "team-c"), TEAM_B, [ADMITTED], True),
        (ADMITTED | require(NAME, "NotIn", "team-b"), TEAM_B, [ADMITTED], False),
        (ADMITTED | require("size", "DoesNotExist"), LARGE, [ADMITTED], False),
        (LARGE, ADMITTED, [ADMITTED], False),
        (ADMITTED, PARTNERS, [ADMITTED, PARTNERS], False),
        (ADMITTED, LARGE, [ADMITTED, PARTNERS], False),
        (ADMITTED, TEAM_B, [ADMITTED, TEAM_B], False),
    ],
)
def test_a_higher_limit_needs_namespaces_of_its_own(low: dict, high: dict, rules: list[dict], warns: bool) -> None:
    teams = {"namespaces": {"selector": low}, "perNamespace": 5}
    big = {"namespaces": {"selector": high}, "perNamespace": 50}

    paths = [warning.split()[0] for warning in list_warnings(teams, big, rules)]

    assert paths == (["spec.quotas[1].perNamespace"] if warns else [])


@pytest.mark.parametrize(
    ("teams", "big", "paths"),
    [
        ({"total": 100}, {"total": 500}, ["spec.quotas[1].total"]),
        ({"total": 100}, {"perNamespace": 500}, ["spec.quotas[1].perNamespace"]),
        ({"perNamespace": 5}, {"total": 500}, []),
        ({"perNamespace": 5}, {"perNamespace": 5}, []),
        ({"perNamespace": 5}, {"perNamespace": 2}, []),
        ({"disposable": True}, {"perNamespace": 500}, []),
    ],
)
def test_only_a_limit_that_cannot_be_reached_counts(teams: dict, big: dict, paths: list[str]) -> None:
    warnings = list_warnings(
        teams | {"namespaces": {"selector": ADMITTED}}, big | {"namespaces": {"selector": LARGE}}, [ADMITTED]
    )

    assert [warning.split()[0] for warning in warnings] == paths
