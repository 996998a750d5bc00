"""A long list of ledger items is filtered before any of them is read as a model."""

import pytest

from kubectl_dns.objects.ledgers import may_lack_record_set
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.ledger.lifecycle import ItemState, state_of
from libdnsapi.ledger.transitions import StateFields

TIME = "2026-01-01T00:00:00Z"
VALUES = {
    "allowed": False,
    "deletion_revoked_at": TIME,
    "deletion_due_at": TIME,
    "waiting_since": TIME,
    "skips_delay": "Immediate",
    "replaced_by": "new",
    "yields_to": "other",
    "moved_from": "old",
    "restored": {"at": TIME, "content": {}, "confirmed": False},
}
"""A value for each state field that is not simply set to True."""
CLAIMED = {ItemState.ACTIVE, ItemState.SUSPENDED, ItemState.RESTORED, ItemState.REVOKED}


@pytest.mark.parametrize("field", StateFields.__annotations__)
def test_the_filter_agrees_with_the_state_of_an_item(field: str) -> None:
    identity = {"record_set_namespace": "team", "record_set_name": "www", "name": "www", "type": "A"}
    item = RecordSetItem.model_validate(identity | {field: VALUES.get(field, True)})

    assert may_lack_record_set(item.to_json()) == (state_of(item) not in CLAIMED)
