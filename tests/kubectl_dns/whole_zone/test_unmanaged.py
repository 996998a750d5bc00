"""The owner of a Zone sees the records that other people made at the provider, and adopts them without a file."""

import json
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneinventory import ZONE_INVENTORIES
from libdnsapi.api.names import LIST_UNMANAGED_ANNOTATION
from libdnsapi.engine.zone.inventory import pages
from libdnsapi.testing.kubernetes import Fault, refused
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.whole_zone.running import ZONE, Running, read_json, record_set, stranger

Start = Callable[..., Running]
LEGACY, MAIL = stranger("legacy", "A", "203.0.113.9"), stranger("mail", "MX", "10 mx.example.net.")
AS_OWNER, THE_ZONE = f"--namespace={ZONE.namespace}", f"--zone={ZONE}"


def unmanaged() -> dict[str, list[str]]:
    return {one["name"]: one["values"] for one in read_json("records", AS_OWNER, "--unmanaged")["items"]}


def counted(running: Running) -> int:
    return running.api.read(ZONES, ZONE)["status"]["unmanagedRecordSets"]


def test_a_strangers_record_is_counted_listed_found_and_exported(start: Start) -> None:
    running = start(LEGACY, MAIL)
    running.apply(record_set("team-a", "www", "A", "192.0.2.1"))
    explained = called("explain", "legacy.example.com", "--no-dns", "--namespace=team-a").err

    assert counted(running) == 2
    assert unmanaged() == {"legacy.example.com": ["203.0.113.9"], "mail.example.com": ["10 mx.example.net"]}
    assert [one["name"] for one in read_json("records", "-A", "--points-to=203.0.113.0/24")["items"]] == [
        LEGACY.key.name
    ]
    assert ("is unmanaged" in explained, "may use this name" in explained) == (True, False)
    assert "2 unmanaged record sets" in called("records", "-A").err
    assert "2 unmanaged record sets" in called("export", ZONE, "-obind").err
    assert "203.0.113.9" in called("export", ZONE, "-obind", "--unmanaged").out


def test_a_zone_is_adopted_without_a_file_and_without_a_change_call(start: Start) -> None:
    running = start(LEGACY, MAIL, stranger("*.apps", "CNAME", "lb.example.net."), stranger("t", "TXT", '"a b"', '"c"'))

    running.apply(*yaml.safe_load_all(called("import", THE_ZONE).out))

    assert [one["state"] for one in read_json("records", AS_OWNER)["items"]] == ["Live"] * 4
    assert (counted(running), unmanaged(), running.route53.batches) == (0, {}, [])


@pytest.mark.parametrize(
    ("manifest", "verdict", "note"),
    [
        (("legacy", "A", "203.0.113.10"), "refused", "kubectl dns take-over"),
        (("legacy", "CNAME", "example.net"), "refused", "A CNAME must be alone"),
        (("legacy", "TXT", "text"), "accepted", ""),
        (("www.lab", "A", "192.0.2.1"), "accepted", "an unmanaged record delegates lab.example.com"),
    ],
)
def test_a_plan_knows_what_is_in_the_way(
    manifest: tuple[str, str, str], verdict: str, note: str, start: Start, tmp_path: Path
) -> None:
    running, document = start(LEGACY, stranger("lab", "NS", "ns.example.net.")), record_set("team-a", *manifest)
    (tmp_path / "new.json").write_text(json.dumps(document))

    (change,) = read_json("plan", "-f", tmp_path / "new.json", AS_OWNER)["changes"]
    running.apply(document)
    (record,) = read_json("records", "-A")["items"]

    assert (change["verdict"], note in " ".join(change["notes"])) == (verdict, True)
    assert (record["state"] == "Live", bool(record["problem"])) == (verdict == "accepted", bool(note))


