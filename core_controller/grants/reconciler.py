"""Creates, updates and deletes one ZoneGrant."""

from dataclasses import dataclass
from datetime import timedelta

import structlog

from core_controller.grants.watches import WantedGrants
from libdnsapi.api.dns.zonegrant import MAX_GRANTS, ZONE_GRANTS, ZoneGrant
from libdnsapi.api.meta import NAMESPACES, JsonObject, ObjectKey, OwnerReference, PartialObject, ResourceType
from libdnsapi.runtime.absence import confirm_gone, unless_gone
from libdnsapi.runtime.errors import AlreadyExistsError, NotFoundError
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.reconciler import Result
from libdnsapi.runtime.store import Store

CLUSTER_ROLES = ResourceType("rbac.authorization.k8s.io", "v1", "ClusterRole", "clusterroles", namespaced=False)
LOOK_AGAIN = timedelta(seconds=10)
"""How long the cache gets to show a grant of which the API server says that it exists."""

log = structlog.get_logger(__name__)


@dataclass(slots=True)
class GrantReconciler:
    """Makes the stored grants equal to the wanted ones."""

    client: Kubernetes
    wanted: WantedGrants
    stored: Store[ZoneGrant]
    owner: str
    """The ClusterRole that lets core write grants. It owns them, so Kubernetes deletes them when the role goes."""
    limit: int = MAX_GRANTS
    _is_full: bool = False

    async def reconcile(self, key: ObjectKey) -> Result:
        """Create, update or delete a ZoneGrant with at most one write.

        If a cache was stale, its next event queues the key again.
        """
        spec = self.wanted.get(key)
        stored = self.stored.get(key)
        uid = self.wanted.uid_of(key.namespace)
        if spec is None:
            if stored is not None:
                async with unless_gone(self.client, ZONE_GRANTS, key):
                    await self.client.delete(ZONE_GRANTS, key, uid=stored.metadata.uid)
            return Result()
        if stored is not None and stored.spec == spec and self._has_right_owner(stored):
            return Result()
        if spec.deletions is not None and await self._namespace_uid(key.namespace) != uid:
            return Result()  # the deletions are those of an earlier namespace
        if stored is not None:
            metadata = await self._metadata(key) | {"resourceVersion": stored.metadata.resource_version}
            async with unless_gone(self.client, ZONE_GRANTS, key):
                self.stored.observe(
                    await self.client.replace(ZONE_GRANTS, key, {"metadata": metadata, "spec": spec.to_json()})
                )
        elif spec.deletions is not None or self._has_room():
            body: JsonObject = {"metadata": await self._metadata(key), "spec": spec.to_json()}
            try:
                self.stored.observe(await self.client.create(ZONE_GRANTS, key.namespace, body))
            except AlreadyExistsError:
                return Result(requeue_after=LOOK_AGAIN)
        return Result()

    def _has_right_owner(self, grant: ZoneGrant) -> bool:
        return [owner.name for owner in grant.metadata.owner_references] == [self.owner]

    def _has_room(self) -> bool:
        """Return False at the limit, and log when it is reached. Zones times namespaces could fill etcd and memory."""
        was_full, self._is_full = self._is_full, len(self.stored) >= self.limit
        if self._is_full and not was_full:
            log.warning(
                "too many ZoneGrants: admit fewer namespaces to your Zones, then restart core", limit=self.limit
            )
        return not self._is_full

    async def _namespace_uid(self, name: str) -> str | None:
        try:
            raw = await self.client.get(NAMESPACES, ObjectKey("", name), metadata_only=True)
        except NotFoundError:
            await confirm_gone(self.client, NAMESPACES, ObjectKey("", name))
            return None
        return PartialObject.model_validate_json(raw).metadata.uid

    async def _metadata(self, key: ObjectKey) -> JsonObject:
        """Return a ZoneGrant's metadata, with a reference to the ClusterRole that owns it.

        The role is read each time. With the uid of an earlier role, Kubernetes would delete each new grant at once.
        """
        raw = await self.client.get(CLUSTER_ROLES, ObjectKey("", self.owner), metadata_only=True)
        uid = PartialObject.model_validate_json(raw).metadata.uid
        owner = OwnerReference(api_version=CLUSTER_ROLES.api_version, kind=CLUSTER_ROLES.kind, name=self.owner, uid=uid)
        return {"namespace": key.namespace, "name": key.name, "ownerReferences": [owner.to_json()]}
