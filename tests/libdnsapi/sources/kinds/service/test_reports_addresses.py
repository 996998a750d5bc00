"""Which addresses count: of nodes, of the cluster's own domain, of Services of each type, as users expect them."""

from pathlib import Path

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.externaldns.accounts.route53 import region
from libdnsapi.api.meta import ResourceType
from sources_controller.objects.cluster_domain import cluster_domain
from tests.sources_controller.services import ELB, named, service
from tests.sources_controller.world import (
    ENDPOINT_SLICES,
    GATEWAYS,
    HTTP_ROUTES,
    INGRESSES,
    NODES,
    SERVICES,
    Document,
    World,
    gateway,
    http_route,
)

HEADLESS = {"type": "ClusterIP", "clusterIP": "None"}
POD, HOST, PUBLIC = "10.244.1.7", "10.0.0.4", "198.51.100.4"


def node(name: str, *, external: str = "", internal: str = HOST) -> Document:
    addresses = [{"type": "InternalIP", "address": internal}, {"type": "Hostname", "address": name}]
    addresses += [{"type": "ExternalIP", "address": external}] if external else []
    return {"metadata": {"name": name}, "status": {"addresses": addresses}}


def pods(*nodes: str) -> Document:
    ready = {"conditions": {"ready": True}}
    return {
        "metadata": {"name": "svc-1", "namespace": "apps", "labels": {"kubernetes.io/service-name": "svc"}},
        "addressType": "IPv4",
        "endpoints": [{"addresses": [POD], "nodeName": name, **ready} for name in nodes],
    }


ENDPOINTS_TYPES = [
    (None, [POD]),
    ("HostIP", [HOST]),
    ("hostip", [HOST]),
    ("NodeExternalIP", [PUBLIC]),
]


@pytest.mark.parametrize(("asked", "values"), ENDPOINTS_TYPES)
@pytest.mark.spec("SRC-EP-050")
async def test_a_headless_service_is_published_at_the_addresses_of_its_nodes_where_it_asks_for_them(
    world: World, asked: str | None, values: list[str]
) -> None:
    world.put(NODES, node("worker-1", external=PUBLIC))
    world.put(NODES, node("other", external="198.51.100.5", internal="10.0.0.5"))
    world.put(ENDPOINT_SLICES, pods("worker-1"))
    annotations = named() if asked is None else named(endpoints_type=asked)
    world.put(SERVICES, service(annotations, spec=HEADLESS))
    await world.start()

    assert world.records() == {"apps/a A": values}


@pytest.mark.spec("SRC-EP-050")
async def test_the_name_of_a_headless_service_follows_the_addresses_of_its_node(world: World) -> None:
    world.put(NODES, node("worker-1"))
    world.put(ENDPOINT_SLICES, pods("worker-1"))
    world.put(SERVICES, service(named(endpoints_type="NodeExternalIP"), spec=HEADLESS))
    await world.start()
    assert world.records() == {}

    world.put(NODES, node("worker-1", external=PUBLIC))
    await world.settle()
    assert world.records() == {"apps/a A": [PUBLIC]}


@pytest.mark.spec("SRC-EP-050")
async def test_a_mistyped_endpoints_type_publishes_no_pod_and_withdraws_nothing(world: World) -> None:
    world.put(NODES, node("worker-1", external=PUBLIC))
    world.put(ENDPOINT_SLICES, pods("worker-1"))
    world.put(SERVICES, service(named(endpoints_type="NodeExternalIP"), spec=HEADLESS))
    await world.start()

    world.put(SERVICES, service(named(endpoints_type="ExternalIP"), spec=HEADLESS))
    await world.settle(600)

    assert world.records() == {"apps/a A": [PUBLIC]}
    assert ("Service/svc", "InvalidOption") in world.events()


INTERNAL = "istio-ingress.istio-system.svc.cluster.local"
BALANCED: list[tuple[ResourceType, Document]] = [
    (SERVICES, service(named(), {"hostname": INTERNAL})),
    (SERVICES, service(named(), {"hostname": "localhost"})),
    (
        INGRESSES,
        {
            "metadata": {"name": "i", "namespace": "apps"},
            "spec": {"rules": [{"host": "a.example.com"}]},
            "status": {"loadBalancer": {"ingress": [{"hostname": INTERNAL}]}},
        },
    ),
]


@pytest.mark.parametrize(("kind", "document"), BALANCED)
@pytest.mark.spec("SRC-EP-051")
async def test_a_load_balancer_that_only_the_cluster_can_find_has_no_address(
    world: World, kind: ResourceType, document: Document
) -> None:
    world.put(kind, document)
    await world.start()

    assert world.records() == {}


@pytest.mark.spec("SRC-EP-051")
async def test_a_gateway_that_names_a_service_of_the_cluster_counts_as_one_without_an_address(world: World) -> None:
    world.put(GATEWAYS, gateway())
    world.put(HTTP_ROUTES, http_route(hosts=("mesh.example.com",)))
    await world.start()

    moved = gateway()
    moved["status"]["addresses"] = [{"type": "Hostname", "value": INTERNAL}]
    world.put(GATEWAYS, moved)
    await world.settle(60)
    assert world.records() == {"apps/mesh A": ["192.0.2.1"]}
    assert ("HTTPRoute/web", "LocalAddress") in world.events()

    await world.settle(400)
    assert world.records() == {}


