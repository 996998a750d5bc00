"""What the cluster's administrators do: with pipelines and Zones, and with Gateways and kinds."""

import json
from math import inf

from pydantic import JsonValue

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.testing.faults import Fault, refused
from tests.core_controller.zoneunit.objects import allow
from tests.simulation.actors.quotas import build_quotas
from tests.simulation.sources import manifests
from tests.simulation.sources.accounts import INSTALLATIONS
from tests.simulation.sources.manifests import HOME, ORPHANED, PROXIED, RESOURCES
from tests.simulation.sources.views import INSIDE, INSIDE_NETWORK
from tests.simulation.sources.world import SourcesWorld
from tests.simulation.world.records import DOMAIN
from tests.sources_controller.world import CRDS, GATEWAYS

SELECTOR = {"selector": {"matchLabels": {"dns": "yes"}}}
WATCHED = RESOURCES | {each.kind: each for each in (GATEWAYS, CLUSTER_DNS_PROVIDERS, ZONES)}
LONGEST_RETRY = 30
"""Seconds between two attempts to list a kind."""


class Pipeline:
    """The one pipeline of a view. It is `managed`, or selects Zones for the `cluster`, or for one `tenant`."""

    def __init__(
        self,
        world: SourcesWorld,
        form: str,
        policy: str,
        *,
        protected: bool = False,
        rebuildable: bool = False,
        inside: bool = False,
    ) -> None:
        judge = world.judges[inside]
        self._view, self._zones = judge.view, judge.provider_zones
        self._installation = INSTALLATIONS[self._view.provider.chart]
        self._provider = {"name": self._view.provider.document["metadata"]["name"], "version": "v1alpha1"}
        self._world, self._is_managed = world, form == "managed"
        self._resource = DNS_PROVIDERS if form == "tenant" else CLUSTER_DNS_PROVIDERS
        self._key = ObjectKey("team-a" if form == "tenant" else "", INSIDE if inside else "main")
        self._spec = {"type": self._installation.pipeline_type, "policy": policy}
        if self._view.is_split:
            self._spec["targetNetFilter"] = {"include" if inside else "exclude": [INSIDE_NETWORK]}
        self._zone_fields = {"protection": {}} if protected else {}
        if rebuildable:
            self._zone_fields["activePassive"] = {"group": "main", "activation": "Automatic"}
        self._quotas = {}
        if self._is_managed:
            self._spec |= self._zone_fields | self._installation.managed
            self._spec |= {"allowedNamespaces": SELECTOR, "allowedRecords": {"name": {"pattern": ".*"}}}
        else:
            self._spec["zones"] = SELECTOR
        self.install()

    def install(self, *, zone_ids: bool = True) -> None:
        """Apply all manifests. Without `zone_ids`, they are those that once created the hosted zones."""
        self._has_ids = zone_ids
        if not self._is_managed:
            self._add_class(INSIDE, zoneType="Private") if self._view.is_inside else self._add_class()
        self.add_zones()
        self.exclude()

    def apply(self, **spec: JsonValue) -> None:
        """Create the pipeline, or change these fields. None removes one."""
        self._spec = {name: value for name, value in (self._spec | spec).items() if value is not None}
        self._world.put(self._resource, self._key, {"spec": self._spec})

    def set_proxy(self, setting: str | None) -> None:
        """Write the default for Cloudflare's proxy. None removes it."""
        config = self._spec.get("config", {}) | {PROXIED: setting}
        self.apply(config={name: value for name, value in config.items() if value is not None} or None)

    def exclude(self, *names: str) -> None:
        self.apply(domainFilter={"include": [DOMAIN], "exclude": [f"{each}.{DOMAIN}" for each in names]})

    def limit(self, *, each: int | None = None, total: int | None = None) -> None:
        """Set a quota for all teams, in the pipeline or in its Zones."""
        quotas = build_quotas(each, total)
        if self._is_managed:
            self.apply(quotas=quotas)
        else:
            self._quotas = {"quotas": quotas} if quotas else {}
            self.add_zones()

    def delete(self) -> None:
        self._world.delete(self._resource, self._key)

    def rename(self, name: str, *, prunes_first: bool = False, pause: float = 0) -> None:
        old, self._key = self._key, ObjectKey(self._key.namespace, name)
        if old != self._key:
            self._world.delete(self._resource, old) if prunes_first else self.apply()
            self._world.wait(pause)
            self.apply() if prunes_first else self._world.delete(self._resource, old)

    def clean_up(self) -> None:
        """Delete the orphaned RecordSets, as the manual says."""
        world = self._world
        for key in world.api.keys(RECORD_SETS):
            if (found := world.api.read(RECORD_SETS, key)) and ORPHANED in found["metadata"]["labels"]:
                world.find_judge("RecordSet", found).cleaned_up(found)
                world.delete(RECORD_SETS, key)

    def add_zones(self) -> None:
        """Give each hosted zone a Zone. A managed pipeline does that itself."""
        for zone in self._zones:
            if zone.id and not self._is_managed:
                if zone.vpcs:
                    self._add_class("private", zoneType="Private")
                class_ref = {"name": INSIDE if self._view.is_inside else "private" if zone.vpcs else "public"}
                spec = {"domainName": zone.domain, "zoneClassRef": class_ref, "provider": self._provider}
                spec |= {"allowedRecordSets": [allow()]}
                if self._has_ids and (zone_field := self._view.provider.zone_field):
                    spec["adoption"] = {zone_field: zone.id}
                body = {"metadata": {"labels": {"dns": "yes"}}, "spec": spec | self._zone_fields | self._quotas}
                self._world.put(ZONES, ObjectKey(HOME, INSIDE if self._view.is_inside else zone.domain), body)
        if "takeOver" in self._spec:
            self._permit_markers(self._spec["takeOver"])

    def delete_child_zone(self) -> None:
        """Delete the child's Zone. Its hosted zone stays."""
        self._world.delete(ZONES, ObjectKey(HOME, self._world.child.domain))

    @property
    def is_child_zone_deleting(self) -> bool:
        zone = self._world.api.read(ZONES, ObjectKey(HOME, self._world.child.domain))
        return zone is not None and "deletionTimestamp" in zone["metadata"]

    def release_child_zone(self) -> None:
        """Delete the RecordSets that the deletion of the child's Zone waits for."""
        world = self._world
        if not self.is_child_zone_deleting:
            return
        for made in [*world.judge.published.made.values()]:
            if made.domain == world.child.domain:
                made.by_hand = True
                world.delete(RECORD_SETS, ObjectKey(made.namespace, made.document["metadata"]["name"]))

    def allow_adoption(self) -> None:
        for key in self._world.api.keys(ZONES):
            self._world.annotate(ZONES, key, "allow-adoption", "true")

    def take_over(self, owner: str, *, preview: bool = False) -> None:
        """Migrate from the ExternalDNS with this owner id."""
        settings = {"txtOwnerId": owner}
        self._permit_markers(settings)
        self.apply(takeOver=settings, preview=preview or None)

    def _permit_markers(self, settings: JsonValue) -> None:
        for key in self._world.api.keys(ZONES):
            self._world.annotate(ZONES, key, "allow-marker-adoption", json.dumps([settings]))

    def confirm(self) -> None:
        """Confirm the deletions that the Zones hold."""
        for key in self._world.api.keys(ZONES):
            if held := (self._world.api.read(ZONES, key) or {}).get("status", {}).get("heldDeletions"):
                self._world.annotate(ZONES, key, "confirm-deletions", held["token"])

    def _add_class(self, name: str = "public", **parameters: str) -> None:
        installation = self._installation
        if self._view.provider.zone_field:
            creation = "Deny" if self._has_ids else "Create"
            parameters = {"zoneCreationPolicy": creation, "zoneDeletionPolicy": "Retain", **parameters}
        zone_class = {
            "provider": self._provider,
            "controllerName": installation.settings.controller_name,
            "identityRef": {"name": name},
            "parameters": parameters,
            "allowedZones": {"namespaces": {"from": "Same"}},
        }
        identities = installation.controller.identities.resource
        for resource, spec in ((identities, installation.identity), (ZONE_CLASSES, zone_class)):
            self._world.put(resource, ObjectKey(HOME, name), {"spec": spec})


