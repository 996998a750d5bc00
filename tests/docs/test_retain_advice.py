"""The messages that advise a deletion lead to a section of the manual that exists."""

import re

import pytest

from libdnsapi.api.deletions.retain_advice import KEEP_ZONE_RECORDS, REPLACE_ZONE
from tests.docs.pages import ROOT


@pytest.mark.parametrize("advice", [KEEP_ZONE_RECORDS, REPLACE_ZONE])
def test_the_way_to_keep_records_is_a_heading_of_its_page(advice: str) -> None:
    ((path, anchor),) = re.findall(r"(docs/\S+\.md)#([\w-]+)", advice)
    headings = re.findall(r"^#+ (.*)$", (ROOT / path).read_text(), re.MULTILINE)

    assert anchor in [heading.lower().replace(" ", "-") for heading in headings]
