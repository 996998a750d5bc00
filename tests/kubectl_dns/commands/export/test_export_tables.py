"""Owners and teams export a table, edit it and import it. Only what they have edited changes."""

import csv
import re
from pathlib import Path

import pytest
import yaml

from libdnsapi.api.source_metadata.names import PIPELINE_ANNOTATION
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.exported import ADDRESS, LIVE, PROVIDERS, all_stored, auto, content, every_type, zone
from tests.kubectl_dns.imported import imported
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim
from tests.kubectl_dns.teams import TeamCluster, grant

TEXTS = [
    "=1+1",
    "+a",
    "-all",
    "@a",
    "'a",
    "'=a",
    "007",
    "1.2E+10",
    "#NAME?",
    "TRUE",
    "Mar-1",
    " a ",
    "a;=b;'c",
    "a\\;b",
]
TEAM = ("--zone=dns/public", "-nteam-a")


@pytest.mark.parametrize(("provider", "shape"), [*((name, "csv") for name in PROVIDERS), ("route53", "tsv")])
def test_an_unedited_table_changes_nothing(
    provider: str, shape: str, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    specs = [*every_type(provider), content("texts", "TXT", TEXTS) | {"adoption": {"enabled": True}}]
    if provider == "route53":
        specs += [content("group", "A", ADDRESS, weight=0) | {"setIdentifier": name} for name in ("01", "=a", "blue")]
    before = [changed(stored, metadata__labels={"a": "b"}) for stored in all_stored(provider, specs)]
    MemoryCluster(monkeypatch, zone(provider), *before)

    done = imported(tmp_path, called("export", "dns/z", "-o", shape).out, "--strict", "-nother")

    assert (done.status, done.changed, done.left) == (0, {}, {})
    assert {
        new["metadata"]["name"]: changed(new, status__conditions=LIVE, metadata__generation=1) for new in done.manifests
    } == {old["metadata"]["name"]: old for old in before}


def test_a_spreadsheet_finds_no_formula_and_no_number_in_texts(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, zone("route53"), *all_stored("route53", [content("@", "TXT", TEXTS)]))
    text = called("export", "dns/z", "-ocsv").out

    assert [row["value"] for row in csv.DictReader(text.splitlines()) if row["value"][0] != '"'] == ["a;'=b;''c"]
    assert not re.search(r'(?m)(^|[,;])"?[-=+@]', text)


@pytest.mark.parametrize("shape", ["csv", "tsv"])
def test_addresses_that_look_like_numbers_get_quotes_and_come_back(
    shape: str, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    addresses = ["10.100.100.100", "192.0.2.100", "192.168.100.200"]
    MemoryCluster(monkeypatch, zone("route53"), *all_stored("route53", [content("www", "A", {"addresses": addresses})]))

    text = called("export", "dns/z", "-o", shape).out
    rows = csv.DictReader(text.splitlines(), delimiter="," if shape == "csv" else "\t")
    done = imported(tmp_path, text, "--strict")

    assert [row["value"] for row in rows] == ['"10.100.100.100"', "192.0.2.100", '"192.168.100.200"']
    assert (done.status, done.changed, done.specs["www", "A"]["a"]) == (0, {}, {"addresses": addresses})


@pytest.mark.parametrize(
    ("cells", "ttl", "options", "said"),
    [
        (",,", None, {"ttl": "Auto", "proxied": True, "comment": "c"}, "keeps the options comment, proxied"),
        ('60,no,{"comment": null}', 60, {"proxied": False}, "loses options.ttl, options.comment"),
    ],
)
def test_an_option_goes_only_on_request(
    cells: str, ttl: int | None, options: object, said: str, tmp_path: Path
) -> None:
    with pytest.MonkeyPatch.context() as monkeypatch:
        before = all_stored("cloudflare", [auto("a", "A", ADDRESS, proxied=True, comment="c")])
        MemoryCluster(monkeypatch, zone("cloudflare"), *before)
        done = imported(tmp_path, f"name,type,value,ttl,proxied,options\na,A,192.0.2.9,{cells}", "-ndns")

    assert (done.specs["a", "A"].get("ttl"), done.specs["a", "A"]["options"]) == (ttl, options)
    assert said in done.said


def test_a_team_edits_adds_and_removes_rows(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    web, old, app = (claim(name, spec__name=name, status__fqdn=f"{name}.example.com") for name in ("web", "old", "app"))
    TeamCluster(monkeypatch, grant(), web, old, changed(app, metadata__annotations={PIPELINE_ANNOTATION: "p"}))
    exported = called("export", "example.com", "-nteam-a", "-ocsv")
    edited = exported.out.replace("old.example", "new.example") + "web,A,,192.0.2.2\napp,A,,192.0.2.2\n"

    done = imported(tmp_path, edited, *TEAM)

    assert "a pipeline writes it" in exported.err
    assert "a pipeline writes it" in done.left["app", "A"]
    assert [new["metadata"]["name"] for new in done.manifests] == ["new.example.com-a", "web"]
    assert done.specs["web", "A"]["a"] == ADDRESS
    assert "adoption" not in done.manifests[0]["spec"]
    assert "1 RecordSet without a row will not be deleted: team-a/old" in done.said
    assert "adoption" in imported(tmp_path, edited, *TEAM, "--adopt").manifests[0]["spec"]


@pytest.mark.parametrize("shape", ["manifests", "bind", "octodns", "json", "tsv"])
@pytest.mark.parametrize("grants", [0, 1])
def test_a_team_exports_its_own_records(shape: str, grants: int, monkeypatch: pytest.MonkeyPatch) -> None:
    foreign = claim("other", address="203.0.113.1", metadata__namespace="team-b")
    TeamCluster(monkeypatch, PUBLIC, claim("www"), foreign, *[grant()] * grants)

    done = called("export", "dns/public", "-nteam-a", "-o", shape)

    assert ("192.0.2.1" in done.out, "203.0.113.1" in done.out) == (True, False)
    assert "only the records of namespace team-a" in done.err
    if shape == "manifests":
        assert yaml.safe_load(done.out)["spec"] == claim("www")["spec"]


@pytest.mark.parametrize(
    ("row", "status", "said"),
    [("a,TXT,vendor=1", 1, "removes the SPF policy"), ("a,A,192.0.2.1", 0, "it replaces 192.0.2.2")],
)
def test_another_table_names_the_values_that_it_lacks(
    row: str, status: int, said: str, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    specs = [content("a", "TXT", ["v=spf1 mx -all"]), content("a", "A", ADDRESS)]
    MemoryCluster(monkeypatch, zone("route53"), *all_stored("route53", specs))

    done = imported(tmp_path, f"host,type,value\n{row}", "-ndns", "--strict")

    assert (done.status, said in done.said) == (status, True)


@pytest.mark.parametrize(
    ("now", "written", "said"),
    [
        ([claim("www", address="192.0.2.9", metadata__generation=2)], 0, "has changed since"),
        ([], 1, "no longer exists"),
    ],
)
def test_an_old_export_reverts_nothing_in_silence(
    now: list[dict], written: int, said: str, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    TeamCluster(monkeypatch, grant(), claim("www"))
    table = called("export", "example.com", "-nteam-a", "-ocsv").out
    TeamCluster(monkeypatch, grant(), *now)

    done, forced = (imported(tmp_path, text, *TEAM, "--strict") for text in (table, table.replace("www (1)", "")))

    assert (done.status, len(done.manifests), said in done.said) == (1, written, True)
    assert (forced.status, forced.specs["www", "A"]["a"]) == (0, {"addresses": ["192.0.2.1"]})


@pytest.mark.parametrize(("reason", "stays"), [("ExternalResourceNotFound", False), ("ProviderChangePending", True)])
def test_no_adopt_ends_only_an_adoption_that_found_nothing(
    reason: str, stays: bool, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    conditions = [LIVE[0], LIVE[1] | {"status": "False", "reason": reason}]
    TeamCluster(monkeypatch, grant(), claim("www", spec__adoption={"enabled": True}, status__conditions=conditions))

    done = imported(tmp_path, "name,type,value\nwww,A,192.0.2.1", *TEAM, "--no-adopt")

    assert ("adoption" in done.manifests[0]["spec"]) is stays


@pytest.mark.parametrize(
    ("flags", "owners", "is_noted"),
    [
        (["-nteam-a"], ["team-a", "team-b"], True),
        (["-nteam-a"], ["team-a"], False),
        (["-ndns"], ["team-a", "team-b"], False),
        ([], ["team-a", "team-b"], False),
    ],
)
def test_a_reader_of_the_zone_learns_that_the_namespace_limits_nothing(
    flags: list[str], owners: list[str], *, is_noted: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    MemoryCluster(monkeypatch, PUBLIC, *(claim(owner, spec__name=owner, metadata__namespace=owner) for owner in owners))

    done = called("export", "dns/public", "-ocsv", *flags)

    assert [row["namespace"] for row in csv.DictReader(done.out.splitlines())] == owners
    assert ("does not limit the export: this has the records of 1 other namespace." in done.err) == is_noted
