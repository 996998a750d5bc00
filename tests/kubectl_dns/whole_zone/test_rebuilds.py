"""What the commands say in a cluster that was rebuilt, with the statuses of the real controllers."""

import re
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from kubectl_dns.commands.check import findings
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import LIST_UNMANAGED_ANNOTATION
from libdnsapi.engine.settings import EngineSettings
from libdnsapi.engine.zone.gather import gatherer
from libdnsapi.engine.zone.model.active_passive_roles import GroupZones
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.connection.rights import ADMIN, Right, make_team_rights
from tests.kubectl_dns.whole_zone.publishing import Publishing, ingress
from tests.kubectl_dns.whole_zone.running import NEW, OLD, ZONE, read_json, record_set, states, stranger
from tests.simulation.world import process

Publish = Callable[..., Publishing]
AUTOMATIC = {"group": "main", "activation": "Automatic"}
TEAM = "--namespace=team-a"
pytestmark = pytest.mark.slow


def test_names_that_only_unmanaged_records_answer_are_counted_until_they_are_taken_over(publish: Publish) -> None:
    running = publish(stranger("www", "A", OLD), stranger("api", "A", OLD))
    running.start_sources()
    running.put(ingress("team-a", "www", OLD), ingress("team-a", "api", OLD))

    listed = called("records", "--problems", "-A")
    no_problems, note = listed.err.splitlines()
    assert (listed.status, no_problems) == (0, "No problems in any namespace.")
    assert note.startswith("2 names have the right answer only from unmanaged records, which will follow no change")
    assert read_json("records", "--problems", "-A")["notes"] == [note]
    assert "1 name has" in called("records", "--problems", "-A", "www.example.com").err
    last = read_json("check", "--no-dns")["findings"][-1]
    assert (last["result"], last["message"]) == ("info", note)

    running.take_over(note)
    assert called("records", "--problems", "-A").err.splitlines() == [no_problems]


@pytest.mark.parametrize(
    ("listed", "said"),
    [("true", f"gone.example.com A has no RecordSet here. It keeps {OLD}"), (None, "Not checked: which records")],
)
def test_take_over_names_the_records_that_keep_the_lost_address(
    publish: Publish, listed: str | None, said: str
) -> None:
    running = publish(stranger("www", "A", OLD), stranger("gone", "A", OLD), stranger("vpn", "A", "203.0.113.9"))
    running.annotate(LIST_UNMANAGED_ANNOTATION, listed)
    running.apply(record_set("team-a", "www", "A", NEW))

    ended = called("take-over", "--dry-run")

    assert (ended.status, ended.err.count(said), "vpn" in ended.err) == (0, 1, False), ended


@pytest.fixture
def named(monkeypatch: pytest.MonkeyPatch) -> None:
    add_zone_units = process.add_zone_units

    def add_with_name(controller: object, settings: EngineSettings, *others: object) -> None:
        add_zone_units(controller, settings.model_copy(update={"cluster_name": "lab"}), *others)

    monkeypatch.setattr(process, "add_zone_units", add_with_name)


@pytest.fixture
def lost(named: None, publish: Publish) -> Publishing:
    running = publish(activePassive=AUTOMATIC)
    running.apply(*(record_set("team-a", name, "A", OLD) for name in ("www", "late")))
    running.run(seconds=120)
    return running


@pytest.fixture
def rebuilt(lost: Publishing, publish: Publish) -> Publishing:
    """Return a new cluster with a copy of the lost one's zone. It has asked only for `www` again."""
    records = []
    for key, found in lost.route53.records(lost.zone_id).items():
        if key.type in ("A", "TXT"):
            # Both API servers give out the same UIDs, so the lost ledger needs another hash.
            values = (re.sub(r"(ledger|by)=\w{16}", rf"\1={'0' * 16}", value) for value in found.values)
            records.append(replace(found, values=tuple(values)))
    running = publish(*records, stranger("vpn", "A", OLD), activePassive=AUTOMATIC)
    running.apply(record_set("team-a", "www", "A", NEW))
    running.run(seconds=60)
    assert running.answers("www") == {"A": (NEW,)}
    return running


