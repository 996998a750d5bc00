"""The sources, core and the engine with two real servers: a client gets its answer while a name moves to a child."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import ExitStack
from pathlib import Path

import dns.message
import dns.query
import dns.rdatatype
import pytest
import yaml

from e2e.nameservers.bind import Bind
from e2e.nameservers.rfc2136_service import service
from e2e.nameservers.server import HOST, NAME_SERVER, NameServer, running
from e2e.polling import eventually
from libdnsapi.api.dns.provider import PROVIDERS
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import RECONCILE_REQUEST_ANNOTATION
from libdnsapi.runtime.clock import SystemClock
from libdnsapi.runtime.manager import Manager
from libdnsapi.runtime.settings import RuntimeSettings
from libdnsapi.testing.world import ACCOUNTS
from rfc2136_controller.dialect import Rfc2136Dialect
from sources_controller.assembly import add_sources
from tests.core_controller.zoneunit.objects import condition
from tests.dns_servers.client import stranger
from tests.rfc2136_controller.records import DOMAIN
from tests.simulation.world.accounts import Accounts
from tests.simulation.world.process import assemble_core, assemble_instance
from tests.sources_controller.world import SERVICES, World, load_balancer

PROVIDER = yaml.safe_load((Path(__file__).parents[2] / "providers/rfc2136_controller/provider.yaml").read_text())
REFERENCE = {"name": PROVIDER["metadata"]["name"], "version": "v1alpha1"}
DOMAINS = {"parent": DOMAIN, "child": f"shop.{DOMAIN}"}
NAME = f"www.shop.{DOMAIN}"


class Cluster(World):
    """Each server has a class and a controller of its own."""

    def __init__(self, servers: dict[str, NameServer]) -> None:
        super().__init__()
        self.use(SystemClock())
        self.servers, self.misses = servers, 0
        self.put(PROVIDERS, PROVIDER)
        self.cluster_provider("main", "", zones={"selector": {}}, defaults={"ttl": 1})
        runtime = RuntimeSettings(_cli_parse_args=[], health_host=HOST, health_port=0, leader_elect=False)
        self.managers = {
            one: Manager(one, self.api, runtime, clock=self.clock) for one in ("core", "sources", *servers)
        }
        assemble_core(self.managers["core"])
        add_sources(self.managers["sources"], self.settings)
        for name, server in servers.items():
            adapter = Accounts(service(server))
            assemble_instance(f"example.net/{name}", REFERENCE["name"], Rfc2136Dialect(), adapter, self.managers[name])

    async def add_zone(self, name: str) -> None:
        metadata = {"namespace": "apps", "name": name}
        status = {"conditions": [condition(type_, "True", type_) for type_ in ("Accepted", "Ready")]}
        account = {"account": await service(self.servers[name]).account()}
        zone_class = {"provider": REFERENCE, "controllerName": f"example.net/{name}", "identityRef": {"name": name}}
        zone_class |= {"parameters": {}, "allowedZones": {"namespaces": {"from": "Same"}}}
        for resource, spec in ((ACCOUNTS.resource, account), (ZONE_CLASSES, zone_class)):
            self.put(resource, {"metadata": metadata, "spec": spec, "status": status})
        zone = {"domainName": DOMAINS[name], "zoneClassRef": {"name": name}, "provider": REFERENCE}
        self.put(ZONES, {"metadata": metadata, "spec": zone})

    def resolve(self, zone: str = "parent") -> list[str]:
        """Ask a server, and follow its referral."""
        reply = dns.query.tcp(dns.message.make_query(NAME, "A"), HOST, port=self.servers[zone].port, timeout=30)
        if not reply.answer and any(one.rdtype == dns.rdatatype.NS for one in reply.authority):
            return self.resolve("child")
        return [str(value) for one in reply.answer for value in one]

    def warnings(self) -> list[str]:
        status = self.api.read(ZONES, ObjectKey("apps", "child")).get("status", {})
        return [one["reason"] for one in status.get("warnings", ())]

    async def until(self, what: str, check: Callable[[], bool]) -> None:
        """Wait, and ask for the name all the time."""
        loop = asyncio.get_running_loop()

        async def look() -> bool:
            self.misses += not self.resolve()
            return check()

        await asyncio.to_thread(eventually, lambda: asyncio.run_coroutine_threadsafe(look(), loop).result(), what=what)


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[Cluster]:
    with ExitStack() as stack:
        servers = {name: running(Bind(tmp_path / name, zones=[domain])) for name, domain in DOMAINS.items()}
        made = Cluster({name: stack.enter_context(server) for name, server in servers.items()})
        runs = asyncio.gather(*(manager.run() for manager in made.managers.values()))
        yield made
        for manager in made.managers.values():
            manager.stop()
        await runs


@pytest.mark.parametrize("author", ["stranger", "RecordSet"])
async def test_a_name_answers_before_and_after_its_new_zone_is_delegated(cluster: Cluster, author: str) -> None:
    await cluster.add_zone("parent")
    cluster.put(SERVICES, load_balancer(NAME))
    await cluster.until("the first answer", lambda: bool(cluster.resolve()))
    cluster.misses = 0

    await cluster.add_zone("child")
    await cluster.until("the child's record", lambda: bool(cluster.resolve("child")))
    cluster.put(SERVICES, load_balancer(NAME, ip="192.0.2.8"))
    await cluster.until("the edit in both", lambda: cluster.resolve() == cluster.resolve("child") == ["192.0.2.8"])
    await cluster.until("the warning", lambda: cluster.warnings() == ["NotDelegated"])

    if author == "stranger":
        stranger(cluster.servers["parent"], DOMAINS["child"], "NS", f"{NAME_SERVER}.")
        request = {"metadata": {"annotations": {RECONCILE_REQUEST_ANNOTATION: "1"}}}
        await cluster.api.merge_patch(ZONES, ObjectKey("apps", "parent"), request)
    else:
        spec = {"zoneRef": {"name": "parent"}, "provider": REFERENCE, "name": "shop", "type": "NS", "ttl": 60}
        spec["ns"] = {"fromZone": {"name": "child"}}
        cluster.put(RECORD_SETS, {"metadata": {"namespace": "apps", "name": "shop"}, "spec": spec})
    await cluster.until("the end in the parent", lambda: "apps/www.shop A" not in cluster.records())
    await cluster.until("the end of the warning", lambda: not cluster.warnings())

    assert (cluster.resolve(), cluster.misses, cluster.warnings()) == (["192.0.2.8"], 0, [])


async def test_a_server_that_is_marked_private_later_gives_the_parent_no_new_name(cluster: Cluster) -> None:
    async def mark(name: str, zone_type: str) -> None:
        edit = {"spec": {"parameters": {"zoneType": zone_type}}}
        await cluster.api.merge_patch(ZONE_CLASSES, ObjectKey("apps", name), edit)

    def read_status(name: str) -> dict:
        return cluster.api.read(ZONES, ObjectKey("apps", name)).get("status", {})

    await cluster.add_zone("parent")
    await cluster.add_zone("child")
    await cluster.until("the warning", lambda: cluster.warnings() == ["NotDelegated"])
    assert "set zoneType: Private in its class" in read_status("child")["warnings"][0]["message"]

    await mark("child", "Private")
    await mark("parent", "Public")
    await cluster.until("the private Zone", lambda: read_status("child").get("visibility") == "Private")
    await cluster.until(
        "the public one", lambda: read_status("parent").get("provider") == {"data": {"zoneType": "Public"}}
    )
    cluster.put(SERVICES, load_balancer(NAME, ip="10.0.0.8"))
    await cluster.until("the child's record", lambda: bool(cluster.resolve("child")))

    assert (cluster.resolve(), cluster.warnings(), len(cluster.record_sets())) == ([], [], 1)
