"""Clusters whose Zones and RecordSets the webhook knows, and its answers there."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace

from pydantic import JsonValue

from libdnsapi.api.dns.provider import PROVIDERS
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.meta import NAMESPACES, JsonObject
from libdnsapi.contract.cel.interpreter import InterpretingEngine
from libdnsapi.contract.versions import compile_contract
from libdnsapi.runtime.manager import Manager
from libdnsapi.testing.clock import FakeClock
from libdnsapi.testing.kubernetes import FakeKubernetes
from tests.webhook.objects import allowed_rule, changed, condition, provider, zone, zone_class
from webhook.answer import AdmissionAnswer
from webhook.lookup.caches import caches
from webhook.lookup.contracts import Contracts
from webhook.lookup.gather import ClusterLookup
from webhook.review import Review
from webhook.routes import BY_PATH
from webhook.settings import WebhookSettings
from webhook.validators.snapshot import KnownRecordSet

WARN = BY_PATH["/warn-dns-appthrust-io-v1alpha1-recordset"]
HELD: JsonObject = {"conditions": [condition("Accepted", "True", "Accepted")]}
SERVED: JsonObject = {
    "conditions": [condition("Accepted", "True", "Accepted"), condition("Programmed", "True", "Programmed")]
}
LEADER = zone(status=SERVED)
STANDBY = zone(
    metadata__name="second",
    spec__follows={"name": "example-com"},
    spec__protection={},
    spec__allowedRecordSets=[allowed_rule(".*", "A")],
)


def published(claim: JsonObject) -> JsonObject:
    """Return a claim that the Zone holds."""
    return changed(claim, status=HELD)


def served(**changes: JsonValue) -> JsonObject:
    """Return a programmed public Zone of the Provider that the manifests name."""
    return zone(spec__provider__name="route53.dns.appthrust.io", **{"status": SERVED, **changes})


def cluster(
    *claims: JsonObject, patterns: tuple[str, ...] = (".*",), zones: tuple[JsonObject, ...] = ()
) -> FakeKubernetes:
    """Return a server with the platform's Zone, open to both teams, and these RecordSets."""
    server = FakeKubernetes()
    for name in ("team-a", "team-b"):
        server.seed(NAMESPACES, {"metadata": {"name": name, "labels": {"dns": "yes"}}})
    server.seed(NAMESPACES, {"metadata": {"name": "stranger"}})
    rules: list[JsonValue] = [allowed_rule(pattern, "A", "TXT", "NS") for pattern in patterns]
    server.seed(ZONES, served(metadata__namespace="dns-platform", spec__allowedRecordSets=rules))
    for other in zones:
        server.seed(ZONES, other)
    for claim in claims:
        server.seed(RECORD_SETS, claim)
    return server


@asynccontextmanager
async def lookup(server: FakeKubernetes, *more: KnownRecordSet) -> AsyncIterator[ClusterLookup]:
    """Run the webhook's caches on a server; they know these RecordSets, too."""
    settings = WebhookSettings.model_validate({"self_signed": True, "health_port": 0, "health_host": "127.0.0.1"})
    manager = Manager("webhook", server, settings)
    found = caches(manager)
    contracts = Contracts(server, found.providers, lambda provider: compile_contract(provider, InterpretingEngine()))
    process = asyncio.create_task(manager.run())
    try:
        await asyncio.wait_for(found.complete(), 90)
        for known in more:
            found.record_sets.move(None, known)
        yield ClusterLookup(server, found, contracts, FakeClock(), controllers=frozenset(), ledger_writers=frozenset())
    finally:
        manager.stop()
        await process


async def warnings(server: FakeKubernetes, review: Review) -> tuple[str, ...]:
    """Return what is said of a request."""
    async with lookup(server) as asked:
        return await told(asked, review)


async def told(asked: ClusterLookup, review: Review) -> tuple[str, ...]:
    """Return the warnings of a review."""
    rule = WARN.rule(review)
    assert rule is not None
    return rule(review, await asked.gather(WARN, review)).warnings


async def answer(review: Review, *stored: JsonObject, verb: str = "validate") -> AdmissionAnswer:
    """Return the answer to a request in a cluster with these Zones and RecordSets."""
    server = FakeKubernetes()
    server.seed(PROVIDERS, provider())
    for name in ("team-a", "team-b"):
        server.seed(NAMESPACES, {"metadata": {"name": name, "labels": {"dns": "yes"}}})
    classes: JsonObject = {"route53": {}, "azure": {"zoneType": "Private"}, "google": {}}
    for name, parameters in classes.items():
        server.seed(
            ZONE_CLASSES,
            zone_class(
                metadata__namespace="app",
                metadata__name=name,
                spec__provider__name=f"{name}.dns.appthrust.io",
                spec__parameters=parameters,
            ),
        )
    for one in stored:
        server.seed(ZONES if one["kind"] == "Zone" else RECORD_SETS, one)
    entry = BY_PATH[f"/{verb}-dns-appthrust-io-v1alpha1-{(review.object or review.old)['kind']}".lower()]
    rule = entry.rule(review)
    assert rule is not None
    async with lookup(server) as asked:
        return rule(review, replace(await asked.gather(entry, review), ledger_writers=review.user.groups))
