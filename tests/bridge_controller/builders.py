"""Our adapter in front of the fake provider, or of any transport."""

from collections.abc import Callable

from prometheus_client import CollectorRegistry

from bridge_controller.identity import BridgeIdentities
from bridge_controller.service import BridgeService
from bridge_controller.settings import BridgeSettings
from bridge_controller.transport import Transport
from e2e.emulators.bridge.api import InProcess
from e2e.emulators.bridge.world import WITNESS, World
from libdnsapi.api.bridge.identity import BridgeIdentity
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.context import AdapterContext
from libdnsapi.engine.secrets import IdentitySecrets
from libdnsapi.runtime.clock import Clock
from libdnsapi.testing.items import DOMAIN
from tests.fakes.jumping_clock import JumpingClock

NO_SERVER = "http://127.0.0.1:0"


def zone(domain: str = DOMAIN, name: str = WITNESS, type_: str = "TXT") -> dict[str, object]:
    return {"domain": domain, "witness": {"name": name, "type": type_}}


def identity(namespace: str = "platform", **spec: object) -> BridgeIdentity:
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
    options = {"instance": "home", "identity_namespaces": ("platform",), "webhook_url": NO_SERVER, **settings}
    secrets = IdentitySecrets({}, "the webhook provider")
    context = AdapterContext(secrets, clock or JumpingClock(), CollectorRegistry(), lambda: None, doubt)
    return BridgeIdentities(BridgeSettings(**options), context, transport)


def provider_with_zone(**switches: object) -> World:
    world = World(**switches)
    world.add_zone(DOMAIN)
    return world


def service(world: World, **spec: object) -> BridgeService:
    return adapter(InProcess(world)).service(identity(**spec))
