"""Changes of single records, and names read from a whole list."""

from random import Random

import pytest

from libdnsapi.engine.adapter import NameChange, Page, Priority, RecordKey, RecordSet, Service
from libdnsapi.engine.dialect import ZoneFileDialect
from libdnsapi.engine.records import RecordOperation, in_calls, record_changes

DIALECT = ZoneFileDialect()


def wanted(*values: str, ttl: int = 300, type_: str = "AAAA", name: str = "www") -> RecordSet:
    return RecordSet(RecordKey(name, type_), ttl, values)


def listed(**records: str) -> RecordSet:
    return RecordSet(RecordKey("www", "AAAA"), 300, tuple(records.values()), handles=tuple(records))


@pytest.mark.parametrize(
    ("before", "after", "changes"),
    [
        (listed(a="::1"), wanted("0::01"), []),
        (listed(a="::1"), wanted("::2", "::1"), ["CREATE  ::2"]),
        (listed(a="::1", b="::2"), wanted("::3", "::1"), ["UPDATE b ::3"]),
        (listed(a="::1", b="::2"), wanted("::2", ttl=60), ["DELETE a ::1", "UPDATE b ::2"]),
        (listed(a="::1", b="0::1"), wanted("::1"), ["DELETE a ::1"]),
        (listed(a="::1"), wanted("x.", type_="CNAME"), ["DELETE a ::1", "CREATE  x."]),
        (listed(ours="::1", theirs="::2"), listed(theirs="::2"), ["DELETE ours ::1"]),
    ],
)
def test_only_records_that_differ_are_touched(before: RecordSet, after: RecordSet, changes: list[str]) -> None:
    found = record_changes(NameChange("www", (before,), (after,)), DIALECT)
    assert [f"{each.operation.name} {each.handle} {each.record.values[0]}" for each in found] == changes


@pytest.mark.parametrize("seed", range(50))
def test_every_step_leaves_an_answer_without_duplicates_and_the_last_gives_the_wanted_one(seed: int) -> None:
    random = Random(seed)  # noqa: S311 — seeded
    old, new = ([f"::{n}" for n in random.sample(range(1, 9), random.randint(1, 6))] for _ in range(2))
    records = {f"id{n}": value for n, value in enumerate(old)}
    changes = record_changes(NameChange("www", (listed(**records),), (wanted(*new),)), DIALECT)
    for number, change in enumerate(changes):
        if change.operation is RecordOperation.DELETE:
            del records[change.handle]
        else:
            records[change.handle or number] = change.record.values[0]
        assert 0 < len(records) == len(set(records.values()))
    assert sorted(records.values()) == sorted(new)
    assert len(changes) == max(len(set(old) - set(new)), len(set(new) - set(old)))


def test_the_records_of_a_name_go_in_one_call() -> None:
    sizes = {"a": 2, "b": 1, "c": 1, "d": 4}
    batch = [NameChange(name, (), (wanted(*(f"::{n}" for n in range(sizes[name])), name=name),)) for name in sizes]
    calls = ["".join(each.record.key.name for each in call) for call in in_calls(batch, DIALECT, 3)]
    assert calls == ["aab", "c", "dddd"]


async def test_without_a_look_up_of_its_own_a_service_reads_all_pages_or_none() -> None:
    first, second = wanted("::1"), wanted('"x"', type_="TXT")

    class Paged(Service):
        async def page(self, zone_id: str, start: object = None, *, priority: Priority = Priority.USER) -> Page:
            return Page((first,), 0) if start is None else Page((second,))

    goes_on = iter([True, False]).__next__
    assert await Paged().look_up("z", ["www", "no"], 1, goes_on, Priority.USER) == {"www": (first, second), "no": ()}
    assert await Paged().look_up("z", ["www"], 1, goes_on, Priority.USER) == {}
