"""Route 53 writes escapes as octal numbers, and Terraform's state has them as Route 53 wrote them."""

import pytest

from kubectl_dns.commands.import_ import route53, terraform
from kubectl_dns.readers.found import ReadOptions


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
