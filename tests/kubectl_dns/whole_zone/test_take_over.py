"""`take-over` finds its Zones from a name or a team, and `restore` leads to it when there is nothing to restore."""

import re
import shlex
from collections.abc import Callable
from pathlib import Path

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.connection.rights import make_owner_rights
from tests.kubectl_dns.whole_zone.publishing import Publishing, ingress
from tests.kubectl_dns.whole_zone.running import NEW, OLD, ZONE, record_set, stranger

Publish = Callable[..., Publishing]
OURS, THEIRS = {"A": (NEW,)}, {"A": (OLD,)}


@pytest.fixture
def running(publish: Publish) -> Publishing:
    """An Ingress of team-a waits for the hand-made www, and a RecordSet of team-b for shop."""
    made = publish(*(stranger(name, "A", OLD) for name in ("www", "shop", "vpn", "*.apps")))
    made.start_sources()
    made.put(ingress("team-a", "www", NEW), record_set("team-b", "shop", "A", NEW))
    return made


def run_printed(ended: Ended, *options: str) -> Ended:
    """Run the last `take-over` that a command has printed."""
    return called(*shlex.split(re.findall(r"kubectl dns (take-over[^`\n]*)", ended.err)[-1]), *options)


def list_names(ended: Ended) -> list[str]:
    return re.findall(r"^  \w{12}  \w+ +(\S+)", ended.out, re.MULTILINE)


@pytest.mark.parametrize(
    "typed",
    ["www.example.com", "WWW.Example.com.", "-n team-a", "www.example.com -n team-a", "www.example.com -n bench"],
)
def test_a_name_or_a_team_has_only_its_rows_and_the_printed_command_works(running: Publishing, typed: str) -> None:
    listed = called("take-over", *typed.split(), "--dry-run").expect(0)

    assert list_names(listed) == ["www.example.com"]
    assert run_printed(listed).expect(0).err.endswith("Took over 1 of 1.\n")
    assert (running.answers("www"), running.answers("shop")) == (OURS, THEIRS)


