"""The mistakes of the cluster's operator."""

import asyncio

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import JsonObject, ObjectKey, ResourceType
from libdnsapi.sources.objects.installed import CUSTOM_RESOURCE_DEFINITIONS as DEFINITIONS
from libdnsapi.testing.world import ACCOUNTS
from tests.simulation.judge.sight import blind_to_removal, check_other_account
from tests.simulation.world.accounts import OTHER_ACCOUNT
from tests.simulation.world.world import CLASS, World

KINDS = {each.kind: each for each in (RECORD_SETS, ZONES, ZONE_UNITS, ZONE_UNIT_SLICES, CLUSTER_DNS_PROVIDERS)}
NOTICE = 15
"""Seconds until the statuses must show a change of the class."""
PATIENCE = 120


class Admin:
    """May edit classes and CRDs."""

    def __init__(self, world: World) -> None:
        self._world, self._api = world, world.api

    def point_at_other_account(self, seconds: float) -> None:
        """Give the class the identity of another account for a while."""
        world, api = self._world, self._api
        if api.read(ZONE_CLASSES, CLASS)["spec"]["identityRef"]["name"] == OTHER_ACCOUNT:
            return
        if api.read(ACCOUNTS.resource, key := CLASS._replace(name=OTHER_ACCOUNT)) is None:
            other = {"metadata": key._asdict(), "spec": {"account": OTHER_ACCOUNT}}
            api.seed(ACCOUNTS.resource, api.read(ACCOUNTS.resource, CLASS) | other)
        world.run(self._use(OTHER_ACCOUNT, after=0))
        world.wait(NOTICE)
        check_other_account(world.judge, world.zone, since=world.zone.now - NOTICE)
        world.network.out_of_order(seconds)
        world.network.counts["other accounts"] += 1
        world.clock.loop.create_task(self._use(CLASS.name, after=seconds))

    async def _use(self, identity: str, *, after: float) -> None:
        """The class is accepted at once."""
        await asyncio.sleep(after)
        await self._api.merge_patch(ZONE_CLASSES, CLASS, {"spec": {"identityRef": {"name": identity}}})
        found = self._api.read(ZONE_CLASSES, CLASS)
        said = [
            each | {"observedGeneration": found["metadata"]["generation"]} for each in found["status"]["conditions"]
        ]
        await self._api.merge_patch(ZONE_CLASSES, CLASS, {"status": {"conditions": said}}, subresource="status")

    def remove_crd(self, kind: str) -> list[JsonObject]:
        """Delete a CRD. Kubernetes then deletes its objects, which are returned."""
        world, api, resource = self._world, self._api, KINDS[kind]
        found = [api.read(resource, key) for key in api.keys(resource)]
        uids = {each["metadata"]["uid"] for each in found}
        api.watchers[:] = [blind_to_removal(each, uids) for each in api.watchers]
        api.seed(DEFINITIONS, _definition(resource))
        world.delete(DEFINITIONS, _definition_key(resource))
        for key in api.keys(resource):
            world.delete(resource, key)
        world.network.counts["removed CRDs"] += 1
        return found

    def reinstall_crd(self, kind: str, seconds: float) -> None:
        """Remove the CRD of Zones or RecordSets, install it again, and apply the same manifests after a while.

        It does nothing during a deletion, because the manifests would not be the same then.
        """
        world, api, resource = self._world, self._api, KINDS[kind]
        objects = world.judge.objects
        ending = (api.read(each, key)["metadata"] for each in (ZONES, resource) for key in api.keys(each))
        if objects.terminating or not world.zone.id or any("deletionTimestamp" in each for each in ending):
            return
        found = self.remove_crd(kind)
        self._await_end(kind)
        api.seed(DEFINITIONS, _definition(resource))
        world.network.out_of_order(seconds)
        world.wait(seconds)
        for each in found:
            kept = each["metadata"].keys() & {"namespace", "name", "annotations", "generation"}
            api.seed(resource, {"metadata": {name: each["metadata"][name] for name in kept}, "spec": each["spec"]})
        # No controller can learn of a deletion that comes before its finalizer.
        while not world.network.worked(world.zone.now - NOTICE, world.zone.now):
            world.wait(NOTICE)

    def _await_end(self, kind: str) -> None:
        world, idle = self._world, 0
        while not idle or self._api.keys(KINDS[kind]):
            idle = 1 if world.network.works_again_at > world.zone.now + 1 else idle + 1
            if idle > PATIENCE:
                world.judge.broken("It ends", f"the CRD of {kind} still waits for its objects")
            world.network.out_of_order()
            world.wait(2)


def _definition(resource: ResourceType) -> JsonObject:
    names, versions = {"kind": resource.kind, "plural": resource.plural}, [{"name": resource.version, "served": True}]
    spec = {"group": resource.group, "names": names, "scope": "Namespaced", "versions": versions}
    return {"metadata": {"name": _definition_key(resource).name, "finalizers": ["cleanup"]}, "spec": spec}


def _definition_key(resource: ResourceType) -> ObjectKey:
    return ObjectKey("", f"{resource.plural}.{resource.group}")
