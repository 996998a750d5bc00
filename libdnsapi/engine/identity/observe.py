"""Tests an identity's credentials at the provider."""

from dataclasses import dataclass
from typing import Any

import structlog

from libdnsapi.api.conditions import ConditionType, Verdict
from libdnsapi.api.reasons import Reason
from libdnsapi.api.verdicts import unready
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.identity.adapter import CheckedCredentials, IdentityAdapter
from libdnsapi.engine.identity.plan import failed
from libdnsapi.engine.identity.snapshot import IdentitySnapshot, LiveCheck
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.errors import describe
from libdnsapi.runtime.leader import LeadershipLostError

log = structlog.get_logger(__name__)


@dataclass(frozen=True, slots=True)
class CredentialObserver:
    """Makes credentials tests."""

    adapter: IdentityAdapter[Any]
    clock: Clock

    async def check(self, snapshot: IdentitySnapshot) -> LiveCheck:
        """Test the credentials of an identity now.

        Raises LeadershipLostError if this process is no longer the leader. Apart from cancellation, it raises nothing
        else.
        """
        found: CheckedCredentials | None = None
        try:
            found = await self.adapter.check(snapshot.identity)
            ready = found.ready
        except ServiceError as error:
            ready = failed(error)
        except LeadershipLostError:
            raise
        except Exception as error:
            log.error("credential check failed", error=describe(error))  # noqa: TRY400 — its text may hold secrets
            ready = unready(Reason.RECONCILE_ERROR, "The controller failed to check the credentials; see its log")
        return LiveCheck(
            basis=snapshot.basis,
            finished_at=self.clock.now(),
            ready=ready,
            status=found.status if found else None,
            expires_at=found.expires_at if found else None,
            listed=_unlisted(found.listing_error) if found and found.listing_error else None,
        )


def _unlisted(error: ServiceError) -> Verdict:
    cause = failed(error)
    message = f"Zones could not be listed: {cause.message}"
    return cause.model_copy(update={"type": ConditionType.ZONES_LISTED, "message": message})
