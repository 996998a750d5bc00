"""A team gets no name with a RecordSet that its Zone's managed pipeline excludes."""

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zone import ZONES, Zone
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.rules.access.policy import zone_refusal
from tests.libdnsapi.sources.pipelines.accounts.managed import SPEC, discovered, managed
from tests.sources_controller.world import World

__all__ = ["managed"]
NAMES = ["www", "internal", "db.internal", "*.internal", "not-internal", "internal.eu", "pay"]


def list_admitted(world: World) -> list[str]:
    (key,) = (key for key in world.api.keys(ZONES) if key.namespace == "infra")
    zone = Zone.model_validate(world.api.read(ZONES, key))
    labels = {"kubernetes.io/metadata.name": "apps"}
    return [name for name in NAMES if zone_refusal(zone, "apps", labels, name, RecordType.A) is None]


async def test_the_rule_follows_the_excluded_domains_and_keeps_the_owners_exceptions(managed: World) -> None:
    records = {"name": {"pattern": ".*", "except": ["pay"]}}
    managed.put(CLUSTER_DNS_PROVIDERS, {"metadata": {"name": "prod"}, "spec": SPEC | {"allowedRecords": records}})
    await managed.settle()
    await discovered(managed)
    assert list_admitted(managed) == ["www", "not-internal", "internal.eu"]

    filters = {"include": ["prod.example.com"], "exclude": ["internal.prod.example.com", "EU.prod.example.com."]}
    managed.put(CLUSTER_DNS_PROVIDERS, {"metadata": {"name": "prod"}, "spec": SPEC | {"domainFilter": filters}})
    await managed.settle()

    assert list_admitted(managed) == ["www", "not-internal", "pay"]