@pytest.fixture
def displaced(lost: Publishing) -> Publishing:
    """Return a cluster that still runs, after another one of its name has taken over."""
    record = stranger("_dnsapi-active-main", "TXT", f'"v=1 ledger={"0" * 16} turn=2 name=lab"')
    lost.route53.put(lost.zone_id, record)
    lost.run(seconds=90)
    return lost


@pytest.mark.parametrize("rights", [ADMIN, make_team_rights("team-a")], ids=["admin", "team"])
def test_a_team_hears_that_its_cluster_was_displaced(displaced: Publishing, rights: list[Right]) -> None:
    displaced.rights = rights
    taken_over = f"Another cluster with this one's name has taken over Zone {ZONE}"

    (problem,) = read_json("records", "--problems", TEAM)["problems"]
    assert problem["reason"] == "Displaced"
    assert problem["message"].startswith(taken_over)

    explained = called("explain", "www.example.com", "--no-dns", TEAM).out
    assert f"Displaced: {taken_over}" in explained
    assert "Who can act: owner of the Zone." in explained

    waited = called("wait", "recordset/www-a", TEAM)
    assert "Another cluster that is also named lab has taken over this Zone" in waited.out + waited.err

    checked = {finding.id: finding.result for finding in findings.records(displaced, "team-a")}
    assert checked == {"records": "wait", "displaced": "fail"}


def test_the_advice_for_a_displaced_team_ends_the_problem(displaced: Publishing) -> None:
    (problem,) = read_json("records", "--problems", TEAM)["problems"]
    words = problem["message"].partition("kubectl dns ")[2].split()
    (code,) = re.findall(r"--confirm (\S+)", called(*words, "--dry-run").err)

    assert called(*words, "--confirm", code).status == 0

    displaced.run()
    displaced.rights = make_team_rights("team-a")
    assert "No problems in team-a." in called("records", "--problems", TEAM).err


def test_left_overs_are_marked_and_counted(rebuilt: Publishing) -> None:
    marks = {item["name"]: item.get("leftOver") for item in read_json("records", "-A", "--unmanaged")["items"]}
    assert marks == {"late.example.com": True, "vpn.example.com": None}
    table = called("records", "-A", "--unmanaged")
    assert [line.split()[0] for line in table.out.splitlines() if "left over" in line] == ["late.example.com"]

    count = "1 record set is left over from the cluster that published before"
    assert count in table.err
    assert "If that cluster should still publish, activate it again, and delete nothing." in table.err
    assert count in called("records", "-A", "--problems").err.splitlines()[-1]
    assert count in called("take-over", "--dry-run").err
    assert count in read_json("check", "--no-dns")["findings"][-1]["message"]
    assert "1 left over" in called("zones", "-A").out
    assert "the cluster that published before" in called("explain", "late.example.com", "--no-dns").err

    rebuilt.apply(record_set("team-a", "late", "A", NEW))
    rebuilt.run(seconds=120)
    assert "left over" not in called("records", "-A", "--problems").expect(0).err


@pytest.mark.parametrize(
    ("name", "type_", "value", "is_certain"),
    [
        ("late", "A", NEW, False),
        ("late", "CNAME", "lb.example.net", False),
        ("vpn", "A", NEW, True),
        ("vpn", "CNAME", "lb.example.net", True),
    ],
)
def test_plan_refuses_only_what_no_receipt_can_allow(
    rebuilt: Publishing, name: str, type_: str, value: str, *, is_certain: bool
) -> None:
    wanted = record_set("team-a", name, type_, value)

    ended = rebuilt.plan(wanted)
    rebuilt.apply(wanted)

    assert ("Cannot tell whether it did" in " ".join(ended.out.split()), ended.status == 1) == (
        not is_certain,
        is_certain,
    )
    assert states()[name] == ("Conflict" if is_certain else "Live")


def test_plan_knows_the_conflict_of_a_namespace_without_the_receipt(rebuilt: Publishing) -> None:
    wanted = record_set("team-b", "late", "A", NEW)
    rebuilt.apply(wanted)

    assert rebuilt.plan(wanted).status == 1


