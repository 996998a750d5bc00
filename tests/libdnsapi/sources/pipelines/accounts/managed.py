"""Worlds with a managed pipeline, and the hosted zones that its identity finds."""

from typing import Any

import pytest

from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS
from libdnsapi.api.meta import ResourceType
from libdnsapi.api.providers.route53.identity import ROUTE53_IDENTITIES
from tests.sources_controller.world import GATEWAYS, HTTP_ROUTES, World, gateway, http_route

ROLE = "arn:aws:iam::111122223333:role/external-dns"
SPEC: dict[str, Any] = {
    "type": "aws",
    "config": {"aws-assume-role": ROLE, "aws-assume-role-external-id": "xid", "aws-region": "eu-west-1"},
    "domainFilter": {"include": ["prod.example.com"], "exclude": ["internal.prod.example.com"]},
    "allowedNamespaces": {"selector": {"matchLabels": {"kubernetes.io/metadata.name": "apps"}}},
    "allowedRecords": {},
}
FOUND = [
    {"id": "Z1", "name": "prod.example.com"},
    {"id": "Z2", "name": "internal.prod.example.com"},
    {"id": "Z3", "name": "other.example.com"},
]


@pytest.fixture
async def managed(world: World) -> World:
    await world.delete(CLUSTER_DNS_PROVIDERS, "", "main")
    world.settings = world.settings.model_copy(update={"pipeline_namespace": "infra"})
    world.put(CLUSTER_DNS_PROVIDERS, {"metadata": {"name": "prod"}, "spec": SPEC})
    world.put(GATEWAYS, gateway())
    world.put(HTTP_ROUTES, http_route(hosts=("www.prod.example.com",)))
    await world.start()
    return world


async def discovered(world: World) -> None:
    (key,) = world.api.keys(ROUTE53_IDENTITIES)
    identity = world.api.read(ROUTE53_IDENTITIES, key)
    world.put(ROUTE53_IDENTITIES, {**identity, "status": {"hostedZones": FOUND}})
    await world.settle()


@pytest.fixture
async def started(world: World) -> World:
    await world.delete(CLUSTER_DNS_PROVIDERS, "", "main")
    world.put(GATEWAYS, gateway())
    world.put(HTTP_ROUTES, http_route(hosts=("www.foo.example.org",)))
    await world.start()
    return world


async def apply(world: World, spec: dict[str, Any]) -> None:
    spec = {"credentialsRef": {"name": "mine"}, **spec}
    world.put(DNS_PROVIDERS, {"metadata": {"namespace": "apps", "name": "foo"}, "spec": spec})
    await world.settle()


def specs(world: World, resource: ResourceType) -> list[Any]:
    return [world.api.read(resource, key)["spec"] for key in world.api.keys(resource) if key.namespace == "apps"]
