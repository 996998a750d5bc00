"""A plan says what a follower cannot get, and who may replace a copy."""

import json
from collections.abc import Callable
from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.plans import followers
from tests.apiserver.manifests import ABSENT, changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.plan.manifests import CLASS, planned
from tests.kubectl_dns.connection.admission import admit_all
from tests.kubectl_dns.follower_zones import (
    CLOUDFLARE,
    COPY,
    FOLLOWER,
    GRANTS,
    LEADER,
    ORIGINAL,
    OVERRIDE,
    alias,
    manifest,
)
from tests.kubectl_dns.histories import RecordedCluster
from tests.kubectl_dns.memory_cluster import member
from tests.kubectl_dns.teams import TeamCluster

Plan = Callable[..., dict[str, Document]]
SIX = changed(OVERRIDE, spec__type="AAAA", spec__a=ABSENT, spec__aaaa={"addresses": ["2001:db8::1"]})
CNAME = changed(OVERRIDE, spec__type="CNAME", spec__a=ABSENT, spec__cname={"target": "lb.example.net"})
SPF = changed(ORIGINAL, spec__type="TXT", spec__a=ABSENT, spec__txt={"values": ["v=spf1 -all"]})
BIND = {"name": "rfc2136.dns.appthrust.io", "version": "v1alpha1"}
WITH_CNAMES = changed(FOLLOWER, spec__follows__aliases="CNAME")


@pytest.fixture
def plan(tmp_path: Path) -> Plan:
    """Return a function that plans manifests, and returns the changes by object name."""

    def run(documents: list[Document], *options: str) -> dict[str, Document]:
        (tmp_path / "new.yaml").write_text(yaml.safe_dump_all(map(manifest, documents)))
        done = called("plan", "-f", tmp_path / "new.yaml", "-n", "team-a", "-o", "json", *options)
        return {one["object"]["name"]: one for one in json.loads(done.out)["changes"]}

    return run


def causes(change: Document) -> list[str]:
    assert change["verdict"] == "accepted", change["notes"]
    return [one["cause"] for one in change.get("notCopied", ())]


@pytest.mark.parametrize("is_online", [False, True])
@pytest.mark.parametrize(
    ("records", "expected"),
    [
        ([ORIGINAL], []),
        ([alias(spec__name="@")], ["alias"]),
        ([member("blue", weight=1)], ["routing group"]),
        ([changed(ORIGINAL, spec__ttl=5)], ["spec.ttl must be 60 to 86400"]),
        ([alias(), alias("AAAA"), OVERRIDE], ["alias"]),
        ([alias(), alias("AAAA"), CNAME], []),
        ([alias(), changed(CNAME, metadata__namespace="team-b")], ["alias"]),
    ],
)
def test_a_new_follower_lists_what_it_cannot_get(
    monkeypatch: pytest.MonkeyPatch, plan: Plan, records: list[Document], expected: list[str], is_online: bool
) -> None:
    RecordedCluster(monkeypatch, CLASS, LEADER, *records)

    found = plan([FOLLOWER]) if is_online else plan([LEADER, FOLLOWER, *records], "--offline")

    assert all(words in cause for words, cause in zip(expected, causes(found["second"]), strict=True))


@pytest.mark.parametrize(
    ("follower", "namespace"), [(FOLLOWER, "team-a"), (changed(FOLLOWER, spec__allowedRecordSets=ABSENT), "dns")]
)
def test_one_accepted_cname_replaces_both_aliases_of_a_name(plan: Plan, follower: Document, namespace: str) -> None:
    files = [LEADER, follower, alias(), alias("AAAA")]

    instead, second = (one["instead"] for one in plan(files, "--offline")["second"]["notCopied"])

    assert (instead["metadata"]["namespace"], instead["spec"]["cname"], second) == (
        namespace,
        CNAME["spec"]["cname"],
        None,
    )
    assert not any(map(causes, plan([*files, instead], "--offline").values()))


