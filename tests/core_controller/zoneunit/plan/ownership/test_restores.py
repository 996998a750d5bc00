"""What core lets an item from a backup do."""

import pytest

from core_controller.zoneunit.snapshot import UnitSnapshot
from libdnsapi.ledger.lifecycle import state_of
from tests.core_controller.zoneunit.situations import item_after


@pytest.mark.parametrize(
    ("situations", "is_confirmed"),
    [
        ("live", False),
        ("edited-before", False),
        ("other-content", False),
        ("edited saved-result", False),
        ("edited", True),
        ("new", True),
        ("live, finish-restore, live", True),
    ],
)
async def test_only_a_record_set_of_today_or_the_operator_confirms_an_item(
    base: UnitSnapshot, situations: str, is_confirmed: bool
) -> None:
    item = item_after(base, f"live, restore, {situations}")
    assert (item.restored.confirmed, item.is_allowed) == (is_confirmed, is_confirmed)


@pytest.mark.parametrize(
    ("result", "is_proven"), [("live", True), ("unseen", False), ("conflict", False), ("edited", False)]
)
async def test_an_item_owns_only_known_content_until_it_is_programmed(
    base: UnitSnapshot, result: str, is_proven: bool
) -> None:
    assert (item_after(base, f"live, restore, new, {result}").restored is None) == is_proven


async def test_a_second_restore_keeps_the_content_of_the_first_backup(base: UnitSnapshot) -> None:
    item = item_after(base, "live, restore, edited, restore")
    assert (item.ttl, item.restored.content["ttl"]) == (60, 300)


async def test_the_deletion_of_a_restored_record_set_stays_unconfirmed(base: UnitSnapshot) -> None:
    item = item_after(base, "live, restore, live, deleted")
    assert (state_of(item), item.is_unconfirmed) == ("Deleting", True)


@pytest.mark.parametrize(("restore", "taker"), [("", "other-team"), ("restore", None)])
async def test_a_restored_deletion_gives_no_name_to_another_namespace(
    base: UnitSnapshot, restore: str, taker: str | None
) -> None:
    assert (
        item_after(base, f"live, deleted protected, {restore}, missing protected later other-team").yields_to == taker
    )