def test_pages_are_written_only_when_they_change(start: Start) -> None:
    running = start(*(stranger(f"r{number}", "TXT", f'"{"x" * 200}"') for number in range(700)))
    written = running.page_writes()
    assert written == len(running.api.keys(ZONE_INVENTORIES)) > 1

    running.apply(record_set("team-a", "www", "A", "192.0.2.1"))
    running.run(running.engine.restart(), seconds=1500)
    running.compare()
    assert running.page_writes() == written

    running.route53.put(running.zone_id, stranger("r1", "TXT", '"new"'))
    running.run(seconds=900)
    assert (running.page_writes(), unmanaged()["r1.example.com"]) == (written + 1, ['"new"'])


@pytest.mark.parametrize("is_down", [False, True], ids=["running", "down"])
def test_without_the_annotation_only_the_count_stays(start: Start, is_down: bool) -> None:
    running = start(LEGACY)
    if is_down:
        running.engine.kill(10)
    running.annotate(LIST_UNMANAGED_ANNOTATION, None)

    assert (counted(running), running.api.keys(ZONE_INVENTORIES)) == (1, [])
    assert f"{LIST_UNMANAGED_ANNOTATION}=true" in called("records", AS_OWNER, "--unmanaged").err
    assert (called("import", THE_ZONE).status, called("export", ZONE, "-obind", "--unmanaged").status) == (2, 2)


def test_past_the_limit_the_list_says_that_it_is_cut(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(pages, "PAGE_BYTES", 300)
    running = start(*(stranger(f"r{number}", "A", "203.0.113.9") for number in range(100)))

    assert (counted(running), len(running.api.keys(ZONE_INVENTORIES))) == (100, 16)
    for command in (
        ("records", AS_OWNER, "--unmanaged"),
        ("import", THE_ZONE),
        ("export", ZONE, "-obind", "--unmanaged"),
    ):
        assert f"Their list is cut: it has room for {len(unmanaged())}" in called(*command).err


def test_pages_that_cannot_be_stored_hold_up_no_record(start: Start) -> None:
    running = start(LEGACY)
    running.api.fail(Fault(refused(403, "Forbidden"), resource=ZONE_INVENTORIES, times=10_000))
    running.route53.put(running.zone_id, MAIL)
    running.compare()
    running.apply(record_set("team-a", "www", "A", "192.0.2.1"))

    assert [one["state"] for one in read_json("records", "-A")["items"]] == ["Live"]
    assert "their list is being written" in called("records", AS_OWNER, "--unmanaged").err


def test_a_forged_page_decides_no_write(start: Start) -> None:
    running = start(LEGACY)
    (key,) = running.api.keys(ZONE_INVENTORIES)
    running.run(running.api.merge_patch(ZONE_INVENTORIES, key, {"spec": {"recordSets": []}}))

    running.apply(record_set("team-a", "legacy", "A", "192.0.2.1"))

    assert ([one["state"] for one in read_json("records", "-A")["items"]], running.route53.batches) == (
        ["Conflict"],
        [],
    )


def test_an_import_says_that_it_joins_the_strings_of_a_text(start: Start) -> None:
    start(stranger("t", "TXT", '"part1" "part2"'))

    done = called("import", THE_ZONE)
    exported = called("export", ZONE, "-obind", "--unmanaged").expect(0)

    assert [new["spec"]["txt"]["values"] for new in yaml.safe_load_all(done.out)] == [["part1part2"]]
    assert "its strings are joined into one text" in done.err
    assert "can say exactly" not in done.err + exported.err


def test_a_plan_says_that_a_ttl_of_0_prevents_an_adoption(start: Start, tmp_path: Path) -> None:
    start(replace(LEGACY, ttl=0))
    manifest = record_set(ZONE.namespace, "legacy", "A", "203.0.113.9")
    manifest["spec"]["adoption"] = {"enabled": True}
    file = tmp_path / "legacy.yaml"
    file.write_text(yaml.safe_dump(manifest))

    said = " ".join(called("plan", f"--filename={file}").out.split())

    assert "It is not adopted: its TTL is 0, and the lowest that a RecordSet can have is 1." in said
