"""Placeholders give each namespace its own names, and no others."""

from itertools import islice, product

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from libdnsapi.acme.placement import ChallengeRecord, PlacedRecord, place_record
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zone import Zone
from libdnsapi.dns.names import record_name_problem
from libdnsapi.rules.access import patterns
from libdnsapi.rules.access.placeholders import parse_pattern
from libdnsapi.rules.access.policy import zone_refusal
from tests.core_controller.zoneunit.objects import allow
from tests.libdnsapi.acme.objects import zone

OWN, SHARED = r"(.+\.)?{namespace}\.apps", r"(.+\.)?{label:example.com/team}\.teams"
ADMITTED = {"dns": "yes"}
_WORDS = ("".join(parts) for size in range(1, 6) for parts in product(("a", "b", "1", "apps", "-"), repeat=size))
TEAMS = [*islice((word for word in _WORDS if word == word.strip("-")), 1000)]
"""Names that begin and end with each other."""


def build_zone(pattern: str) -> Zone:
    return Zone.model_validate(zone(rules=[allow(pattern)]))


def allows(found: Zone, namespace: str, name: str, team: str | None = None) -> bool:
    labels = ADMITTED | ({} if team is None else {"example.com/team": team})
    return zone_refusal(found, namespace, labels, name, RecordType.A) is None


@pytest.mark.slow
@settings(max_examples=12)
@given(st.sampled_from(TEAMS), st.lists(st.sampled_from(TEAMS), max_size=2), st.sampled_from(["", "*."]))
def test_of_a_thousand_namespaces_only_the_owner_gets_a_record_or_certificate(
    owner: str, below: list[str], wildcard: str
) -> None:
    found, name = build_zone(OWN), ".".join([*below, owner, "apps"])
    tokens = (ChallengeRecord(team, f"_acme-challenge.{name}.example.com") for team in TEAMS)
    places = (place_record(token, [found], ADMITTED) for token in tokens)

    assert len(set(TEAMS)) == 1000
    assert [team for team in TEAMS if allows(found, team, wildcard + name)] == [owner]
    assert [one.record.namespace for one in places if isinstance(one, PlacedRecord)] == [owner]


@pytest.mark.parametrize("value", ["shop", None, "", "Shop", "s.op", "a.shop", "a_b", ".*", "shop\n"])
def test_only_a_lower_case_dns_label_is_a_value(value: str | None) -> None:
    found = build_zone(f"(?i)www|{SHARED}")
    names = ("www", "teams", "shop.teams", "a.shop.teams", "a_b.teams", "other.teams")

    expected = ["www", "shop.teams", "a.shop.teams"] if value == "shop" else ["www"]
    assert [name for name in names if allows(found, "other", name, value)] == expected


@pytest.mark.parametrize(
    ("pattern", "name", "is_allowed"),
    [
        ("a{{namespace}}", "aaa", False),
        (r"\{namespace}", "3", False),
        (r"\Q{namespace}\E", "3", False),
        ("[{namespace}]", "3", False),
        ("[{namespace}]", "n", True),
        ("{namespace}+", "3", False),
        ("{namespace}-{label:example.com/team}-{namespace}", "3-shop-3", True),
    ],
)
def test_a_value_never_changes_the_syntax_around_it(pattern: str, name: str, is_allowed: bool) -> None:
    assert allows(build_zone(pattern), "3", name, "shop") is is_allowed


def test_no_record_can_be_named_like_a_placeholder_without_a_value() -> None:
    for name, type_ in product(("{namespace}.apps", "{label:team}", "_{namespace}"), RecordType):
        assert record_name_problem(name, type_)


PARTS_OF_LABELS = (
    r"[a-z0-9]+-{namespace}\.apps",
    r"(.+\.)?{namespace}-dev\.apps",
    r"a-\d+-{namespace}-1\.apps",
    r"a{namespace}\.apps",
)


@pytest.mark.parametrize("pattern", [r"(.+\.)?{namespace}", *PARTS_OF_LABELS])
def test_a_pattern_without_a_warning_gives_no_name_to_two_namespaces(pattern: str) -> None:
    found = build_zone(pattern)
    teams = ("a", "1", "dev", "a-a", "a-1", "1-a", "1-1", "a-dev", "aa")
    names = [
        "aa.apps",
        "a-a-1.apps",
        "a-1-1-1-1.apps",
        "a-1-a-1-1.apps",
        "a-dev-dev.apps",
        "a-dev.a-a-dev.apps",
        "a-a.a",
    ]

    holders = [[team for team in teams if allows(found, team, name)] for name in names]

    assert max(map(len, holders)) == 1


SAID = {
    "": (
        OWN,
        f"^({SHARED})$",
        f"www|{OWN}|{SHARED}",
        r"(?i)(?:[a-z]{1,9}[.])*{namespace}[.](dev|prod)\.my-apps",
        r"(www\.|){namespace}\.{label:team}\.apps",
        r"\p{Latin}{2}\x{61}",
        r"(.+\.)?{namespace}",
        f"{{label:team}}|{OWN}",
        *PARTS_OF_LABELS,
    ),
    "names of another": (
        r".*-{namespace}\.apps",
        r".*{namespace}\.apps",
        r".+\.?{namespace}\.apps",
        r".+(a\.)?{namespace}\.apps",
        r"(a\.|b){namespace}\.apps",
        r"({namespace}|www)\.apps",
        r"{namespace}.apps",
        r"{namespace}\..+",
        r"{namespace}(\.a)?\.apps",
        r"{namespace}{label:team}\.apps",
        r"[a-z0-9-]+-{namespace}\.apps",
        r"[a-z0-9]+{namespace}\.apps",
        r"[a-z0-9]+-?{namespace}\.apps",
        r"([a-z0-9]+-)?{namespace}\.apps",
        r"[a-z]+-[a-z]+{namespace}\.apps",
        r"{namespace}(-dev)?\.apps",
        r"{namespace}(|-dev)\.apps",
        r"{namespace}-(dev|a-dev)\.apps",
        r"{namespace}-.+\.apps",
        r"{namespace}\.apps|{namespace}-dev\.apps",
        r"{namespace}-{label:team}\.apps",
    ),
    "matches no name": (
        "{team}",
        "{Namespace}",
        "{{ namespace }}",
        "{label:}",
        "{label:a//b}",
        r"(.+\.)?${namespace}\.apps",
    ),
    "must not have a placeholder": (
        "[{namespace}]",
        "[^]{label:team}]",
        r"[[:alpha:]\]{namespace}]",
        "{namespace}?",
        "{namespace}{2}",
        "{namespace}(?i)*",
        r"((a|{namespace})\.)+apps",
    ),
    "at most 1024": ("a" * 958 + "{namespace}",),
}


@pytest.mark.parametrize(
    ("pattern", "said"), [(one, said) for said in SAID for one in SAID[said]], ids=lambda x: x[:40]
)
def test_a_risky_pattern_gets_one_piece_of_advice(pattern: str, said: str) -> None:
    assert [said in text for text in parse_pattern(pattern).advice] == [True] * bool(said)


def test_more_namespaces_keep_no_more_compiled_patterns() -> None:
    found = build_zone(OWN)

    assert all(allows(found, f"t{number}", f"t{number}.apps") for number in range(patterns.CACHED_PATTERNS + 1))
    assert patterns._compiled.cache_info().currsize == patterns.CACHED_PATTERNS
