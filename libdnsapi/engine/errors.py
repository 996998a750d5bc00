"""The kinds of failure of a provider call. Their messages are safe to show.

A raw error of an SDK or library never leaves its adapter.
"""

from dataclasses import dataclass, field
from enum import StrEnum

from libdnsapi.api.reasons import Reason


class Failure(StrEnum):
    """The kinds of failure that planning treats differently."""

    THROTTLED = "Throttled"
    """Too many requests. Nothing was applied: slow down and try again."""
    PRIOR_REQUEST_NOT_COMPLETE = "PriorRequestNotComplete"
    """The zone is still busy with an earlier request. Nothing was applied."""
    UNAVAILABLE = "Unavailable"
    """A server error, a refused connection or a DNS failure. Probably nothing was applied."""
    UNKNOWN_OUTCOME = "UnknownOutcome"
    """A timeout or a broken connection after the request was sent. The provider may have applied it."""
    ACCESS_DENIED = "AccessDenied"
    """The credentials are invalid, have expired or lack a permission."""
    NO_SUCH_ZONE = "NoSuchZone"
    """The zone does not exist at the provider, or belongs to another account."""
    NO_SUCH_CHANGE = "NoSuchChange"
    """The provider no longer knows the change."""
    ZONE_TOKEN_USED = "ZoneTokenUsed"  # noqa: S105 — no password
    """An earlier zone was created with this token."""
    ZONE_NOT_EMPTY = "ZoneNotEmpty"
    """Other record sets remain in the zone."""
    BATCH_REFUSED = "BatchRefused"
    """The provider refused the whole batch. `refusals` names the wrong record sets if the provider does."""
    LIMIT_EXCEEDED = "LimitExceeded"
    """A quota is used up, for example for zones or record sets."""
    INVALID_REQUEST = "InvalidRequest"
    """Any other failure that a second try cannot solve."""
    CREDENTIALS_UNAVAILABLE = "CredentialsUnavailable"
    """No credentials could be found or refreshed."""
    CONFLICT = "Conflict"
    """Another object at the provider conflicts with this zone."""
    LEDGER_FULL = "LedgerFull"
    """Our own limit: the ZoneUnit is too large to store the change, so the change cannot be sent."""


class Cause(StrEnum):
    """Why a provider refused a change of a name."""

    STALE = "Stale"
    """The record set has changed since it was read. Read it again, then decide again."""
    MALFORMED = "Malformed"
    """The content is wrong. Only an edit can solve this."""
    OTHER = "Other"
    """The refused change may succeed later, on its own or after somebody else acts."""
    DENIED = "Denied"
    """The credentials do not allow this change."""
    UNPROVEN = "Unproven"
    """The cause may be another change in the same batch."""
    UNDONE = "Undone"
    """The new record sets failed after the old ones were deleted, and those were put back. It is tried again rarely."""


@dataclass(frozen=True, slots=True)
class Refusal:
    """One refused change: its name and, if known, its record type. `message` is safe to show.

    Without a name, the refusal is about the whole batch. With `about_one`, it is about one record set, but the provider
    does not say which. `conflict` means that another record is in the way and the content itself is correct.
    `set_identifier` names one of several record sets of this name and type.
    """

    name: str
    type: str
    cause: Cause
    message: str
    conflict: bool = False
    about_one: bool = False
    set_identifier: str = ""


@dataclass(unsafe_hash=True)
class ServiceError(Exception):
    """A failed call. `message` and `refusals` contain no account ids, request ids, secrets or SDK text.

    `forbidden`: the provider knows the caller but denies this request; it may allow others. `step` is the index of the
    failed step in a chain of credentials, None for any other call. `advice` says what to do and follows the message
    after a semicolon. None selects the general advice for this kind of failure, and "" means no advice.
    `reason` likewise replaces the general reason in conditions, which tells people who must act.
    `wrote_nothing`: no part of this refused change was applied, so no record at its name can be its result.
    `wrote_a_part`: earlier calls of this change were applied, so its name is read again, whatever the failure is.
    `parent_has_ds`: signing was not stopped, because the provider finds a DS. The engine's wait begins again.
    `zone_is_full`: with `LIMIT_EXCEEDED`, the zone has no room for this batch. All new records then wait.
    `caller`: the short name of the principal that was denied, if the answer tells. It is only for the log.

    This class is not frozen, because Python's context managers assign `__traceback__`.
    """

    failure: Failure
    message: str
    code: str = ""
    refusals: tuple[Refusal, ...] = ()
    step: int | None = None
    forbidden: bool = False
    advice: str | None = field(default=None, kw_only=True)
    reason: Reason | None = field(default=None, kw_only=True)
    wrote_nothing: bool = field(default=False, kw_only=True)
    wrote_a_part: bool = field(default=False, kw_only=True)
    parent_has_ds: bool = field(default=False, kw_only=True)
    zone_is_full: bool = field(default=False, kw_only=True)
    caller: str = field(default="", kw_only=True, repr=False, compare=False)

    def __str__(self) -> str:
        """Return the message, which is safe to show."""
        return self.message
