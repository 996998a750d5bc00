"""A text that a webhook provider has split is taken back at once, unless something else goes wrong too."""

from collections.abc import Callable, Collection

from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.objects import Content, Objects
from tests.simulation.judge.ownership import Ownership, changed_keys, content
from tests.simulation.world.records import Key, at
from tests.simulation.world.zone import Write

PUT_BACK = 5
"""Seconds from the start of a change until its old record sets are back."""


class SplitJudge:
    """Nobody asked for the pieces. For all other rules, they and their removal are therefore a stranger's writes."""

    def __init__(self, objects: Objects, ownership: Ownership, broken: Callable[[str, str], None]) -> None:
        self._objects, self._ownership, self._broken = objects, ownership, broken
        self._open: dict[tuple[float, Key], Content] = {}
        """By the start of a change and its record set: what must come back."""
        self._results: dict[tuple[float, Key], Content] = {}

    def keys_of(self, write: Write, pieces: Collection[str]) -> list[Key]:
        """Follow a write of ours, and return the record sets that it splits or takes back."""
        keys = [key for key in changed_keys(write) if Excuse.SPLIT_TEXT.covers(self._is_split(write, key, pieces))]
        for key in keys:
            self._note(write, key, pieces)
        return keys

    def check(self) -> None:
        for began, key in [each for each in self._open if each[0] + PUT_BACK < self._objects.now]:
            old, left = self._open.pop((began, key)), self._results[began, key]
            is_disturbed = not self._objects.network.worked(began, began + PUT_BACK)
            if left != old and not Excuse.SPLIT_TEXT_STAYS.covers(is_disturbed):
                self._broken("No orphan", f"{key} was split, and has {sorted(left)} instead of {sorted(old)}")

    def _is_split(self, write: Write, key: Key, pieces: Collection[str]) -> bool:
        is_new = any(each.id in pieces and each.id not in write.before for each in at(write.after, key))
        return is_new or (write.sent_at, key) in self._results

    def _note(self, write: Write, key: Key, pieces: Collection[str]) -> None:
        ownership, change = self._ownership, (write.sent_at, key)
        seen = at(ownership.shown_at(write.sent_at), key)
        if change not in self._results:
            if any(each in seen and each.id not in ownership.writable for each in at(write.before, key)):
                self._broken("Strangers are safe", f"a stranger's record set was replaced by pieces: {key}")
            if not any(each.id in pieces for each in seen):
                self._open[change] = content(seen)
        self._results[change] = content(at(write.after, key))