@pytest.mark.parametrize("shape", ["text", "markdown"])
def test_people_see_the_cause_and_the_manifest(tmp_path: Path, shape: str) -> None:
    (tmp_path / "new.yaml").write_text(yaml.safe_dump_all(map(manifest, [LEADER, FOLLOWER, alias()])))

    done = called("plan", "--offline", "-f", tmp_path, "-o", shape)

    assert done.status == 0
    assert done.out.count("www.example.com A (team-a/a) is not copied to Zone dns/second: alias.") == 1
    assert '"cname": {"target": "lb.example.net"}' in done.out


def test_a_plan_says_which_records_it_has_not_seen(monkeypatch: pytest.MonkeyPatch, plan: Plan) -> None:
    TeamCluster(monkeypatch, CLASS, LEADER, alias(), team="dns")

    assert followers.ONLY_READABLE in plan([FOLLOWER])["second"]["notes"]
    assert followers.NO_LEADER.format("dns/public") in plan([FOLLOWER], "--offline")["second"]["notes"]
    assert followers.ONLY_FILES in plan([LEADER, FOLLOWER], "--offline")["second"]["notes"]


@pytest.mark.parametrize("kind", [RecordedCluster, TeamCluster])
def test_only_new_and_edited_originals_get_the_warning(monkeypatch: pytest.MonkeyPatch, plan: Plan, kind: type) -> None:
    old = alias(metadata__name="old", spec__name="old")
    kind(monkeypatch, LEADER, FOLLOWER, *GRANTS, ORIGINAL, COPY, old)

    found = plan([old, alias(metadata__name="www"), alias(spec__name="new")])

    assert {name: causes(one) for name, one in found.items()} == {"old": [], "www": ["alias"], "a": ["alias"]}


@pytest.mark.parametrize(
    ("zones", "field"),
    [
        ([LEADER, FOLLOWER, changed(FOLLOWER, metadata__name="third", spec__follows__name="second")], "follows.name"),
        ([changed(LEADER, spec__protection={}, spec__follows={"name": "second"}), FOLLOWER], "follows.name"),
        (
            [changed(LEADER, spec__dnssec={"state": "Signed"}), changed(FOLLOWER, spec__follows__serve="Together")],
            "follows.serve",
        ),
        ([changed(FOLLOWER, spec__follows__namespace="other")], "follows.namespace"),
        ([changed(FOLLOWER, spec__follows="public")], "follows"),
        ([changed(FOLLOWER, spec__protection=ABSENT)], "protection"),
    ],
)
def test_a_wrong_follower_is_refused_with_its_field(plan: Plan, zones: list[Document], field: str) -> None:
    found = plan(zones, "--offline")[zones[-1]["metadata"]["name"]]

    assert (found["verdict"], found["notes"][0].partition(":")[0]) == ("refused", f"spec.{field}")


def test_a_class_of_the_same_plan_shows_that_a_follower_is_public(monkeypatch: pytest.MonkeyPatch, plan: Plan) -> None:
    RecordedCluster(monkeypatch, changed(LEADER, status__visibility="Private"))

    assert "would make its records public" in plan([CLASS, FOLLOWER])["second"]["notes"][0]


def test_the_leader_cannot_be_exchanged(tmp_path: Path) -> None:
    done = planned(tmp_path, [manifest(changed(FOLLOWER, spec__follows__name="other"))], [manifest(FOLLOWER)])

    assert done.status == 1
    assert "remove spec.follows first" in done.out


@pytest.mark.parametrize("stored", [[COPY], [ORIGINAL, COPY], [alias()]])
@pytest.mark.parametrize("override", [OVERRIDE, SIX, CNAME])
@pytest.mark.parametrize(("team", "verdict"), [("team-a", "accepted"), ("dns", "accepted"), ("team-b", "refused")])
def test_only_the_namespaces_of_the_original_and_the_zone_override(
    monkeypatch: pytest.MonkeyPatch, plan: Plan, stored: list[Document], override: Document, *, team: str, verdict: str
) -> None:
    RecordedCluster(monkeypatch, LEADER, FOLLOWER, *stored, admit=admit_all)

    assert plan([changed(override, metadata__namespace=team)])["own"]["verdict"] == verdict