class Platform:
    """It begins with all kinds, and the Gateways east and west."""

    def __init__(self, world: SourcesWorld) -> None:
        self._world, self._api = world, world.api
        self.install_kinds()
        self.gateway("east", "one")
        self.gateway("west", "two")

    def gateway(self, name: str, balancer: str, *, routes_from: str = "All", **settings: str) -> None:
        """`settings` are `proxied` and `ttl`, which its routes inherit."""
        self._world.put(GATEWAYS, ObjectKey("infra", name), manifests.gateway(balancer, routes_from, **settings))

    def delete_gateway(self, name: str) -> None:
        self._world.delete(GATEWAYS, ObjectKey("infra", name))

    def install_kinds(self) -> None:
        self._api.missing.clear()
        for resource in (GATEWAYS, *self._world.resources):
            if resource.kind not in {"Ingress", "Service"}:
                self._world.put(CRDS, _definition(resource.kind), manifests.definition(resource))

    def remove_kind(self, kind: str, seconds: float = 0) -> None:
        """Delete a CRD. Kubernetes deletes its objects first. The kind can still be listed for so many seconds."""
        self._world.delete(CRDS, _definition(kind))
        for key in self._api.keys(WATCHED[kind]):
            self._world.delete(WATCHED[kind], key)
        if seconds:
            self._world.wait(seconds)
        self._world.patch(CRDS, _definition(kind), {"metadata": {"finalizers": None}})
        self._api.missing.add(WATCHED[kind])

    def forbid(self, kind: str, seconds: float) -> None:
        """Restart the sources while a kind cannot be listed."""
        fault = self._api.fail(Fault(refused(403, "Forbidden"), "list", WATCHED[kind], times=inf))
        self._world.clock.loop.call_later(seconds, self._api.faults.remove, fault)
        self._world.processes["sources"].kill(1)
        self._world.network.out_of_order(seconds + LONGEST_RETRY)


def _definition(kind: str) -> ObjectKey:
    return ObjectKey("", f"{WATCHED[kind].plural}.{WATCHED[kind].group}")
