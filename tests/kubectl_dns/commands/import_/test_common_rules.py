"""The rules for all imports hold for every format, and a file of an unknown format is refused."""

import json
from pathlib import Path

import pytest

from tests.apiserver.manifests import RECORD_SET, changed
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.commands.import_.files import ADDRESS
from tests.kubectl_dns.imported import imported

CHANGE = {"Name": "app.example.com", "Type": "A", "TTL": 300, "ResourceRecords": [{"Value": "192.0.2.9"}]}
CHANGE_BATCH = {"Changes": [{"Action": "CREATE", "ResourceRecordSet": CHANGE}]}
UNKNOWN = {
    "a change batch": CHANGE_BATCH,
    "hosted zones": {"HostedZones": [{"Id": "/hostedzone/Z1", "Name": "example.com."}]},
    "records under one key": {"records": [{"type": "A", "name": "www", "value": "192.0.2.1"}]},
    "records with a host": {"records": [{"type": "A", "host": "www", "values": ["192.0.2.1"]}]},
    "other types": {"parameters": [{"type": "string", "value": "x"}]},
    "addresses by name": {"www": ["192.0.2.1"]},
    "values of a chart": "image: {tag: v1}\nservice: {type: ClusterIP}\n",
}


def run(folder: Path, content: object, *options: str) -> Ended:
    (folder / "in").write_text(content if isinstance(content, str) else json.dumps(content))
    return called("import", folder / "in", "--zone=dns/z", "--domain=example.com", *options)


@pytest.mark.parametrize("content", UNKNOWN.values(), ids=UNKNOWN)
def test_a_file_of_another_tool_is_refused(content: object, tmp_path: Path) -> None:
    done = run(tmp_path, content)

    assert (done.status, done.out) == (2, "")
    assert f"{tmp_path / 'in'} has no records in a known format" in done.err


@pytest.mark.parametrize(
    ("content", "form"),
    [(CHANGE_BATCH, "octodns"), ({"ResourceRecordSets": [CHANGE | {"Type": ""}]}, "route53")],
    ids=["octodns", "route53"],
)
def test_a_file_in_which_no_entry_has_a_type_is_refused(content: object, form: str, tmp_path: Path) -> None:
    done = run(tmp_path, content, f"--format={form}")

    assert (done.status, "no entry has a type" in done.err) == (2, True)


def test_one_entry_without_a_type_is_only_left_out(tmp_path: Path) -> None:
    done = imported(tmp_path, "a: {value: 192.0.2.1}\nb: {type: A, value: 192.0.2.1}\n")

    assert (list(done.specs), done.left) == ([("b", "A")], {("a", ""): "it has no type"})


@pytest.mark.parametrize("metadata", [{}, {"metadata": None}, {"metadata": "www"}], ids=["missing", "empty", "a text"])
def test_a_record_set_without_metadata_is_named(metadata: dict[str, object], tmp_path: Path) -> None:
    manifest = changed(RECORD_SET, spec__zoneRef={"namespace": "dns", "name": "z"})
    del manifest["metadata"]
    done = run(tmp_path, manifest | metadata)

    assert done.status == 2
    assert done.err.startswith(f"error: {tmp_path / 'in'}: record 1 has ")
    assert "metadata" in done.err


@pytest.mark.parametrize(("provider", "ttl"), [("route53", 1), ("cloudflare", 60)])
def test_a_manifests_ttl_of_zero_is_raised_too(provider: str, ttl: int, tmp_path: Path) -> None:
    manifest = changed(RECORD_SET, spec__ttl=0, spec__provider=None)
    done = imported(tmp_path, manifest, "--domain=example.com", f"--provider={provider}")

    assert [spec["ttl"] for spec in done.specs.values()] == [ttl]


def backup(name: str, type_: str, content: object) -> dict[str, object]:
    item = {"name": f"{name}.example.com", "type": type_, "content": content}
    return {"kind": "RecordList", "domain": "example.com", "items": [item]}


@pytest.mark.parametrize("values", [5, [None], None])
def test_a_broken_token_in_a_backup_is_left_out(values: object, tmp_path: Path) -> None:
    done = imported(tmp_path, backup("_acme-challenge", "TXT", {"ttl": 60, "txt": {"values": values}}))

    assert list(done.left) == [("_acme-challenge", "TXT")]


def test_an_alias_of_azure_stays_at_azure_in_every_format(tmp_path: Path) -> None:
    content = {"options": {"alias": {"resourceID": ADDRESS}}}

    assert imported(tmp_path, backup("a", "A", content), "--provider=azure").specs == {("a", "A"): content}
    assert imported(tmp_path, backup("a", "A", content), "--provider=google").specs == {}
