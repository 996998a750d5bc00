"""The rule that the manual and the examples give a team admits its own names, and no neighbour's."""

import re

import pytest
import yaml

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zone import AllowedRecordSetsRule
from libdnsapi.rules.access.patterns import matches_fully, pattern_problem
from libdnsapi.rules.access.policy import policy_refusal
from tests.docs.pages import ROOT

BELOW = {
    "www": "A",
    "*": "A",
    "*.apps": "CNAME",
    "_sip._tcp": "SRV",
    "_acme-challenge": "TXT",
    "_acme-challenge.www": "CNAME",
}
NEIGHBOURS = ("team-b", "my-team-a", "team-ab", "team-a.team-b", "_team-a")
OWN = {"team-a": "A"} | {f"{name}.team-a": type_ for name, type_ in BELOW.items()}
FOREIGN = dict.fromkeys(("@", *NEIGHBOURS), "A") | BELOW
FOREIGN |= {f"{name}.{team}": type_ for name, type_ in BELOW.items() for team in NEIGHBOURS}


@pytest.mark.parametrize(
    ("file", "more"), [("docs/how-to/many-teams.md", {"www"}), ("examples/rfc2136/zone.yaml", set())]
)
def test_a_team_gets_exactly_the_names_below_its_own_and_those_listed(file: str, more: set[str]) -> None:
    text = (ROOT / file).read_text()
    block = re.search(r"```yaml\n(spec:\n  allowedRecordSets:.*?)```", text, re.DOTALL)
    (zone,) = (
        one for one in yaml.safe_load_all(block[1] if block else text) if "allowedRecordSets" in one.get("spec", {})
    )
    rules = [AllowedRecordSetsRule.model_validate(one) for one in zone["spec"]["allowedRecordSets"]]
    labels = {"kubernetes.io/metadata.name": "team-a"}

    tried = (OWN | FOREIGN).items()
    admitted = {name for name, type_ in tried if not policy_refusal(rules, labels, name, RecordType(type_))}
    assert admitted == set(OWN) | more


def test_the_pattern_that_is_suggested_for_a_glob_does_the_same() -> None:
    pattern = str(pattern_problem("*.apps")).split()[-1].replace("apps", "team-a")

    assert {name for name in OWN | FOREIGN if matches_fully(pattern, name)} == set(OWN) - {"team-a"}
