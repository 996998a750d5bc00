"""The frozen input for one decision about an identity. Pure."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.identity import Identity, IdentityStatus


@dataclass(frozen=True, slots=True)
class CheckIntervals:
    """When to test credentials again: after a success, and after a failure that may pass."""

    recheck: timedelta = timedelta(minutes=10)
    retry: timedelta = timedelta(minutes=1)


@dataclass(frozen=True, slots=True)
class Basis:
    """The input of a credentials test. When it changes, the result is no longer valid.

    `secret` contains the values of the identity's Secret, None without a Secret.
    """

    uid: str
    generation: int
    secret: Mapping[str, str] | None = field(default=None, repr=False)


@dataclass(frozen=True, slots=True)
class LiveCheck:
    """One credentials test by this process. `status` is None if the provider did not answer."""

    basis: Basis
    finished_at: datetime
    ready: Verdict
    status: IdentityStatus | None
    expires_at: datetime | None
    listed: Verdict | None
    """The condition ZonesListed, if the discovery of zones failed."""


@dataclass(frozen=True, slots=True)
class IdentitySnapshot:
    """An identity and everything that a decision about it needs.

    `refusal` is the adapter's objection to the spec. `secrets_readable` is True if the settings allow reading Secrets
    in its namespace. `last` is the last credentials test of this process.
    """

    identity: Identity
    now: datetime
    basis: Basis
    refusal: Verdict | None = None
    secrets_readable: bool = True
    intervals: CheckIntervals = field(default_factory=CheckIntervals)
    last: LiveCheck | None = None
