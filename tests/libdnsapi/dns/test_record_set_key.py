"""The identity of a record set at one name."""

import pytest

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.dns.record_set_key import RecordSetKey


def test_a_key_from_a_record_type_equals_the_key_from_its_text() -> None:
    assert {RecordSetKey(RecordType.MX): 1}[RecordSetKey("MX", "")] == 1


@pytest.mark.parametrize(
    ("one", "other", "conflict", "because_of_cname"),
    [
        (RecordSetKey("A"), RecordSetKey("A"), True, False),
        (RecordSetKey("A"), RecordSetKey("AAAA"), False, False),
        (RecordSetKey("CNAME"), RecordSetKey("CNAME"), True, False),
        (RecordSetKey("CNAME"), RecordSetKey("TXT"), True, True),
        (RecordSetKey("A", "eu"), RecordSetKey("A", "eu"), True, False),
        (RecordSetKey("A", "eu"), RecordSetKey("A", "us"), False, False),
        (RecordSetKey("A", "eu"), RecordSetKey("A"), True, False),
        (RecordSetKey("CNAME", "eu"), RecordSetKey("CNAME", "us"), False, False),
        (RecordSetKey("CNAME", "eu"), RecordSetKey("A", "us"), True, True),
    ],
)
def test_keys_conflict_within_a_type_unless_identifiers_separate_them_and_across_types_by_cname(
    one: RecordSetKey, other: RecordSetKey, conflict: bool, because_of_cname: bool
) -> None:
    assert one.conflicts_with(other) is other.conflicts_with(one) is conflict
    assert one.cname_excludes(other) is other.cname_excludes(one) is because_of_cname
