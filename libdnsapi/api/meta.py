"""The common parts of all Kubernetes objects: keys, types, metadata and references.

They follow the Kubernetes API conventions. The models have only the fields that this project reads.
"""

import re
from dataclasses import dataclass
from datetime import datetime
from functools import lru_cache
from typing import NamedTuple, Self

from pydantic import BaseModel, ConfigDict, Field, JsonValue, ValidationError
from pydantic.alias_generators import to_camel

from libdnsapi.api import model_options

JsonObject = dict[str, JsonValue]

OBJECT_NAME_MAX_LENGTH = 253
NAMESPACE_MAX_LENGTH = 63
_LABEL = r"[a-z0-9](?:[-a-z0-9]*[a-z0-9])?"
_NAMESPACE = re.compile(_LABEL)
_OBJECT_NAME = re.compile(rf"{_LABEL}(?:\.{_LABEL})*")


class WireModel(BaseModel):
    """An object in the API server's form: camelCase field names, frozen here, unknown fields ignored."""

    model_config = ConfigDict(
        alias_generator=to_camel,
        populate_by_name=True,
        frozen=True,
        extra="ignore",
        use_attribute_docstrings=model_options.has_descriptions,
        defer_build=model_options.is_deferred,
    )

    def to_json(self) -> JsonObject:
        """Return the object as JSON, without unset fields."""
        return self.model_dump(mode="json", by_alias=True, exclude_none=True, exclude_unset=True)


class ClosedModel(WireModel):
    """A payload without unknown fields."""

    model_config = ConfigDict(
        alias_generator=to_camel,
        populate_by_name=True,
        frozen=True,
        extra="forbid",
    )


def unfit_fields(error: ValidationError) -> list[str]:
    """Return the sorted paths of the fields that do not fit a model. They contain no values, so they can be shown."""
    return sorted({".".join(map(str, problem["loc"])) for problem in error.errors()})


def is_object_name(text: str) -> bool:
    """Return True if an object can have this name: an RFC 1123 subdomain (Kubernetes, "Object Names and IDs")."""
    return len(text) <= OBJECT_NAME_MAX_LENGTH and _OBJECT_NAME.fullmatch(text) is not None


def is_namespace_name(text: str) -> bool:
    """Return True if a namespace can have this name: an RFC 1123 label."""
    return len(text) <= NAMESPACE_MAX_LENGTH and _NAMESPACE.fullmatch(text) is not None


class ObjectKey(NamedTuple):
    """The namespace and name of an object. The namespace is empty for cluster-scoped kinds."""

    namespace: str
    name: str

    def __str__(self) -> str:
        """Return `namespace/name`, or only the name of a cluster-scoped object."""
        return f"{self.namespace}/{self.name}" if self.namespace else self.name

    @classmethod
    def parse(cls, text: str) -> Self:
        """Read the result of `str`. Without a slash, the object is cluster-scoped."""
        namespace, _, name = text.rpartition("/")
        return cls(namespace, name)


@dataclass(frozen=True, slots=True)
class ResourceType:
    """One kind of object at the API server."""

    group: str
    version: str
    kind: str
    plural: str
    namespaced: bool = True

    @property
    def api_version(self) -> str:
        """`group/version`, or only the version for the core group."""
        return f"{self.group}/{self.version}" if self.group else self.version


class OwnerReference(WireModel):
    """A reference to an owner. Kubernetes deletes the object after its owner."""

    api_version: str
    kind: str
    name: str
    uid: str
    controller: bool | None = None
    block_owner_deletion: bool | None = None


class ObjectMeta(WireModel):
    """The metadata that this project reads. Times have a time zone and are in UTC."""

    name: str = ""
    namespace: str = ""
    uid: str = ""
    resource_version: str = ""
    generation: int = 0
    creation_timestamp: datetime | None = None
    deletion_timestamp: datetime | None = None
    labels: dict[str, str] = Field(default_factory=dict)
    annotations: dict[str, str] = Field(default_factory=dict)
    finalizers: tuple[str, ...] = ()
    owner_references: tuple[OwnerReference, ...] = ()

    @property
    def key(self) -> ObjectKey:
        """The object's namespace and name."""
        return ObjectKey(self.namespace, self.name)

    @property
    def deleting(self) -> bool:
        """True if the object was deleted and waits for its finalizers."""
        return self.deletion_timestamp is not None


class KubernetesObject(WireModel):
    """The common part of all kinds."""

    api_version: str = ""
    kind: str = ""
    metadata: ObjectMeta = Field(default_factory=ObjectMeta)

    @property
    def key(self) -> ObjectKey:
        """The object's namespace and name."""
        return self.metadata.key


class ObjectReference(WireModel):
    """A reference to an object in the form for Events."""

    api_version: str = ""
    kind: str = ""
    namespace: str = ""
    name: str = ""
    uid: str = ""
    resource_version: str = ""


def reference_to(resource: ResourceType, target: KubernetesObject) -> ObjectReference:
    """Return the reference to an object for an Event. It contains the uid, so it means only this object.

    Kind and version come from `resource`, because objects from a list do not contain them.
    """
    meta = target.metadata
    return _reference(resource.api_version, resource.kind, meta.namespace, meta.name, meta.uid)


@lru_cache(maxsize=256)
def _reference(api_version: str, kind: str, namespace: str, name: str, uid: str) -> ObjectReference:
    """Return the same reference object for equal references. Thousands of waiting Events may refer to one Zone."""
    return ObjectReference(api_version=api_version, kind=kind, namespace=namespace, name=name, uid=uid)


class Namespace(KubernetesObject):
    """A namespace. Only its labels are used."""


class PartialObject(KubernetesObject):
    """Any object, with only its metadata."""


NAMESPACES = ResourceType("", "v1", "Namespace", "namespaces", namespaced=False)
SECRETS = ResourceType("", "v1", "Secret", "secrets")
