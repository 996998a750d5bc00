"""What teams do with their source objects, written as `Kind/namespace/name`. An impossible step does nothing."""

import asyncio
from dataclasses import replace

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.externaldns.dnsprovider import DNS_PROVIDERS
from libdnsapi.api.meta import NAMESPACES, ObjectKey, ResourceType
from tests.simulation.actors.tenants import NAMESPACE_GRACE
from tests.simulation.sources.manifests import RESOURCES, App
from tests.simulation.sources.world import SourcesWorld


class Teams:
    """They keep their manifests, also when the cluster loses the objects."""

    def __init__(self, world: SourcesWorld) -> None:
        self._world, self._api = world, world.api
        self.apps: dict[str, App] = {}

    def apply(self, source: str, **fields: object) -> None:
        """Create an object, or change these fields of its `App`."""
        app, (resource, key) = replace(self.apps.get(source, App()), **fields), _place(source)
        if self._world.put(resource, key, app.manifest(resource.kind)):
            self.apps[source] = app

    def apply_all(self) -> None:
        for source in self.apps:
            self.apply(source)

    def delete(self, *sources: str) -> None:
        for source in sources:
            self.apps.pop(source, None)
            self._world.delete(*_place(source))

    def move(self, source: str, to: str, *, pause: float = 0, **fields: object) -> None:
        """Create an object with another name, kind or namespace, then delete the old one."""
        if source in self.apps and to not in self.apps:
            self.apply(to, **vars(self.apps[source]) | fields)
            self._world.wait(pause)
            self.delete(source)

    def reinstall(self, source: str, to: str, *, pause: float, address_after: float = 0) -> None:
        """Delete an object, then create it again in any place. It has no address at first."""
        if (app := self.apps.get(source)) and (to == source or to not in self.apps):
            self.delete(source)
            self._world.wait(pause)
            self.apply(to, **vars(app) | {"balancer": "none", "accepted": False})
            self._world.wait(address_after)
            self.apply(to, **vars(app))

    def clear_statuses(self, seconds: float) -> None:
        """The controller of the load balancers stops, and clears all addresses until it is back."""
        cleared = {source: app for source, app in self.apps.items() if source.startswith(("Ingress/", "Service/"))}
        for source in cleared:
            self.apply(source, balancer="none")
        self._world.wait(seconds)
        for source, app in cleared.items():
            self.apply(source, balancer=app.balancer)

    def delete_record_sets(self, name: str) -> None:
        """Delete by hand what the sources have made for a name."""
        for key in self._api.keys(RECORD_SETS):
            if (found := self._api.read(RECORD_SETS, key)) and found["spec"]["name"] == name:
                self._world.find_judge("RecordSet", found).published.note_by_hand(found)
                self._world.delete(RECORD_SETS, key)

    def copy_record_set(self) -> None:
        """Take a RecordSet of the sources as the model for one of the team's own, with all its labels."""
        for key in self._api.keys(RECORD_SETS)[:1]:
            found, copy = self._api.read(RECORD_SETS, key), ObjectKey(key.namespace, "copy")
            metadata = {each: found["metadata"][each] for each in ("labels", "annotations")}
            if self._api.read(RECORD_SETS, copy) is None:
                self._world.put(RECORD_SETS, copy, {"metadata": metadata, "spec": found["spec"] | {"name": "copy"}})

    def delete_namespace(self, namespace: str, *, records_first: bool = False) -> None:
        """Kubernetes empties a namespace kind by kind, in no fixed order."""
        found = self._api.read(NAMESPACES, ObjectKey("", namespace))
        if found is not None and "deletionTimestamp" not in found["metadata"]:
            self._world.delete(NAMESPACES, ObjectKey("", namespace))
            self.apps = {each: app for each, app in self.apps.items() if _place(each)[1].namespace != namespace}
            kinds = [*self._world.resources, DNS_PROVIDERS, RECORD_SETS]
            self._world.clock.loop.create_task(self._empty(namespace, kinds[::-1] if records_first else kinds))

    async def _empty(self, namespace: str, kinds: list[ResourceType]) -> None:
        await asyncio.sleep(NAMESPACE_GRACE)
        for resource in kinds:
            for key in self._api.keys(resource):
                if key.namespace == namespace:
                    await self._api.delete(resource, key)
            await asyncio.sleep(0.5)
        while any(key.namespace == namespace for key in self._api.keys(RECORD_SETS)):
            await self._api.changed[RECORD_SETS].wait()
        await self._api.merge_patch(NAMESPACES, ObjectKey("", namespace), {"metadata": {"finalizers": None}})


def _place(source: str) -> tuple[ResourceType, ObjectKey]:
    kind, namespace, name = source.split("/")
    return RESOURCES[kind], ObjectKey(namespace, name)
