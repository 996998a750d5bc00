"""Tells whether an object was deleted only because its kind is removed.

Kubernetes deletes all objects of a CustomResourceDefinition (CRD) with it. Nobody wants DNS to change then, but such an
object looks like any other deleted one. The CRD gets its deletionTimestamp first, and stays until the last object is
gone. So a read of the CRD *after* a deletion was seen gives a sure answer. A cache of CRDs would not.
"""

from dataclasses import dataclass

from libdnsapi.api.meta import ObjectKey, ObjectMeta, PartialObject, ResourceType
from libdnsapi.runtime.errors import ConflictError, NotFoundError
from libdnsapi.runtime.kubernetes import Kubernetes

DEFINITIONS = ResourceType(
    "apiextensions.k8s.io", "v1", "CustomResourceDefinition", "customresourcedefinitions", namespaced=False
)


@dataclass(frozen=True, slots=True)
class Definition:
    """A kind's CRD at one moment. `metadata` is None if there is none."""

    metadata: ObjectMeta | None

    @property
    def is_removed(self) -> bool:
        """True if the CRD is being deleted, or gone."""
        return self.metadata is None or self.metadata.deleting

    def took(self, found: ObjectMeta) -> bool:
        """Return True if an object may have been deleted by the removal of its kind.

        That includes an object of an earlier CRD. An old cache shows those, and they come back with the new CRD if
        somebody removed the old one's finalizer.
        """
        created, deleted = found.creation_timestamp, found.deletion_timestamp
        if deleted is None:
            return False
        installed = self.metadata.creation_timestamp if self.metadata is not None else None
        is_older = installed is not None and created is not None and created < installed and deleted <= installed
        return self.is_removed or is_older


def definition_key(resource: ResourceType) -> ObjectKey:
    """Return the key of a kind's CRD."""
    return ObjectKey("", f"{resource.plural}.{resource.group}")


async def read_definition(client: Kubernetes, resource: ResourceType) -> Definition:
    """Read a kind's CRD from the API server. Raises KubernetesError."""
    try:
        found = await client.get(DEFINITIONS, definition_key(resource), metadata_only=True)
    except NotFoundError:
        await _confirm_unserved(client, resource)
        return Definition(None)
    return Definition(PartialObject.model_validate_json(found).metadata)


async def _confirm_unserved(client: Kubernetes, resource: ResourceType) -> None:
    """Raise ConflictError if a kind can still be listed. A false 404 for its CRD would keep a deleted record."""
    try:
        await client.newest_version(resource)
    except NotFoundError:
        return
    raise ConflictError(409, "Conflict", f"the CRD of {resource.plural} was not found, but they can be listed")
