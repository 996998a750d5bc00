"""A take-over at the bridge does not rewrite a record for a TTL that no object has named."""

from dataclasses import replace

import pytest

from libdnsapi.api.providers.bridge.names import BRIDGE_GROUP
from tests.libdnsapi.sources.records.endpoints import OLD, TAKES, made_by


@pytest.mark.parametrize(
    ("ttl", "policy", "keeps"), [(None, "sync", True), (300, "sync", None), (None, "create-only", None)]
)
def test_only_a_ttl_that_an_object_names_is_corrected(ttl: int | None, policy: str, *, keeps: bool | None) -> None:
    zones = tuple(replace(one, provider=one.provider.model_copy(update={"name": BRIDGE_GROUP})) for one in TAKES.zones)
    made = made_by(replace(TAKES, zones=zones, policy=policy), replace(OLD, options=replace(OLD.options, ttl=ttl)))
    assert (made.spec.ttl, made.spec.adoption.get("keepTTL")) == (300, keeps)
