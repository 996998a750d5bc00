"""What the examples, the manual, the help and the plugin show can be pasted into production as it is."""

import re
import textwrap
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from e2e.pages import commands
from kubectl_dns.generated.helps import HELPS
from libdnsapi.rules.access.patterns import matches_fully
from tests.docs.pages import PAGES, ROOT, YAML
from tests.kubectl_dns.commands.init.options import ALL, init
from tests.kubectl_dns.commands.migrate.external_dns.installations import BASES, WITNESS, deployment, translated

DELETES_ZONES = re.compile(r"""zoneDeletionPolicy\\?["']?: *\\?["']?Delete""")
OF_OTHERS = {
    "NS": ("stranger", "www.stranger"),
    "DS": ("stranger", "www.stranger"),
    "TXT": ("_acme-challenge", "_acme-challenge.stranger", "_dmarc"),
    "CNAME": ("_acme-challenge", "_acme-challenge.stranger", "_dmarc"),
}
"""By type, names that give power over somebody else's hosts, certificates or mail."""


def walk(value: object) -> Iterator[dict[str, Any]]:
    """Yield each mapping in a document. Pages also show parts of objects."""
    if isinstance(value, dict):
        yield value
        value = list(value.values())
    if isinstance(value, list):
        for member in value:
            yield from walk(member)


def find_dangers(text: str) -> list[str]:
    """Return what is unsafe in YAML documents."""
    dangers = []
    for part in walk(list(yaml.safe_load_all(text))):
        if part.get("zoneDeletionPolicy") == "Delete":
            dangers.append("deletes zones")
        if part.get("allowedZones") == {"namespaces": {"from": "All"}}:
            dangers.append("lends the account to every namespace")
        if "*" in part.get("runtimeIdentityNamespaces", ()):
            dangers.append("lends the controller's role to every namespace")
        if _makes_zones(part) and "protection" not in part["spec"]:
            dangers.append("has no protection")
        dangers += _find_open_names(part)
    return dangers


def _makes_zones(part: dict[str, Any]) -> bool:
    """Return True for a whole Zone, and for a pipeline that creates its Zones."""
    spec = part.get("spec", {})
    if part.get("kind") == "Zone":
        return "domainName" in spec
    return part.get("kind") in {"DNSProvider", "ClusterDNSProvider"} and "type" in spec and "zones" not in spec


def _find_open_names(part: dict[str, Any]) -> Iterator[str]:
    name = part.get("name")
    if not isinstance(name, dict) or "pattern" not in name:
        return
    for type_ in part.get("types", ["CNAME"]):  # a pipeline's default types have CNAME
        if any(matches_fully(name["pattern"], other) for other in OF_OTHERS.get(type_, ())):
            yield f"admits {type_} at others' names"


def name_file(file: Path) -> str:
    return str(file.relative_to(ROOT))


@pytest.mark.parametrize(
    ("text", "danger"),
    [
        ("parameters: {zoneDeletionPolicy: Delete}", "deletes zones"),
        ("allowedZones: {namespaces: {from: All}}", "lends the account to every namespace"),
        ("runtimeIdentityNamespaces: ['*']", "lends the controller's role to every namespace"),
        ("{kind: Zone, spec: {domainName: example.com}}", "has no protection"),
        ("{kind: DNSProvider, spec: {type: aws}}", "has no protection"),
        ("- {name: {pattern: '[a-z]+'}, types: [A, NS]}", "admits NS at others' names"),
        ("allowedRecords: {name: {pattern: '.*'}}", "admits CNAME at others' names"),
    ],
)
def test_each_danger_is_noticed(text: str, danger: str) -> None:
    assert find_dangers(text) == [danger]


@pytest.mark.parametrize("file", sorted((ROOT / "examples").rglob("*.yaml")), ids=name_file)
def test_an_example_is_safe(file: Path) -> None:
    assert find_dangers(file.read_text()) == []


@pytest.mark.parametrize("page", PAGES, ids=name_file)
def test_the_manifests_and_commands_of_a_page_are_safe(page: Path) -> None:
    for block in YAML.findall(page.read_text()):
        assert find_dangers(textwrap.dedent(block)) == [], block
    assert [command for command in commands(page) if DELETES_ZONES.search(command)] == []


def test_no_help_shows_a_class_that_deletes_zones() -> None:
    assert [command for command, text in HELPS.items() if DELETES_ZONES.search(text)] == []


@pytest.mark.parametrize("provider", ALL)
@pytest.mark.parametrize("teams", ["--owner shop", "--subdomains apps", "--all-namespaces"])
def test_the_output_of_init_is_safe(provider: str, teams: str) -> None:
    printed = init(f"{provider} {teams}").out

    assert "kind: Zone\n" in printed
    assert find_dangers(printed) == []


@pytest.mark.parametrize("provider", BASES)
def test_the_output_of_migrate_is_safe(provider: str) -> None:
    done = translated(deployment(*BASES[provider]), options=WITNESS)

    assert done.pipelines
    assert find_dangers(done.out) + find_dangers(yaml.safe_dump(done.values)) == []


def test_the_uninstall_page_begins_with_the_way_that_keeps_all_records() -> None:
    first, second, *_ = commands(ROOT / "docs" / "how-to" / "uninstall.md")

    assert first.endswith("--set uninstall.release=true")
    assert second.startswith("helm uninstall dnsapi ")
