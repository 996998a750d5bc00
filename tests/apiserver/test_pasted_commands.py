"""Commands about claims, pasted as the pages show them by somebody whose current namespace is another one.

No controller runs here: the test says in the status of claims what one would. Commands that install and uninstall are
typed by `test_documented_commands.py`, against an API server of their own.
"""

import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from e2e import first_zone
from e2e.acme import played
from e2e.acme.objects import ACME_API
from e2e.kube import MERGE, Document, Kube
from e2e.pages import commands, manifests, pasted, words
from e2e.stack import installation
from tests.apiserver.definitions import THEIRS, install
from tests.apiserver.documented import FIRST_INGRESS, FIRST_PLAN, REFUSED_NAME, WITHOUT_HELM, runs_on_an_api_server

ROOT = Path(__file__).parents[2]
HOW_TO = ROOT / "docs" / "how-to"
RECORDS = ROOT / "docs" / "teams" / "records.md"
(RECORD,) = manifests(RECORDS, "Use kubectl without the plugin")
SHOWN = ("kubectl", "jq")
NOT_HERE = re.compile(r"\b(NAME|TOKEN|dns.restore|dns.take-over|filename.manifests|port-forward|pods|events)\b")
"""Placeholders, objects of a cluster that was lost, and what needs a node or a controller."""
ON_THE_STACK = frozenset(
    [
        *commands(HOW_TO / "migrate.md"),
        *commands(HOW_TO / "history.md"),
        *commands(HOW_TO / "many-teams.md", "Check it as the team"),
        *pasted(HOW_TO / "many-teams.md", "Among the subdomains of teams"),
        *pasted(HOW_TO / "many-teams.md", "Give a name to another team"),
        *commands(HOW_TO / "quotas.md", "Set a quota"),
        *commands(HOW_TO / "quotas.md", "Run preview environments"),
        *pasted(HOW_TO / "quotas.md", "More room for one team"),
        *pasted(HOW_TO / "quotas.md", "Clean up after a team"),
        *commands(HOW_TO / "deletions.md", "Confirm one team's deletions"),
        *pasted(HOW_TO / "replace-a-cluster.md"),
        *commands(HOW_TO / "zones.md", "Delete a Zone and keep all its records"),
        *commands(HOW_TO / "zones.md", "If the Zone's namespace is deleted"),
        *commands(HOW_TO / "zones.md", "Use a zone from two clusters"),
        *pasted(HOW_TO / "sources.md", "Add an inside view"),
        *commands(HOW_TO / "sources.md", "Fail over many routes in one edit"),
    ]
)
"""The end-to-end suite types these, or the tests of the tutorial, many teams or two clusters."""
AT_ONCE = commands(HOW_TO / "deletions.md", "Delete at once")
"""These need a record that waits for its deletion, and so a controller."""
BEFORE_UPGRADE = pasted(HOW_TO / "upgrade.md", "Find the records that will change")
"""These are for the last release and its plugin. `tests/docs/test_upgrade_steps.py` runs their filters."""
WITH_FOLLOWERS = {HOW_TO / "followers.md", HOW_TO / "change-providers.md"}
"""These pages need controllers. `e2e/followers/test_guides.py` types them, and compares the output."""
NAMED_FILE = re.compile(r"```yaml\n(# (\S+\.yaml)\n.*?)```", re.DOTALL)
LISTED = {"ResourceRecordSets": [{"Name": "a.example.com.", "Type": "TXT", "TTL": 60, "ResourceRecords": []}]}
LISTED["ResourceRecordSets"][0]["ResourceRecords"] = [{"Value": '"x"'}]


def runnable(page: Path) -> list[str]:
    """Return the commands of a page that can be run here."""
    left_out = {*ON_THE_STACK, *AT_ONCE, *BEFORE_UPGRADE, *FIRST_INGRESS, FIRST_PLAN, *WITHOUT_HELM, REFUSED_NAME}
    lines = (line for line in dict.fromkeys(pasted(page)) if line not in left_out)
    mine = [line for line in lines if words(line)[0] in SHOWN and not NOT_HERE.search(line)]
    return [line for line in mine if words(line)[0] == "jq" or not runs_on_an_api_server(line) or "www" in line]


PAGES = [page for page in (ROOT / "README.md", *sorted({*HOW_TO.glob("*.md")} - WITH_FOLLOWERS)) if runnable(page)]


