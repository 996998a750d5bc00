"""Previews, their pipelines and a CRD come and go. The sources keep nothing of them, and no alert fires."""

import asyncio
import gc
import re
from collections import Counter
from datetime import timedelta
from pathlib import Path
from types import FunctionType, ModuleType

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import NAMESPACES, ResourceType
from libdnsapi.runtime._tombstones import Tombstones
from tests.charts.incidents.prometheus import Prometheus
from tests.series import list_series
from tests.sources_controller.world import (
    CRDS,
    GATEWAY_GROUP,
    GATEWAYS,
    INGRESSES,
    PREFIX,
    SERVICES,
    World,
    gateway,
    http_route,
)

PREVIEWS = 200
MARK = "passing"
"""All that comes and goes has this word in its name."""
GRPC_ROUTES = ResourceType(GATEWAY_GROUP, "v1", "GRPCRoute", "grpcroutes")
TEMPLATE = "{{ range .status.loadBalancer.ingress }}{{ .ip }},{{ end }}"


class WatchingPrometheus(Prometheus):
    """Also judges the age of watches. Unlike those of the simulation, these end after their lifetime."""

    left_out = re.compile(r"absent\(|_bucket\b")


def add_preview(world: World, name: str, *, has_pipeline: bool) -> None:
    world.put(NAMESPACES, {"metadata": {"name": name}})
    status = {"loadBalancer": {"ingress": [{"ip": "192.0.2.7"}]}}
    world.put(SERVICES, {"metadata": {"namespace": name, "name": "gate"}, "spec": {}, "status": status})
    annotations = {PREFIX + "target-from": f"services/{name}/gate#{TEMPLATE}"}
    hosts = [f"{name}.example.com"]
    if has_pipeline:
        world.cluster_provider(name, "example-org")
        world.cluster_provider(f"{name}-net", "example-net")
        world.cluster_provider(f"{name}-rival", "example-net")
        hosts += [f"{name}.example.org", f"{name}.example.net"]
    spec = {"rules": [{"host": host} for host in hosts]}
    world.put(INGRESSES, {"metadata": {"namespace": name, "name": "web", "annotations": annotations}, "spec": spec})


async def delete_all(world: World, *kinds: ResourceType) -> None:
    for kind in kinds:
        for key in world.api.keys(kind):
            if MARK in str(key):
                await world.api.delete(kind, key)


def find_holders(world: World) -> Counter[str]:
    """Count the marked names that the process can still reach, by the classes that lead to them.

    Tombstones are meant to outlast their objects, and their number has a limit.
    """
    holders: Counter[str] = Counter()
    visited = {id(world.api), id(world.clock), id(asyncio.get_running_loop())}
    pending: list[tuple[object, tuple[str, ...]]] = [(world.manager, ())]
    while pending:
        found, path = pending.pop()
        if id(found) in visited or isinstance(found, type | ModuleType | Tombstones):
            continue
        visited.add(id(found))
        if isinstance(found, str | bytes):
            if MARK in str(found):
                holders[" > ".join(path[-4:])] += 1
            continue
        if type(found).__module__ != "builtins":
            path = (*path, type(found).__name__)
        # A function's globals lead to the whole program, and a dictionary hides the keys that are strings.
        children = found.__closure__ or () if isinstance(found, FunctionType) else gc.get_referents(found)
        keys = found.keys() if isinstance(found, dict) else ()
        pending += [(child, path) for child in (*children, *keys)]
    return holders


def count_tasks() -> Counter[str]:
    """Count the tasks that have a name. The others only wait for the fake server."""
    return Counter(task.get_name() for task in asyncio.all_tasks() if not task.get_name().startswith("Task-"))


async def test_nothing_stays_of_previews_and_of_a_crd(all_rules: Path, tmp_path: Path) -> None:
    world = World(source=("ingress", "gateway-grpcroute"))
    world.install(GATEWAYS)
    world.put(GATEWAYS, gateway())
    world.zone("example.com")
    world.zone("example.org")
    world.zone("example.net")
    world.cluster_provider("main", "example-com")
    await world.start()
    registry = world.manager.metrics.registry
    caches = [cache.name for cache in world.manager.cache_views()]
    tasks = count_tasks()

    with WatchingPrometheus(all_rules, tmp_path) as prometheus:

        async def wait_without_alerts(minutes: int) -> None:
            for _ in range(minutes * 60 // prometheus.interval):
                await world.clock.advance(timedelta(seconds=prometheus.interval))
                prometheus.scrape({"sources": registry})
                prometheus.expect()

        for number in range(PREVIEWS):
            add_preview(world, f"{MARK}-{number}", has_pipeline=number == 0)
        world.install(GRPC_ROUTES)
        world.put(GRPC_ROUTES, http_route(MARK, hosts=(f"{MARK}.example.com",)))
        await wait_without_alerts(1)
        assert len(world.records()) >= PREVIEWS + 1
        assert len(list(world.manager.cache_views())) == len(caches) + PREVIEWS + 1
        of_pipelines = {f"dnsapi_sources_{name}" for name in ("records", "recordset_writes", "findings")}
        assert {"dnsapi_informer_objects", *of_pipelines} <= list_series(registry, MARK)
        assert find_holders(world).total() > PREVIEWS

        # The sources stop watching a kind before Kubernetes has deleted its objects.
        await world.delete(CRDS, "", f"grpcroutes.{GATEWAY_GROUP}")
        await world.settle()
        await delete_all(world, GRPC_ROUTES, INGRESSES, SERVICES)
        await wait_without_alerts(1)
        assert list(world.records()) == [f"apps/{MARK} A"]
        await delete_all(world, RECORD_SETS, CLUSTER_DNS_PROVIDERS, NAMESPACES)
        await wait_without_alerts(25)

    assert list_series(registry, MARK) | list_series(registry, "grpcroutes") == set()
    assert [cache.name for cache in world.manager.cache_views()] == caches
    assert count_tasks() == tasks
    # Loops keep the last name that they saw, and the table its predecessor. A leak would have hundreds.
    assert find_holders(world).total() < 20, find_holders(world)
    await world.stop()
