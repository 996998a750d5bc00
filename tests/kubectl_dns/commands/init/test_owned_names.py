"""Who gets a name when the options of `init` overlap, by the code that decides it in the cluster."""

from itertools import combinations

import pytest

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zone import Zone
from libdnsapi.rules.access.policy import zone_refusal
from libdnsapi.rules.warnings.zone_advice import zone_advice
from tests.kubectl_dns.commands.init.options import AWS, init, printed

TEAMS = ("a", "b", "c", "other")


def read_zone(options: str) -> Zone:
    return Zone.model_validate(printed(f"{AWS} {options}")["Zone"])


def list_teams(zone: Zone, name: str) -> str:
    """Return the namespaces that may have any type at a name. Each has the label for --subdomains."""
    allowed = []
    for team in TEAMS:
        labels = {"kubernetes.io/metadata.name": team, "example.com/dns": "true"}
        if any(zone_refusal(zone, team, labels, name, type_) is None for type_ in RecordType):
            allowed.append(team)
    return " ".join(allowed)


EVERYBODY = " ".join(TEAMS)
CASES = {
    "--all-namespaces --owner a=www --owner b=@,*": {
        "www": "a",
        "@": "b",
        "*": "b",
        "blog": EVERYBODY,
        **dict.fromkeys(("_acme-challenge.www", "_acme-challenge", "_dmarc", "*.apps"), ""),
    },
    "--owner a=@,* --owner b=shop": {"@": "a", "*": "a", "shop": "b", "blog": "", "_dmarc": ""},
    "--all-namespaces --owner a": {"a": "a", "www.a": "a", "_acme-challenge.a": "a", "aa": EVERYBODY},
    "--all-namespaces --owner a=*.apps": {"x.apps": "a", "*.apps": "a", "apps": EVERYBODY},
    "--all-namespaces --owner dns-platform=www,mail": {"www": "", "mail": "", "blog": EVERYBODY},
    "--all-namespaces --owner a=** --owner b=www": {"www": "b", "blog": EVERYBODY, "_dmarc": "a"},
    "--all-namespaces --owner a=www --owner b=www": {"www": "a b"},
    "--owner a=** --owner b=@,*": {"@": "b", "*": "b", "_acme-challenge": "", "blog": "a"},
    "--owner a=**,_acme-challenge --owner b=@": {"@": "b", "_acme-challenge": "a"},
    "--owner a=*.apps --owner b=shop.apps": {"shop.apps": "b", "_acme-challenge.shop.apps": "", "x.shop.apps": "a"},
    "--owner a=*.apps --owner b=apps": {"apps": "b", "_acme-challenge.apps": ""},
    "--owner a=*.apps --owner b=*.shop.apps --owner a=db.shop.apps": {"db.shop.apps": "a", "x.shop.apps": "b"},
    "--owner a=*.apps --owner b=*.apps --owner c=www.apps": {"x.apps": "a b", "www.apps": "c"},
    "--owner a=shop-* --owner b": {"shop-1": "a", "shop-1.b": "b", "_acme-challenge.shop-1.b": "b"},
    "--owner a=** --owner b=shop-*": {"shop-1": "b", "_acme-challenge.shop-1": ""},
    "--subdomains apps --owner a=b.apps": {"b.apps": "a", "_acme-challenge.b.apps": "", "www.b.apps": "b"},
    "--subdomains apps --owner a=*.b.apps": {"b.apps": "b", "www.b.apps": "a"},
    "--subdomains apps --owner a=*.apps": {"b.apps": "a b", "*.apps": "a"},
    "--subdomains @ --owner a=b,@,*": {"b": "a", "c": "c", "*": "a"},
}


@pytest.mark.parametrize("options", CASES)
def test_the_more_specific_name_wins_and_takes_its_challenge_from_the_others(options: str) -> None:
    zone = read_zone(options)

    assert {name: list_teams(zone, name) for name in CASES[options]} == CASES[options]
    assert list(zone_advice(zone.spec)) == []


@pytest.mark.parametrize("given", [*combinations(["**", "*.apps", "shop-*", "*.x.apps", "*-1*", "shop-1.x.apps"], 3)])
def test_a_name_that_three_owners_match_goes_to_exactly_one(given: tuple[str, ...]) -> None:
    zone = read_zone(" ".join(f"--owner={team}={name}" for team, name in zip("abc", given, strict=True)))

    assert list_teams(zone, "shop-1.x.apps") in ("a", "b", "c")


@pytest.mark.parametrize(
    ("words", "applies", "does_not_apply"),
    [
        ("a may publish the wildcard record *.example.com.", "--owner a=*", "--owner a=**"),
        ("a may publish all names below apps.example.com.", "--owner a=*.apps", "--owner a=*.apps --owner b=x.apps"),
        (
            "(except www.example.com, _acme-challenge.www.example.com, *.www.example.com)",
            "--owner a=** --owner b=www",
            "--owner b=www",
        ),
        ("a and b share www.example.com", "--owner a=www --owner b=www", "--owner a=www --owner a=www"),
        ("a can get certificates for example.com", "--owner a=*", "--owner a=www"),
        ("a can get certificates for example.com", "--owner a=** --owner b=@", "--owner a=** --owner b=@,*"),
        ("** reserves no name", "--all-namespaces --owner a=**", "--all-namespaces --owner a=*"),
        ("a can also publish in every", "--subdomains x --owner a=**", "--subdomains x --owner a=** --owner b=*.x"),
    ],
)
def test_the_advice_tells_where_teams_meet(words: str, applies: str, does_not_apply: str) -> None:
    assert words in " ".join(init(f"{AWS} {applies}").err.split())
    assert words not in " ".join(init(f"{AWS} {does_not_apply}").err.split())


def test_more_exceptions_than_a_zone_can_have_are_refused() -> None:
    owners = " ".join(f"--owner=team-{number}" for number in range(501))

    done = init(f"{AWS} --all-namespaces {owners}", status=2)

    assert done.out == ""
    assert "--owner has too many names" in done.err
