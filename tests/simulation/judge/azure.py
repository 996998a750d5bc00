"""The judge for Azure. It adds a limit for the gap in a change of type."""

from copy import deepcopy

from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.objects import Document
from tests.simulation.judge.ownership import changed_keys, content
from tests.simulation.judge.put_backs import PutBackJudge
from tests.simulation.world.azure import AzureServer
from tests.simulation.world.records import Key, at
from tests.simulation.world.zone import Write

PROMPTLY = 3
"""Seconds from the end of Azure's refusals until the name answers again."""


class AzureJudge(PutBackJudge):
    """Set `server` before the first step."""

    server: AzureServer

    def written(self, write: Write) -> None:
        keys = changed_keys(write)
        if write.ours and all(self._brings_drift_back(write, key) for key in keys):
            self._put_back(write, keys)
        else:
            self._remember(write)
            super().written(write)

    def _brings_drift_back(self, write: Write, key: Key) -> bool:
        """Return True if a write restores exactly the stranger's edit that the same change has deleted."""
        before, back = self._before.get(key), content(at(write.after, key))
        return before is not None and not before.is_ours and (before.sent_at, before.content) == (write.sent_at, back)

    def check(self) -> None:
        while self.server.gaps and self.server.gaps[0][2] + PROMPTLY < self.objects.now:
            self._check_gap(*self.server.gaps.pop(0))
        super().check()

    def _check_gap(self, name: str, since: float, free_at: float) -> None:
        """The old or the new record set is written promptly, unless something else goes wrong too."""
        ownership, until = self.ownership, free_at + PROMPTLY
        is_touched = any(key.name == name and time >= since for key, time in ownership.touched_at.items())
        writes = (each for key, log in ownership.history.items() if key.name == name for each in log)
        is_written = any(left and since <= time <= until for time, left in writes)
        is_disturbed = is_touched or not self.objects.network.worked(since, until)
        if not is_written and not Excuse.PUT_BACK_DELAYED.covers(is_disturbed):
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
