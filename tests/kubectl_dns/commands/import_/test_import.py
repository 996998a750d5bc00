"""`kubectl dns import` keeps record sets unchanged, and gives a reason for each one that it skips."""

import json
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, cast

import pytest
import yaml

from kubectl_dns.commands.import_ import terraform
from kubectl_dns.commands.import_.run import run
from kubectl_dns.readers.target import ImportOwner
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import JsonObject
from route53_controller.aws import shapes
from route53_controller.aws.wire.record_sets import desired_record_set, matches
from tests.docs.takeovers import DOMAIN, KEPT, LEFT, item, plain
from tests.kubectl_dns.commands.import_.files import (
    BIND,
    ENDPOINTS,
    OCTODNS,
    SAME,
    TERRAFORM,
    ZONE_RESOURCE,
    made,
    specs,
    terraform_state,
)

if TYPE_CHECKING:
    from types_aiobotocore_route53.type_defs import ResourceRecordSetOutputTypeDef


@pytest.mark.parametrize(("content", "name"), [(BIND, "zone.db"), (OCTODNS, "example.com.yaml")])
def test_one_zone_is_the_same_from_every_tool(content: str, name: str) -> None:
    result = made(content, name)

    assert specs(result) == SAME
    assert {one.type for one in result.left} <= {"SOA", "NS"}


SAVED = {
    "crlf": lambda text: text.replace("\n", "\r\n").encode(),
    "cr": lambda text: text.replace("\n", "\r").encode(),
    "utf-8 with mark": lambda text: text.encode("utf-8-sig"),
    "utf-16": lambda text: text.encode("utf-16"),
    "no final line end": lambda text: text.rstrip("\n").encode(),
    "empty lines": lambda text: f"\n\n{text}\n\n".encode(),
}


@pytest.mark.parametrize("saved", SAVED)
@pytest.mark.parametrize(("content", "name"), [(BIND, "zone.db"), (OCTODNS, "example.com.yaml")])
def test_it_does_not_matter_how_an_editor_saves_a_file(content: str, name: str, saved: str) -> None:
    assert specs(made(SAVED[saved](content), name)) == SAME


@pytest.mark.parametrize("domain", ["", "Example.COM.", "example.com"])
def test_the_domain_can_be_written_as_people_write_it(domain: str) -> None:
    assert specs(made(BIND, domain=domain)) == SAME


BEYOND_JQ = [one for one, _ in LEFT if one["Type"] == "SRV" or "_" in json.dumps(one)]
"""The example program in jq leaves out other types than the first seven, and most names with underscores."""
NOT_HELD = [one for one in LEFT if one[0] not in BEYOND_JQ]


@pytest.mark.parametrize("listed", KEPT + BEYOND_JQ, ids=lambda listed: f"{listed['Name']} {listed['Type']}")
def test_a_record_set_of_route_53_is_claimed_as_it_stands(listed: JsonObject) -> None:
    (manifest,) = made(json.dumps({"ResourceRecordSets": [listed]}), domain=DOMAIN).manifests
    claim = RecordSet.model_validate(manifest)
    observed = shapes.record_set(cast("ResourceRecordSetOutputTypeDef", listed))

    assert claim.spec.adoption == {"enabled": True}
    assert matches(desired_record_set(item(claim), DOMAIN), observed)


def test_a_listed_ttl_of_zero_is_changed() -> None:
    (listed,) = (one for one, _ in NOT_HELD if one.get("TTL") == 0)
    result = made(json.dumps({"ResourceRecordSets": [listed]}), domain=DOMAIN)

    assert [(one.ttl, len(one.changes)) for one in result.taken] == [(1, 1)]


@pytest.mark.parametrize(
    ("listed", "why"),
    [row for row in NOT_HELD if row[0].get("TTL") != 0],
    ids=lambda part: part if isinstance(part, str) else part["Name"],
)
def test_what_cannot_be_held_is_left_with_a_reason(listed: JsonObject, why: str) -> None:
    result = made(json.dumps({"ResourceRecordSets": [listed]}), domain=DOMAIN)

    assert why
    assert result.manifests == []
    assert [bool(one.left) for one in result.left] == [True]


