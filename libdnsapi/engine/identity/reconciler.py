"""The controller for identities: gather, test the credentials if that is due, plan, write."""

from dataclasses import dataclass
from datetime import timedelta

from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.cluster.status import StatusWriter
from libdnsapi.engine.identity.gather import IdentityGatherer
from libdnsapi.engine.identity.observe import CredentialObserver
from libdnsapi.engine.identity.plan import check_is_due, plan
from libdnsapi.runtime.reconciler import Result

CREDENTIALS_EXPIRE = "CredentialsExpire"
WAIT = timedelta(seconds=1)


@dataclass(frozen=True, slots=True)
class IdentityReconciler:
    """Keeps the status of identities up to date."""

    gatherer: IdentityGatherer
    observer: CredentialObserver
    writer: StatusWriter[Identity]

    async def reconcile(self, key: ObjectKey) -> Result:
        """Test the credentials of one identity if that is due, and write the result.

        An unchanged identity causes no call and no write.
        """
        snapshot = self.gatherer.snapshot(key)
        if snapshot is None:
            self.gatherer.forget(key)
            return Result()
        if self.gatherer.must_wait(snapshot):
            return Result(requeue_after=WAIT)
        if check_is_due(snapshot):
            self.gatherer.remember(key, await self.observer.check(snapshot))
            snapshot = self.gatherer.snapshot(key)
            if snapshot is None or check_is_due(snapshot):  # somebody edited the spec or the Secret during the test
                return Result(requeue_after=WAIT)
        decided = plan(snapshot)
        if decided.status is not None:
            exists = await self.writer.write(snapshot.identity, decided.status, decided.told)
            if exists and decided.warning:
                self.writer.warn(snapshot.identity, CREDENTIALS_EXPIRE, decided.warning)
        return Result(requeue_after=decided.requeue_after)
