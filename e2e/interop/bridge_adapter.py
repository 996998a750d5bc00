"""The bridge's adapter in front of any transport, and an identity for it."""

from collections.abc import Callable
from typing import Any

from prometheus_client import CollectorRegistry

from bridge_controller.identity import BridgeIdentities
from bridge_controller.settings import BridgeSettings
from bridge_controller.transport import Transport
from e2e.emulators.bridge.world import WITNESS
from e2e.jumping_clock import JumpingClock
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.providers.bridge.identity import BridgeIdentity
from libdnsapi.engine.cluster.secrets import IdentitySecrets
from libdnsapi.engine.context import AdapterContext
from libdnsapi.runtime.clock import Clock
from libdnsapi.testing.items import DOMAIN

NO_SERVER = "http://127.0.0.1:0"


def zone(domain: str = DOMAIN, name: str = WITNESS, type_: str = "TXT") -> dict[str, object]:
    """Return an entry of an identity's zones, with its witness."""
    return {"domain": domain, "witness": {"name": name, "type": type_}}


def identity(namespace: str = "platform", **spec: object) -> BridgeIdentity:
    """Return an identity of the instance `home`."""
    metadata = {"namespace": namespace, "name": "home", "uid": "1", "generation": 1}
    return BridgeIdentity.model_validate(
        {"metadata": metadata, "spec": {"instance": "home", "zones": [zone()], **spec}}
    )


def adapter(
    transport: Transport | None,
    clock: Clock | None = None,
    doubt: Callable[[ObjectKey], None] = lambda _: None,
    **settings: object,
) -> BridgeIdentities:
    """Without a transport, it speaks HTTP to `webhook_url`."""
    options: dict[str, Any] = {
        "instance": "home",
        "identity_namespaces": ("platform",),
        "webhook_url": NO_SERVER,
        **settings,
    }
    secrets = IdentitySecrets({}, "the webhook provider")
    context = AdapterContext(secrets, clock or JumpingClock(), CollectorRegistry(), lambda: None, doubt)
    return BridgeIdentities(BridgeSettings(**options), context, transport)
