"""The results of the last attempts to write an item. They are kept only in memory. Pure."""

from dataclasses import dataclass, field
from datetime import datetime

from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.adapter import RecordKey


@dataclass(frozen=True, slots=True)
class Rejection:
    """A record set that was removed from its batch. If `retry_at` is None, only an edit can help."""

    digest: str
    reason: str
    message: str
    retry_at: datetime | None
    failures: int = 1
    suspects: tuple[tuple[ObjectKey, str], ...] = ()
    """The items and digests that were refused together. An edit or deletion of one of them ends the wait of all."""
    batch_limit: int = field(default=0, kw_only=True)
    """With `Traits.bulk`: the size limit of the next batch that contains this record set; 0 for no limit."""
    cause: WaitCause | None = field(default=None, kw_only=True)
    undone: bool = field(default=False, kw_only=True)
    """True if the old record set was put back since this refusal."""
    over_quota: bool = field(default=False, kw_only=True)
    """True if the provider said that a quota is used up."""
    stale: tuple[RecordKey, ...] = field(default=(), kw_only=True)
    """The record sets that the change was to replace, if the provider called them outdated."""


@dataclass(frozen=True, slots=True)
class Repeat:
    """The provider accepted the same content again, because it had not appeared or had disappeared."""

    digest: str
    count: int
    retry_at: datetime
    """The content is not sent again before this time."""
    forget_at: datetime


@dataclass(frozen=True, slots=True)
class Attempt:
    """All that the process remembers about its tries to write one item."""

    rejection: Rejection | None = None
    repeat: Repeat | None = None
    edited_from: str | None = None
    """The digest of the item's published content while an edit is unsent; None if this process did not see it."""
    stale: int = 0
    """How often the provider refused the change because it was planned on old data."""
