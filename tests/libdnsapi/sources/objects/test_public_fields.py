"""target-from shows a team only the name and addresses of other namespaces' objects."""

import re
from collections.abc import Iterable

import pytest

from libdnsapi.runtime.events import EVENTS
from sources_controller.settings import SourcesSettings
from tests.libdnsapi.sources.kinds.service.pods import PODS
from tests.sources_controller.objects.sources import (
    ACCELERATORS,
    REFERENCE,
    TARGET,
    accelerator,
    forbid,
    referring_service,
)
from tests.sources_controller.world import (
    CLUSTER_DNS_PROVIDERS,
    GATEWAYS,
    HTTP_ROUTES,
    INGRESSES,
    NODES,
    PREFIX,
    SERVICES,
    World,
    gateway,
    http_route,
)

SECRET = "k7f3a9c1e"  # noqa: S105 — what the other team must not learn
CONCEALED = "does not exist, has no address, or hides from this namespace what the template reads"
HEADER = '{{ index .metadata.annotations "example.com/header" }}.example.net'
BALANCER = "{{ range .status.loadBalancer.ingress }}{{ .ip }},{{ end }}"
PRIVATE = {
    "an annotation of an Ingress": f"ingresses.networking.k8s.io/infra/api#{HEADER}",
    "an annotation of a Service": f"services/infra/api#{HEADER}",
    "a label": "services/infra/api#{{ .metadata.labels.secret }}.example.net",
    "a cluster IP": "services/infra/api#{{ .spec.clusterIP }}",
    "a port": "services/infra/api#{{ (index (index .status.loadBalancer.ingress 0).ports 0).error }}.example.net",
    "a header of a route": "httproutes.gateway.networking.k8s.io/infra/api#{{ .spec.header }}.example.net",
    "an annotation of a node": f"nodes/api#{HEADER}",
}
PUBLIC = {
    f"services/infra/api#{BALANCER}": ["192.0.2.66"],
    f"ingresses.networking.k8s.io/infra/api#{BALANCER}": ["192.0.2.66"],
    "gateways.gateway.networking.k8s.io/infra/gw#{{ range .status.addresses }}{{ .value }},{{ end }}": ["192.0.2.1"],
    "services/infra/api#{{ index .spec.externalIPs 0 }}": ["192.0.2.67"],
    "nodes/api#{{ range .status.addresses }}{{ .address }},{{ end }}": ["192.0.2.68"],
    "services/infra/api#{{ .metadata.name }}.{{ .metadata.namespace }}.example.net": ["api.infra.example.net"],
}


def put_other_team(world: World, secret: str = SECRET, namespace: str = "infra") -> None:
    metadata = {"name": "api", "annotations": {"example.com/header": secret}, "labels": {"secret": secret}}
    in_namespace = metadata | {"namespace": namespace}
    status = {"loadBalancer": {"ingress": [{"ip": "192.0.2.66", "ports": [{"error": secret}]}]}}
    spec = {"type": "LoadBalancer", "clusterIP": "10.0.0.9", "externalIPs": ["192.0.2.67"]}
    world.put(SERVICES, {"metadata": in_namespace, "spec": spec, "status": status})
    world.put(INGRESSES, {"metadata": in_namespace, "spec": {}, "status": status})
    world.put(HTTP_ROUTES, {"metadata": in_namespace, "spec": {"header": secret}})
    world.put(NODES, {"metadata": metadata, "status": {"addresses": [{"type": "ExternalIP", "address": "192.0.2.68"}]}})
    world.put(GATEWAYS, gateway())


def put_references(world: World, references: Iterable[str]) -> None:
    for number, reference in enumerate(references):
        world.put(SERVICES, referring_service(reference, f"svc{number}"))


@pytest.mark.parametrize("compatibility", [None, {"level": 1}, {"level": 3}])
async def test_private_fields_are_hidden_in_every_pipeline(world: World, compatibility: object) -> None:
    put_other_team(world)
    put_references(world, PRIVATE.values())
    world.cluster_provider("main", "example-com", compatibility=compatibility)
    await world.start()

    assert world.records() == {}
    assert world.notes().count(CONCEALED) == len(PRIVATE)
    assert SECRET not in world.notes()


async def test_names_and_addresses_are_read(world: World) -> None:
    put_other_team(world)
    put_references(world, PUBLIC)
    await world.start()

    assert [values for _, values in sorted(world.records().items())] == [*PUBLIC.values()]


async def test_a_team_reads_all_fields_of_its_own_objects(world: World) -> None:
    put_other_team(world, namespace="apps")
    put_references(world, [f"services/api#{HEADER}", f"services/apps/api#{HEADER}"])
    await world.start()

    assert [*world.records().values()] == [[f"{SECRET}.example.net"]] * 2


