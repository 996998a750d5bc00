"""A printed command reaches the caller's cluster as the caller, and does what its sentence says."""

import ast
import contextlib
import re
import shlex
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

import kubectl_dns
from kubectl_dns.inputs.options import ConnectionOptions
from kubectl_dns.start.program import COMMANDS
from kubectl_dns.terminal.commands import omit_identity, repeat_connection, spell_dns, spell_helm, spell_kubectl
from libdnsapi.api.names import (
    CHOSEN_DELETIONS_ANNOTATION,
    CONFIRM_DELETIONS_ANNOTATION,
    END_DELAY_ANNOTATION,
    KEEP_RECORDS_ANNOTATION,
    PAUSED_ANNOTATION,
)
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.restore.ledgers import ZONE, offering, served
from tests.kubectl_dns.connection.rights import Fault
from tests.kubectl_dns.histories import RecordedCluster
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim
from tests.kubectl_dns.protected import DELAYING, HOLDING, ledger

FLAGS = ("--kubeconfig=/my files/config", "--context=it's", "--user=u", "--as=alice", "--as-group=a", "--as-group=b")
REMINDER = "Where a command above lacks your options, add: --context=prod\n"


def test_the_callers_namespace_is_added_only_where_it_means_the_same() -> None:
    with repeat_connection(["--context=prod"], "a"):
        assert spell_dns("explain", "*.b.c") == "kubectl dns explain '*.b.c' --namespace a --context=prod"
        assert spell_dns("zones", namespace="b") == "kubectl dns zones --namespace b --context=prod"
        assert spell_dns("zones", all_namespaces=True) == "kubectl dns zones --all-namespaces --context=prod"
        assert spell_dns("take-over") == "kubectl dns take-over --context=prod"
    assert spell_dns("zones") == "kubectl dns zones"


def test_an_identity_that_cannot_be_repeated_leaves_a_blank() -> None:
    with repeat_connection(["--token=secret"], ""):
        assert spell_kubectl("get", "ns") == "kubectl get ns '--token=<AS_BEFORE>'"
    with repeat_connection(["--context=prod", "--user=u"], ""):
        assert spell_helm("list") == "helm list '--kube-context=<WITH_THIS_CLUSTER_AND_USER>'"


def test_a_command_for_another_actor_keeps_the_cluster_and_drops_the_identity() -> None:
    with repeat_connection([*FLAGS[2:], "--token=secret", "--context=prod"], ""):
        with omit_identity(when=True):
            assert spell_dns("take-over") == "kubectl dns take-over --context=prod"
        assert "--as=alice" in spell_dns("take-over")


def test_helm_gets_its_own_flags() -> None:
    with repeat_connection(["--context=prod", "--as=me", "--as-group=a", "--request-timeout=5s"], ""):
        assert spell_helm("list") == "helm list --kube-context=prod --kube-as-user=me --kube-as-group=a"


@pytest.mark.parametrize("text", ["-all", "-k=v", "--debug", "it's $(id); `id`"])
def test_any_value_arrives_as_it_is(text: str, monkeypatch: pytest.MonkeyPatch) -> None:
    RecordedCluster(monkeypatch, PUBLIC)
    with repeat_connection(FLAGS, "team-a"):
        line = spell_dns("create", "a.example.com", "TXT", text, dry_run="client", output="yaml")

    assert yaml.safe_load(called(*shlex.split(line)[2:]).out)["spec"]["txt"]["values"] == [text]


@pytest.mark.parametrize("typed", ["-n a --context prod", "-na --context=prod", "--namespace=a --context prod"])
def test_the_advice_for_delete_keeps_the_options(typed: str) -> None:
    assert "kubectl delete rset OBJECT --namespace a --context=prod\n" in called("delete", "www", *typed.split()).err


