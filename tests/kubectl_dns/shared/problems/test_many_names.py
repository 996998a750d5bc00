"""A cause is said once. Text shows twenty of its names and a count, and JSON has all."""

from collections.abc import Callable
from pathlib import Path

import pytest
import yaml

from kubectl_dns.shared.plans import dry_run
from kubectl_dns.terminal.causes import fold_causes, strip_name
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.shared.problems.faults import HOST, changed, pipeline
from tests.kubectl_dns.shared.problems.installation import NEIGHBOUR, TEAM, Installation, ingress

HOSTS = [f"h{number}.example.com" for number in range(30)]


@pytest.mark.slow
def test_each_command_gives_a_wrong_annotation_once(
    install: Callable[..., Installation], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(dry_run, "has_webhook", lambda *_: False)
    large = changed(ingress(HOST, target="not a target"), "spec.rules", [{"host": host} for host in HOSTS])
    file = tmp_path / "large.yaml"
    file.write_text(yaml.safe_dump(large))
    cluster = install()
    cluster.run_sources(["ingress"])
    cluster.put(pipeline(), large)

    for command in (
        "explain ingress/app --no-dns",
        "wait ingress/app --timeout=500ms",
        "records --problems",
        f"plan -f {file}",
    ):
        words = [*command.split(), f"--namespace={TEAM}"]
        text = called(*words).out
        assert text.count("is neither an IP address") == 1, command
        assert sum(host in text for host in HOSTS) == 20, command
        assert "The same for 30 names" in text
        assert "and 10 more" in text
        everything = called(*words, "--output", "json").out
        assert all(host in everything for host in HOSTS), command


def test_a_rare_cause_is_not_hidden_among_many_names() -> None:
    messages = {}
    for number, host in enumerate(HOSTS):
        messages[host] = f"spec.endpoints[{number}]: name=h{number} belongs to shop/{host}-a-{number:x}."
    messages["h7.example.com"] = "spec.endpoints[7]: name=h7 is not allowed."

    cases = fold_causes(HOSTS, str, lambda host: strip_name(messages[host], host))

    assert [(case.item, len(case.names)) for case in cases] == [("h0.example.com", 29), ("h7.example.com", 0)]


def test_twenty_names_keep_their_own_lines() -> None:
    assert [case.item for case in fold_causes(HOSTS[:20], str, lambda _: "same")] == HOSTS[:20]


@pytest.mark.slow
def test_a_member_in_a_second_namespace_is_told_the_rule_once(install: Callable[..., Installation]) -> None:
    cluster = install()
    cluster.run_sources(["ingress"])
    cluster.put(pipeline(config={"aws-routing-policies": "true"}))
    for namespace in (NEIGHBOUR, TEAM):
        cluster.put(ingress(HOST, namespace=namespace, **{"set-identifier": namespace, "aws-weight": "1"}))
    cluster.run(seconds=60)

    warnings = [event for event in cluster.events if event.reason == "RecordSetConflict"]
    assert {event.note.count("one namespace") for event in warnings if event.regarding.kind == "Ingress"} == {1}
