"""target-from through the whole controller: lazily read, change-driven, fail-closed."""

import asyncio

import pytest

from libdnsapi.api.meta import NAMESPACES, SECRETS, ObjectKey, ResourceType
from libdnsapi.testing.faults import Fault, refused
from tests.sources_controller.objects.sources import (
    ACCELERATORS,
    REFERENCE,
    TARGET,
    accelerator,
    forbid,
    referring_service,
)
from tests.sources_controller.world import GATEWAYS, HTTP_ROUTES, PREFIX, SERVICES, World, gateway, http_route

CONFIG_MAPS = ResourceType("", "v1", "ConfigMap", "configmaps")


@pytest.mark.spec("TF-BE-002", "TF-BE-009", "TF-GR-002", "TF-GR-003", "TF-GR-007")
async def test_a_reference_is_followed_and_its_changes_are(world: World) -> None:
    world.install(ACCELERATORS)
    world.put(ACCELERATORS, accelerator())
    world.put(SERVICES, referring_service(REFERENCE))
    await world.start()
    assert world.records() == {"apps/svc CNAME": [TARGET]}

    world.put(ACCELERATORS, accelerator("a2.example.net"))
    await world.settle()
    assert world.records() == {"apps/svc CNAME": ["a2.example.net"]}


@pytest.mark.spec("TF-BE-015")
async def test_a_field_that_vanishes_is_held_and_then_follows(world: World) -> None:
    world.install(ACCELERATORS)
    world.put(ACCELERATORS, accelerator())
    world.put(SERVICES, referring_service(REFERENCE))
    await world.start()

    world.put(ACCELERATORS, accelerator(""))
    await world.settle(30)
    assert world.records() == {"apps/svc CNAME": [TARGET]}
    assert ("Service/svc", "TargetFromUnresolved") in world.events()

    await world.settle(300)
    assert world.records() == {}


@pytest.mark.parametrize("policy", ["upsert-only", "create-only"])
@pytest.mark.spec("TF-BE-016")
async def test_a_policy_that_keeps_records_keeps_those_of_a_reference(world: World, policy: str) -> None:
    world.cluster_provider("main", "example-com", policy=policy)
    world.install(ACCELERATORS)
    world.put(ACCELERATORS, accelerator())
    world.put(SERVICES, referring_service(REFERENCE))
    await world.start()

    world.put(ACCELERATORS, accelerator(""))
    await world.settle(700)
    assert world.records() == {"apps/svc CNAME": [TARGET]}


@pytest.mark.parametrize(
    "reference",
    [
        "services/infra/lb",
        "globalaccelerators.aga.k8s.aws/infra/acc#{{ .status.nothing }}",
        "globalaccelerators.aga.k8s.aws/infra/acc#{{ .status }}",
        "globalaccelerators.aga.k8s.aws/infra/acc#{{ .status.dnsName",
        "globalaccelerators.aga.k8s.aws/infra/none#{{ .status.dnsName }}",
        "unknowns.example.net/infra/acc#{{ .status.dnsName }}",
        "nodes/infra/one#{{ .metadata.name }}",
        "secrets/infra/s#{{ .data.x }}",
        "globalaccelerators.aga.k8s.aws/infra/acc#   ",
    ],
)
@pytest.mark.spec("TF-BE-012", "TF-BE-013")
async def test_an_unresolved_reference_publishes_nothing_and_is_told(world: World, reference: str) -> None:
    """Never a fall-through to the load balancer's own address, never a garbage target."""
    world.install(ACCELERATORS)
    world.put(ACCELERATORS, accelerator())
    world.put(SERVICES, referring_service(reference))
    await world.start()

    assert world.records() == {}
    assert ("Service/svc", "TargetFromUnresolved") in world.events()


@pytest.mark.spec("TF-SE-002")
async def test_a_secret_is_never_read(world: World) -> None:
    world.put(SECRETS, {"metadata": {"name": "s", "namespace": "infra"}, "data": {"x": "aG9zdC5leGFtcGxlLmNvbQ=="}})
    world.put(SERVICES, referring_service("secrets/infra/s#{{ .data.x }}.example.net"))
    world.put(SERVICES, referring_service("secrets./infra/s#{{ .data.x }}.example.net", "dotted"))
    await world.start()

    assert not [one for one in world.api.requests if one.resource.plural == "secrets"]
    assert world.records() == {}


@pytest.mark.spec("TF-BE-025")
async def test_what_may_not_be_read_holds_what_is_published(world: World) -> None:
    world.install(ACCELERATORS)
    world.put(ACCELERATORS, accelerator())
    world.put(SERVICES, referring_service(REFERENCE))
    await world.start()
    await world.stop()
    forbidden = refused(403, "Forbidden")
    world.api.fail(Fault(verb="list", resource=ACCELERATORS, error=forbidden, times=10_000))
    world.api.fail(Fault(verb="get", resource=ACCELERATORS, error=forbidden, times=10_000))

    await world.start()
    await world.settle(700)

    assert world.records() == {"apps/svc CNAME": [TARGET]}
    assert "hides from this namespace" in world.notes()


@pytest.mark.spec("TF-BE-011")
async def test_with_get_alone_the_object_is_read_and_read_again(world: World) -> None:
    world.install(ACCELERATORS)
    world.put(ACCELERATORS, accelerator())
    world.put(SERVICES, referring_service(REFERENCE))
    world.api.fail(Fault(verb="list", resource=ACCELERATORS, error=refused(403, "Forbidden"), times=10_000))
    await world.start()
    assert world.records() == {"apps/svc CNAME": [TARGET]}

    world.put(ACCELERATORS, accelerator("a2.example.net"))
    await world.settle(120)
    assert world.records() == {"apps/svc CNAME": ["a2.example.net"]}


