"""The Provider's payloads in its storage version v1alpha1."""

from typing import Literal

from pydantic import Field

from libdnsapi.provider import ClosedModel


class ClassParameters(ClosedModel):
    """ZoneClass.spec.parameters."""

    zone_type: Literal["Public", "Private"] = "Public"
    zone_creation_policy: Literal["Create", "Deny"] = "Create"
    zone_deletion_policy: Literal["Delete", "Retain"] = "Retain"


class ZoneAdoption(ClosedModel):
    """A Zone's `spec.adoption` at Azure, with either `resourceID` or `zoneID`."""

    resource_id: str = Field(default="", alias="resourceID")
    zone_id: str = Field(default="", alias="zoneID")


class Alias(ClosedModel):
    """The Azure resource that an alias record set answers for."""

    resource_id: str = Field(alias="resourceID", min_length=1)


class RecordSetOptions(ClosedModel):
    """RecordSet.spec.options."""

    alias: Alias | None = None
