"""Today's provider controllers in a recorded moment of 0.2.0: its objects in memory, its zone at the provider."""

from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

from cloudflare_controller import main as cloudflare_main
from e2e.nameservers.bind import Bind
from e2e.nameservers.server import running
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.rfc2136.identity import RFC2136_IDENTITY_KIND, Rfc2136Identity
from libdnsapi.engine.adapter import NameChange, RecordKey, RecordSet, Service
from libdnsapi.engine.controller import ProviderController
from libdnsapi.engine.zoneunit.snapshot import ZoneUnitSettings
from libdnsapi.testing.interceptor import Interceptor
from libdnsapi.testing.world import ZoneWorld
from rfc2136_controller import main as rfc2136_main
from route53_controller import main as route53_main
from route53_controller.aws.api import AliasRecord, ChangeInfo, ChangeStatus
from route53_controller.aws.wire import name_from_wire
from route53_controller.service import Route53Service
from tests.cloudflare_controller.builders import cloudflare
from tests.dns_servers.client import service
from tests.fakes.route53 import FakeRoute53, FakeZone
from tests.golden.scenes import GUARD, LEDGER_KINDS, Scene

STEP = timedelta(seconds=10)


class TakenOver(ZoneWorld):
    """A controller that has not looked at anything yet. `sent` has the first label of each name that it changes."""

    def __init__(self, recorded: Scene, controller: ProviderController, provider: Service) -> None:
        self.provider, self.calls = provider, Interceptor(provider)
        self.sent: list[str] = []
        self.calls.check_batch = self._note
        (spec,) = (one["spec"] for kind, one in recorded.objects if kind is controller.identities.resource)
        (served,) = (one["spec"] for kind, one in recorded.objects if kind.kind == "ZoneClass")
        settings = ZoneUnitSettings(served["controllerName"], served["provider"]["name"], **GUARD)
        super().__init__(
            controller.dialect,
            self.calls,
            settings=settings,
            names=controller.names,
            identities=controller.identities,
            identity=spec,
        )
        self.clock.jump(recorded.recorded_at - self.clock.now())
        for resource, document in recorded.objects:
            self.kubernetes.seed(resource, document)
        self.sync()

    def _note(self, batch: Sequence[NameChange]) -> None:
        self.sent += [change.name.partition(".")[0] for change in batch]

    async def work(self, duration: timedelta = timedelta(minutes=2)) -> None:
        """Reconcile every few seconds. `run` would not end while a zone's version is checked."""
        for _ in range(duration // STEP):
            await self.step()
            self.clock.jump(STEP)

    async def standing(self) -> dict[RecordKey, RecordSet]:
        """Return all record sets at the provider."""
        return {one.key: one for one in (await self.provider.page(self.zone_id)).record_sets}

    def stored(self) -> dict[tuple[str, str, str], object]:
        """Return each field that the controller stores of a record set: marks, digests and ids."""
        return {
            (status.key.name, part, name): value
            for status in self.item_statuses()
            for part, fields in status.to_json().get("provider", {}).items()
            for name, value in fields.items()
        }

    async def change_items(self, names: Sequence[str], **fields: object) -> None:
        """Change items as core would, in whichever ledger object they are."""

        def changed(item: JsonObject) -> JsonObject:
            return item | fields | {"observedGeneration": item["observedGeneration"] + 1}

        for kind in LEDGER_KINDS:
            for key in self.kubernetes.keys(kind):
                items = self.kubernetes.read(kind, key)["spec"].get("recordSets", ())
                items = [changed(one) if one["recordSetName"] in names else one for one in items]
                await self.set_items(*items, resource=kind, key=key)


def fill_route53(route53: FakeRoute53, recorded: Scene) -> None:
    """Give Route 53 the hosted zones of a moment, and the changes that it had taken."""
    for zone in recorded.zones:
        made = route53.add_zone(zone["name"].rstrip("."), zone["id"], reference=zone["callerReference"])
        found = replace(made, name_servers=tuple(zone["nameServers"]))
        route53.zones[made.id] = FakeZone(found, {}, dict(zone["tags"]))
        route53.put(made.id, *map(_record_set, zone["records"]))
    states = [one["status"]["provider"]["state"] for kind, one in recorded.objects if kind.kind == "ZoneUnit"]
    changes = [change for state in states for change in state.get("pendingRecordSetChanges", ())]
    changes += [state["pendingHostedZoneChange"] for state in states if "pendingHostedZoneChange" in state]
    for change_id in filter(None, (change.get("id") for change in changes)):
        route53.changes[change_id] = ChangeInfo(change_id, ChangeStatus.PENDING)


def _record_set(document: JsonObject) -> RecordSet:
    found = RecordSet(
        RecordKey(name_from_wire(document["name"]), document["type"]), document["ttl"], tuple(document["values"])
    )
    if not (alias := document["alias"]):
        return found
    target = AliasRecord(name_from_wire(alias["dnsName"]), alias["hostedZoneId"], alias["evaluateTargetHealth"])
    return replace(found, extra=target)


@asynccontextmanager
async def at_route53(recorded: Scene, _: Path) -> AsyncIterator[TakenOver]:
    route53 = FakeRoute53()
    fill_route53(route53, recorded)
    yield TakenOver(recorded, route53_main.CONTROLLER, Route53Service(route53))


@asynccontextmanager
async def at_cloudflare(recorded: Scene, _: Path) -> AsyncIterator[TakenOver]:
    (document,) = recorded.zones
    async with cloudflare() as found:
        zone = replace(found.zone, id=document["id"], status=document["status"])
        found.world.zones = {zone.id: zone}
        for record in document["records"]:
            found.world.put(zone, **record)
        yield TakenOver(recorded, cloudflare_main.CONTROLLER, found.service)


@asynccontextmanager
async def on_bind(recorded: Scene, folder: Path) -> AsyncIterator[TakenOver]:
    (zone,) = recorded.zones
    lines = ("{name} {ttl} IN {type} {value}\n".format_map(record) for record in zone["records"])
    (folder / f"{zone['name']}.zone").write_text("".join(lines))
    (identity,) = (one for kind, one in recorded.objects if kind is RFC2136_IDENTITY_KIND.resource)
    with running(Bind(folder, zones=[zone["name"]])) as server:
        as_recorded = replace(service(server), name=Rfc2136Identity.model_validate(identity).account)  # another port
        yield TakenOver(recorded, rfc2136_main.CONTROLLER, as_recorded)


WORLDS = {"route53": at_route53, "cloudflare": at_cloudflare, "rfc2136": on_bind}
