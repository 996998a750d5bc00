"""A pipeline that chooses among the hosted zones of an account."""

from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.providers.route53.identity import ROUTE53_IDENTITIES
from tests.libdnsapi.sources.pipelines.accounts.managed import SPEC
from tests.sources_controller.services import service
from tests.sources_controller.world import SERVICES, World

PUBLIC = [{"id": "ZCOM", "name": "example.com"}, {"id": "ZORG", "name": "example.org"}]
PRIVATE = [{"id": "ZINSIDE", "name": "example.com"}]
HOSTS = "com.example.com,staging.example.com,org.example.org"


def pipeline(world: World, **spec: object) -> None:
    world.put(CLUSTER_DNS_PROVIDERS, {"metadata": {"name": "main"}, "spec": {**SPEC, "domainFilter": {}, **spec}})


async def started(world: World, **spec: object) -> None:
    world.settings = world.settings.model_copy(update={"pipeline_namespace": "infra"})
    pipeline(world, **spec)
    world.put(SERVICES, service({"hostname": HOSTS}))
    await world.start()


async def listed(world: World, public: list[dict[str, str]] = PUBLIC) -> None:
    (key,) = world.api.keys(ROUTE53_IDENTITIES)
    identity = world.api.read(ROUTE53_IDENTITIES, key)
    assert identity is not None
    condition = {"type": "Ready", "status": "True", "reason": "Ready", "message": ""}
    status = {
        "observedGeneration": 1,
        "conditions": [{**condition, "lastTransitionTime": "2026-01-01T00:00:00Z"}],
        "hostedZones": public,
        "privateHostedZones": PRIVATE,
    }
    world.put(ROUTE53_IDENTITIES, {**identity, "status": status})
    await world.settle()