def test_the_questions_are_only_about_the_name(running: Publishing, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("sys.stdin.isatty", lambda: True)
    monkeypatch.setattr("click.confirm", lambda *_, **__: True)

    done = called("take-over", "www.example.com").expect(0)

    assert (list_names(done), running.answers("www"), running.answers("shop")) == (["www.example.com"], OURS, THEIRS)


def test_the_code_of_another_name_confirms_nothing(running: Publishing) -> None:
    (code,) = re.findall(r"--confirm (\S+)", called("take-over", "shop.example.com", "--dry-run").err)

    assert called("take-over", "www.example.com", "--confirm", code).status == 1
    assert running.answers("www") == running.answers("shop") == THEIRS


def test_a_teams_list_names_the_rival_of_another_team(running: Publishing) -> None:
    running.apply(record_set("team-a", "shop", "A", NEW))

    assert "also wanted by team-a/shop-a" in called("take-over", "-n=team-b", "--dry-run").out
    assert list_names(called("take-over", "-n=team-a", "--dry-run")) == ["www.example.com"]


def test_the_command_in_a_wildcards_status_is_quoted_and_needs_only_the_zones_namespace(running: Publishing) -> None:
    running.apply(record_set("team-a", "*.apps", "A", NEW))
    conditions = running.api.read(RECORD_SETS, ObjectKey("team-a", "any.apps-a"))["status"]["conditions"]
    (message,) = [condition["message"] for condition in conditions if condition["type"] == "Programmed"]
    assert f"`kubectl dns take-over '*.apps.example.com' --namespace {ZONE.namespace}`" in message

    running.rights = make_owner_rights(ZONE.namespace)
    running.take_over(message)

    assert (running.answers("*.apps"), running.answers("www")) == (OURS, THEIRS)


@pytest.mark.parametrize("name", ["example.org", "www.example.org"])
def test_a_zone_that_waits_is_listed_for_its_domain_and_its_names(running: Publishing, name: str) -> None:
    running.route53.add_zone("example.org")
    zone = running.api.read(ZONES, ZONE)
    spec = {field: value for field, value in zone["spec"].items() if field != "adoption"} | {
        "domainName": "example.org"
    }
    running.put(zone | {"metadata": {"namespace": ZONE.namespace, "name": "org"}, "spec": spec, "status": {}})
    status = running.api.read(ZONES, ObjectKey(ZONE.namespace, "org"))["status"]
    assert f"`kubectl dns take-over example.org --namespace {ZONE.namespace}`" in str(status["conditions"])

    listed = called("take-over", name, "--dry-run").expect(0)

    assert (list_names(listed), " exists " in listed.out) == (["example.org"], True)
    assert "Took over 1 of 1." in run_printed(listed).expect(0).err


@pytest.mark.parametrize(
    ("typed", "status", "said"),
    [
        ("vpn.example.com", 1, "no accepted RecordSet asks for this name.\nApply a RecordSet or an Ingress"),
        ("own.example.com", 0, "RecordSet bench/own-a (A) is Live."),
        ("www.example.net", 1, "no Zone covers www.example.net"),
        ("www.example.com -n team-b", 1, "team-b has no Zone and no RecordSet for www.example.com"),
        ("-n empty", 0, "Namespace empty has no Zone, and no record that waits"),
        ("bench/zone", 2, "is no DNS name"),
    ],
)
def test_an_empty_list_has_its_cause(running: Publishing, typed: str, status: int, said: str) -> None:
    running.apply(record_set(ZONE.namespace, "own", "A", NEW))

    ended = called("take-over", *typed.split(), "--dry-run")

    assert (ended.status, ended.out, said in ended.err) == (status, "", True), ended


def test_a_team_is_referred_to_the_zones_owner(running: Publishing) -> None:
    running.tenant = "team-a"
    refused = called("take-over", "www.example.com", "-n=team-a", "--dry-run").expect(2)
    assert "Only the Zone's owner" in refused.err

    running.tenant = ""
    assert list_names(run_printed(refused, "--dry-run")) == ["www.example.com"]


def test_restore_of_a_teams_namespace_leads_to_its_row(running: Publishing) -> None:
    del running
    pointer = called("restore", "-n", "team-a", "--dry-run").expect(2)

    assert list_names(run_printed(pointer)) == ["www.example.com"]


def test_restore_of_a_name_leads_to_its_takeover(running: Publishing) -> None:
    pointer = called("restore", "www.example.com").expect(2)

    run_printed(run_printed(pointer, "--dry-run")).expect(0)
    assert (running.answers("www"), running.answers("shop")) == (OURS, THEIRS)


def test_without_a_terminal_each_advice_works(running: Publishing) -> None:
    pointer = called("restore", "-n", ZONE.namespace).expect(2)
    advice = run_printed(pointer).expect(2).err
    assert ("--dry-run" in advice, "--confirm" in advice, "--yes" in advice) == (True, True, False)

    run_printed(run_printed(pointer, "--dry-run")).expect(0)
    assert running.answers("www") == running.answers("shop") == OURS


def test_restore_passes_the_typed_options_on(running: Publishing) -> None:
    typed = (
        "--namespace bench --dry-run --confirm a --confirm b --replace-other-types --all --timeout 9s --context=prod"
    )

    pointer = called("restore", *typed.split(), "--yes").expect(2)

    assert (f"kubectl dns take-over {typed}\n" in pointer.err, running.answers("www")) == (True, THEIRS)


@pytest.mark.parametrize("file", ["ledger.json", "backups/example.com", "example.com.json.gz", "ledger", "ledger.1"])
def test_a_missing_backup_is_not_taken_for_a_name(file: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)

    assert called("restore", file).expect(2).err == f"error: cannot read {file}: No such file or directory\n"


def test_a_file_with_the_name_of_a_domain_is_a_backup(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("example.com").write_text("{}")

    assert "the backup has no ZoneUnit" in called("restore", "example.com").expect(2).err


def test_an_unfinished_restore_comes_first_and_then_names_the_takeover(running: Publishing) -> None:
    running.writable += ["zoneunits", "zoneunitslices"]
    called("restore", "--in-cluster").expect(0)
    running.run()

    waiting = called("take-over", "www.example.com", "--dry-run").expect(1)
    assert (
        waiting.err
        == f"Zone {ZONE} is left out: its restore is not finished. First run: kubectl dns restore --namespace bench\n"
    )
    listed = called("restore", "--dry-run")
    assert (list_names(listed), "take-over" in listed.err) == (["shop.example.com", "www.example.com"], False)

    finished = called("restore", "--yes").expect(0)
    assert running.answers("www") == THEIRS
    run_printed(finished).expect(0)
    assert running.answers("www") == running.answers("shop") == OURS


@pytest.mark.parametrize(
    ("typed", "pointer"),
    [
        ("adopt", "take-over NAME --namespace a"),
        ("list", "records --namespace a"),
        ("get zones", "zones --namespace a"),
    ],
)
def test_a_guessed_command_gets_a_pointer(typed: str, pointer: str) -> None:
    assert f"kubectl dns {pointer}\n" in called(*typed.split(), "-n", "a").expect(2).err
