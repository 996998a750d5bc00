"""Commands show each record once, say how far a follower is, and send the user from a copy to its original."""

import json
from collections.abc import Sequence
from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.check import findings
from kubectl_dns.commands.keep import manifests
from kubectl_dns.inputs import typed_names
from kubectl_dns.objects import followers
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.deletions.keeping import Hold
from kubectl_dns.shared.diagnosis import dns_queries
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult, Step
from kubectl_dns.shared.installation import delegations
from kubectl_dns.terminal.errors import CommandError
from tests.apiserver.manifests import ABSENT, changed
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.follower_zones import (
    BEHIND,
    CLOUDFLARE,
    COPY,
    COPY_NAME,
    FOLLOWER,
    GRANTS,
    LEADER,
    ORIGINAL,
    OVERRIDE,
    alias,
    manifest,
)
from tests.kubectl_dns.histories import RecordedCluster, a, page, ref, write
from tests.kubectl_dns.teams import TeamCluster

COPIED = ref(COPY_NAME, namespace="dns")
FACTS = ("follows dns/public: Behind, 412 equal, 2 differing", "@ A: alias", "is paused", "net, ns2.example.org")


def followers_page(*entries: Document) -> Document:
    return page(*entries, zone="second", provider=CLOUDFLARE)


def run(words: str, namespace: str = "team-a") -> Ended:
    return called(*words.split(), *([] if "-A" in words else ["-n", namespace]))


@pytest.fixture(autouse=True)
def cluster(monkeypatch: pytest.MonkeyPatch) -> RecordedCluster:
    pages = page(write(1, a(2), a(1))), followers_page(write(1, a(2), a(1), recordSet=COPIED))
    return RecordedCluster(monkeypatch, LEADER, FOLLOWER, ORIGINAL, COPY, *pages)


@pytest.mark.parametrize(
    ("zone", "shown"), [("", "public"), ("--zone example.com", "public"), ("--zone dns/second", "second")]
)
@pytest.mark.parametrize(
    ("command", "field"),
    [("records -A", "items"), ("explain www.example.com --no-dns", "records"), ("history www.example.com", "entries")],
)
def test_a_record_is_shown_once(command: str, field: str, zone: str, shown: str) -> None:
    assert [one["zone"]["name"] for one in json.loads(run(f"{command} {zone} -o json").out)[field]] == [shown]


def test_a_search_says_that_copies_match_too() -> None:
    assert "1 copy. To list them, add --zone dns/second" in run("records -A --points-to 192.0.2.1").err


def test_a_wait_in_the_zones_namespace_ignores_the_copy(monkeypatch: pytest.MonkeyPatch) -> None:
    RecordedCluster(monkeypatch, changed(ORIGINAL, metadata__namespace="dns"), changed(COPY, status__conditions=[]))

    assert run("wait www.example.com --timeout 1s", "dns").out == "dns/www: Live\n"


@pytest.mark.parametrize(
    ("claim", "zone", "expected"),
    [
        (COPY, None, True),
        (changed(COPY, metadata__name="forged"), FOLLOWER, False),
        (changed(COPY, metadata__annotations=ABSENT), FOLLOWER, False),
        (changed(COPY, metadata__annotations=ABSENT, unclaimed="waiting"), FOLLOWER, True),
        (changed(COPY, unclaimed="waiting"), changed(FOLLOWER, spec__follows=ABSENT), False),
    ],
)
def test_a_copy_is_recognised_also_after_its_deletion(claim: Document, zone: Document | None, expected: bool) -> None:
    record = RecordSet.read(claim).model_copy(update={"unclaimed": claim.get("unclaimed", "")})

    assert followers.is_copy(record, zone and Zone.read(zone)) is expected


@pytest.mark.parametrize("command", ["zones -A", "explain www.example.com --no-dns"])
def test_a_follower_that_is_behind_is_described_and_fails_nothing(command: str) -> None:
    done = run(command)

    assert (done.status, [one for one in FACTS if one not in done.out + done.err]) == (0, [])


def test_a_leaving_follower_shows_its_end(monkeypatch: pytest.MonkeyPatch) -> None:
    RecordedCluster(monkeypatch, changed(FOLLOWER, status__following={"state": "Leaving", "until": BEHIND["since"]}))

    assert f"Leaving until {BEHIND['since']}" in run("zones -A").err


