"""The provider's part of the identity controller.

The engine decides when to test credentials, writes conditions and times into the status, and emits Events.
"""

from dataclasses import dataclass, field
from datetime import datetime
from typing import Protocol

from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.identity import Identity, IdentityStatus
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import ServiceSource
from libdnsapi.engine.errors import ServiceError


@dataclass(frozen=True, slots=True)
class CheckedCredentials:
    """The result of a credentials test.

    `ready` is the Ready condition, made with `api.verdicts.ready` or `unready`. After ACCOUNT_MISMATCH the engine tests
    again only after an edit. `status` contains the status fields that this kind adds to IdentityStatus; its shared
    fields are ignored. `expires_at` is when the credentials expire. Two weeks earlier, the condition and an Event warn
    about it. `listing_error` is why the discovery of zones failed; `status` then keeps the last list.
    """

    ready: Verdict
    status: IdentityStatus
    expires_at: datetime | None = None
    listing_error: ServiceError | None = field(default=None, kw_only=True)


class IdentityAdapter[IdentityT: Identity](ServiceSource[IdentityT], Protocol):
    """The identities of one provider. The process has one such object and uses it from one event loop.

    Inherit from this class. Only `check` and `service` have no default.
    """

    def serves(self, identity: IdentityT) -> bool:
        """Return False if the identity is for another process. Pure.

        This process then writes no status for it, and never passes it to the other methods.
        """
        del identity
        return True

    def served(self, other: IdentityT) -> str:
        """Return which identities `serves` accepts, unlike `other`. The text completes "It serves only ..."."""
        del other
        return "other ones"

    def refusal(self, identity: IdentityT) -> Verdict | None:
        """Return why this spec can never work (`api.verdicts.refused`), or None. Pure: it makes no call.

        The engine itself checks whether the Secrets of this namespace may be read.
        """
        del identity
        return None

    async def check(self, identity: IdentityT) -> CheckedCredentials:
        """Test the credentials at the provider. The engine calls this only if `refusal` returned None.

        Raises ServiceError. Its `failure` becomes the reason, and its message is shown.
        """
        ...

    def release(self, identity: ObjectKey) -> None:
        """Forget a deleted identity. Close the connections that only it used."""
        del identity

    async def aclose(self) -> None:
        """Close all connections. Each one first completes its last call."""
        return
