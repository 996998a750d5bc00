"""Orders, Challenges and issuers that reach the webhook, and its answers."""

import asyncio
from pathlib import Path

from libdnsapi.acme.issuers import CLUSTER_ISSUERS
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ResourceType
from libdnsapi.api.names import RECORDSET_FINALIZER
from tests.libdnsapi.acme.objects import call, issuer, rule, solver, zone
from tests.libdnsapi.acme.world import AcmeWorld
from tests.sources_controller.world import Document
from tests.webhook.running import running
from webhook.acme.solver import ChallengeRequest
from webhook.review import Review

PATH = "/validate-acme-cert-manager-io-v1-order"
HTTP = {"http01": {}}
MAIN = {"zoneRef": {"namespace": "dns", "name": "main"}}
FIRST, SECOND = issuer("first", solver(MAIN)), issuer("acme", HTTP)
ADMITTED, SHARED = "admitted", "ClusterIssuer acme shares its ACME account with first"


def platform_record(name: str, type_: str, **body: object) -> tuple[ResourceType, Document]:
    spec = {"zoneRef": {"name": "main"}, "provider": zone()["spec"]["provider"], "type": type_, "name": name, **body}
    return RECORD_SETS, {
        "metadata": {"namespace": "dns", "name": "x", "finalizers": [RECORDSET_FINALIZER]},
        "spec": spec,
    }


DELEGATION = platform_record("team-a", "NS", ns={"nameServers": ["ns.example.net"]})


CNAME = platform_record("_acme-challenge.team-a", "CNAME", cname={"target": "x.example.org"})


async def answers(world: AcmeWorld, folder: Path, issuers: list[Document], *reviews: Review) -> list[str]:
    world.put(ZONES, zone(rules=[rule(), rule("team-b", r"(.+\.)?team-b")]))
    for one in issuers:
        world.put(CLUSTER_ISSUERS, one)
    async with running(world.api, folder) as webhook:
        found = [await webhook.review(PATH, one) for one in reviews]
    return [ADMITTED if one["allowed"] else one["status"]["message"] for one in found]


async def asked(world: AcmeWorld, **fields: object) -> asyncio.Task:
    """Return the call, one second after its start."""
    task = asyncio.create_task(world.solver.failure(ChallengeRequest.model_validate(call(**fields))))
    await world.settle(1)
    return task


async def late_message(world: AcmeWorld, **fields: object) -> str:
    task = await asked(world, **fields)
    assert not task.done()
    await world.settle(20)
    return task.result().message