def test_a_zone_is_shown_as_leaving_without_its_leader_too(monkeypatch: pytest.MonkeyPatch) -> None:
    RecordedCluster(monkeypatch, changed(FOLLOWER, spec__follows=ABSENT, status__following={"state": "Leaving"}))

    assert "Leaving, and edits are no longer copied" in run("zones -A").out


@pytest.mark.parametrize("differing", [1, 7])
def test_a_cut_list_of_differences_says_so(monkeypatch: pytest.MonkeyPatch, differing: int) -> None:
    RecordedCluster(monkeypatch, changed(FOLLOWER, status__following__differing=differing))

    printed = run("zones -A").expect(0).err
    assert (f"only 1 of {differing}" in printed) is (differing > 1)


def test_scripts_get_the_whole_status() -> None:
    found = [one["following"] for one in json.loads(run("zones -A -o json").out)["items"]]

    assert found == [None, {"leader": {"namespace": "dns", "name": "public"}, **BEHIND}]


@pytest.mark.parametrize(("status", "result"), [(BEHIND, "wait"), (ABSENT, "wait"), ({"state": "Equal"}, "ok")])
def test_check_warns_until_a_follower_is_equal(monkeypatch: pytest.MonkeyPatch, status: object, result: str) -> None:
    made = RecordedCluster(monkeypatch, LEADER, changed(FOLLOWER, status__following=status))

    assert [one.result for one in findings.following(made, "dns")] == [result]


@pytest.mark.parametrize(("server", "result"), [("ns1.example.net", "ok"), ("ns2.example.org", "ok"), ("ns3", "wait")])
def test_a_delegation_to_either_zone_is_enough(
    monkeypatch: pytest.MonkeyPatch, cluster: RecordedCluster, server: str, result: str
) -> None:
    def answer(_: str, servers: Sequence[str]) -> Step:
        return Step("delegation", ExplanationResult.OK if server in servers else ExplanationResult.FAIL, "")

    for module in (delegations, dns_queries):
        monkeypatch.setattr(module, "delegation", answer)

    assert [one.result for one in delegations.findings(cluster)] == [result]


@pytest.mark.parametrize("kind", [RecordedCluster, TeamCluster])
@pytest.mark.parametrize(("zone", "chosen"), [("", "public"), ("--zone second", "second")])
@pytest.mark.parametrize("command", ["create new.example.com", "set www.example.com"])
def test_a_follower_is_written_to_only_on_request(
    monkeypatch: pytest.MonkeyPatch, kind: type, command: str, zone: str, chosen: str
) -> None:
    kind(monkeypatch, LEADER, FOLLOWER, *GRANTS, ORIGINAL, OVERRIDE)

    done = run(f"{command} A 192.0.2.9 {zone} --dry-run=client -o json")

    assert json.loads(done.out)["spec"]["zoneRef"]["name"] == chosen
    assert ("keeps the values of rset/own" in done.err) is (command.startswith("set") and not zone)


def test_the_owner_can_create_an_override_beside_a_copy() -> None:
    assert run("create www.example.com A 192.0.2.9 --zone second --dry-run=server", "dns").status == 0


def test_a_second_domain_names_its_zone_but_gets_no_new_record(monkeypatch: pytest.MonkeyPatch) -> None:
    made = RecordedCluster(monkeypatch, LEADER, changed(FOLLOWER, spec__domainName="example.org"))

    assert typed_names.find_zone(made, "example.org", "team-a") == ("dns", "second")
    assert "copies the records of Zone dns/public" in run("create new.example.org A 192.0.2.9").err


def test_a_teams_domain_never_means_the_follower(monkeypatch: pytest.MonkeyPatch) -> None:
    both = TeamCluster(monkeypatch, *GRANTS)
    for documents in ([], [ORIGINAL, OVERRIDE], [OVERRIDE]):
        listed = [RecordSet.read(document) for document in documents]
        assert typed_names.find_zone(both, "example.com", "team-a", listed=listed) == ("dns", "public")
    with pytest.raises(CommandError, match="follows dns/public"):
        typed_names.find_zone(TeamCluster(monkeypatch, GRANTS[1]), "example.com", "team-a")


@pytest.mark.parametrize(
    "command",
    [
        f"set rset/{COPY_NAME} 192.0.2.9",
        "set www.example.com A 192.0.2.9",
        f"move {COPY_NAME} --to team-b",
        f"undo rset/{COPY_NAME}",
        "undo www.example.com --zone second",
    ],
)
@pytest.mark.spec("CORE-FO-017")
def test_a_copy_leads_to_its_original(command: str) -> None:
    done = run(command, "dns")

    assert (done.status, done.out) == (1, "")
    assert "rset/team-a/www" in done.err


