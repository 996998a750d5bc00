"""A source object meets a record that somebody else has made. The commands say so, and their steps work."""

import re
import shlex
from collections.abc import Callable
from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from libdnsapi.engine.adapter import RecordSet
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.name_server import serving
from tests.kubectl_dns.shared.problems.installation import (
    ADDRESS,
    NEIGHBOUR,
    TEAM,
    Installation,
    explain,
    ingress,
    list_problems,
)
from tests.kubectl_dns.whole_zone.running import record_set, stranger
from tests.sources_controller.services import ELB

pytestmark = pytest.mark.slow
HOST, BALANCER, OLD_ADDRESS = "app.example.com", "lb.example.net", "203.0.113.9"
TEXT = stranger("app", "TXT", '"verify"')
Install = Callable[..., Installation]


def start(install: Install, *unmanaged: RecordSet, **spec: object) -> Installation:
    cluster = install(*unmanaged, **spec)
    cluster.run_sources(["ingress"])
    cluster.add_pipeline()
    return cluster


def take_over(step: str) -> None:
    """Run the command of the step, and then the command that this one prints."""
    listed = called(*shlex.split(step.partition("kubectl dns ")[2]))
    called(*shlex.split(listed.err.partition("  kubectl dns ")[2].partition("\n")[0]))


@pytest.mark.parametrize("is_managed", [False, True], ids=["a stranger's text", "another team's text"])
def test_a_host_name_beside_a_text_gets_an_address_again(*, is_managed: bool, install: Install) -> None:
    cluster = start(install) if is_managed else start(install, TEXT)
    if is_managed:
        cluster.put(record_set(NEIGHBOUR, "app", "TXT", "verify"))
    cluster.put(ingress(HOST), ingress(HOST, BALANCER))

    for cluster.tenant in ("", TEAM):
        explained = explain("ingress/app")
        waited = called("wait", "ingress/app", f"--namespace={TEAM}", "--timeout=0s")
        assert "an IP address as its target" in explained.out
        assert "may give the same answer" not in explained.out + waited.out + waited.err
        assert "the same target" not in explained.out
        assert (explained.status, "CNAME: Conflict" in waited.out + waited.err) == (1, True)

    cluster.put(ingress(HOST, BALANCER, target="192.0.2.11"))

    assert (cluster.answer(HOST), explain("ingress/app").status) == (["192.0.2.11"], 0)


def test_a_host_name_is_published_once_the_text_is_deleted(install: Install) -> None:
    cluster = start(install, TEXT)
    cluster.put(ingress(HOST, BALANCER))
    (problem,) = list_problems()["problems"]
    assert problem["nextStep"].endswith("delete the TXT at the provider.")

    cluster.route53.remove(cluster.zone_id, TEXT.key)
    cluster.compare()

    assert (cluster.answer(HOST), list_problems()["problems"]) == ([BALANCER], [])


def test_the_command_for_the_owner_lacks_the_identity_of_the_team(install: Install) -> None:
    cluster = start(install, stranger("app", "A", OLD_ADDRESS), protection={})
    cluster.put(ingress(HOST))
    cluster.tenant = TEAM
    explained = explain("ingress/app", "--no-dns", "--as=alice", "--context=prod")
    (command,) = re.findall(r"kubectl dns take-over[^`\n]*", explained.out)
    assert command == f"kubectl dns take-over {HOST} --namespace bench"
    assert "Where a command above is for you" in explained.err

    cluster.tenant = ""
    take_over(f"{command} --dry-run")
    cluster.run()

    assert cluster.answer(HOST) == [ADDRESS]


@pytest.mark.parametrize(
    "earlier",
    [
        stranger("app", "A", OLD_ADDRESS),
        pytest.param(stranger("app", "CNAME", "old.example.net."), marks=pytest.mark.repetition),
    ],
    ids=["an address", "another type"],
)
def test_the_hand_made_record_answers_after_the_step_of_undo(earlier: RecordSet, install: Install) -> None:
    cluster = start(install, earlier, protection={})
    before = cluster.answer(HOST)
    cluster.put(ingress(HOST))
    take_over(list_problems()["problems"][0]["nextStep"])
    cluster.run(seconds=180)
    assert cluster.answer(HOST) == [ADDRESS]

    told = " ".join(called("undo", HOST, f"--namespace={TEAM}").err.split())
    assert "Remove the name from that object" in told
    assert f"{HOST} {earlier.key.type} had {before[0]}" in told
    assert "earlier version" not in told

    cluster.put(ingress(HOST) | {"spec": {"rules": []}})
    cluster.run(seconds=900)
    assert cluster.answer(HOST) == []
    cluster.route53.put(cluster.zone_id, earlier)
    cluster.compare()

    assert (cluster.answer(HOST), list_problems()["problems"]) == (before, [])


@pytest.mark.parametrize(
    ("manifest", "note", "answer"),
    [
        (ingress(HOST), "This record takes its clients.", [ADDRESS]),
        (ingress(HOST, target=OLD_ADDRESS), "", [OLD_ADDRESS]),
        (record_set(TEAM, "app", "TXT", "verify"), "the name needs its own address.", []),
    ],
    ids=["another address", "the same address", "a text"],
)
def test_a_plan_tells_when_a_name_leaves_a_wildcard(
    manifest: Document, note: str, answer: list[str], install: Install, tmp_path: Path
) -> None:
    cluster = start(install, stranger("*", "A", OLD_ADDRESS))
    file = tmp_path / "app.yaml"
    file.write_text(yaml.safe_dump(manifest))

    planned = called("plan", f"--filename={file}", f"--namespace={TEAM}")

    fact = f"the wildcard *.example.com (unmanaged) answers for this name with {OLD_ADDRESS}."
    assert (planned.status, fact in planned.out) == (0, bool(note))
    assert note in planned.out
    cluster.put(manifest)
    assert cluster.answer(HOST) == answer


@pytest.mark.parametrize(("target", "status"), [(ELB, 0), ("old.example.net", 1)], ids=["the same target", "another"])
def test_a_hand_made_cname_answers_for_an_alias_with_its_target(
    target: str, status: int, install: Install, tmp_path: Path
) -> None:
    cluster = start(install, stranger("app", "CNAME", f"{target}."))
    file = tmp_path / "app.yaml"
    file.write_text(yaml.safe_dump(ingress(HOST, target=ELB)))

    planned = called("plan", f"--filename={file}", f"--namespace={TEAM}")
    cluster.put(ingress(HOST, target=ELB))
    with serving({(HOST, "CNAME"): [f"{target}."]}) as server:
        options = ("--for=resolvable", f"--name-server={server}", "--timeout=0s")
        waited = called("wait", "ingress/app", f"--namespace={TEAM}", *options)

    assert (planned.status, "It gives the same answer" in planned.out) == (status, status == 0)
    assert "--replace-other-types" in planned.out
    assert (waited.status == 0, list_problems()["problems"] == []) == (status == 0, status == 0)


def test_a_team_is_told_that_a_cname_is_not_the_address_that_it_asks_for(install: Install) -> None:
    cluster = start(install, stranger("app", "CNAME", "old.example.net."))
    cluster.put(ingress(HOST))
    cluster.tenant = TEAM

    explained = explain("ingress/app")
    waited = called("wait", "ingress/app", f"--namespace={TEAM}", "--timeout=0s")
    with serving({(HOST, "CNAME"): ["old.example.net."]}) as server:
        asked = explain("ingress/app", f"--name-server={server}")

    assert (explained.status, waited.status, asked.status) == (1, 1, 1)
    assert "may give the same answer" not in explained.out + waited.out + waited.err
