"""Creates, updates and deletes one ZoneGrant."""

from contextlib import suppress
from dataclasses import dataclass

from core_controller.grants.watches import WantedGrants
from libdnsapi.api.dns._zonegrant import ZONE_GRANTS, ZoneGrant
from libdnsapi.api.meta import JsonObject, ObjectKey, OwnerReference, PartialObject, ResourceType
from libdnsapi.runtime.errors import AlreadyExistsError, NotFoundError
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.reconciler import Result
from libdnsapi.runtime.store import Lister

CLUSTER_ROLES = ResourceType("rbac.authorization.k8s.io", "v1", "ClusterRole", "clusterroles", namespaced=False)


@dataclass(frozen=True, slots=True)
class GrantReconciler:
    """Makes the stored grants equal to the wanted ones."""

    client: Kubernetes
    wanted: WantedGrants
    stored: Lister[ZoneGrant]
    owner: str
    """The ClusterRole that lets core write grants. It owns them, so Kubernetes deletes them when the role goes."""

    async def reconcile(self, key: ObjectKey) -> Result:
        """Create, update or delete a ZoneGrant with at most one write.

        If the cache was stale, its next event queues the key again.
        """
        spec, stored = self.wanted.get(key), self.stored.get(key)
        if spec is None:
            if stored is not None:
                with suppress(NotFoundError):
                    await self.client.delete(ZONE_GRANTS, key, uid=stored.metadata.uid)
        elif stored is None:
            body: JsonObject = {"metadata": await self._metadata(key), "spec": spec.to_json()}
            with suppress(AlreadyExistsError):
                await self.client.create(ZONE_GRANTS, key.namespace, body)
        elif stored.spec != spec or [one.name for one in stored.metadata.owner_references] != [self.owner]:
            metadata = await self._metadata(key) | {"resourceVersion": stored.metadata.resource_version}
            with suppress(NotFoundError):
                await self.client.replace(ZONE_GRANTS, key, {"metadata": metadata, "spec": spec.to_json()})
        return Result()

    async def _metadata(self, key: ObjectKey) -> JsonObject:
        """Return a ZoneGrant's metadata, with a reference to the ClusterRole that owns it.

        The role is read each time. With the uid of an earlier role, Kubernetes would delete each new grant at once.
        """
        raw = await self.client.get(CLUSTER_ROLES, ObjectKey("", self.owner), metadata_only=True)
        uid = PartialObject.model_validate_json(raw).metadata.uid
        owner = OwnerReference(api_version=CLUSTER_ROLES.api_version, kind=CLUSTER_ROLES.kind, name=self.owner, uid=uid)
        return {"namespace": key.namespace, "name": key.name, "ownerReferences": [owner.to_json()]}
