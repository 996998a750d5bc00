"""The plugin reads a Zone's annotations as core does."""

import pytest

from kubectl_dns.objects.models import Zone
from kubectl_dns.objects.zone_facts import is_paused
from libdnsapi.api.names import PAUSED_ANNOTATION
from tests.apiserver.manifests import changed
from tests.kubectl_dns.memory_cluster import PUBLIC


@pytest.mark.parametrize(("value", "expected"), [("true", True), ("True", True), ("false", False), ("", False)])
def test_a_zone_is_paused_by_its_annotation_in_any_case(value: str, expected: bool) -> None:
    zone = Zone.read(changed(PUBLIC, metadata__annotations={PAUSED_ANNOTATION: value}))

    assert is_paused(zone) is expected
