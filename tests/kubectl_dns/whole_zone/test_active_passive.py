"""What the commands say in a passive cluster, with the statuses of the real controllers."""

import json
import time
from collections.abc import Callable
from pathlib import Path

import pytest
import yaml

from kubectl_dns.commands.check import findings
from kubectl_dns.shared.diagnosis import dns_queries
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.memory_cluster import MemoryCluster
from tests.kubectl_dns.whole_zone.running import ZONE, Running, confirm_all, read_json, record_set, stranger

Start = Callable[..., Running]
GROUP, TEAM = {"group": "prod", "ownNames": r".+\.green"}, "--namespace=team-a"
BLUE = stranger("_dnsapi-active-prod", "TXT", '"v=1 ledger=0123456789abcdef turn=1 name=blue"')
WANTED = {name: record_set("team-a", name, "A", "192.0.2.1") for name in ("equal", "other", "absent", "a.green")}


@pytest.fixture
def passive(start: Start, monkeypatch: pytest.MonkeyPatch) -> Running:
    addresses = {"equal": "192.0.2.1", "other": "192.0.2.2", "newer": "192.0.2.3"}
    records = (stranger(name, "A", address) for name, address in addresses.items())
    running = start(BLUE, *records, activePassive=GROUP, protection={})
    running.apply(*WANTED.values())
    monkeypatch.setattr(time, "sleep", lambda _: pytest.fail("the command waits"))
    return running


def test_the_owner_sees_the_role_and_neither_problems_nor_unmanaged_records(passive: Running) -> None:
    (zone,) = read_json("zones", "-A")["items"]

    assert zone["activePassive"] == {"role": "Passive", "active": "blue", "equal": 1, "differing": 1, "missing": 1}
    assert (zone["records"], zone["problems"], zone["unmanaged"]) == ({"live": 1, "passive": 3}, 0, None)
    assert "role Passive (active: blue), 1 equal" in called("zones", "-A").out
    assert next(findings.records(passive, "team-a")).result == "ok"
    assert "unmanaged" not in called("records", "-A").expect(0).err + called("export", ZONE, "-obind").expect(0).err
    for words in (
        ("records", "-A", "--unmanaged"),
        ("import", f"--zone={ZONE}"),
        ("export", ZONE, "-obind", "--unmanaged"),
        ("undo", "equal.example.com"),
        ("undo", f"--zone={ZONE}", "--since=1h"),
        ("move", "equal-a", "--to=team-b"),
    ):
        ended = called(*words, TEAM)
        assert ("blue publishes" in ended.err, "192.0.2" in ended.out) == (True, False), ended


def test_only_an_active_zone_counts_unmanaged_records(writable: Running) -> None:
    assert "unmanagedRecordSets" not in writable.api.read(ZONES, ZONE)["status"]

    writable.route53.put(writable.zone_id, stranger("forgotten", "A", "192.0.2.2"))
    listed = called("activate", ZONE, "--dry-run")
    assert "forgotten.example.com A has no RecordSet here" in listed.out
    assert "Not checked: whether unowned" not in listed.err

    confirm_all(writable)
    assert writable.api.read(ZONES, ZONE)["status"]["unmanagedRecordSets"] == 2


def test_a_tenant_learns_at_once_who_publishes(passive: Running, monkeypatch: pytest.MonkeyPatch) -> None:
    passive.tenant = "team-a"
    monkeypatch.setattr(dns_queries, "ask", lambda *_, **__: dns_queries.DnsAnswer("ns", ("192.0.2.2",)))

    for name, comparison in {"equal": "an equal record", "other": "differed", "absent": "no such record"}.items():
        host = f"{name}.example.com"
        explained = called("explain", host, "--name-server=127.0.0.1", TEAM)
        assert "is not published by this cluster" in explained.out
        assert "info  answer" in explained.out
        for ended in (explained, called("wait", host, TEAM), called("set", host, "A", "192.0.2.1", "--wait", TEAM)):
            said = ended.out + ended.err
            assert (ended.status, "blue publishes" in said, comparison in said) == (1, True, True), said
    assert called("set", "equal.example.com", "A", "192.0.2.1", TEAM).status == 0
    assert called("wait", "a.green.example.com", TEAM).status == 0
    assert called("wait", "equal-a", TEAM).out.lower().count("passive") == 1
    assert "is passive" in called("zones", TEAM).err
    gone = called("wait", "deleted", "--for=gone", "--timeout=0s", TEAM)
    assert (gone.status, "records stay" in gone.err) == (0, True)


def test_wait_outlasts_a_status_from_before_the_activation(passive: Running, monkeypatch: pytest.MonkeyPatch) -> None:
    zone = passive.api.read(ZONES, ZONE) | {"status": {"activePassive": {"role": "Active"}}}
    MemoryCluster(monkeypatch, zone, passive.api.read(RECORD_SETS, ObjectKey("team-a", "equal-a")))

    assert read_json("wait", "equal-a", "--timeout=0s", TEAM)["result"] == "timeout"


