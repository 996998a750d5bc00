"""The guides show whole rules, which give nothing to another team, also beside the rule of `init --all-namespaces`."""

import re
from pathlib import Path

import pytest
import yaml

from kubectl_dns.commands.init.teams import build_open_rule
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zone import Zone
from libdnsapi.rules.access.open_rules import warn_of_open_rules
from libdnsapi.rules.access.policy import zone_refusal
from tests.docs.pages import PAGES, ROOT
from tests.libdnsapi.acme.objects import NAME_LABEL, zone


def read_blocks(page: Path) -> list[str]:
    return re.findall(r"```yaml\n(.*?)```", page.read_text(), re.DOTALL)


@pytest.mark.parametrize(
    ("page", "name", "type_"),
    [
        ("certificates.md", "_acme-challenge.www", RecordType.TXT),
        ("child-zones.md", "team-a", RecordType.NS),
        ("dnssec.md", "team-a", RecordType.DS),
    ],
)
def test_a_guides_rule_gives_one_name_to_one_team(page: str, name: str, type_: RecordType) -> None:
    (block,) = (block for block in read_blocks(ROOT / "docs" / "how-to" / page) if block.startswith("- namespaces:"))
    shared = Zone.model_validate(zone(rules=[build_open_rule(), *yaml.safe_load(block)]))

    allowed = []
    for team in ("team-a", "team-b"):
        for tried in (name, "shop", "_acme-challenge.shop"):
            if zone_refusal(shared, team, {NAME_LABEL: team}, tried, type_) is None:
                allowed.append((team, tried))

    assert allowed == [("team-a", name)]
    assert list(warn_of_open_rules(shared.spec)) == []


def test_no_page_shows_an_entry_of_a_rule_without_its_selector() -> None:
    fragments = []
    for page in PAGES:
        fragments += [page.name for block in read_blocks(page) if "pattern:" in block and "selector" not in block]

    assert fragments == []
