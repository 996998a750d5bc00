"""The controller for Challenges and the solver on an API server in memory. The tests write core's statuses."""

import asyncio

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ResourceType
from libdnsapi.runtime.manager import Manager
from libdnsapi.runtime.settings import RuntimeSettings
from sources_controller.acme.assembly import add_challenges
from sources_controller.assembly import add_sources
from tests.sources_controller.world import Document, World
from tests.webhook.objects import condition
from webhook.acme.solver import Solver


class AcmeWorld(World):
    async def start(self, *, alone: bool = False) -> None:
        runtime = RuntimeSettings(_cli_parse_args=[], health_host="127.0.0.1", health_port=0, leader_elect=False)
        self.manager = Manager("dnsapi-sources", self.api, runtime, clock=self.clock)
        shared = None if alone else add_sources(self.manager, self.settings)
        add_challenges(self.manager, shared)
        self.solver = shared and Solver(self.manager, shared)
        self._task = asyncio.create_task(self.manager.run())
        await self.settle()

    async def change(self, resource: ResourceType, *bodies: Document) -> None:
        for body in bodies:
            self.put(resource, body)
        await self.settle()

    def tokens(self) -> list[list[str]]:
        return [one["spec"]["txt"]["values"] for one in self.record_sets()]

    async def report(self, status: str = "True", reason: str = "Programmed", **more: object) -> None:
        [found] = self.record_sets()
        generation = found["metadata"]["generation"]
        accepted = condition("Accepted", "True", "Accepted", generation)
        programmed = condition("Programmed", status, reason, generation) | {"message": "because"}
        await self.change(RECORD_SETS, found | {"status": {"conditions": [accepted, programmed], **more}})
