"""The manual's pages, their anchors, and the examples that tests take from them."""

import json
import re
from pathlib import Path
from typing import cast

from libdnsapi.api.meta import JsonObject
from tests.golden.cluster import claim
from tests.simulation.world.world import ZONE

ROOT = Path(__file__).parents[2]
PAGES = sorted(
    [*ROOT.glob("*.md"), *(one for folder in ("docs", "charts", "examples") for one in (ROOT / folder).rglob("*.md"))]
)
BLOCKS = [
    json.loads(block)
    for block in re.findall(r"```json\n(.*?)```", (ROOT / "docs/providers/route53.md").read_text(), re.DOTALL)
]
PERMISSIONS, CONDITION, PRIVATE, DNSSEC, KEY_POLICY, TRUST = BLOCKS
NAMES = ("api", "docs", "mail", "shop", "www")
YAML = re.compile(r"```yaml\n(.*?)```", re.DOTALL)


def anchors(page: Path) -> set[str]:
    """Return the anchors that GitHub and the site make of a page's headings."""
    text = re.sub(r"^ *```.*?^ *```$", "", page.read_text(), flags=re.MULTILINE | re.DOTALL)
    heads = re.findall(r"^#+ (.+)$", text, re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", head.lower()).replace(" ", "-") for head in heads}


def granted(policy: JsonObject) -> dict[str, str]:
    """Return the resource of each action that the policy grants."""
    found: dict[str, str] = {}
    statements = cast("list[JsonObject]", policy["Statement"])
    for statement in statements:
        actions = statement["Action"] if isinstance(statement["Action"], list) else [statement["Action"]]
        found |= {str(action).removeprefix("route53:"): str(statement["Resource"]) for action in actions}
    return found


def translate(text: str) -> str:
    """Use the names of the simulation, and leave out times, tokens and padding."""
    text = text.replace("dns-platform/example.com", str(ZONE)).replace("dns-platform", ZONE.namespace)
    return " ".join(re.sub(r"token \S+|\d{4}-\S+Z", "", text).split())


def make_records(team: str, *names: str) -> list[dict]:
    return [claim(name, namespace=team, at=f"{name}.{team}.apps") for name in names]
