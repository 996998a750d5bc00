"""The Provider's own payloads in its storage version v1alpha1. `provider.yaml` describes their fields."""

from typing import Literal

from pydantic import Field

from libdnsapi.provider import ClosedModel


class ClassParameters(ClosedModel):
    """ZoneClass.spec.parameters."""

    zone_creation_policy: Literal["Create", "Deny"] = "Create"
    zone_deletion_policy: Literal["Delete", "Retain"] = "Retain"
    same_name_zone_policy: Literal["Allow", "Deny"] = "Deny"
    zone_type: Literal["Public", "Private"] = "Public"


class ZoneAdoption(ClosedModel):
    """Zone.spec.adoption. Both fields become part of a URL."""

    managed_zone: str = Field("", pattern="^[a-z]([-a-z0-9]{0,61}[a-z0-9])?$")
    managed_zone_id: str = Field("", alias="managedZoneID", pattern="^[1-9][0-9]{0,19}$")
