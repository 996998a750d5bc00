"""Core, the engine and the webhook's rules in virtual time, behind the connection of a command."""

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.plans import dry_run
from kubectl_dns.terminal.errors import RequestError
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.manager import Manager
from tests.kubectl_dns.connection.stores import ComputedStore
from tests.kubectl_dns.connection.webhook import WebhookRules
from tests.simulation.world.process import Process
from tests.simulation.world.terminal import Terminal
from tests.simulation.world.world import World


def key_of(document: Document) -> ObjectKey:
    return ObjectKey(document["metadata"]["namespace"], document["metadata"]["name"])


class LiveCluster(Terminal):
    """Answers dry runs as an API server with the webhook does. Any other write of a command fails the test."""

    def __init__(self, world: World, monkeypatch: pytest.MonkeyPatch) -> None:
        super().__init__(world)
        Process("core", world.api, world.network, world.events, self._add_webhook)
        self.store = ComputedStore(self.store, providers=lambda: [world.provider.document])
        self.admit = lambda write: self._review(write.old, write.submitted)
        self.writable = ()
        monkeypatch.setattr(dry_run, "Cluster", lambda _: self)
        monkeypatch.setattr(dry_run, "AT_ONCE", 1)  # the world has one event loop

    def apply(self, document: Document) -> bool:
        """Store a manifest, and let core see it. Return False if the webhook refuses it."""
        world, key = self._world, key_of(document)
        resource = ZONES if document["kind"] == "Zone" else RECORD_SETS
        old = world.api.read(resource, key)
        new = old | document | {"metadata": old["metadata"] | document["metadata"]} if old else document
        if new != old:
            try:
                self._review(old, new)
            except RequestError:
                return False
            world.run(world.api.replace(resource, key, new) if old else world.api.create(resource, key.namespace, new))
            world.wait(1)
        return True

    def _review(self, old: Document | None, new: Document | None) -> tuple[str, ...]:
        review = self._world.clock.loop.create_task(self._rules.review(old, new))
        self._world.run(review)
        return review.result()

    def _add_webhook(self, manager: Manager) -> None:
        self._rules = WebhookRules(self._world.api, manager)
