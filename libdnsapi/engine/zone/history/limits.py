"""The size and age limits of a zone's history, and how often it is saved."""

from dataclasses import dataclass
from datetime import timedelta

MAX_AGE = timedelta(days=30)
MAX_BYTES = 4 << 20
"""The default size limit of a zone's history, about 15,000 entries.

A command reads all entries, and etcd stores them for each busy zone.
"""
DELAY = timedelta(seconds=2)
"""How long writes are collected before they are stored."""
APPEND_BYTES = 16 << 10
"""A page is extended up to this size. Each extension makes the API server store the whole page again."""
PAGE_BYTES = 768 << 10
"""The size of a new page, so that one request stores a large batch. etcd takes 1.5 MiB."""
BUFFER_BYTES = 16 << 20
"""The memory for writes that are not stored yet, of all zones together."""
_PERIODS = 30


@dataclass(frozen=True, slots=True)
class HistorySettings:
    """The settings of each zone's history, such as its maximum age and size."""

    controller_name: str
    max_age: timedelta = MAX_AGE
    max_bytes: int = MAX_BYTES
    log_values: bool = False

    @property
    def page_bytes(self) -> int:
        """The maximum size of a history page. Deleting one page must leave most of the history."""
        return min(PAGE_BYTES, self.max_bytes // 4)

    @property
    def page_period(self) -> timedelta:
        """How long a history page takes new entries. An entry outlives `max_age` by this time at most."""
        return self.max_age / _PERIODS
