"""What the Zone's owner does."""

import asyncio
import json
from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime

from pydantic import JsonValue

from kubectl_dns.objects.choices import Only
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.deletions import parts
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.deletions.delay import end_wait
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.meta import NAMESPACES, ObjectKey, ResourceType
from libdnsapi.api.names import KEEP_RECORDS_ANNOTATION, SHARED_TAG
from libdnsapi.testing.world import ACCOUNTS
from tests.core_controller.zoneunit.objects import allow
from tests.kubectl_dns.commands.init.options import AWS, printed
from tests.simulation.actors.contents import DELEGATING_TYPES, TYPES, owner_name
from tests.simulation.actors.tenants import NAMESPACE_GRACE, Tenants
from tests.simulation.judge.choices import note_choice
from tests.simulation.judge.quota_disposables import QUOTA
from tests.simulation.world.terminal import Terminal
from tests.simulation.world.vpcs import listed
from tests.simulation.world.world import World

ALLOWED = sorted({*TYPES, *DELEGATING_TYPES, "HTTPS"})


class Owner:
    """Owns the one Zone."""

    def __init__(self, world: World) -> None:
        self._world, self._key = world, world.key
        self._protection: JsonValue = None
        self._takeovers: list[str] = []
        self._part: parts.Part | None = None

    def create_zone(self, **more: JsonValue) -> None:
        """Create the Zone. It adopts the provider's zone if there is one. A second cluster first sets the tag."""
        world = self._world
        if world.api.read(ZONES, self._key) is not None or world.network.admission.is_down:
            return
        if world.parameters.get("zoneCreationPolicy") == "Deny":
            if not world.zone.id:
                return
            if "activePassive" not in more:
                self.share()
        spec = {"domainName": world.domain, "zoneClassRef": {"name": world.class_key.name}, "provider": world.reference}
        spec["allowedRecordSets"] = [allow(".*", *ALLOWED)]
        if self._protection is not None:
            spec["protection"] = self._protection
        joins_by_name = "activePassive" in more and world.parameters.get("zoneCreationPolicy") == "Create"
        if world.zone.id and world.provider.zone_field and not joins_by_name:
            spec["adoption"] = {world.provider.zone_field: world.zone.id}
        metadata = {"name": self._key.name, "annotations": {"dns.appthrust.io/allow-retain": "true"}}
        world.run(world.api.create(ZONES, self._key.namespace, {"metadata": metadata, "spec": spec | more}))

    def protect(self, delay: str | None = None) -> None:
        """Protect the Zone, also one that is created later. Without a delay, it gets the default."""
        self._protection = {"deletionDelay": delay} if delay else {}
        self._world.patch(ZONES, self._key, {"spec": {"protection": {"deletionDelay": delay}}})

    def unprotect(self) -> None:
        self._protection = None
        self._world.patch(ZONES, self._key, {"spec": {"protection": None}})

    def end_wait(self, *names: str) -> None:
        """End the wait of the records at these names, or of all that the Zone's status counts. A hold stays."""
        zone = self._world.api.read(ZONES, self._key) or {}
        if newest := zone.get("status", {}).get("waitingDeletions", {}).get("newestSince"):
            old = zone["metadata"].get("annotations", {}).get("dns.appthrust.io/end-deletion-delay", "")
            value = end_wait(old, datetime.fromisoformat(newest), [*map(owner_name, names)])
            self._world.annotate(ZONES, self._key, "end-deletion-delay", value)

    def share(self) -> None:
        """Set the tag with another tool."""
        if (zone := self._world.zone).id:
            zone.tag(zone.tags | {SHARED_TAG: "true"})

    def edit_class(self, **parameters: JsonValue) -> None:
        """Change the parameters of the class. It is accepted at once."""
        world = self._world
        world.patch(ZONE_CLASSES, world.class_key, {"spec": {"parameters": parameters}})
        world.run(self._accept_again(ZONE_CLASSES))

    def retain_zone(self) -> None:
        """Let the class keep the zone. From now on, the judge forbids its deletion."""
        self.edit_class(zoneDeletionPolicy="Retain")
        self._world.judge.zone.deletes = False

    def list_vpcs(self, *vpcs: str) -> None:
        self.edit_class(vpcs=listed(*vpcs))

    def delete_zone(self, *, with_ledger: bool = False) -> None:
        """Delete the Zone. Admission then lets the ledger be deleted too, as a cascading deletion does."""
        world = self._world
        world.delete(ZONES, self._key)
        for resource in (ZONE_UNIT_SLICES, ZONE_UNITS) if with_ledger else ():
            for key in world.keys(resource):
                world.delete(resource, key)

    def delete_namespace(self, *, zone_after: float | None = 2, pace: float = 0.1) -> None:
        """Delete the Zone's own namespace, which then stays in its last phase.

        Kubernetes deletes one kind after another, in no fixed order. The Zone, its ledger, its class and its identity
        follow the RecordSets after `zone_after` seconds. With None, they go first.
        """
        key = ObjectKey("", self._key.namespace)
        self._world.patch(NAMESPACES, key, {"metadata": {"finalizers": ["kubernetes"]}})
        self._world.delete(NAMESPACES, key)
        self._world.clock.loop.create_task(self._empty_namespace(zone_after, pace))

    async def _empty_namespace(self, zone_after: float | None, pace: float) -> None:
        await asyncio.sleep(NAMESPACE_GRACE)
        if zone_after is not None:
            await self._delete_kind(RECORD_SETS, pace)
            await asyncio.sleep(zone_after)
        ledger = (ZONE_UNIT_SLICES, ZONE_UNITS) if self._protection is None else ()  # otherwise admission refuses it
        for resource in (ZONES, *ledger):
            await self._delete_kind(resource, 0)
        for resource in (ZONE_CLASSES, ACCOUNTS.resource):
            await self._delete_kind(resource, 0)
            await self._accept_again(resource)
        await self._delete_kind(RECORD_SETS, pace)

    async def _delete_kind(self, resource: ResourceType, pace: float) -> None:
        api = self._world.api
        for key in api.keys(resource):
            if key.namespace == self._key.namespace and api.read(resource, key) is not None:
                await api.delete(resource, key)
                await asyncio.sleep(pace)

    async def _accept_again(self, resource: ResourceType) -> None:
        """Do as the controller of the class or identity does after an edit or a deletion has raised its generation."""
        api, key = self._world.api, self._world.class_key
        if found := api.read(resource, key):
            generation = found["metadata"]["generation"]
            conditions = [each | {"observedGeneration": generation} for each in found["status"]["conditions"]]
            await api.merge_patch(resource, key, {"status": {"conditions": conditions}}, subresource="status")

    def allow(self, *patterns: str, exceptions: Sequence[str] = ()) -> None:
        """Let other namespaces write these names, with one rule for each pattern."""
        rules = [allow(pattern, *ALLOWED) for pattern in patterns]
        for rule in rules if exceptions else ():
            rule["records"][0]["name"]["except"] = list(exceptions)
        self._world.patch(ZONES, self._key, {"spec": {"allowedRecordSets": rules}})

    def init(self, options: str) -> None:
        """Apply the rules that `kubectl dns init` prints. Only team-a gets the label for --subdomains."""
        world = self._world
        if "--subdomains" in options:
            Tenants(world).label("team-a", disposable=False)
            world.patch(NAMESPACES, ObjectKey("", "team-a"), {"metadata": {"labels": {f"{world.domain}/dns": "true"}}})
        rules = printed(f"{AWS} {options}", world.domain)["Zone"]["spec"]["allowedRecordSets"]
        world.patch(ZONES, self._key, {"spec": {"allowedRecordSets": rules}})

    def allow_disposable(self, *, allowed: bool = True) -> None:
        """Let the namespaces with the label of previews be disposable."""
        self._world.patch(ZONES, self._key, {"spec": {"quotas": [QUOTA] if allowed else None}})

    def label_namespace(self, namespace: str, team: str | None) -> None:
        self._world.patch(NAMESPACES, ObjectKey("", namespace), {"metadata": {"labels": {"team": team}}})

    def allow_retain(self, *, allowed: bool) -> None:
        self._world.annotate(ZONES, self._key, "allow-retain", "true" if allowed else None)

    def allow_adoption(self, *, allowed: bool) -> None:
        self._world.annotate(ZONES, self._key, "allow-adoption", "true" if allowed else None)

    def remove_markers(self, owner: str | None) -> None:
        """Ask for the removal of one owner's markers, or end that request."""
        self._world.annotate(ZONES, self._key, "remove-markers", owner and json.dumps({"txtOwnerId": owner}))

    def pause(self) -> None:
        self._world.annotate(ZONES, self._key, "paused", "true")

    def resume(self) -> None:
        self._world.annotate(ZONES, self._key, "paused", None)

    def confirm(self) -> None:
        """Confirm the deletions that the Zone's status names."""
        if held := (self._world.api.read(ZONES, self._key) or {}).get("status", {}).get("heldDeletions"):
            self._world.annotate(ZONES, self._key, "confirm-deletions", held["token"])

    def list_part(self, *namespaces: str, releases: bool = False) -> None:
        """Look at the deletions of these namespaces, as `kubectl dns confirm --only` does before it asks."""
        self._part = None
        if zone := self._world.api.read(ZONES, self._key):
            with suppress(CommandError):
                self._part = parts.read_part(
                    Terminal(self._world), Zone.read(zone), Only(namespaces, ()), "", releases=releases
                )

    def confirm_part(self) -> None:
        """Agree to the last list, however old it is. The command is interrupted before it removes the ids."""
        if part := self._part:
            note_choice(self._world.judge.objects, part.token, part.confirmed.values(), part.released.values())
            with suppress(CommandError):
                parts.advance_request(Terminal(self._world), self._key, part)

    def choose(self, *namespaces: str, releases: bool = False) -> None:
        self.list_part(*namespaces, releases=releases)
        self.confirm_part()

    def confirm_old(self, age: int = 1) -> None:
        """Confirm with an earlier token, such as one from an old Event. Age 1 is the last but one."""
        zones = (each for _, _, each in self._world.api.changes[ZONES] if each["metadata"]["name"] == self._key.name)
        holds = filter(None, (each.get("status", {}).get("heldDeletions") for each in zones))
        if tokens := [*dict.fromkeys(each["token"] for each in holds)][-age - 1 :]:
            self._world.annotate(ZONES, self._key, "confirm-deletions", tokens[0])

    def keep(self) -> None:
        """Keep the records of the tenants' deleted RecordSets, also of those that are not held. The uids stay."""
        api = self._world.api
        if (zone := api.read(ZONES, self._key)) is not None:
            listed = zone["metadata"].get("annotations", {}).get(KEEP_RECORDS_ANNOTATION, "")
            claims = self._world.judge.objects.claims
            found = (
                api.read(RECORD_SETS, key)["metadata"]
                for key in api.keys(RECORD_SETS)
                if (key.namespace, key.name) in claims
            )
            uids = [each["uid"] for each in found if "deletionTimestamp" in each]
            uids += filter(None, [zone.get("status", {}).get("waitingDeletions", {}).get("newestSince")])
            self._world.annotate(ZONES, self._key, "keep-records", ",".join([*filter(None, [listed]), *uids]))

    def clear_keep(self) -> None:
        self._world.annotate(ZONES, self._key, "keep-records", None)

    def list_takeovers(self, *, other_types: bool = False) -> list[str]:
        """Look at what can be taken over, as `kubectl dns take-over` does before it asks."""
        world, self._takeovers = self._world, []
        for kind in (ZONE_UNITS, ZONE_UNIT_SLICES):
            for key in world.keys(kind):
                entries = world.api.read(kind, key).get("status", {}).get("recordSets", ())
                for offer in (entry["adoptable"] for entry in entries if "adoptable" in entry):
                    others = offer.get("otherTypes", ()) if other_types else ()
                    self._takeovers += (each["token"] for each in (offer, *others) if each["found"])
        return self._takeovers

    def confirm_takeovers(self) -> None:
        self._world.annotate(ZONES, self._key, "confirm-adoptions", ",".join(self._takeovers) or None)

    def end_confirmations(self) -> None:
        """Wait for the result, as `kubectl dns take-over` does, and then remove the tokens."""
        world = self._world
        world.wait(60)
        while not world.network.worked(world.clock.monotonic() - 60, world.clock.monotonic()):
            world.wait(60)
        world.annotate(ZONES, self._key, "confirm-adoptions", None)

    def ask_for_comparison(self) -> None:
        self._world.annotate(ZONES, self._key, "reconcile-request", str(self._world.clock.monotonic()))
