"""Core, the engine and the webhook's rules in virtual time, behind the connection of a command."""

from dataclasses import replace
from datetime import datetime
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from kubectl_dns.client.cluster import ClusterAnswer, Document
from kubectl_dns.shared.plans import dry_run
from kubectl_dns.terminal.errors import RequestError
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.meta import ObjectKey
from libdnsapi.contract.cel.interpreter import InterpretingEngine
from libdnsapi.contract.versions import compile_contract
from libdnsapi.runtime.manager import Manager
from tests.simulation.world.process import Process
from tests.simulation.world.terminal import Terminal
from tests.simulation.world.world import CLASS, World
from tests.webhook.objects import creation, deletion, update
from webhook.answer import message
from webhook.lookup.caches import caches
from webhook.lookup.contracts import Contracts
from webhook.lookup.gather import ClusterLookup
from webhook.review import Review
from webhook.routes import ENTRIES


def key_of(document: Document) -> ObjectKey:
    return ObjectKey(document["metadata"]["namespace"], document["metadata"]["name"])


class LiveCluster(Terminal):
    """Answers dry runs as an API server with the webhook does. Any other write of a command fails the test."""

    path = Path()

    def __init__(self, world: World, monkeypatch: pytest.MonkeyPatch) -> None:
        super().__init__(world)
        Process("core", world.api, world.network, world.events, self._add_webhook)
        monkeypatch.setattr(dry_run, "Cluster", lambda _: self)
        monkeypatch.setattr(dry_run, "AT_ONCE", 1)  # the world has one event loop

    def now(self) -> datetime:
        return self._world.clock.now()

    def request(self, method: str, path: str, body: Any = None, content_type: str = "") -> ClusterAnswer:  # noqa: ANN401
        if "/providers/" in path:
            return ClusterAnswer(self._world.provider.document)
        if "/zoneclasses/" in path:
            return ClusterAnswer(self._world.api.read(ZONE_CLASSES, CLASS))
        if method == "GET":
            return super().request(method, path, body, content_type)
        assert "dryRun=All" in path
        if method == "POST":
            return self._admit(creation(body | {"metadata": {"name": "generated"} | body["metadata"]}))
        old = super().request("GET", path).document
        return self._admit(update(old, body) if method == "PUT" else deletion(old))

    def apply(self, document: Document) -> bool:
        """Store a manifest, and let core see it. Return False if the webhook refuses it."""
        world, key = self._world, key_of(document)
        resource = ZONES if document["kind"] == "Zone" else RECORD_SETS
        old = world.api.read(resource, key)
        new = old | document | {"metadata": old["metadata"] | document["metadata"]} if old else document
        if new != old:
            try:
                self._admit(update(old, new) if old else creation(new))
            except RequestError:
                return False
            world.run(world.api.replace(resource, key, new) if old else world.api.create(resource, key.namespace, new))
            world.wait(1)
        return True

    def _admit(self, review: Review) -> ClusterAnswer:
        warnings: list[str] = []
        self._world.run(self._ask_webhook(review, warnings))
        return ClusterAnswer({}, tuple(warnings))

    async def _ask_webhook(self, review: Review, warnings: list[str]) -> None:
        for entry in ENTRIES:
            rule = entry.rule(review) if entry.resource.kind == (review.object or review.old)["kind"] else None
            if rule is not None and not entry.leaves_alone(review):
                answer = rule(review, replace(await self._lookup.gather(entry, review), deadline=lambda: False))
                if not answer.allowed:
                    raise RequestError(message(answer.problems), 422)
                warnings += answer.warnings

    def _add_webhook(self, manager: Manager) -> None:
        api, found, nobody = self._world.api, caches(manager), frozenset[str]()
        contracts = Contracts(api, found.providers, partial(compile_contract, engine=InterpretingEngine()))
        self._lookup = ClusterLookup(
            api, found, contracts, self._world.clock, controllers=nobody, ledger_writers=nobody
        )
