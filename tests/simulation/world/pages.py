"""Lists of several pages. Others can write between two pages."""

from collections.abc import Callable, Container
from dataclasses import dataclass
from typing import Any

from tests.simulation.world.calls import Calls
from tests.simulation.world.records import Key, Records


@dataclass(frozen=True)
class Span:
    """The names from `start` to before `end`, as far as the reader wants them. None is no limit."""

    order: Callable[[Key], Any]
    start: Key | None
    end: Key | None
    wanted: Container[str] | None

    def __contains__(self, name: str) -> bool:
        place = self.order(Key(name, ""))
        has_begun = self.start is None or self.order(Key(self.start.name, "")) <= place
        has_ended = self.end is not None and self.order(Key(self.end.name, "")) <= place
        return has_begun and not has_ended and (self.wanted is None or name in self.wanted)


class Pages:
    """A name counts as read with the page that has its last record set."""

    def __init__(self, order: Callable[[Key], Any] = tuple) -> None:
        self._order = order
        self._earlier: dict[Key | None, Records] = {}
        """By the start of a page: what the pages before it showed."""

    def read(
        self, calls: Calls, records: Records, start: Key | None, wanted: Container[str] | None
    ) -> tuple[Records, Key | None]:
        """Return one page of these records, and the start of the next."""
        order, size = self._order, calls.zone.page_size
        keys = {each.key for each in records.values() if start is None or order(each.key) >= order(start)}
        ordered = sorted(keys, key=order)
        page = {id_: each for id_, each in records.items() if each.key in ordered[:size]}
        shown, end = self._earlier.get(start, {}) | page, next(iter(ordered[size:]), None)
        if end is not None:
            self._earlier[end] = shown
        calls.log.read(shown, wanted if start is None and end is None else Span(order, start, end, wanted))
        return page, end