@pytest.mark.parametrize("written", [json.dumps, yaml.safe_dump], ids=["json", "yaml"])
def test_a_list_of_records_is_read_as_queries_of_the_aws_program_leave_it(written: Callable[[object], str]) -> None:
    listed = [plain("www.example.com.", "A", "192.0.2.1")]
    whole = made(json.dumps({"ResourceRecordSets": listed}), domain=DOMAIN)

    assert made(written(listed), domain=DOMAIN).manifests == whole.manifests != []


def test_numbers_are_numbers_however_the_file_has_them() -> None:
    listed = [plain("a.example.com.", "A", "192.0.2.1") | {"TTL": ttl} for ttl in ("300", 300.0)]

    for one in listed:
        (manifest,) = made(json.dumps({"ResourceRecordSets": [one]}), domain=DOMAIN).manifests
        assert repr(manifest["spec"]["ttl"]) == "300"


def test_names_of_octodns_are_texts_whatever_yaml_takes_them_for() -> None:
    content = "x-defaults: &d {type: A, value: 192.0.2.1}\nno: {<<: *d}\n1.10: *d\n007: {type: TXT, value: yes}\n"

    assert [name for name, _ in specs(made(content, "example.com.yaml"))] == ["x-defaults", "no", "1.10", "007"]
    assert specs(made(content, "example.com.yaml"))["007", "TXT"]["txt"] == {"values": ["yes"]}


def test_a_text_with_the_quotes_of_a_spreadsheet_is_read() -> None:
    result = made('$ORIGIN example.com.\nwww\t300\tIN\tTXT\t"""v=spf1 include:x ~all"""\n')

    assert specs(result) == {("www", "TXT"): {"ttl": 300, "txt": {"values": ["v=spf1 include:x ~all"]}}}


def test_a_record_without_values_is_left_out() -> None:
    result = made("www: {type: TXT, ttl: 60}\n", "example.com.yaml")

    assert [(one.name, one.left) for one in result.left] == [("www.example.com", "it has no value")]


def test_terraform_forgets_only_resources_that_are_taken_over_whole() -> None:
    result = made(terraform_state(ZONE_RESOURCE, *TERRAFORM))
    blocks, kept = terraform.removed(result.taken, result.left)

    assert specs(result)["t", "TXT"] == {"ttl": 60, "txt": {"values": ["v=12"]}}
    assert [line for line in blocks.splitlines() if "from" in line] == [
        "  from = aws_route53_record.www",
        "  from = module.dns.aws_route53_record.txt",
    ]
    assert kept == ["aws_route53_record.lb"]


def test_marks_of_external_dns_are_left_out() -> None:
    result = made(ENDPOINTS, domain=DOMAIN)

    assert specs(result) == {("shop", "A"): {"ttl": 60, "a": {"addresses": ["192.0.2.1"]}}}
    assert [one.left for one in result.left] == [
        "it is an ownership record of ExternalDNS",
        "it has a set identifier, but no routing policy",
    ]


