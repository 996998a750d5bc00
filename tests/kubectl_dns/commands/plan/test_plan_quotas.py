"""`plan` says of quotas and of holds what the controllers then do, and other commands name the limit."""

import json
from pathlib import Path

import pytest

from kubectl_dns.commands.check import findings
from kubectl_dns.shared.plans.context import Absent, PlanContext
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.names import CHOSEN_DELETIONS_ANNOTATION
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.explain.records import waiting as with_wait
from tests.kubectl_dns.commands.plan import manifests as offline
from tests.kubectl_dns.commands.plan import protected_zones as protection
from tests.kubectl_dns.commands.plan.live_cluster import key_of
from tests.kubectl_dns.commands.plan.quotas import edit_zone, list_refused, plan
from tests.kubectl_dns.many_teams import make_records, publish, share_zone
from tests.kubectl_dns.memory_cluster import LIVE, MemoryCluster, claim, member
from tests.kubectl_dns.protected import HOLDING, SINCE, ledger
from tests.simulation.world.world import ZONE


@pytest.mark.slow
@pytest.mark.parametrize(
    ("team", "limit"), [("team-a", {"perNamespace": 2}), ("", {"perNamespace": 2}), ("", {"total": 3})]
)
def test_a_plan_agrees_with_core(team: str, limit: dict, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with share_zone(monkeypatch) as (s, cluster):
        publish(s, *make_records("other", "team-b"), *make_records("own", "dns"))
        cluster.apply(edit_zone(s, **limit))
        cluster.team, old = team, []
        for names, refused, waiting in [
            ("a b c", {"c"}, set()),
            ("a b-2 c", {"c"}, set()),
            ("b-2 d c", {"d"}, {"c"}),
            ("a b-2 d c", {"c", "d"}, set()),
        ]:
            new = make_records(names)
            said = json.loads(plan(cluster, tmp_path, new, old, "-o=json"))["changes"]
            assert {one["object"]["name"] for one in said if one["verdict"] == "refused"} == refused, said
            assert {one["object"]["name"] for one in said if "so it waits" in str(one["notes"])} == waiting
            assert all(map(cluster.apply, new))
            s.tenants.delete(*(str(key_of(one)) for one in old if one not in new))
            s.time.wait(30)
            assert list_refused(s) == refused | waiting
            old = new


@pytest.mark.slow
def test_a_team_learns_only_that_a_total_is_full(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with share_zone(monkeypatch) as (s, cluster):
        cluster.apply(edit_zone(s, perNamespace=5, total=2))
        publish(s, *make_records("x y", "team-b"))
        publish(s, *make_records("a"))
        cluster.team = "team-a"

        commands = ("records", "wait a", "explain a.example.com --no-dns")
        texts = [done.out + done.err for done in (cluster.run(*one.split(), "-n=team-a") for one in commands)]
        texts += [plan(cluster, tmp_path, make_records("b"), []), [*findings.records(cluster, "team-a")][1].message]
        for text in (" ".join(one.split()) for one in texts):
            assert ("is full (total)" in text, "raise the quota" in text, "team-b" in text) == (True, True, False), text
        (grant,) = json.loads(cluster.run("zones", "-n=team-a", "-o=json").out)["grants"]
        assert grant["quota"] == {"limit": 5, "used": 0, "refused": 1}

        cluster.team = ""
        assert "(namespace team-b). Records stay" in plan(cluster, tmp_path, [edit_zone(s, perNamespace=1)], [])
        for zone in (edit_zone(s, total=3), edit_zone(s)):
            said = plan(cluster, tmp_path, [zone, *make_records("a")], [])
            assert ("room for 1 waiting RecordSet" in said, "is full" in said) == (True, False)


@pytest.mark.slow
def test_only_records_that_keep_their_mark_start_no_hold(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with share_zone(monkeypatch) as (s, cluster):
        earlier, later = make_records("a b c d e"), make_records("f g h i j k")
        publish(s, *earlier)
        cluster.apply(edit_zone(s, disposable=True))
        publish(s, *later)

        assert "hold" not in plan(cluster, tmp_path, [], later)
        assert "will hold 6 deletions" in plan(cluster, tmp_path, [edit_zone(s)], later)
        assert "will hold 5 deletions" in plan(cluster, tmp_path, [], earlier + later)
        s.tenants.delete(*map(str, map(key_of, earlier + later)))
        s.time.wait(30)
        assert s.world.api.read(ZONES, ZONE)["status"]["heldDeletions"]["count"] == 5
        assert cluster.run("records", "-A").out.count("Held") == 5
        assert "5 deletions to release" in cluster.run("confirm", ZONE, "--release-rest", "--dry-run").out


def test_without_a_cluster_the_manifests_are_counted(tmp_path: Path) -> None:
    quota = {"name": "all", "namespaces": {"selector": protection.TEAMS}, "perNamespace": 4, "disposable": True}
    zone, many = changed(protection.ZONE, spec__quotas=[quota]), protection.MANY
    adopting = changed(protection.WWW, spec__adoption={"enabled": True})

    assert offline.planned(tmp_path, [zone, *many], [zone, *many[:3]]).out.count("perNamespace: 4") == 2
    assert offline.planned(tmp_path, [zone, *many, adopting], [zone, *many]).status == 0
    cname, six = changed(protection.RENAMED, **offline.AS_CNAME), changed(protection.IPV6, metadata__name="six")
    successors = protection.WWW, changed(six, metadata__namespace="team-a")
    assert offline.planned(tmp_path, [zone, *many[:3], *successors], [zone, *many[:3], cname]).status == 0
    assert "hold" not in offline.planned(tmp_path, [zone], [zone, *many]).expect(0).out


@pytest.mark.parametrize(("fields", "waits"), [({}, True), ({"skipsDelay": "Immediate"}, False)])
def test_a_chosen_deletion_is_not_held_and_a_confirmed_one_has_no_delay(
    fields: dict, waits: bool, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    chosen = changed(ledger(fields, held=True), metadata__annotations={CHOSEN_DELETIONS_ANNOTATION: SINCE})
    zone = changed(HOLDING, spec__allowedRecordSets=protection.RULES)

    said = protection.online(tmp_path, monkeypatch, [member("spare", weight=0)], zone, chosen).out

    assert ("It waits" in said, "held" in said) == (waits, False)
    assert "Held" not in called("records", "-A").expect(0).out


@pytest.mark.slow
def test_an_edit_does_not_make_the_room_of_a_deleted_record(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with share_zone(monkeypatch) as (s, cluster):
        cluster.apply(edit_zone(s, perNamespace=2))
        publish(s, *make_records("a b"))
        s.tenants.delete("team-a/a")
        assert all(map(cluster.apply, make_records("c d")))
        s.time.wait(30)

        assert "makes room" not in plan(cluster, tmp_path, [edit_zone(s, perNamespace=2, total=100)], [])
        assert "room for 1 waiting" in plan(cluster, tmp_path, [edit_zone(s, perNamespace=3)], [])
        assert "until the owner confirms" in cluster.run("wait", "d", "-n=team-a").err
        cluster.apply(edit_zone(s, perNamespace=3))
        s.time.wait(30)
        assert list_refused(s) == {"d"}


@pytest.mark.parametrize("cause", ["ZoneFull", "Room", "Queue"])
def test_a_new_record_is_warned_of_a_full_zone(cause: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    stored = with_wait(claim("other", spec__name="other"), cause)
    if cause == "ZoneFull":
        stored = changed(with_wait(protection.ZONE, cause), status__conditions=LIVE)
    else:
        monkeypatch.setattr(PlanContext, "stored_zone", lambda *_: Absent.UNKNOWN)

    done = protection.online(tmp_path, monkeypatch, [protection.WWW], stored)

    assert ("refused" in done.err, "The zone is full" in done.out) == (False, cause != "Queue"), done.out


def test_wait_asks_for_room_in_a_full_zone(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, with_wait(claim("www"), "Room"))

    done = called("wait", "www", "-n=team-a")

    assert (done.status, "must make room" in done.err, "does not help" in done.err) == (1, True, False)


def test_a_record_stays_in_its_total_until_its_deletion_is_done(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The quota no longer selects the record's namespace."""
    selector = {"matchLabels": {"kubernetes.io/metadata.name": "team-b"}}
    zone = changed(protection.ZONE, spec__quotas=[{"name": "all", "namespaces": {"selector": selector}, "total": 1}])
    deleting = ledger({"quotas": ["all"], "deletionRequested": True})
    new = [claim("a", spec__name="a"), claim("b", spec__name="b", metadata__namespace="team-b")]

    assert "A quota is full, so it waits" in protection.online(tmp_path, monkeypatch, new, zone, deleting).out
