"""What counts as evidence that the leader has deleted a record."""

from datetime import datetime
from itertools import pairwise

import pytest

from core_controller.followers.endings import find_deleted_in_history, update_endings
from core_controller.zoneunit.plan.acceptance.deletion_policy import Outcome
from libdnsapi.api.dns.recordset import RecordSet
from tests.core_controller.followers.pairs import entry
from tests.core_controller.zoneunit.objects import record_set

OWNED, UNOWNED, COMPLETED = entry().place, entry(marked=False).place, entry(completed=True).place
SAVED = entry(completed=True, restored={"at": "2026-01-01T00:00:00Z", "content": {}, "confirmed": False}).place


@pytest.mark.parametrize(
    ("versions", "is_deleted"),
    [
        ([OWNED, COMPLETED, None], True),
        ([COMPLETED, None], True),
        ([OWNED, COMPLETED, None, UNOWNED, COMPLETED, None], True),
        ([OWNED, None], False),
        ([OWNED, UNOWNED, COMPLETED, None], False),
        ([OWNED, COMPLETED, None, OWNED, None], False),
        ([None, SAVED, None], False),
    ],
)
@pytest.mark.spec("CORE-FO-005")
def test_the_ledger_proves_only_the_completed_deletion_of_an_own_record(versions: list, is_deleted: bool) -> None:
    known = {}
    for old, new in pairwise(versions):
        known = update_endings(known, old, new)
    assert any(each.outcome is Outcome.DELETED for each in known.values()) is is_deleted


def at(hour: int) -> str:
    return f"2026-01-01T{hour:02}:00:00Z"


def write(cause: str, hour: int, **fields: object) -> dict:
    return {"name": "www.example.com", "type": "A", "cause": cause, "time": at(hour)} | fields


@pytest.mark.parametrize(
    ("entries", "gap_until", "leader_since", "is_deleted"),
    [
        ([write("Created", 1), write("Deleted", 5)], 4, 0, True),
        ([write("Deleted", 5), write("Created", 6)], 0, 0, False),
        ([write("Deleted", 5, unconfirmed=True)], 0, 0, False),
        ([write("Deleted", 5, setIdentifier="blue")], 0, 0, False),
        ([write("Deleted", 1)], 0, 0, False),
        ([write("Deleted", 5)], 6, 0, False),
        ([write("Deleted", 5)], 0, 6, False),
        ([], 0, 0, False),
    ],
)
def test_the_history_proves_only_a_deletion_that_is_certainly_the_last_write(
    entries: list, gap_until: int, leader_since: int, is_deleted: bool
) -> None:
    page = {"sequence": 1, "since": at(0), "until": at(9), "entries": entries, "gaps": [{"until": at(gap_until)}]}
    copy = RecordSet.model_validate(record_set("www", created=at(2))[1])
    found = find_deleted_in_history([{"spec": page}], "example.com", datetime.fromisoformat(at(leader_since)), [copy])
    assert list(found) == [copy] * is_deleted
