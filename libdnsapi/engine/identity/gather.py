"""Reads an identity's snapshot from the caches, and stores the credentials tests of this process."""

from dataclasses import dataclass, field
from datetime import timedelta
from typing import Any

from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.cluster.scope import scope_of
from libdnsapi.engine.cluster.secrets import IdentitySecrets
from libdnsapi.engine.identity.adapter import IdentityAdapter
from libdnsapi.engine.identity.snapshot import Basis, CheckIntervals, IdentitySnapshot, LiveCheck
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.store import Lister

PATIENCE = timedelta(seconds=30)
"""After a start, how long to wait for a complete cache of Secrets."""


@dataclass(frozen=True, slots=True)
class IdentityGatherer:
    """Builds an identity's snapshot from the caches, without any API call."""

    identities: Lister[Identity]
    adapter: IdentityAdapter[Any]
    secrets: IdentitySecrets
    clock: Clock
    started_at: float
    """On the monotonic clock: at the start, the cluster's time is not known yet."""
    intervals: CheckIntervals = field(default_factory=CheckIntervals)
    checks: dict[ObjectKey, LiveCheck] = field(default_factory=dict)

    def snapshot(self, key: ObjectKey) -> IdentitySnapshot | None:
        """Return everything that a decision about this identity needs, or None if it is gone or not ours."""
        identity = self.identities.get(key)
        if identity is None or scope_of(self.adapter)(identity):
            return None
        secret = self.secrets.secret(identity)
        basis = Basis(identity.metadata.uid, identity.metadata.generation, secret.data if secret else None)
        return IdentitySnapshot(
            identity=identity,
            now=self.clock.now(),
            basis=basis,
            refusal=self.adapter.refusal(identity),
            secrets_readable=self.secrets.readable(key.namespace),
            intervals=self.intervals,
            last=self.checks.get(key),
        )

    def must_wait(self, snapshot: IdentitySnapshot) -> bool:
        """Return True if the Secret seems to be missing only because the cache is not complete yet."""
        if not snapshot.identity.secret_name or snapshot.basis.secret is not None or not snapshot.secrets_readable:
            return False
        young = self.clock.monotonic() - self.started_at < PATIENCE.total_seconds()
        return young and not self.secrets.complete(snapshot.identity.metadata.namespace)

    def remember(self, key: ObjectKey, check: LiveCheck) -> None:
        """Store a credentials test until the next one."""
        self.checks[key] = check

    def doubt(self, key: ObjectKey) -> None:
        """Forget the last credentials test, because a later call had a different result."""
        self.checks.pop(key, None)

    def forget(self, key: ObjectKey) -> None:
        """Forget everything about a deleted identity."""
        self.doubt(key)
        self.secrets.release(key)
        self.adapter.release(key)