def programmed(kube: Kube) -> None:
    """Say of every claim what a controller says of one that is well."""
    for kind in ("Zone", "RecordSet"):
        for claim in kube.list(RECORD["apiVersion"], kind):
            metadata = claim["metadata"]
            condition = {"type": "Programmed", "status": "True", "reason": "Programmed", "message": ""}
            condition |= {"lastTransitionTime": "2026-01-01T00:00:00Z", "observedGeneration": metadata["generation"]}
            told: Document = {"nameServers": ["ns.example"]} if kind == "Zone" else {"fqdn": "www.example.com"}
            status: Document = {"conditions": [condition]} | told
            path = kube.path(claim["apiVersion"], kind, metadata["namespace"], metadata["name"])
            kube.request("PATCH", f"{path}/status", {"status": status}, content_type=MERGE)


@pytest.fixture(scope="module")
def platform() -> list[Document]:
    return first_zone.objects()


@pytest.fixture
def desk(kube: Kube, platform: list[Document], kubeconfig: Path, tmp_path: Path) -> Iterator[Path]:
    """The reader's folder: their files, and a kubeconfig whose current namespace is not even there."""
    if shutil.which("kubectl") is None and "GITHUB_ACTIONS" not in os.environ:
        pytest.skip("kubectl is not installed")
    install(kube, namespaces=("dns-platform", "team-a"))
    config = yaml.safe_load(kubeconfig.read_text())
    for context in config["contexts"]:
        context["context"]["namespace"] = "elsewhere"
    (tmp_path / "kubeconfig").write_text(yaml.safe_dump(config))
    (tmp_path / "www.yaml").write_text(yaml.safe_dump(RECORD))
    (tmp_path / "zone.yaml").write_text(yaml.safe_dump_all(platform))
    (tmp_path / "zone.json").write_text(json.dumps(LISTED))
    (tmp_path / "example.com.zone").write_text("$ORIGIN example.com.\nwww 300 IN A 192.0.2.1\n")
    (tmp_path / "examples").symlink_to(ROOT / "examples")
    kube.apply_all([*platform, RECORD])
    yield tmp_path
    kube.delete("v1", "ResourceQuota", "team-a", "dns")
    for claim in (*kube.list(RECORD["apiVersion"], "RecordSet"), *reversed(platform)):
        metadata = claim["metadata"]
        kube.delete(claim["apiVersion"], claim.get("kind", "RecordSet"), metadata["namespace"], metadata["name"])


def typed(command: str, desk: Path) -> subprocess.CompletedProcess[str]:
    path = os.pathsep.join([str(Path(sys.executable).parent), os.environ["PATH"]])  # kubectl-dns is there
    environment = dict(os.environ) | {"KUBECONFIG": str(desk / "kubeconfig"), "PATH": path}
    return subprocess.run(  # noqa: S602 — a line of our own pages
        command, shell=True, cwd=desk, env=environment, capture_output=True, text=True, check=False, timeout=120
    )


@pytest.mark.sample(7)
@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.stem)
def test_a_command_finds_what_it_is_about_from_another_namespace(page: Path, kube: Kube, desk: Path) -> None:
    if page.stem == "certificates":
        installation.definitions(kube, played.definitions())
        kube.apply({"apiVersion": ACME_API, "kind": "Challenge", "metadata": {"namespace": "team-a", "name": "www"}})
    if page.stem == "sources":
        (endpoint,) = manifests(RECORDS, "Many records in one DNSEndpoint")
        installation.definitions(kube, [THEIRS])
        kube.apply(endpoint | {"metadata": {"namespace": "team-a", "name": "web"}})
    for text, name in NAMED_FILE.findall(page.read_text()):
        (desk / name).write_text(text)
    for line in runnable(page):
        programmed(kube)
        answer = typed(line, desk)

        assert answer.returncode == 0, f"{line}\n{answer.stdout}{answer.stderr}"
        as_shown = answer.stderr and f"$ {line}\n{answer.stderr}" in page.read_text()
        assert answer.stdout or ">" in line or as_shown, f"{line}\n{answer.stderr}"
    if page.stem == "sources":  # no sources run here, so the next pages' lists of problems would show these
        assert typed("kubectl delete dnsendpoints --all --all-namespaces", desk).returncode == 0


def test_the_page_on_zones_shows_what_init_prints() -> None:
    assert manifests(first_zone.PAGE) == first_zone.printed()


def test_a_command_without_its_namespace_finds_nothing(kube: Kube, desk: Path) -> None:
    programmed(kube)

    assert typed("kubectl wait --for=condition=Programmed recordset/www", desk).returncode != 0
    listed = typed("kubectl get recordsets", desk)
    assert (listed.returncode, listed.stdout) == (0, "")