RESOLVERS = [
    ("search apps.svc.corp.example svc.corp.example corp.example ec2.internal\n", "corp.example"),
    ("nameserver 10.96.0.10\nsearch dns.svc.cluster.local svc.cluster.local cluster.local\n", "cluster.local"),
    ("search ec2.internal\n", "cluster.local"),
    ("", "cluster.local"),
]


@pytest.mark.parametrize(("text", "domain"), RESOLVERS)
def test_the_clusters_own_domain_is_that_of_the_pods_resolver(tmp_path: Path, text: str, domain: str) -> None:
    resolver = tmp_path / "resolv.conf"
    resolver.write_text(text)

    assert cluster_domain(resolver) == domain
    assert cluster_domain(tmp_path / "none") == "cluster.local"


EXTERNAL = {"externalIPs": ["198.51.100.9"]}
TYPES = [
    # spec, what is published
    ({"type": "LoadBalancer", "clusterIP": "10.0.0.1"}, {"apps/a A": ["198.51.100.9"]}),
    ({"type": "ExternalName", "externalName": "x.example.net"}, {"apps/a A": ["198.51.100.9"]}),
    ({"type": "NodePort", "clusterIP": "10.0.0.1"}, {"apps/a A": [PUBLIC]}),
    ({"type": "ClusterIP", "clusterIP": "10.0.0.1"}, {}),
    (HEADLESS, {"apps/a A": [POD]}),
]


@pytest.mark.parametrize(("spec", "records"), TYPES)
@pytest.mark.spec("SRC-EP-052")
async def test_external_ips_count_for_the_types_of_service_for_which_external_dns_reads_them(
    world: World, spec: Document, records: dict[str, list[str]]
) -> None:
    world.put(NODES, node("worker-1", external=PUBLIC))
    world.put(ENDPOINT_SLICES, pods("worker-1"))
    world.put(SERVICES, service(named(), {"hostname": ELB}, spec={**spec, **EXTERNAL}))
    await world.start()

    assert world.records() == records


@pytest.mark.parametrize("mistyped", ["anotation-only", "both", "listeners"])
@pytest.mark.spec("SRC-EP-043")
async def test_a_mistyped_hostname_source_withdraws_no_name_of_a_listener(world: World, mistyped: str) -> None:
    listener = {"name": "h", "port": 80, "protocol": "HTTP", "hostname": "a.example.com"}
    world.put(GATEWAYS, gateway(listeners=[{**listener, "allowedRoutes": {"namespaces": {"from": "All"}}}]))
    world.put(HTTP_ROUTES, http_route())
    await world.start()
    assert world.records() == {"apps/a A": ["192.0.2.1"]}

    world.put(HTTP_ROUTES, http_route(annotations={"gateway-hostname-source": mistyped}))
    await world.settle(600)

    assert world.records() == {"apps/a A": ["192.0.2.1"]}
    assert ("HTTPRoute/web", "InvalidHostnameSource") in world.events()


ROLES = [
    ({}, "us-east-1"),
    ({"aws-assume-role": "arn:aws:iam::111122223333:role/dns"}, "us-east-1"),
    ({"aws-assume-role": "arn:aws-us-gov:iam::111122223333:role/dns"}, "us-gov-west-1"),
    ({"aws-assume-role": "arn:aws-cn:iam::111122223333:role/dns"}, "cn-northwest-1"),
    ({"aws-assume-role": "arn:aws-cn:iam::111122223333:role/dns", "aws-region": "cn-north-1"}, "cn-north-1"),
    ({"aws-assume-role": "arn:aws-iso-b:iam::111122223333:role/dns"}, "us-isob-east-1"),
]


@pytest.mark.parametrize(("config", "wanted"), ROLES)
@pytest.mark.spec("ROUTE-MG-010")
def test_the_region_of_a_managed_pipeline_follows_the_partition_of_its_role(
    config: dict[str, str], wanted: str
) -> None:
    assert region(config) == wanted


@pytest.mark.parametrize(("asked", "told"), [({}, True), ({"dualstack": "true"}, False)])
@pytest.mark.spec("SRC-EP-056")
async def test_a_take_over_tells_of_the_alias_that_it_leaves(world: World, asked: dict[str, str], told: bool) -> None:
    """It would stay on the old load balancer when the Ingress moves."""
    world.cluster_provider("main", "example-com", adoption="Matching")
    world.put(SERVICES, service(named(**asked), {"hostname": ELB}))
    await world.start()
    assert ("Service/svc", "AliasLeftBehind") not in world.events()

    (address,) = (key for key in world.api.keys(RECORD_SETS) if world.api.read(RECORD_SETS, key)["spec"]["type"] == "A")
    status = {"warnings": [{"reason": "AliasLeftBehind", "message": ""}]}
    await world.api.merge_patch(RECORD_SETS, address, {"status": status}, subresource="status")
    await world.settle()

    assert (("Service/svc", "AliasLeftBehind") in world.events()) is told
    assert ("apps/a AAAA" in world.records()) is ("dualstack" in asked)
