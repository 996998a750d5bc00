"""Managed pipelines that are applied and removed under several names."""

import pytest

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS
from libdnsapi.api.meta import ResourceType
from libdnsapi.api.providers.route53.identity import ROUTE53_IDENTITIES
from tests.core_controller.zoneunit.objects import condition
from tests.libdnsapi.sources.pipelines.accounts.managed import SPEC
from tests.sources_controller.services import named, service
from tests.sources_controller.world import SERVICES, Document, World


def every(world: World, resource: ResourceType) -> list[Document]:
    return [world.api.read(resource, key) for key in world.api.keys(resource)]


async def remove(world: World, pipeline: str) -> None:
    await world.delete(CLUSTER_DNS_PROVIDERS, "", pipeline)
    await world.settle()


async def manage(world: World, name: str, namespace: str = "", **spec: object) -> None:
    """Apply a managed pipeline, and let its identity find the hosted zone."""
    spec = SPEC | {"domainFilter": {"include": ["example.com"]}, "credentialsRef": {"name": name}} | spec
    document = {"metadata": {"name": name, "namespace": namespace}, "spec": spec}
    world.put(DNS_PROVIDERS if namespace else CLUSTER_DNS_PROVIDERS, document)
    await world.settle()
    status = {"observedGeneration": 1, "conditions": [condition("Ready", "True", "Ready")]}
    for identity in every(world, ROUTE53_IDENTITIES):
        zones = [{"id": "Z1", "name": "example.com"}]
        world.put(ROUTE53_IDENTITIES, identity | {"status": status | {"hostedZones": zones}})
    await world.settle()


@pytest.fixture
async def managed(world: World) -> World:
    world.settings = world.settings.model_copy(update={"pipeline_namespace": "infra"})
    await world.delete(ZONES, "dns", "example-com")
    await world.delete(CLUSTER_DNS_PROVIDERS, "", "main")
    world.put(SERVICES, service(named()))
    await world.start()
    await manage(world, "main")
    return world
