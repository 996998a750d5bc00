"""The tutorial and a team's pages show what their commands print, on a stack of their own and with a team's rights."""

import os
import shlex
import shutil
import sys
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from e2e.acme import played
from e2e.kube import Document, Kube, load_documents
from e2e.nameservers.programs import find_dig
from e2e.stack import Stack, installation
from e2e.stack.layout import ROOT
from e2e.suite.sources import GATEWAY, Implementer, document
from e2e.toolchain.gateway import definition_files
from tests.acceptance.replay import Command, Terminal, matches, steps

DOCS = ROOT / "docs"
TUTORIAL, _, ENDING = (DOCS / "tutorial.md").read_text().partition("## 8. Clean up\n")
TEAM_PAGES = [DOCS / "teams" / f"{name}.md" for name in ("records", "mail", "ingress", "certificate", "help")]
DNS_ENDPOINTS = "## Many records in one DNSEndpoint\n"
"""This last section of a page is typed after all pages, because their lists do not show its records."""
WITH_DNS_ENDPOINTS = "sources: {dnsEndpoints: {enabled: true}}"
TEAM = "team-a"
CERTIFICATES = "cert-manager.io/v1"
MAKE = """make() {{ (
  desk=$PWD; cd {root} && {python} -m e2e.stack "$1" --directory "$desk/.local" ${{2:+--values "$desk/${{2#VALUES=}}"}}
) }}"""
"""`make up` and `make down` as in the Makefile, but for a stack in the reader's folder."""


@pytest.fixture
def terminal(tmp_path: Path) -> Iterator[Terminal]:
    if shutil.which("kubectl") is None and "GITHUB_ACTIONS" not in os.environ:
        pytest.skip("kubectl is not installed")
    (tmp_path / ".venv").symlink_to(sys.prefix)
    (tools := tmp_path / "bin").mkdir()
    (tools / "dig").symlink_to(find_dig())
    path = os.pathsep.join([str(tools), os.environ["PATH"]])
    environment = dict(os.environ) | {"PATH": path, "KUBECONFIG": str(tmp_path / "no-cluster-yet")}
    yield Terminal(tmp_path, environment, MAKE.format(root=shlex.quote(str(ROOT)), python=shlex.quote(sys.executable)))
    Stack.down(tmp_path / ".local")


def read_team_pages() -> list[str]:
    """Return the whole text of a team's pages, in the order in which it is typed."""
    records, *others = (page.read_text() for page in TEAM_PAGES)
    record_sets, dns_endpoints = records.split(DNS_ENDPOINTS)
    return [record_sets, *others, dns_endpoints]


def add_other_projects(kube: Kube) -> None:
    """Install what a team's pages take for granted: the kinds of Gateway API and cert-manager, and a Gateway."""
    gateways = [one for file in definition_files() for one in load_documents(file.read_text())]
    installation.definitions(kube, [*gateways, played.definition("Certificate", *CERTIFICATES.split("/"))])
    rbac, names = "rbac.authorization.k8s.io", {"namespace": TEAM, "name": "other-projects"}
    rules = [
        {"apiGroups": [api.partition("/")[0]], "resources": [resource], "verbs": ["*"]}
        for api, resource in ((GATEWAY, "httproutes"), (CERTIFICATES, "certificates"))
    ]
    binding = {
        "roleRef": {"apiGroup": rbac, "kind": "Role", "name": names["name"]},
        "subjects": [{"kind": "ServiceAccount", "namespace": TEAM, "name": "developer"}],
    }
    kube.apply({"apiVersion": f"{rbac}/v1", "kind": "Role", "metadata": names, "rules": rules})
    kube.apply({"apiVersion": f"{rbac}/v1", "kind": "RoleBinding", "metadata": names} | binding)
    listener = {"name": "http", "port": 80, "protocol": "HTTP", "allowedRoutes": {"namespaces": {"from": "All"}}}
    kube.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "ingress"}})
    gateway = document(GATEWAY, "Gateway", "ingress", "public", {"gatewayClassName": "any", "listeners": [listener]})
    Implementer(kube, ("192.0.2.81",)).implement(kube.apply(gateway))


def play_controllers(kube: Kube, objects: list[Document]) -> None:
    """Write the status that an ingress controller, a Gateway's controller or cert-manager would write."""
    implementer = Implementer(kube, ("192.0.2.80",))
    for one in objects:
        if one["kind"] == "Certificate":
            implementer.put_status(one, {"conditions": [{"type": "Ready", "status": "True"}]})
        else:
            implementer.implement(one)


def turn_on_dns_endpoints(terminal: Terminal) -> None:
    """Do what a team's page leaves to the administrator."""
    (terminal.folder / "values.yaml").write_text(WITH_DNS_ENDPOINTS)
    restart = terminal.type("make up VALUES=values.yaml")
    assert restart.returncode == 0, restart.stdout


def test_the_tutorial_and_the_pages_of_a_team_show_what_their_commands_print(terminal: Terminal) -> None:
    *pages, dns_endpoints = read_team_pages()
    terminal.follow(TUTORIAL)
    with closing(Stack.open(terminal.folder / ".local").kube()) as kube:
        add_other_projects(kube)
        for text in pages:
            terminal.follow(text, lambda objects: play_controllers(kube, objects))
        turn_on_dns_endpoints(terminal)
        terminal.follow(dns_endpoints, lambda objects: play_controllers(kube, objects))
    terminal.follow(ENDING)

    assert Stack.find(terminal.folder / ".local") is None


@pytest.mark.parametrize("first", ["$ echo one\ntwo\n", "$ false\n", "$ echo error: no\nerror: no\n"])
def test_a_replay_ends_at_the_first_command_that_differs(first: str, tmp_path: Path) -> None:
    with pytest.raises(AssertionError, match="the page shows"):
        Terminal(tmp_path, os.environ).follow(f"```console\n{first}$ touch later\n```\n")

    assert not (tmp_path / "later").exists()


def test_every_page_of_a_team_is_replayed() -> None:
    assert set((DOCS / "teams").iterdir()) <= set(TEAM_PAGES)
    for text in (TUTORIAL, ENDING, *read_team_pages()):
        replayed = [step for step in steps(text) if isinstance(step, Command)]
        assert len(replayed) == sum(line.lstrip().startswith("$ ") for line in text.splitlines()) > 0


@pytest.mark.parametrize(
    ("shown", "printed", "same"),
    [
        ("www  (9 seconds ago)  192.0.2.1\n", "www (1 minute ago) 192.0.2.1\n", True),
        ("www (9 seconds ago) 192.0.2.1\n", "www (9 seconds ago) 192.0.2.2\n", False),
        ("one\n...\nfour\n", "one\ntwo\nthree\nfour\n", True),
        ("one\n...\nfour\n", "one\nfour\nfive\n", False),
        ("p=MII...QAB\n", "p=MIIBIjQAB\n", True),
        ("p=MII...QAB\n", "p=MII\nQAB\n", False),
        ("", "Warning: something\n", False),
        ("192.0.2.1\n", "", False),
    ],
)
def test_only_masked_and_skipped_text_may_differ(shown: str, printed: str, *, same: bool) -> None:
    assert matches(shown, printed) is same
