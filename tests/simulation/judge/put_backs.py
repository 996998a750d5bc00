"""For providers whose adapter puts an old record set back when the new one fails."""

from dataclasses import replace
from math import inf
from typing import Any, NamedTuple

from tests.simulation.judge.objects import Claim, Content
from tests.simulation.judge.ownership import changed_keys, content
from tests.simulation.judge.replacements import ReplacementJudge
from tests.simulation.world.records import Key, Record, at
from tests.simulation.world.zone import Write


class Before(NamedTuple):
    """A record set before our last write of it."""

    sent_at: float
    content: Content
    owners: set[Claim]
    is_ours: bool
    left: list[Record]
    """What that write left."""


class PutBackJudge(ReplacementJudge):
    """Its subclasses say which writes are put-backs."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:  # noqa: ANN401 — those of Judge
        super().__init__(*args, **kwargs)
        self._before: dict[Key, Before] = {}

    def _remember(self, write: Write) -> None:
        for key in changed_keys(write) if write.ours else ():
            owners, is_ours = set(self.ownership.owners[key]), bool(self.ownership.ours_at(key))
            self._before[key] = Before(
                write.sent_at, content(at(write.before, key)), owners, is_ours, at(write.after, key)
            )

    def _put_back(self, write: Write, keys: list[Key]) -> None:
        """The records are what they were before, also if that was drift. The history has only their deletion."""
        ownership = self.ownership
        is_whole = all(content(at(write.after, key)) == self._before[key].content for key in keys)
        # A put-back can take several calls. Together they undo the first write.
        others = {id_: each for id_, each in write.before.items() if each.key not in keys}
        first = others | {each.id: each for key in keys for each in self._before[key].left}
        self.history.written(replace(write, ours=is_whole, before=first if is_whole else write.before))
        ownership.note(write, keys)
        self._close_gaps(write)
        self.last_write = self.objects.now
        for key in keys:
            before, records = self._before[key], at(write.after, key)
            ownership.wrote(records, (claim for claim in before.owners if claim.gone_at == inf))
            if not before.is_ours or not ownership.owners[key]:
                ownership.ours -= {record.id for record in records}
