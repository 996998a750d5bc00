"""The sources may delete a RecordSet that has their mark."""

import pytest

from libdnsapi.api.source_metadata.generated import GENERATED_ANNOTATION, has_mark_of_sources
from libdnsapi.api.source_metadata.names import MANAGED_BY, MANAGED_BY_LABEL


@pytest.mark.parametrize(
    ("manager", "annotations", "expected"),
    [
        (MANAGED_BY, {}, True),
        ("platform", {GENERATED_ANNOTATION: "www"}, True),
        ("platform", {GENERATED_ANNOTATION: "the-original-of-a-copy"}, False),
        (None, {GENERATED_ANNOTATION: "www"}, False),
        ("Helm", {GENERATED_ANNOTATION: "www", "meta.helm.sh/release-name": "shop"}, False),
    ],
)
def test_only_a_record_set_that_nobody_took_over_has_the_mark(
    manager: str | None, annotations: dict, expected: bool
) -> None:
    labels = {MANAGED_BY_LABEL: manager} if manager else {}
    assert has_mark_of_sources("www", labels, annotations) is expected