def test_the_undo_of_a_name_edits_the_original() -> None:
    done = run("undo www.example.com")

    assert (done.status, [one["metadata"]["name"] for one in yaml.safe_load_all(done.out)]) == (0, ["www"])


def test_the_undo_of_an_override_deletes_it_or_brings_it_back(monkeypatch: pytest.MonkeyPatch) -> None:
    came = write(1, a(1), a(7), recordSet=ref("own"), replaced=COPIED)
    went = write(30, a(7), a(1), recordSet=COPIED, replaced=ref("own"))
    RecordedCluster(monkeypatch, LEADER, FOLLOWER, ORIGINAL, OVERRIDE, followers_page(came))
    first = run("undo www.example.com --zone dns/second")
    RecordedCluster(monkeypatch, LEADER, FOLLOWER, ORIGINAL, COPY, followers_page(came, went))
    second = run("undo www.example.com --zone dns/second")

    assert (first.out, "kubectl delete" in first.err) == ("", True)
    assert (second.status, yaml.safe_load(second.out)["spec"]) == (0, OVERRIDE["spec"])


def test_the_undo_of_a_name_points_out_a_changed_override(monkeypatch: pytest.MonkeyPatch) -> None:
    assert "--zone dns/second" not in run("undo www.example.com").expect(0).err
    pages = page(write(1, a(2), a(1))), followers_page(write(9, a(6), a(7), recordSet=ref("own")))
    RecordedCluster(monkeypatch, LEADER, FOLLOWER, ORIGINAL, OVERRIDE, *pages)

    assert "--zone dns/second" in run("undo www.example.com").err


def test_keep_prints_no_copy(capsys: pytest.CaptureFixture[str]) -> None:
    hold = Hold(Zone.read(FOLLOWER), [RecordSet.read(COPY), RecordSet.read(OVERRIDE)])

    manifests.write(hold)

    assert yaml.safe_load(capsys.readouterr().out)["metadata"]["name"] == "own"
    assert "undo --zone dns/public" in " ".join(manifests.remarks(hold, is_shared=False))


def test_a_backup_has_the_whole_follower() -> None:
    done = run("export dns/second")
    zone, copy = yaml.safe_load_all(done.out)

    assert (zone["spec"]["follows"], str(RecordSet.read(copy).original_key)) == ({"name": "public"}, "team-a/www")
    assert "kubectl dns export dns/public" in done.err


def test_import_rewrites_a_teams_manifests_for_the_follower(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    TeamCluster(monkeypatch, *GRANTS)
    (old := tmp_path / "old.yaml").write_text(yaml.safe_dump_all(map(manifest, [ORIGINAL, alias(spec__name="shop")])))

    done = run(
        f"import {old} --zone dns/second --domain example.com --provider cloudflare --name-suffix new --no-adopt"
    )

    made = {one["metadata"]["name"]: one["spec"] for one in yaml.safe_load_all(done.out)}
    assert (made["www.new"], made["a.new"]["cname"]) == (COPY["spec"], {"target": "lb.example.net"})


@pytest.mark.parametrize(("name", "advice"), [("shop", "write a CNAME to lb.example.net"), ("@", "write A and AAAA")])
def test_import_advises_a_cname_for_an_alias_below_the_apex(tmp_path: Path, name: str, advice: str) -> None:
    (old := tmp_path / "old.yaml").write_text(yaml.safe_dump(manifest(alias(spec__name=name))))

    assert advice in run(f"import {old} --zone dns/third --domain example.com --provider google").err


def test_a_name_that_a_serving_follower_lacks_is_a_problem(monkeypatch: pytest.MonkeyPatch) -> None:
    warned = changed(ORIGINAL, status__warnings=[{"reason": "AnswersDiffer", "message": "Some resolvers ask"}])
    RecordedCluster(monkeypatch, LEADER, FOLLOWER, warned)

    assert "AnswersDiffer" in run("records --problems").out
    assert "is not live" in run("explain www.example.com --no-dns").out
    assert "Pending, AnswersDiffer" in run("wait www --timeout 0s").out
    assert "Pending, AnswersDiffer" in run("wait www --for resolvable --timeout 0s --name-server 127.0.0.1").out