@pytest.mark.parametrize(
    ("content", "said"),
    [
        ("", "file is empty"),
        ("www IN A 192.0.2.1\n", "the zone file does not name its domain: give it with --domain"),
        (BIND + "www 300 IN A 192.0.2.300\n", "line 16: `192.0.2.300` is not a value of type A"),
        (BIND.replace("300\tIN\tA", "300\u00a0IN\tA"), "Line 5 has a no-break space"),
        ("```\n" + OCTODNS, "Line 1 is a code fence of Markdown"),
        ('{"ResourceRecordSets": [],}', "line 1: trailing comma"),
        ('{"ResourceRecordSets": [{"Name": "a.example.com."}]}', "record 1 has no 'Type'"),
        ('{"ResourceRecordSets": [{"Name": null, "Type": "A"}]}', "record 1 has an empty or wrong value"),
        ('["www.example.com.", "api.example.com."]', "is a list of incomplete records"),
        ('[{"Name": "www.example.com.", "Values": []}]', "without --query, or with --query ResourceRecordSets"),
        ("[]", "neither a zone file nor JSON or YAML with records"),
        ("RESOURCERECORDSETS\twww.example.com.\t300\tA\n", "save the output of `aws` with --output json"),
        ('{"ResourceRecordSets": 1}', "does not have the structure of a route53 file"),
        ("www:\n\ttype: A\n", "line 2: YAML is indented with spaces, not with tabs"),
        (BIND + '"t\t300\tIN\tTXT\t""a b"""\n', "Line 16 is in quotes, as spreadsheets save it"),
        ("www.example.com,A,300,192.0.2.1\n", "This looks like a table (CSV)"),
        ('{"terraform_version": "1.9.0", "resources": []}', "use the output of `terraform show -json`"),
        ("kind: Deployment\napiVersion: apps/v1\n", "no records in a known format"),
    ],
)
def test_a_file_that_cannot_be_read_is_told_with_its_cause(content: str, said: str) -> None:
    with pytest.raises(CommandError) as told:
        made(content)

    assert said in "\n".join([told.value.message, *told.value.hints])


def test_names_are_divided_among_their_owners_and_zones_do_not_meet() -> None:
    owners = (ImportOwner("team-b", ("*.shop", "www")), ImportOwner("team-c", ("@",)))
    first = made(BIND, owners=owners).manifests
    second = made(BIND.replace("example.com", "example.net"), owners=owners).manifests
    keys = {(one["metadata"]["namespace"], one["metadata"]["name"]) for one in [*first, *second]}

    assert len(keys) == len(first) + len(second)
    assert ("team-b", "api.shop.example.com-cname") in keys
    assert ("team-c", "example.com-a") in keys
    assert ("team-a", "u-dmarc.example.com-txt") in keys


def test_all_that_was_read_is_written_or_named(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    file = tmp_path / "zone.db"
    file.write_text(f"{BIND}old 60 HINFO pc linux\napi 120 A 192.0.2.3\nm 120 A 192.0.2.3\nm 60 A 192.0.2.4\n")
    options = {"zone": "dns/zone", "domain": "", "namespace": "", "owners": (), "form": None, "removed": None}
    chosen = {"adopt": True, "everything": False, "strict": True, "provider": "", "shape": "yaml"}
    status = run(file=str(file), **options, **chosen)  # type: ignore[arg-type]  # both are the command's options
    told = capsys.readouterr()

    assert status == 1
    assert len(list(yaml.safe_load_all(told.out))) == len(SAME) + 1
    assert told.err.splitlines() == [
        "read 13 record sets of example.com (BIND): 9 written, 4 left out",
        "  note      the provider route53 is a guess; if the Zone has another, give --provider",
        "  changed   _dmarc.example.com  TXT  its strings are joined into one text, which is published with the first "
        "edit",
        "  changed   m.shop.example.com  A  its records have different TTLs (120, 60); all get 120",
        "  left out  example.com  SOA  the provider manages it",
        "  left out  example.com  NS  the provider manages it",
        "  left out  old.shop.example.com  HINFO  HINFO records are not supported",
        "  left out  api.shop.example.com  A  this provider does not allow it beside the CNAME record set of its name",
        "  warning   example.com  TXT  spec.txt.values[0]: an SPF policy must begin with v=spf1 and a space",
        "Next: kubectl dns plan --filename FILE",
        "Then: kubectl apply --filename FILE",
        "The RecordSets adopt existing records. If the provider does not have them, import with --no-adopt.",
        "If clusters share the zone, the Zone needs the annotation dns.appthrust.io/allow-adoption=true.",
    ]
