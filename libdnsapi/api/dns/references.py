"""References and payload fields that several kinds use."""

from typing import Annotated

from pydantic import Field, SerializeAsAny

from libdnsapi.api.kubernetes.schema import DOMAIN_NAME, OPEN_OBJECT
from libdnsapi.api.meta import (
    NAMESPACE_MAX_LENGTH,
    OBJECT_NAME_MAX_LENGTH,
    JsonObject,
    ObjectKey,
    WireModel,
    is_namespace_name,
    is_object_name,
)

ZoneDomain = Annotated[str, Field(min_length=1, max_length=253, json_schema_extra=DOMAIN_NAME)]
"""The canonical name of a zone."""


class ProviderRef(WireModel):
    """Which Provider, and which of its versions, an object is written for."""

    name: str = Field(min_length=1, max_length=OBJECT_NAME_MAX_LENGTH)
    """The name of a cluster-scoped Provider, such as route53.dns.appthrust.io."""
    version: str = Field(min_length=1, max_length=63)
    """The name of one of the Provider's versions, such as v1alpha1."""

    def __str__(self) -> str:
        """Return `name/version`."""
        return f"{self.name}/{self.version}"


class LocalRef(WireModel):
    """A reference whose namespace defaults to that of the object that holds it."""

    namespace: str | None = Field(default=None, min_length=1, max_length=NAMESPACE_MAX_LENGTH)
    """The namespace; defaults to the namespace of the object that holds this reference."""
    name: str = Field(min_length=1, max_length=OBJECT_NAME_MAX_LENGTH)
    """The object's name."""

    @property
    def is_legal(self) -> bool:
        """True if a namespace and an object can have these names."""
        return (self.namespace is None or is_namespace_name(self.namespace)) and is_object_name(self.name)

    def key(self, default_namespace: str) -> ObjectKey:
        """Return the key of the object. Without a namespace, it is in the default one."""
        return ObjectKey(self.namespace or default_namespace, self.name)


class FullRef(WireModel):
    """A resolved reference: both parts are given."""

    namespace: str = Field(min_length=1, max_length=NAMESPACE_MAX_LENGTH)
    """The object's namespace."""
    name: str = Field(min_length=1, max_length=OBJECT_NAME_MAX_LENGTH)
    """The object's name."""

    @property
    def key(self) -> ObjectKey:
        """The key of the object."""
        return ObjectKey(self.namespace, self.name)


class NameRef(WireModel):
    """A reference inside the same namespace."""

    name: str = Field(min_length=1, max_length=OBJECT_NAME_MAX_LENGTH)
    """The object's name."""


class SecretKeyRef(NameRef):
    """One key of a Secret in the same namespace."""

    key: str = Field(min_length=1, max_length=253)
    """The key whose value is read."""


_Payload = SerializeAsAny[JsonObject]
"""To dump a plain JsonObject, pydantic calls Python for each nested value, which is several times slower."""


class ProviderPublic(WireModel):
    """Data that a provider publishes for users, such as ids that they need outside of this API."""

    data: _Payload | None = Field(default=None, json_schema_extra=OPEN_OBJECT)
    """Provider-specific values, in the shape that the Provider version declares."""


class ProviderOutput(ProviderPublic):
    """Public data and the provider controller's internal state."""

    state: _Payload | None = Field(default=None, json_schema_extra=OPEN_OBJECT)
    """The provider controller's internal state. It is never copied to a Zone or RecordSet."""
