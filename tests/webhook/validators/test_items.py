"""The keys of ledger items."""

import pytest

from libdnsapi.api.dns.zoneunit import RecordSetItem
from tests.webhook.objects import item
from webhook.validators.items import item_problems


@pytest.mark.parametrize(("moved_from", "paths"), [("www", []), (None, ["spec.recordSets[0].recordSetName"])])
def test_only_a_moved_item_may_have_a_key_that_no_record_set_can_have(moved_from: str | None, paths: list[str]) -> None:
    moved = RecordSetItem.model_validate(item(recordSetName="www~0123456789ab", movedFrom=moved_from))
    assert [problem.path for problem in item_problems([moved], {})] == paths