@pytest.mark.parametrize(("message", "reminds"), [("Run `kubectl dns confirm dns/public`.", True), ("No.", False)])
def test_a_command_from_the_cluster_stays_and_gets_a_reminder(
    message: str, reminds: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    warnings = [{"reason": "HiddenByDelegation", "message": message}]
    cluster = MemoryCluster(monkeypatch, PUBLIC, claim("www", status__warnings=warnings))
    explained = called("explain", "www.example.com", "-n=team-a", "--no-dns", "--context=prod")
    cluster.faults = [Fault("/", 400, message)]

    for ended in (explained, called("pause", "dns/public", "--context=prod")):
        assert message in ended.out + ended.err
        assert ended.err.endswith(REMINDER) is reminds


def follow(cluster: MemoryCluster, monkeypatch: pytest.MonkeyPatch, typed: str, advised: str) -> None:
    """Run a command, and then on a terminal the one that it prints. Both must connect in the same way."""
    connections = []
    monkeypatch.setattr(
        ConnectionOptions, "open", lambda self: connections.append(self.flags) or contextlib.nullcontext(cluster)
    )
    ended = called(*typed.split(), *FLAGS)
    line = re.findall(rf"kubectl dns ({advised}[^`\n]*--as-group=b)", ended.out + ended.err)[-1]
    monkeypatch.setattr("sys.stdin.isatty", lambda: True)
    monkeypatch.setattr("click.confirm", lambda *_, **__: True)
    cluster.writes.clear()
    called(*shlex.split(line), *["--timeout=0"] * (advised in {"keep", "take-over"}))
    assert connections == [FLAGS, FLAGS]
    assert "PATCH dns/public" in cluster.writes


def test_the_printed_resume_ends_the_pause(monkeypatch: pytest.MonkeyPatch) -> None:
    follow(cluster := MemoryCluster(monkeypatch, PUBLIC), monkeypatch, "pause dns/public", "resume")
    assert PAUSED_ANNOTATION not in cluster.objects[ZONE]["metadata"]["annotations"]


def test_the_printed_takeover_takes_the_record_over(monkeypatch: pytest.MonkeyPatch) -> None:
    follow(
        cluster := served(monkeypatch, offering()), monkeypatch, "take-over -n dns --dry-run --timeout=0", "take-over"
    )
    assert "adoptable" not in cluster.objects["zoneunits", "dns", "public"]["status"]["recordSets"][0]


@pytest.mark.parametrize(
    ("zone", "advised", "annotation"),
    [
        (DELAYING, "confirm dns/public www", END_DELAY_ANNOTATION),
        (HOLDING, "confirm dns/public '--kubeconfig", CONFIRM_DELETIONS_ANNOTATION),
        (HOLDING, "confirm dns/public --only", CHOSEN_DELETIONS_ANNOTATION),
        (HOLDING, "keep", KEEP_RECORDS_ANNOTATION),
    ],
)
def test_the_advice_for_a_deletion_makes_its_request(
    zone: dict, advised: str, annotation: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("kubectl_dns.shared.deletions.parts.PATIENCE_SECONDS", 0)
    cluster, requests = MemoryCluster(monkeypatch, zone, ledger(held=zone is HOLDING)), set()
    cluster.settle = lambda: requests.update(cluster.objects[ZONE]["metadata"]["annotations"])
    follow(cluster, monkeypatch, "explain www.example.com -n team-a --no-dns", advised)
    assert annotation in requests


VERBS = "annotate|apply|create|delete|describe|edit|get|label|patch|scale|wait"
NAME = rf"(kubectl (dns (migrate [a-z-]+|{'|'.join(COMMANDS)})|{VERBS})|helm [a-z]+)"
RUNNABLE = re.compile(
    rf"(^ *|: ){NAME}(?! may )|{NAME} ([a-z.]+ )?[-A-Z{{]|`{NAME} |^(kubectl|helm)$|kubectl (dns )?{{"
)
"""A command that stands alone, follows a colon or has arguments. Elsewhere, a sentence only mentions its name."""
NOT_BUILT = {
    "shared/diagnosis/explanation.py": "Create the RecordSet again",  # goes through complete_advice
    "commands/import_/manifests.py": "manifests without a namespace",  # names an option
    "commands/migrate/external_dns/reading/argo.py": "helm",  # a field
    "commands/migrate/external_dns/reading/search.py": "An ApplicationSet",  # Argo CD may run in another cluster
    "commands/init/advice.py": "Give the chart",  # names an option
    "commands/undo/decision.py": "kubectl",  # a field manager
    "start/examples.py": "kubectl dns ",  # help is the same for every caller
}


def list_texts(node: ast.AST) -> Iterator[str]:
    """Yield all strings but docstrings. A field of an f-string is {}."""
    if isinstance(node, ast.JoinedStr):
        yield "".join(part.value if isinstance(part, ast.Constant) else "{}" for part in node.values)
    elif isinstance(node, ast.Constant):
        yield str(node.value)
    elif not (isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)):
        for child in ast.iter_child_nodes(node):
            yield from list_texts(child)


def test_no_command_bypasses_the_builder() -> None:
    root, found = Path(kubectl_dns.__file__).parent, []
    for file in root.rglob("*.py"):
        source, name = file.read_text(), str(file.relative_to(root))
        if re.search(r"kubectl\b|helm\b", source) and not name.startswith(("generated/", "terminal/commands.py")):
            for text in filter(RUNNABLE.search, list_texts(ast.parse(source))):
                is_run_by_us = text == "kubectl" and "import subprocess" in source
                if not is_run_by_us and not text.startswith(NOT_BUILT.get(name, ())):
                    found.append(f"{name}: {text}")
    assert not found, "\n".join(["Build these with kubectl_dns.terminal.commands:", *found])


def test_a_command_for_the_owner_lacks_the_kubeconfig_that_is_the_teams_identity() -> None:
    with repeat_connection(["--kubeconfig=shop.yaml", "--context=shop"], ""), omit_identity(when=True):
        assert spell_dns("resume", "dns/public") == "kubectl dns resume dns/public"