def test_export_and_import_skip_the_pages_and_keep_the_field(lost: Publishing, tmp_path: Path) -> None:
    (page,) = (key.name for key in lost.route53.records(lost.zone_id) if key.name.startswith("_dnsapi-active-_"))
    exported = called("export", ZONE)
    zones = [found for found in yaml.safe_load_all(exported.out) if found and found["kind"] == "Zone"]
    assert [zone["spec"]["activePassive"] for zone in zones] == [AUTOMATIC]
    assert "_dnsapi-active" not in called("export", ZONE, "-obind", "--unmanaged").expect(0).out

    file = tmp_path / "example.com.zone"
    file.write_text(f'$ORIGIN example.com.\n{page}. 60 IN TXT "v=1"\nmail 60 IN A {OLD}\n')
    imported = called("import", file, f"--zone={ZONE}")
    assert [found["spec"]["name"] for found in yaml.safe_load_all(imported.out) if found] == ["mail"]


def test_a_cluster_without_a_name_shows_its_warning(publish: Publish) -> None:
    running = publish(activePassive=AUTOMATIC)

    assert "NotRebuildable" in called("zones", "-A").out
    assert "has the warning NotRebuildable: This cluster has no name" in findings.zones(running).message


def test_plan_of_a_new_zone_cannot_tell_its_role_and_states_the_price(lost: Publishing) -> None:
    stored = lost.api.read(ZONES, ZONE)
    spec = {name: value for name, value in stored["spec"].items() if name != "adoption"}
    metadata = {"namespace": ZONE.namespace, "name": "other"}
    zone = {"apiVersion": stored["apiVersion"], "kind": "Zone", "metadata": metadata}

    said = " ".join(lost.plan(zone | {"spec": spec | {"domainName": "example.org"}}).out.split())

    assert "may become active by itself" in said
    assert "will take its names" in said


@pytest.fixture
def waiting(named: None, publish: Publish, monkeypatch: pytest.MonkeyPatch) -> Publishing:
    """Return a new cluster whose Zone waits until another Zone of its group has read its role."""
    unread = GroupZones(unread=ObjectKey(ZONE.namespace, "other"))
    monkeypatch.setattr(gatherer, "find_group_zones", lambda *_: unread)
    running = publish(activePassive=AUTOMATIC)
    running.apply(record_set("team-a", "www", "A", NEW))
    return running


@pytest.mark.parametrize(
    "words",
    [
        ("records", "-A", "--problems"),
        ("explain", "www.example.com", "--no-dns"),
        ("take-over", "--dry-run"),
        ("zones", "-A"),
        ("activate", "--dry-run"),
    ],
)
def test_a_cluster_that_is_about_to_be_active_is_not_sent_to_activate(
    waiting: Publishing, words: tuple[str, ...]
) -> None:
    ended = called(*words)

    said = " ".join((ended.out + ended.err).split())
    assert re.search("about to become active|becomes active once", said), ended
    assert ("dns activate" in said) == (words[0] == "activate"), ended
    assert waiting.answers("www") == {}


def test_wait_and_plan_do_not_take_the_passive_role_as_final(waiting: Publishing) -> None:
    assert called("wait", "www-a", TEAM, "--timeout=0").status == ExitCode.TIMEOUT
    planned = waiting.plan(record_set("team-a", "api", "A", NEW)).expect(0)
    assert "changes nothing in DNS" not in " ".join(planned.out.split())


def test_after_a_planned_switch_the_old_cluster_is_passive_and_has_no_problem(lost: Publishing) -> None:
    successor = '"v=1 ledger=0123456789abcdef turn=2 name=spare"'
    lost.route53.put(lost.zone_id, stranger("_dnsapi-active-main", "TXT", successor))
    lost.run(seconds=120)

    assert called("records", "-A", "--problems").err == "No problems in any namespace.\n"
    assert called("wait", "www-a", TEAM).status == ExitCode.NO
    assert "changes nothing in DNS" in " ".join(lost.plan(record_set("team-a", "api", "A", NEW)).out.split())