@pytest.mark.spec("TF-BE-022")
async def test_a_kind_installed_later_resolves_what_waits_for_it(world: World) -> None:
    world.put(ACCELERATORS, accelerator())
    world.put(SERVICES, referring_service(REFERENCE))
    await world.start()
    assert world.records() == {}

    world.install(ACCELERATORS)
    await world.settle(20)
    assert world.records() == {"apps/svc CNAME": [TARGET]}


@pytest.mark.spec("TF-BE-008")
async def test_one_informer_serves_a_kind_and_namespace_and_stops_when_idle(world: World) -> None:
    for number in range(5):
        world.put(SERVICES, referring_service(f"configmaps/infra/c{number}#{{{{ .data.host }}}}", f"s{number}"))
        config = {"metadata": {"name": f"c{number}", "namespace": "infra"}, "data": {"host": f"h{number}.example.net"}}
        world.put(CONFIG_MAPS, config)
    await world.start()
    assert len(world.records()) == 5
    watches = [one for one in world.api.requests if one.resource == CONFIG_MAPS and one.verb == "watch"]
    assert len(watches) == 1

    for number in range(5):
        await world.delete(SERVICES, "apps", f"s{number}")
    await world.settle(900)
    asked = len(world.api.requests)
    await world.settle(900)
    later = [one for one in world.api.requests[asked:] if one.resource == CONFIG_MAPS]
    assert later == []


@pytest.mark.spec("TF-SE-009")
async def test_references_into_namespaces_that_are_not_there_cost_no_watch(world: World) -> None:
    for number in range(5):
        world.put(SERVICES, referring_service(f"configmaps/new-{number}/c#{{{{ .data.host }}}}", f"s{number}"))
    await world.start()
    assert not [one for one in world.api.requests if one.resource == CONFIG_MAPS]

    world.put(CONFIG_MAPS, {"metadata": {"name": "c", "namespace": "new-1"}, "data": {"host": "h.example.net"}})
    world.put(NAMESPACES, {"metadata": {"name": "new-1"}})
    await world.settle(20)

    assert list(world.records().values()) == [["h.example.net"]]
    assert {one.key.namespace for one in world.api.requests if one.resource == CONFIG_MAPS} == {"new-1"}


@pytest.mark.spec("TF-BE-008")
async def test_evaluations_without_end_leave_one_timer_for_each_place(world: World) -> None:
    world.put(CONFIG_MAPS, {"metadata": {"name": "c", "namespace": "infra"}, "data": {"host": "h.example.net"}})
    world.put(SERVICES, referring_service("configmaps/infra/c#{{ .data.host }}"))
    await world.start()
    for number in range(20):
        found = referring_service("configmaps/infra/c#{{ .data.host }}")
        found["metadata"]["labels"] = {"round": str(number)}
        world.put(SERVICES, found)
        await world.settle(1)

    assert len([task for task in asyncio.all_tasks() if task.get_name() == "references-idle"]) == 1


@pytest.mark.spec("GW-TG-001", "GW-TG-002", "TF-GR-004")
async def test_target_and_target_from_of_gateway_and_route_in_their_order(world: World) -> None:
    world.install(ACCELERATORS)
    world.put(ACCELERATORS, accelerator())
    world.put(GATEWAYS, gateway(annotations={PREFIX + "target-from": REFERENCE}))
    world.put(HTTP_ROUTES, http_route("plain", hosts=("plain.example.com",)))
    own = http_route("own", hosts=("own.example.com",), annotations={"target": "203.0.113.5"})
    world.put(HTTP_ROUTES, own)
    await world.start()

    assert world.records() == {"apps/plain CNAME": [TARGET], "apps/own A": ["203.0.113.5"]}


async def test_a_referenced_object_that_is_too_deep_to_parse_keeps_the_records(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    world.install(ACCELERATORS)
    world.put(ACCELERATORS, accelerator())
    world.put(SERVICES, referring_service(REFERENCE))
    forbid(world, ACCELERATORS, "list", "watch")
    await world.start()
    get = world.api.get

    async def get_deep(resource: ResourceType, key: ObjectKey, *, metadata_only: bool = False) -> bytes:
        if resource == ACCELERATORS:
            return b'{"status": ' + b"[" * 5000 + b"]" * 5000 + b"}"
        return await get(resource, key, metadata_only=metadata_only)

    monkeypatch.setattr(world.api, "get", get_deep)
    await world.settle(420)
    assert world.records() == {"apps/svc CNAME": [TARGET]}
    assert "is nested too deeply to be read" in world.notes()

    monkeypatch.undo()
    world.put(ACCELERATORS, accelerator("a2.example.net"))
    await world.settle(90)
    assert world.records() == {"apps/svc CNAME": ["a2.example.net"]}


async def test_deeply_nested_json_in_a_template_gets_an_event(world: World) -> None:
    template = '{{ fromJson "' + "[" * 450 + "]" * 450 + '" }}'
    world.put(SERVICES, referring_service(f"services/svc#{template}"))

    await world.start()

    assert world.events() == [("Service/svc", "TargetFromUnresolved")]
    assert "nested more than 100 deep" in world.notes()
