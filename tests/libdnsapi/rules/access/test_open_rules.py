"""Which rules give all namespaces power over each other's names."""

import pytest

from libdnsapi.api.dns.zone import ZoneSpec
from libdnsapi.api.source_metadata.names import ORDINARY_NAMES
from libdnsapi.rules.access.open_rules import warn_of_open_rules
from tests.libdnsapi.acme.objects import NAME_LABEL, zone

EVERYBODY = {"matchExpressions": [{"key": NAME_LABEL, "operator": "Exists"}]}


def warn(pattern: str, *types: str, selector: dict = EVERYBODY) -> str:
    rule = {"namespaces": {"selector": selector}, "records": [{"name": {"pattern": pattern}, "types": types}]}
    return "".join(warn_of_open_rules(ZoneSpec.model_validate(zone(rules=[rule])["spec"])))


@pytest.mark.parametrize("type_", ["TXT", "CNAME"])
@pytest.mark.parametrize(
    "pattern",
    [
        "_acme-challenge",
        r"_acme-challenge\.shop",
        r"^_acme-challenge[.]shop$",
        r"(_acme-challenge\.)?(shop|www)",
        r"\Q_acme-challenge.shop\E",
        r"(?i)_ACME-challenge\.pr-\d{1,4}",
        r"\x5facme-challenge\.shop",
        ".*",
        r".+\.(dev|test)\.apps",
        r"(.+\.)?shop",
        r"[_a-z-]+\.[[:alpha:]]+",
        r"{namespace}\.apps|_acme-challenge\.shop",
    ],
)
def test_a_pattern_that_matches_a_challenge_gets_a_warning(pattern: str, type_: str) -> None:
    assert "records[0] lets every namespace get certificates for another team's name" in warn(pattern, type_)
    assert warn(pattern, "A", "AAAA", "MX") == ""


@pytest.mark.parametrize(
    "pattern",
    [
        ORDINARY_NAMES,
        "@",
        "_dmarc",
        r".+\._domainkey",
        r"[a-z0-9-]+\.apps",
        r"_acme-challenges\.shop",
        r"www\._acme-challenge",
        r"(.+\.)?{namespace}\.apps",
        r"_acme-challenge\.{label:example.com/team}",
    ],
)
def test_other_patterns_may_have_txt_and_cname(pattern: str) -> None:
    assert warn(pattern, "TXT", "CNAME") == ""


@pytest.mark.parametrize("type_", ["NS", "DS"])
def test_a_delegation_needs_a_placeholder_in_each_alternative(type_: str) -> None:
    for pattern in (ORDINARY_NAMES, "shop", "{namespace}|shop"):
        assert f" with {type_}. " in warn(pattern, "A", type_)
    for pattern in ("{namespace}", r"(.+\.)?{namespace}\.apps"):
        assert warn(pattern, "A", type_) == ""


@pytest.mark.parametrize(
    ("selector", "warns"),
    [
        ({"matchExpressions": [{"key": NAME_LABEL, "operator": "NotIn", "values": ["kube-system"]}]}, True),
        ({"matchExpressions": [{"key": "no-dns", "operator": "DoesNotExist"}]}, True),
        ({"matchExpressions": [{"key": NAME_LABEL, "operator": "In", "values": ["team-a", "team-b"]}]}, False),
        ({"matchExpressions": [{"key": "team", "operator": "Exists"}]}, False),
        ({"matchLabels": {NAME_LABEL: "team-a"}}, False),
        ({}, False),
    ],
)
def test_a_selector_counts_if_it_admits_a_namespace_that_nobody_has_chosen(selector: dict, warns: bool) -> None:
    assert bool(warn(".*", "TXT", "NS", selector=selector)) is warns
