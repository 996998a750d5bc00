"""Admission tells whoever publishes an address beside that of another namespace."""

import pytest

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import JsonObject
from tests.webhook.objects import creation, record_set, zone
from tests.webhook.validators.requests import LABELS, REFUSED, known
from webhook.validators.previews import preview_record_set
from webhook.validators.snapshot import Snapshot


@pytest.mark.parametrize("in_zone", [zone(), zone(spec__protection={})])
def test_an_address_of_another_namespace_is_named(in_zone: JsonObject) -> None:
    theirs = known("tenant", "www", RecordType.AAAA)
    snapshot = Snapshot(record_sets=(theirs,), labels=LABELS, zone=Zone.model_validate(in_zone))
    (warning,) = preview_record_set(creation(record_set()), snapshot).warnings

    assert warning.startswith(f"{REFUSED}RecordSetConflict ({theirs.key}): AAAA www in Zone app/example-com")