def test_a_copy_is_never_pruned(monkeypatch: pytest.MonkeyPatch, plan: Plan, tmp_path: Path) -> None:
    RecordedCluster(monkeypatch, LEADER, FOLLOWER, ORIGINAL, COPY)

    assert set(plan([LEADER, FOLLOWER], "--prune", "!kept")) == {"public", "second", "www"}
    assert planned(tmp_path, [manifest(FOLLOWER)], [manifest(FOLLOWER), manifest(COPY)]).expect(0).out == ""


@pytest.mark.parametrize("follower", [FOLLOWER, WITH_CNAMES])
def test_no_cname_is_proposed_beside_another_type(plan: Plan, follower: Document) -> None:
    found = plan([LEADER, follower, alias(), SPF], "--offline")["second"]

    assert [(one["type"], one["instead"]) for one in found["notCopied"]] == [("A", None)]
    assert "would hide this name's TXT" in str(found["notes"])


@pytest.mark.parametrize(("provider", "verdict"), [(BIND, "refused"), (CLOUDFLARE, "accepted")])
def test_an_override_that_would_remove_a_text_is_refused(plan: Plan, provider: Document, verdict: str) -> None:
    own = [changed(one, spec__provider=provider) for one in (FOLLOWER, CNAME)]

    found = plan([LEADER, alias(), SPF, *own], "--offline")["own"]

    assert (found["verdict"], "TXT (RecordSet team-a/www)" in str(found["notes"])) == (verdict, verdict == "refused")


@pytest.mark.parametrize(
    ("records", "count"),
    [
        ([alias(), alias("AAAA")], 0),
        ([alias(), alias("AAAA", spec__options__alias__dnsName="other.example.net.")], 2),
        ([alias(spec__name="@")], 1),
        ([alias(spec__options__alias__dnsName="example.com.")], 1),
    ],
)
def test_an_alias_is_copied_where_a_cname_gives_the_same_answers(plan: Plan, records: list, count: int) -> None:
    assert causes(plan([LEADER, WITH_CNAMES, *records], "--offline")["second"]) == ["alias"] * count


@pytest.mark.parametrize("kind", [RecordedCluster, TeamCluster])
def test_a_text_beside_a_copied_alias_gets_the_warning(monkeypatch: pytest.MonkeyPatch, plan: Plan, kind: type) -> None:
    kind(monkeypatch, LEADER, WITH_CNAMES, GRANTS[0], changed(GRANTS[1], spec__follows__aliases="CNAME"), alias())

    assert causes(plan([SPF])["www"]) == ["the alias of this name is a CNAME there"]


def test_the_edit_of_an_alias_names_the_override_that_stays_behind(monkeypatch: pytest.MonkeyPatch, plan: Plan) -> None:
    RecordedCluster(monkeypatch, LEADER, FOLLOWER, alias(), CNAME)
    edited = alias(spec__options__alias__dnsName="new.example.net.")

    assert "team-a/own has other values" in str(plan([edited])["a"]["notes"])
    assert "has other values" not in str(plan([edited, changed(CNAME, spec__cname__target="new.example.net")]))


def test_active_passive_allows_no_follower_and_reserves_its_name(plan: Plan) -> None:
    leader = changed(LEADER, spec__activePassive={"group": "prod"})
    for other, path in ((FOLLOWER, "spec.follows.name"), (changed(SPF, spec__name="_dnsapi-active-prod"), "spec.name")):
        change = plan([leader, other], "--offline")[other["metadata"]["name"]]
        assert (change["verdict"], path in str(change)) == ("refused", True)


def test_a_follower_needs_no_copy_of_a_record_of_roles(plan: Plan) -> None:
    uncopyable = changed(SPF, spec__name="_dnsapi-active-prod", spec__ttl=5)
    assert not any(map(causes, plan([LEADER, FOLLOWER, uncopyable], "--offline").values()))
