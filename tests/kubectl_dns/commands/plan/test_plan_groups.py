"""A plan tells members apart by their set identifier, and checks the child of a delegation."""

import json
from pathlib import Path

import pytest

from tests.apiserver.manifests import ABSENT, RECORD_SET, ZONE, Document, changed
from tests.kubectl_dns import memory_cluster
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.plan.manifests import AS_CNAME, PRIVATE_CLASS, planned
from tests.kubectl_dns.name_server import serving


def member(name: str, **options: object) -> Document:
    return changed(RECORD_SET, metadata__name=name, spec__setIdentifier=name, spec__options=options)


BLUE, GREEN = member("blue", weight=90), member("green", weight=10)
CHILD = changed(ZONE, metadata__name="child", spec__domainName="www.example.com")
DELEGATION = changed(RECORD_SET, spec__type="NS", spec__a=ABSENT, spec__ns={"fromZone": {"name": "child"}})
TWIN = changed(ZONE, metadata__name="inside")


@pytest.mark.parametrize(
    ("new", "old", "status", "said"),
    [
        ([BLUE, GREEN], [], 0, "Shares of these members: blue 90%, green 10%."),
        ([changed(BLUE, **AS_CNAME), changed(GREEN, **AS_CNAME)], [], 0, "CNAME [green]  300 a.example.net, options"),
        ([BLUE, member("green", weight=90)], [BLUE, GREEN], 0, "A [green]  options.weight 10 -> 90  (team-a/green)"),
        ([GREEN], [BLUE, GREEN], 0, "blue 90% -> 0%, green 10% -> 100%."),
        ([GREEN], [changed(BLUE, spec__setIdentifier=1), GREEN], 0, "1 90% -> 0%, green 10% -> 100%."),
        ([member("green", weight=0)], [], 0, "All weights are 0, so all members get traffic"),
        (
            [member("b", failover="Secondary")],
            [member("a", failover="Primary", healthCheckID="main")],
            0,
            "There is only a Secondary",
        ),
        ([BLUE, GREEN], [RECORD_SET], 0, "- www.[team-a/example-com] A  300"),
        ([RECORD_SET], [BLUE, GREEN], 0, "+ www.[team-a/example-com] A  300"),
        ([RECORD_SET, BLUE], [RECORD_SET], 1, "without a gap, delete that RecordSet"),
        ([RECORD_SET, BLUE], [BLUE, GREEN], 1, "without a gap, delete all RecordSets"),
        ([BLUE, changed(BLUE, metadata__name="twin")], [], 1, "Each member of a group needs its own"),
        ([BLUE, changed(GREEN, metadata__namespace="b", spec__zoneRef__namespace="team-a")], [], 1, "one namespace"),
        ([member(f"m{number}", weight=1) for number in range(101)], [], 1, "has 100 members already"),
        ([changed(BLUE, **AS_CNAME), GREEN], [], 1, "belongs to RecordSet team-a/blue"),
        ([changed(BLUE, spec__setIdentifier="red")], [BLUE], 1, "spec.setIdentifier: is immutable (it is blue)"),
        ([changed(BLUE, metadata__name="www")], [RECORD_SET], 1, "spec.setIdentifier: is immutable;"),
        ([changed(BLUE, spec__setIdentifier=1)], [], 1, "spec.setIdentifier: must be a text"),
        ([member("blue", weight="9")], [], 1, "spec.options.weight"),
        ([changed(BLUE, spec__ttl=60), GREEN], [BLUE, GREEN], 0, "weighted members have different TTLs"),
        (
            [BLUE, member("green", failover="Primary", healthCheckID="main")],
            [],
            0,
            "different routing policies: failover, weight",
        ),
        (
            [
                member("a", failover="Primary", healthCheckID="main"),
                member("b", failover="Primary", healthCheckID="main"),
            ],
            [],
            0,
            "the same options.failover",
        ),
        ([ZONE, CHILD, DELEGATION], [], 0, "+ www.example.com NS  300 ZONE team-a/child"),
        ([DELEGATION], [changed(DELEGATION, spec__ns={"nameServers": ["a.example"]})], 0, "-> 300 ZONE team-a/child"),
        ([ZONE, CHILD, changed(DELEGATION, spec__name="w")], [], 1, "has the domain www.example.com, but this name"),
        ([PRIVATE_CLASS, CHILD, ZONE, DELEGATION], [], 1, "spec.ns.fromZone: Zone team-a/child is private"),
        ([ZONE, DELEGATION], [ZONE, CHILD, DELEGATION], 0, "The NS record of RecordSet team-a/www is withdrawn first"),
        ([changed(DELEGATION, spec__ns__fromZone="child")], [], 1, "or {fromZone: {name: ZONE}}"),
        ([changed(DELEGATION, spec__zoneRef__namespace="dns", spec__ns__fromZone__namespace="team-a")], [], 0, "+ "),
        ([changed(DELEGATION, spec__zoneRef__namespace="dns", spec__ns__fromZone__namespace="b")], [], 1, "namespace:"),
        ([ZONE, TWIN, RECORD_SET], [], 0, "(team-a/www, Zone team-a/example-com)"),
    ],
    ids=lambda part: part if isinstance(part, str) else "",
)
def test_a_plan_says_what_happens(
    new: list[Document], old: list[Document], status: int, said: str, tmp_path: Path
) -> None:
    done = planned(tmp_path, new, old)

    assert (done.status, said in done.out) == (status, True), done.out


def test_a_group_that_changes_its_ttl_as_a_whole_gets_no_note(tmp_path: Path) -> None:
    done = planned(tmp_path, [changed(one, spec__ttl=60) for one in (BLUE, GREEN)], [BLUE, GREEN])

    assert [line[:4] for line in done.out.splitlines()] == ["  ~ ", "  ~ "]


@pytest.mark.parametrize(("siblings", "is_noted"), [([], True), ([memory_cluster.member("blue", weight=1)], False)])
def test_the_answer_of_a_sibling_is_not_taken_for_somebody_elses_record(
    siblings: list[Document], is_noted: bool, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    new, *siblings = (
        changed(one, metadata__namespace="dns") for one in (memory_cluster.member("green", weight=1), *siblings)
    )
    (tmp_path / "new.json").write_text(json.dumps(changed(new, status=ABSENT)))
    with serving({("www.example.com", "A"): ["192.0.2.9"]}) as server:
        zone = memory_cluster.zone("public", nameServers=[server])
        memory_cluster.MemoryCluster(monkeypatch, zone, *siblings)
        done = called("plan", "-f", tmp_path / "new.json", "-n", "dns", "--dns")

    assert (done.status, "only in a shared zone" in done.out) == (0, is_noted)
