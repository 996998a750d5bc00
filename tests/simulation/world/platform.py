"""The platform of a large Zone, stored in an API server in memory."""

from typing import TYPE_CHECKING

from e2e.bulk_objects import platform
from libdnsapi.api.dns.provider import PROVIDERS
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.meta import NAMESPACES
from libdnsapi.testing.world import ACCOUNTS
from tests.core_controller.zoneunit.objects import condition
from tests.fakes.route53 import ACCOUNT
from tests.simulation.world import providers
from tests.simulation.world.cluster import ApiServer
from tests.simulation.world.process import CONTROLLER_NAME

if TYPE_CHECKING:
    from e2e.kube import Document


def seed_platform(api: ApiServer) -> None:
    """Store the namespace, the Provider, and an identity and a class that are ready."""
    objects: list[Document] = platform()
    namespace, identity, zone_class, _ = objects
    ready: Document = {"status": {"conditions": [condition(one, "True", one) for one in ("Accepted", "Ready")]}}
    zone_class["spec"]["controllerName"] = CONTROLLER_NAME
    api.seed(NAMESPACES, namespace)
    api.seed(PROVIDERS, providers.PROVIDERS["route53"].document)
    api.seed(ACCOUNTS.resource, {"metadata": identity["metadata"], "spec": {"account": ACCOUNT}, **ready})
    api.seed(ZONE_CLASSES, zone_class | ready)