@pytest.mark.parametrize("tenant", ["", "team-a"])
def test_a_plan_promises_only_own_names(passive: Running, tenant: str, tmp_path: Path) -> None:
    passive.tenant, new, old = tenant, tmp_path / "new.yaml", tmp_path / "old.yaml"
    new.write_text(yaml.safe_dump_all(record_set("team-a", name, "A", "192.0.2.9") for name in ("newer", "b.green")))
    old.write_text(json.dumps(WANTED["equal"]))

    ended = called("plan", "-f", new, "--old", old, "-ojson", TEAM)

    marked = {change["object"]["name"]: change.get("passive") for change in json.loads(ended.out)["changes"]}
    assert (ended.status, marked) == (0, {"newer-a": True, "equal-a": True, "b.green-a": None})
    assert "stays at least" not in ended.out


def test_a_plan_warns_of_removing_the_field(passive: Running, tmp_path: Path) -> None:
    zone = passive.api.read(ZONES, ZONE) | {"metadata": ZONE._asdict()}
    del zone["spec"]["activePassive"], zone["status"]
    (tmp_path / "zone.json").write_text(json.dumps(zone))

    assert "creates missing names" in called("plan", "-f", tmp_path / "zone.json", TEAM).out


@pytest.mark.parametrize("records", [[], [stranger("_dnsapi-active-prod", "TXT", '"nonsense"')]])
def test_a_zone_that_nobody_publishes_is_a_problem(start: Start, records: list) -> None:
    running = start(*records, activePassive=GROUP)

    (problem,) = read_json("records", "-A", "--problems", TEAM)["problems"]

    assert (problem["reason"], next(findings.records(running, "team-a")).result) == ("NoActiveCluster", "wait")


def test_an_import_leaves_out_the_record_of_the_roles(tmp_path: Path) -> None:
    (file := tmp_path / "db.zone").write_text(
        '$ORIGIN example.com.\n_DNSAPI-active-prod 60 IN TXT "v=1"\nwww 60 IN A 192.0.2.1\n'
    )

    ended = called("import", file, f"--zone={ZONE}", "--strict")

    assert (ended.status, "v=1" in ended.out, "names the active cluster" in ended.err) == (0, False, True)


def test_a_plan_warns_if_a_pipeline_loses_the_field(passive: Running, tmp_path: Path) -> None:
    new, old = tmp_path / "new.yaml", tmp_path / "old.yaml"
    for kind, place in ((CLUSTER_DNS_PROVIDERS, {}), (DNS_PROVIDERS, {"namespace": "team-a"})):
        head = {"apiVersion": kind.api_version, "kind": kind.kind, "metadata": {"name": "main", **place}}
        stored = head | {"spec": {"type": "aws", "activePassive": GROUP}}
        passive.api.seed(kind, stored)
        old.write_text(json.dumps(stored))
        new.write_text(yaml.safe_dump_all([head | {"spec": {"type": "aws"}}, WANTED["equal"]]))
        for tenant, options in (("", []), ("team-a", ["--old", old, "-omarkdown"]), ("", ["--old", old, "--offline"])):
            passive.tenant = tenant
            assert "creates missing names" in called("plan", "-f", new, *options, TEAM).out
        for file in (old, new):
            unchanged = called("plan", "-f", file, "--old", file, "--offline", TEAM).expect(0)
            assert "creates missing names" not in unchanged.out


@pytest.fixture
def writable(passive: Running, monkeypatch: pytest.MonkeyPatch) -> Running:
    """Commands may create RecordSets and edit the Zone. The controllers work while they wait."""
    passive.writable = ["recordsets", "zones"]
    monkeypatch.setattr(time, "sleep", lambda seconds: passive.run(seconds=seconds))
    return passive


def test_create_says_that_only_own_names_are_published(writable: Running) -> None:
    writable.tenant = "team-a"
    for name, options, status, words in (
        ("b", [], 0, "saved, but not published"),
        ("newer", ["--wait"], 1, "saved, but not published"),
        ("b.green", ["--wait"], 0, "is live"),
    ):
        ended = called("create", f"{name}.example.com", "A", "192.0.2.9", *options, TEAM)
        assert (ended.status, words in ended.err) == (status, True), ended


def test_reconcile_lists_what_differs_and_corrects_nothing(writable: Running) -> None:
    writable.route53.batches.clear()

    ended = called("reconcile", ZONE, TEAM)

    assert [name for name in WANTED if f"{name}.example.com" in ended.out] == ["other", "absent"]
    assert (ended.status, "blue publishes" in ended.err, writable.route53.batches) == (0, True, [])


def test_an_export_leaves_out_the_record_of_the_roles(start: Start) -> None:
    start(BLUE).apply(WANTED["equal"], record_set("team-a", "_dnsapi-active-old", "TXT", "v=1"))

    for options in ([], ["-obind", "--unmanaged"]):
        ended = called("export", ZONE, *options, TEAM)
        assert ("192.0.2.1" in ended.out, "v=1" in ended.out, "active cluster" in ended.err) == (True, False, True)
