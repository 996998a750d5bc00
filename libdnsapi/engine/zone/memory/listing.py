"""A list of all record sets of a zone that is being read page by page.

Reading may need many calls. If the ledger changes, the list pauses and continues later. Names that we change in the
meantime may have been read before the change, so they are read again at the end.
"""

from collections.abc import Hashable, Iterable
from dataclasses import dataclass, field

from libdnsapi.engine.adapter import Page
from libdnsapi.engine.records import Records, by_name


@dataclass(slots=True)
class RecordListing:
    """The record sets read so far, by name, and where the next page starts.

    `request` is the reconcile request that this list answers. `stale_names` are the names that already needed another
    read when it began. `touched` are the names that we have changed since.
    """

    request: str = ""
    stale_names: frozenset[str] = frozenset()
    found: Records = field(default_factory=dict)
    touched: set[str] = field(default_factory=set)
    version: str = ""
    """The zone's version when the list began."""
    start: Hashable = None
    complete: bool = False
    whole: bool = True
    """False if only the zone's new version caused this list. The service may then use what it has read before."""

    def take(self, page: Page) -> None:
        """Add the next page."""
        for name, record_sets in by_name(page.record_sets):
            self.found[name] = (*self.found.get(name, ()), *record_sets)
        self.start, self.complete = page.next, page.next is None

    def left_in_doubt(self, stale_names: Iterable[str]) -> set[str]:
        """Return the names that still need another read after this complete list."""
        return (set(stale_names) - self.stale_names) | self.touched