@pytest.mark.parametrize(("granted", "is_read"), [("services", True), ("services.*", True), ("services.x.io", False)])
async def test_a_kind_in_the_charts_references_is_read_whole(world: World, granted: str, is_read: bool) -> None:
    world.settings = SourcesSettings(references=granted)
    put_other_team(world)
    put_references(world, [PRIVATE["a cluster IP"]])
    await world.start()

    assert world.records() == ({"apps/svc0 A": ["10.0.0.9"]} if is_read else {})


async def test_a_kind_that_the_sources_may_read_only_for_target_from_is_read_whole(world: World) -> None:
    world.install(ACCELERATORS)
    world.put(ACCELERATORS, accelerator())
    world.put(SERVICES, referring_service(REFERENCE))
    await world.start()

    assert world.records() == {"apps/svc CNAME": [TARGET]}


@pytest.mark.parametrize("has_pipeline", [True, False])
async def test_no_event_tells_whether_a_guess_is_right(world: World, has_pipeline: bool) -> None:
    guess = '{{ with index .metadata "labels" }}{{ if eq .secret "%s" }}{{ .right }}{{ end }}{{ end }}'
    put_other_team(world)
    put_references(world, [f"services/infra/api#{guess % text}" for text in (SECRET, "x" * len(SECRET))])
    if not has_pipeline:
        await world.delete(CLUSTER_DNS_PROVIDERS, "", "main")
    await world.start()

    assert world.notes().count(CONCEALED) == (2 if has_pipeline else 0)
    assert "right" not in world.notes()


def list_notes(world: World, name: str) -> list[tuple[str, str]]:
    """Return what a Service was told, without the names that it has written itself."""
    events = [world.api.read(EVENTS, key) for key in world.api.keys(EVENTS)]
    told = (event for event in events if event["regarding"]["name"] == name)
    return [(event["reason"], re.sub(r"\S+/\S+|svc\d", "", event["note"])) for event in told]


@pytest.mark.parametrize(
    ("hidden", "template"),
    [
        ("services/infra/api", HEADER),
        ("services/infra/api", "{{ .spec.clusterIP }}"),
        ("services/infra/api", '{{ with index .spec "clusterIP" }}{{ . }}{{ end }}'),
        ("services/infra/api", "{{ .metadata.name }}"),
        ("services/infra/inside", BALANCER),
        ("services/infra/inside", "192.0.2.1"),
        ("ingresses.networking.k8s.io/infra/new", BALANCER),
        ("httproutes.gateway.networking.k8s.io/infra/api", "{{ .metadata.name }}.example.net"),
        ("nodes/api", HEADER),
        ("pods/infra/api", "{{ .status.podIP }}"),
    ],
)
async def test_a_missing_and_a_hidden_object_get_the_same_events(world: World, hidden: str, template: str) -> None:
    put_other_team(world)
    world.put(SERVICES, {"metadata": {"namespace": "infra", "name": "inside"}, "spec": {"clusterIP": "10.0.0.8"}})
    world.put(INGRESSES, {"metadata": {"namespace": "infra", "name": "new"}, "spec": {}})
    forbid(world, PODS, "get")
    missing = f"{hidden}-not"
    in_missing_namespace = missing.replace("/infra/", "/nowhere/")
    put_references(world, [f"{path}#{template}" for path in (hidden, missing, in_missing_namespace)])
    await world.start()
    await world.settle(700)

    assert world.records() == {}
    assert CONCEALED in list_notes(world, "svc0")[0][1]
    assert list_notes(world, "svc0") == list_notes(world, "svc1") == list_notes(world, "svc2")
    assert "sources.references" not in world.notes()


async def test_the_record_of_a_deleted_object_goes_after_the_grace_time(world: World) -> None:
    put_other_team(world)
    put_references(world, [f"services/infra/api#{BALANCER}"])
    await world.start()
    assert world.records() == {"apps/svc0 A": ["192.0.2.66"]}

    await world.delete(SERVICES, "infra", "api")
    await world.settle(310)

    assert world.records() == {}


async def test_a_gateway_of_the_team_sees_no_more_than_its_route(world: World) -> None:
    put_other_team(world)
    annotations = {PREFIX + "target-from": f"services/infra/api#{HEADER}"}
    for namespace in ("apps", "infra"):
        world.put(GATEWAYS, gateway("own", namespace, annotations=annotations))
        route = http_route(namespace, hosts=(f"{namespace}.example.com",), gateway="own")
        route["spec"]["parentRefs"][0]["namespace"] = namespace
        world.put(HTTP_ROUTES, route)
    await world.start()

    # The other team has put that annotation on its own Gateway, and so publishes the value on purpose.
    assert world.records() == {"apps/infra CNAME": [f"{SECRET}.example.net"]}


async def test_a_lost_address_has_its_grace_time(world: World) -> None:
    put_other_team(world)
    put_references(world, [f"services/infra/api#{BALANCER}"])
    await world.start()
    assert world.records() == {"apps/svc0 A": ["192.0.2.66"]}

    world.put(SERVICES, {"metadata": {"name": "api", "namespace": "infra"}, "status": {"loadBalancer": {}}})
    await world.settle(310)

    assert world.records() == {}
