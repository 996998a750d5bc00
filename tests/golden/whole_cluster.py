"""Today's sources beside core and the providers' controllers, in a recorded moment with several Zones."""

from collections.abc import AsyncIterator, Collection
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path

from e2e.claims import verdict
from e2e.stack.layout import SYSTEM_NAMESPACE
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import JsonObject, ObjectKey, ResourceType
from tests.golden.installation import Installation, installation
from tests.golden.scenes import LEDGER_KINDS, remove_new_target_fields
from tests.sources_controller.world import DNS_ENDPOINTS
from tests.sources_controller.world import World as Sources

_ACTIONS = {(False, True): "create", (True, True): "edit", (True, False): "delete"}
"""By whether a record set exists before and after a call."""


@dataclass(frozen=True)
class Cluster:
    """Core and the providers' controllers, and the sources on the same API server."""

    world: Installation
    sources: Sources

    async def work_after(self, pause: timedelta = timedelta()) -> None:
        self.world.clock.jump(pause)
        await self.sources.settle()
        await self.world.work()
        await self.sources.settle()

    def read_specs(self, *kinds: ResourceType) -> dict[tuple[str, ObjectKey], JsonObject]:
        """Return the spec of each object that is not being deleted, without the fields that a ZoneUnit gets."""
        specs = {}
        for kind in kinds:
            for key in self.world.api.keys(kind):
                stored = self.world.api.read(kind, key)
                if "deletionTimestamp" not in stored["metadata"]:
                    specs[kind.kind, key] = stored["spec"]
                if kind is ZONE_UNITS:
                    remove_new_target_fields(stored["spec"])
        return specs

    def read_verdicts(self) -> dict[ObjectKey, tuple[str, str]]:
        stored = {key: self.world.api.read(RECORD_SETS, key) for key in self.world.api.keys(RECORD_SETS)}
        return {key: (verdict(found, "Accepted"), verdict(found, "Programmed")) for key, found in stored.items()}

    def list_sent(self) -> dict[str, list[str]]:
        """Return the first labels of the names that were changed, by site."""
        return {name: sorted(site.sent) for name, site in self.world.sites.items() if site.sent}

    def list_changes(self) -> list[tuple[str, str, str, tuple[str, ...]]]:
        """Return each record set that a call has changed: what was done, its name, its type and its values."""
        changes = []
        for site in self.world.sites.values():
            for change in site.name_changes:
                before = {found.key: found for found in change.before}
                after = {found.key: found for found in change.after}
                for key, found in (before | after).items():
                    action = _ACTIONS[key in before, key in after]
                    changes.append((action, key.name, str(key.type), found.values))
        return sorted(changes)

    def read_marks(self) -> dict[tuple[str, str], JsonObject]:
        """Return the proof that dnsapi owns a record, by the namespace and name of its RecordSet."""
        return {
            (entry["recordSetNamespace"], entry["recordSetName"]): entry["provider"]["state"]
            for entry in self._list_entries()
            if "state" in entry.get("provider", {})
        }

    def list_adoption_tokens(self, key: ObjectKey) -> list[str]:
        """Return the tokens with which the Zone's owner can end the wait of a RecordSet."""
        return [
            entry["adoptable"]["token"]
            for entry in self._list_entries()
            if ObjectKey(entry["recordSetNamespace"], entry["recordSetName"]) == key
        ]

    def _list_entries(self) -> list[JsonObject]:
        entries = []
        for kind in LEDGER_KINDS:
            for key in self.world.api.keys(kind):
                entries += self.world.api.read(kind, key)["status"].get("recordSets", [])
        return entries


@asynccontextmanager
async def open_cluster(scene: str, folder: Path, sites: Collection[str]) -> AsyncIterator[Cluster]:
    """Start all controllers. None has looked at anything yet."""
    async with installation(scene, folder, sites) as world:
        sources = Sources(source="service,ingress,crd", pipeline_namespace=SYSTEM_NAMESPACE)
        sources.api = world.api
        sources.use(world.clock)
        sources.install(CLUSTER_DNS_PROVIDERS, DNS_ENDPOINTS)
        await sources.start(settled=False)
        yield Cluster(world, sources)
        await sources.stop()
