"""A pattern with placeholders says which team would get a name, and which wildcards stand in a team's place."""

import pytest

from libdnsapi.rules.access.team_names import NAME_LABEL, read_team_pattern

OWN = r"(.+\.)?{namespace}\.apps"


@pytest.mark.parametrize(
    ("pattern", "name", "team"),
    [
        (OWN, "grafana.apps", {NAME_LABEL: "grafana"}),
        (OWN, "*.db.grafana.apps", {NAME_LABEL: "grafana"}),
        (OWN, "apps", {}),
        (OWN, "*.apps", {}),
        (OWN, "_acme-challenge.apps", {}),
        (OWN, "grafana.myapps", {}),
        (f"www|{OWN}", "www", {}),
        (r"(.+\.)?{namespace}", "@", {}),
        (r"(.+\.)?{namespace}", "key._domainkey", {}),
        (r"(.+\.)?{namespace}", "mail", {NAME_LABEL: "mail"}),
        (r"[a-z0-9]+-{namespace}\.apps", "api-team-a.apps", {NAME_LABEL: "team-a"}),
        (r"{namespace}-dev\.apps", "shop.apps", {}),
        (r"{namespace}\.{label:team}\.apps", "a.shop.apps", {NAME_LABEL: "a", "team": "shop"}),
    ],
)
def test_a_name_goes_to_the_team_that_its_placeholders_spell(pattern: str, name: str, team: dict[str, str]) -> None:
    assert read_team_pattern(pattern).read_team(name) == team


@pytest.mark.parametrize(
    ("pattern", "wildcards"),
    [
        (OWN, ["*.apps"]),
        (f"^({OWN})$", ["*.apps"]),
        (rf"{OWN}|www\.dev\.apps", ["*.apps"]),
        (r"(.+\.)?{namespace}", ["*"]),
        (r"[a-z0-9]+-{namespace}-dev[.]apps", ["*.apps"]),
        (r"({namespace}|{label:team})\.apps", ["*.apps"]),
        (r"{namespace}\.(dev|prod)\.apps", ["*.dev.apps", "*.prod.apps"]),
    ],
)
def test_only_a_wildcard_with_the_same_parent_stands_in_a_placeholders_place(
    pattern: str, wildcards: list[str]
) -> None:
    names = ("*", "apps", "*.apps", "a.apps", "*.dev.apps", "*.prod.apps", "*.myapps")

    assert [name for name in names if read_team_pattern(pattern).list_keys_beside(name)] == wildcards
