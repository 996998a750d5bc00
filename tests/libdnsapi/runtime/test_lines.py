"""No namespace waits behind the flood of another, and each flood still ends."""

import pytest

from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.lines import FLOOD, FairLine


@pytest.fixture
def line() -> FairLine[ObjectKey]:
    return FairLine[ObjectKey](lambda key: key.namespace)


def put(line: FairLine[ObjectKey], namespace: str, count: int, *, urgent: bool = False) -> list[ObjectKey]:
    keys = [ObjectKey(namespace, f"n{number}") for number in range(count)]
    for key in keys:
        line.put(key, urgent=urgent)
    return keys


def take_all(line: FairLine[ObjectKey]) -> list[ObjectKey]:
    return [line.take() for _ in range(len(line))]


def test_without_a_flood_the_keys_keep_the_order_of_their_arrival(line: FairLine[ObjectKey]) -> None:
    keys = [*put(line, "a", FLOOD), *put(line, "b", FLOOD), *put(line, "c", 1)]
    assert take_all(line) == keys


@pytest.mark.parametrize("is_flood_urgent", [False, True])
def test_a_flood_gets_every_eighth_turn_and_keeps_its_order(line: FairLine[ObjectKey], is_flood_urgent: bool) -> None:
    flood = put(line, "ci", 1000, urgent=is_flood_urgent)
    shop = put(line, "shop", 100)

    taken = take_all(line)

    assert taken.index(shop[-1]) == 99 + 14
    assert [key for key in taken if key.namespace == "ci"] == flood
    assert not line.flooding


def test_floods_take_turns(line: FairLine[ObjectKey]) -> None:
    put(line, "a", 1000)
    put(line, "b", FLOOD + 1)
    assert [key.namespace for key in take_all(line)[: 2 * FLOOD]] == ["a", "b"] * FLOOD


def test_a_key_that_becomes_urgent_goes_first_in_its_flood_and_waits_once(line: FairLine[ObjectKey]) -> None:
    *others, last = put(line, "ci", 1000)
    line.put(last, urgent=True)
    assert take_all(line) == [last, *others]
