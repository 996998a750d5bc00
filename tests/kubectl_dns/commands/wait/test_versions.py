"""A difference that the sources wrote after an object's last change comes from their settings."""

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.wait.versions import is_written_after
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.source_kinds import INGRESS, Source


def written(*writes: tuple[int, str]) -> Document:
    entries = [{"time": f"2026-01-01T00:00:0{second}Z", "fieldsV1": {field: {}}} for second, field in writes]
    return {"metadata": {"managedFields": entries}}


@pytest.mark.parametrize(
    ("source", "record_set", "expected"),
    [
        (written((1, "f:spec")), written((2, "f:spec")), True),
        (written((1, "f:spec"), (3, "f:status")), written((2, "f:spec")), False),
        (written((3, "f:metadata")), written((2, "f:spec"), (4, "f:status")), False),
        (written(), written((2, "f:spec")), False),
    ],
    ids=["written later", "a new address", "only core wrote later", "no times"],
)
def test_only_a_later_spec_proves_that_the_sources_have_seen_a_version(
    source: Document, record_set: Document, expected: bool
) -> None:
    assert is_written_after([RecordSet.read(record_set)], Source(INGRESS, source)) is expected
