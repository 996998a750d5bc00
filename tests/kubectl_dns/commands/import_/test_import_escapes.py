"""Escapes, quotes and spellings of values that differ between formats."""

from pathlib import Path

import pytest

from kubectl_dns.commands.import_ import route53, terraform
from kubectl_dns.readers.found import ReadOptions
from tests.kubectl_dns.imported import imported


@pytest.mark.parametrize(("written", "text"), [(r"a\073b", "a;b"), (r"a\\101b", r"a\101b"), (r"a\\\101b", r"a\Ab")])
def test_a_text_from_route53_has_one_meaning_in_its_listing_and_in_terraform(written: str, text: str) -> None:
    listed = {"Name": "www.example.com.", "Type": "TXT", "TTL": 60, "ResourceRecords": [{"Value": f'"{written}"'}]}
    values = {"name": "www.example.com", "type": "TXT", "ttl": 60, "records": [written]}
    state = {"values": {"root_module": {"resources": [{"type": "aws_route53_record", "values": values}]}}}

    reads = (
        route53.read({"ResourceRecordSets": [listed]}, "example.com"),
        terraform.read(state, ReadOptions("example.com")),
    )

    assert [one.body for read in reads for one in read.found] == [{"values": [text]}] * 2


@pytest.mark.parametrize(
    ("written", "text"),
    [
        ('"quoted" start only', '"quoted" start only'),
        ('end only "quoted"', 'end only "quoted"'),
        ('"not closed', '"not closed'),
        ('"', '"'),
        ('"whole"', "whole"),
        ('"one" "two"', "onetwo"),
        ('""inner" quotes"', '"inner" quotes'),
    ],
)
def test_octodns_loses_only_the_quotes_around_a_whole_text(written: str, text: str, tmp_path: Path) -> None:
    done = imported(tmp_path, {"q": {"type": "TXT", "value": written}}, "--format=octodns")

    assert done.specs["q", "TXT"]["txt"] == {"values": [text]}


def test_an_ipv6_address_gets_its_short_form_as_in_a_zone_file(tmp_path: Path) -> None:
    done = imported(tmp_path, {"six": {"type": "AAAA", "value": "2001:0DB8:0:0:0:0:0:1"}}, "--format=octodns")

    assert done.specs["six", "AAAA"]["aaaa"] == {"addresses": ["2001:db8::1"]}
