"""What the commands say in a running cluster that another one of its name has displaced, and the way back."""

import json
import re
import shlex

import pytest

from e2e.repetitions import repeated
from kubectl_dns.commands.check import findings
from tests.simulation.active_passive.author import RebuildsAuthor
from tests.simulation.active_passive.simulation import RebuildSimulation
from tests.simulation.stories.active_passive.rebuilds import FIRST, SECOND, answers, apply_git, build_namesake
from tests.simulation.world.terminal import Terminal

pytestmark = pytest.mark.slow


def list_problems(s: RebuildSimulation) -> list[dict[str, str]]:
    return json.loads(Terminal(s.world).run("records", "-A", "--problems", "-ojson").out).get("problems", [])


def activate_as_advised(s: RebuildSimulation, message: str) -> None:
    terminal = Terminal(s.world)
    words = shlex.split(re.findall(r"kubectl dns (activate[^`\n]*)", message)[-1])
    (code,) = re.findall(r"--confirm (\w{12})", terminal.run(*words, "--dry-run").err)
    ended = terminal.run(*words, "--confirm", code)
    assert ended.status == 0, ended


@pytest.mark.parametrize("provider", repeated(RebuildsAuthor.PROVIDERS, first={"route53"}))
def test_a_displaced_cluster_says_so_and_its_advice_brings_a_deleted_name_back(provider: str) -> None:
    with RebuildSimulation(provider, zones=1) as s:
        build_namesake(s)
        s.time.wait(75)
        assert answers(s) == SECOND
        s.clusters.use(2)
        s.tenants.delete("team-a/www-a")
        s.time.wait(30)
        assert answers(s) == []

        s.clusters.use(1)
        (problem,) = list_problems(s)
        production, copy = (cluster.sites["com"].ledger.id for cluster in s.clusters.all)
        assert problem["reason"] == "Displaced"
        assert f"This cluster (ledger {production})" in problem["message"]
        assert f"also named lab (ledger {copy})" in problem["message"]
        assert "has the warning Displaced" in findings.zones(Terminal(s.world)).message
        listed = Terminal(s.world).run("zones", "-A").out
        assert "Displaced" in listed
        assert "active: another lab" in listed

        activate_as_advised(s, problem["message"])
        assert (answers(s), list_problems(s)) == (FIRST, [])


def test_a_cluster_without_automatic_activation_also_knows_that_it_was_displaced() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        apply_git(s, "")
        s.time.wait(30)
        s.owner.apply("Manual")
        s.time.wait(30)
        s.clusters.build()
        apply_git(s)
        s.time.wait(75)

        s.clusters.use(1)
        assert [problem["reason"] for problem in list_problems(s)] == ["Displaced"]


def test_a_zone_that_is_created_again_in_a_replaced_cluster_names_the_successor() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        build_namesake(s)
        s.time.wait(75)
        s.owner.remove_replaced_zone()
        apply_git(s)
        s.time.wait(30)

        (problem,) = list_problems(s)
        assert problem["reason"] == "Displaced"
        assert f"also named lab (ledger {s.clusters.all[1].sites['com'].ledger.id})" in problem["message"]
        listed = Terminal(s.world).run("activate", "--dry-run")
        assert "the active cluster is another cluster that is also named lab." in listed.out + listed.err
        assert answers(s) == SECOND

        activate_as_advised(s, problem["message"])
        assert (answers(s), list_problems(s)) == (FIRST, [])


def test_a_replaced_cluster_says_why_it_does_not_publish_a_zone_that_nobody_has() -> None:
    with RebuildSimulation("rfc2136", zones=2, apart=True) as s:
        build_namesake(s)
        s.time.wait(75)
        apply_git(s, zones=("org",))
        s.time.wait(30)

        messages = {problem["reason"]: problem["message"] for problem in list_problems(s)}
        assert "another one has replaced it. Apply this Zone in that cluster." in messages["NoActiveCluster"]
