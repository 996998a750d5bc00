"""A text that the users of any provider can read does not assume Route 53."""

import ast
import re
from collections.abc import Iterator, Mapping
from fnmatch import fnmatch

import pytest

from libdnsapi.api.advice.reasons import ADVICE, Advice
from libdnsapi.api.advice.sources import SOURCES
from tools import event_advice
from tools.generated import ROOT

ROUTE53_WORDS = re.compile(
    r"Route 53|\bAWS\b|\bIAM\b|\bVPCs?\b|INSYNC|[Hh]osted zone|caller reference|(less than|up to) a minute"
)
FOLDERS = ("libdnsapi", "core_controller", "sources_controller", "webhook", "kubectl_dns", "providers", "headlamp/src")
REASONS = {
    "Only the users of Route 53 read it.": (
        "*route53*",
        "*/aws.py",
        "libdnsapi/contract/pipeline_config.py",
        "libdnsapi/contract/provider_rules.py",
    ),
    "It names each provider, or the one that a setting is for.": (
        "libdnsapi/api/provider_table.py",
        "libdnsapi/api/advice/differences.py",
        "libdnsapi/api/externaldns/dnsprovider.py",
        "kubectl_dns/commands/init/command.py",
        "kubectl_dns/commands/migrate/*",
        "kubectl_dns/generated/*",
        "kubectl_dns/start/examples.py",
    ),
    "Files to import and export have forms for Route 53.": (
        "kubectl_dns/commands/export/*",
        "kubectl_dns/commands/import_/*",
        "kubectl_dns/readers/*",
    ),
    "The sources serve ExternalDNS's annotations for Route 53.": ("libdnsapi/sources/*",),
    "Google has its own IAM.": ("providers/google_controller/*",),
    "Its rows are checked one by one.": ("libdnsapi/api/advice/reasons.py", "libdnsapi/api/advice/sources.py"),
}
ALLOWED = [pattern for patterns in REASONS.values() for pattern in patterns]


def list_texts(name: str, content: str) -> Iterator[str]:
    """Yield the strings of a Python file without its docstrings, and the lines of any other file."""
    if not name.endswith(".py"):
        yield from content.splitlines()
        return
    nodes = list(ast.walk(ast.parse(content)))
    docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
    for node in nodes:
        if isinstance(node, ast.Constant) and isinstance(node.value, str) and node not in docstrings:
            yield node.value


@pytest.mark.parametrize("folder", FOLDERS)
def test_no_shared_message_has_a_word_of_route53(folder: str) -> None:
    found = []
    for file in (ROOT / folder).rglob("*"):
        name = str(file.relative_to(ROOT))
        if file.suffix not in {".py", ".html", ".js", ".ts", ".tsx"}:
            continue
        content = file.read_text()
        if ROUTE53_WORDS.search(content) and not any(fnmatch(name, pattern) for pattern in ALLOWED):
            found += [(name, text) for text in list_texts(name, content) if ROUTE53_WORDS.search(text)]

    assert found == [], "use a wording that is true at every provider, or the dialect's `words`"


@pytest.mark.parametrize(
    ("table", "about_route53"),
    [
        (ADVICE, {"InvalidRegion"}),
        (SOURCES, {"RoutingPolicyNotSupported", "AliasZoneUnknown", "PinnedZoneNotFound"}),
        (event_advice.PIPELINES, set()),
        (event_advice.WARNINGS, set()),
        (event_advice.ROUTE53, set()),
    ],
    ids=["conditions", "sources", "pipelines", "warnings", "events"],
)
def test_advice_names_route53_only_for_its_own_features(table: Mapping[str, Advice], about_route53: set[str]) -> None:
    naming = {reason for reason, advice in table.items() if ROUTE53_WORDS.search(" ".join(advice))}

    assert naming == about_route53
