"""Remembers recent edits of record sets with set identifiers, so that edits applied together are sent together."""

from collections.abc import Iterable, Mapping
from datetime import datetime, timedelta

from libdnsapi.engine.budget.pacing_limits import COLLECTING_SHIFT
from libdnsapi.engine.zone.model.items import LedgerObject


class MemberEdits:
    """When each name's routing group was first edited. Later edits keep that time, so constant edits still get sent."""

    def __init__(self) -> None:
        """Start with no edited members."""
        self._since: dict[str, datetime] = {}

    def note(self, old: LedgerObject | None, new: LedgerObject, now: datetime) -> None:
        """Note the members that differ between two versions of a ledger object."""
        self._since = dict(self.recent(now))
        for item in (item for item in new.items if item.set_identifier):
            was = old.by_key.get(item.key) if old is not None else None
            if was is None or (was.digest, was.leaving) != (item.digest, item.leaving):
                self._since.setdefault(item.name, now)

    def sent(self, names: Iterable[str]) -> None:
        """Forget the edit times of these names, so that the next edit of a routing group begins a new wait."""
        for name in names:
            self._since.pop(name, None)

    def recent(self, now: datetime) -> Mapping[str, datetime]:
        """Return the names that still wait for more edits of their routing group, each with its first edit's time."""
        return {name: at for name, at in self._since.items() if timedelta() <= now - at < COLLECTING_SHIFT}
