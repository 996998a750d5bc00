"""Remembers when copies of a wildcard were asked for or given up, so that their wait for each other has an end."""

from collections.abc import Mapping
from datetime import datetime, timedelta

from libdnsapi.engine.budget.pacing_limits import COLLECTING_COPIES
from libdnsapi.engine.zone.model.items import LedgerObject


class CopyRequests:
    """When the copies of each name last entered the ledger, or began to leave it."""

    def __init__(self) -> None:
        """Start with no copies."""
        self._at: dict[str, datetime] = {}

    def note(self, old: LedgerObject | None, new: LedgerObject, now: datetime) -> None:
        """Note the copies that differ between two versions of a ledger object."""
        self._at = dict(self.recent(now))
        for item in (item for item in new.items if item.copies_wildcard):
            was = old.by_key.get(item.key) if old is not None else None
            if was is None or was.leaving != item.leaving:
                self._at[item.name] = now

    def recent(self, now: datetime) -> Mapping[str, datetime]:
        """Return the names whose copies may still wait, each with the time of its request."""
        return {name: at for name, at in self._at.items() if timedelta() <= now - at < COLLECTING_COPIES}
