"""The judge for Azure. It adds a limit for the gap in a change of type."""

from copy import deepcopy

from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.objects import PREPARATION, Document
from tests.simulation.judge.replacements import ReplacementJudge
from tests.simulation.world.azure import AzureServer

PROMPTLY = 3
"""Seconds from the end of Azure's refusals until the name answers again."""


class AzureJudge(ReplacementJudge):
    """Set `server` before the first step."""

    server: AzureServer

    def check(self) -> None:
        while self.server.gaps and self.server.gaps[0][2] + PROMPTLY < self.objects.now:
            self._check_gap(*self.server.gaps.pop(0))
        super().check()

    def _check_gap(self, name: str, since: float, free_at: float) -> None:
        """The old or the new record set is written promptly, unless something else goes wrong too."""
        ownership, until = self.ownership, free_at + PROMPTLY
        is_touched = any(key.name == name and time >= since - PREPARATION for key, time in ownership.touched_at.items())
        writes = (each for key, log in ownership.history.items() if key.name == name for each in log)
        is_written = any(left and since <= time <= until for time, left in writes)
        is_disturbed = is_touched or not self.objects.network.worked(since, until)
        is_paused = any(self.objects.believable(self.objects.pauses, until))
        is_wanted = all(self._is_wanted(gap) for key, gap in self._gaps.items() if key.name == name)
        if is_wanted and not is_written and not Excuse.PUT_BACK_DELAYED.covers(is_disturbed or is_paused):
            self.broken("No gap", f"{name} stayed empty, although Azure took writes again at {free_at:.2f} s")

    def object_changed(self, kind: str, event: str, document: Document) -> None:
        super().object_changed(kind, event, _only_records(document) if kind == "ZoneHistory" else document)


def _only_records(page: Document) -> Document:
    """The provider's log has records, so a record set without values is not in it."""
    page = deepcopy(page)
    for entry in page["spec"]["entries"]:
        if entry.get("old", {}).keys() == {"ttl", "text"}:
            del entry["old"]
    page["spec"]["entries"] = [entry for entry in page["spec"]["entries"] if {"old", "new"} & entry.keys()]
    return page
