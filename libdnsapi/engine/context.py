"""The parts of the process that a provider's adapter can use."""

from collections.abc import Callable
from dataclasses import dataclass

from prometheus_client import CollectorRegistry

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.cluster.secrets import IdentitySecrets
from libdnsapi.runtime.clock import Clock


@dataclass(frozen=True, slots=True)
class AdapterContext:
    """What an adapter needs to create its services."""

    secrets: IdentitySecrets
    """The values of the Secrets that identities refer to."""
    clock: Clock
    registry: CollectorRegistry
    """The registry for the adapter's own metrics."""
    permit: Callable[[], None]
    """Call this right before each request. It raises LeadershipLostError if another process is the leader."""
    doubt: Callable[[ObjectKey], None]
    """Request an immediate check of an identity's credentials, because a call has shown that they changed."""
