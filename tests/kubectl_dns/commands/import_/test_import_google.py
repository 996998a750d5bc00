"""`import` reads what gcloud lists, and Terraform's record sets of Cloud DNS."""

import json
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.kubectl_dns.calls import called
from tests.kubectl_dns.imported import imported, state

SOA = "ns-cloud-a1.googledomains.com. cloud-dns-hostmaster.google.com. 1 21600 3600 259200 300"
RECORDS: list[dict[str, Any]] = [
    {"name": "example.com.", "type": "SOA", "ttl": 21600, "rrdatas": [SOA]},
    {"name": "example.com.", "type": "TXT", "ttl": 60, "rrdatas": ['"v=spf1 -all"', r'"say \"hi\""', "word"]},
    {"name": "*.example.com.", "type": "A", "ttl": 300, "rrdatas": ["192.0.2.1", "192.0.2.2"]},
    {"name": "example.com.", "type": "MX", "ttl": 300, "rrdatas": ["10 mail.example.net."]},
    {"name": "split.example.com.", "type": "TXT", "ttl": 300, "rrdatas": ["v=spf1 -all"]},
]
ROUTED = {"name": "geo.example.com.", "type": "A", "ttl": 300}
LISTED = [{"kind": "dns#resourceRecordSet", **one} for one in (*RECORDS, ROUTED | {"routingPolicy": {"geo": {}}})]


def resources(name: str, project: str = "acme", visibility: str = "public") -> list[dict[str, Any]]:
    zone = {"name": name, "project": project, "dns_name": "example.com.", "visibility": visibility}
    records = [*(one | {"routing_policy": []} for one in RECORDS), ROUTED | {"routing_policy": [{"geo": []}]}]
    return [
        {"type": "google_dns_managed_zone", "values": zone},
        *(
            {"type": "google_dns_record_set", "values": one | {"managed_zone": name, "project": project}}
            for one in records
        ),
    ]


FILES = {
    "json": LISTED,
    "yaml": yaml.safe_dump_all(LISTED, explicit_start=True),
    "chosen fields": [{key: one[key] for key in one if key != "kind"} for one in LISTED],
    "answer of the API": {"kind": "dns#resourceRecordSetsListResponse", "rrsets": LISTED},
    "terraform": state(*resources("main")),
}


@pytest.mark.parametrize("form", FILES)
def test_all_forms_give_the_same_record_sets(tmp_path: Path, form: str) -> None:
    done = imported(tmp_path, FILES[form])

    assert {one["spec"]["provider"]["name"] for one in done.manifests} == {"google.dns.appthrust.io"}
    assert done.specs == {
        ("@", "TXT"): {"ttl": 60, "txt": {"values": ["v=spf1 -all", 'say "hi"', "word"]}},
        ("*", "A"): {"ttl": 300, "a": {"addresses": ["192.0.2.1", "192.0.2.2"]}},
        ("@", "MX"): {"ttl": 300, "mx": {"records": [{"preference": 10, "exchange": "mail.example.net"}]}},
    }
    assert "routing policy" in done.left["geo", "A"]
    assert "spaces outside of quotes" in done.left["split", "TXT"]


@pytest.mark.parametrize("zone_id", ["acme/main", "main", "4001"])
def test_a_zone_of_a_state_is_chosen_by_name_or_number(tmp_path: Path, zone_id: str) -> None:
    zone, *records = resources("main")
    zone["values"]["managed_zone_id"] = 4001
    done = imported(tmp_path, state(zone, *records[:2], *resources("second")), f"--zone-id={zone_id}")

    assert list(done.specs) == [("@", "TXT")]


def test_the_summary_neither_guesses_the_provider_nor_mentions_shared_zones(tmp_path: Path) -> None:
    (tmp_path / "in.json").write_text(json.dumps(LISTED))
    said = called("import", tmp_path / "in.json", "--zone=dns/z").err

    assert [words in said for words in ("adopt existing records", "a guess", "share the zone")] == [True, False, False]


def test_the_listing_of_a_private_zone_gets_a_warning(tmp_path: Path) -> None:
    start = LISTED[0] | {"rrdatas": [SOA.replace("cloud-a1", "gcp-private")]}

    assert "this is a private zone" in str(imported(tmp_path, [start, *LISTED[1:]]).answer["notes"])


@pytest.mark.parametrize(
    ("content", "words"),
    [
        ({"rrsets": LISTED, "nextPageToken": "a"}, "only one page"),
        (LISTED * 2, "it lists two managed zones"),
        ([LISTED[0], LISTED[2] | {"rrdatas": "192.0.2.1"}], "record 2 has `rrdatas` with the wrong type"),
        (state(*resources("main"), *resources("main", "other")), "records of 2 zones"),
        (state(*resources("inner", visibility="private")), "give --zone-id acme/inner"),
    ],
)
def test_an_unclear_file_is_refused_with_the_cause(tmp_path: Path, content: object, words: str) -> None:
    (tmp_path / "in.json").write_text(json.dumps(content))
    done = called("import", tmp_path / "in.json", "--zone=dns/z")

    assert (done.out, words in done.err) == ("", True), done.err


@pytest.mark.parametrize(
    "table",
    ['NAME  TYPE  TTL  DATA\nexample.com.  TXT  300  "a"\n', "NAME: example.com.\nTYPE: A\nTTL: 300\nDATA: 1\n"],
)
def test_the_table_of_gcloud_is_not_read_as_a_zone_file(tmp_path: Path, table: str) -> None:
    (tmp_path / "in.txt").write_text(table)
    done = called("import", tmp_path / "in.txt", "--zone=dns/z", "--default-ttl=60")

    assert (done.out, "--format json" in done.err) == ("", True), done.err
