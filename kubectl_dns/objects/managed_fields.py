"""Who has written an object, and when. The controllers never read that, so the library's metadata does not have it."""

from datetime import datetime

from pydantic import Field

from kubectl_dns.client.cluster import Document
from libdnsapi.api.meta import WireModel


class ManagedFields(WireModel):
    """One entry of `metadata.managedFields`."""

    manager: str = ""
    operation: str = ""
    time: datetime | None = None
    fields_v1: Document = Field(default_factory=dict)

    @property
    def has_spec(self) -> bool:
        """True if the manager has set a part of the spec."""
        return "f:spec" in self.fields_v1

    @property
    def has_status(self) -> bool:
        """True if the manager has set a part of the status."""
        return "f:status" in self.fields_v1


def list_managed_fields(document: Document) -> list[ManagedFields]:
    """Return the entries of an object from the API server."""
    return [ManagedFields.model_validate(entry) for entry in document["metadata"].get("managedFields") or ()]


def find_last_write(document: Document) -> datetime | None:
    """Return when an object or its status was last written, as far as the API server has noted that."""
    times = [write.time for write in list_managed_fields(document) if write.time is not None]
    created = document["metadata"].get("creationTimestamp")
    return max(times, default=datetime.fromisoformat(created) if created else None)


def find_spec_write(document: Document) -> datetime | None:
    """Return when an object's spec was last set. Edits by the sources leave no entry."""
    entries = list_managed_fields(document)
    return max((entry.time for entry in entries if entry.has_spec and entry.time), default=None)
