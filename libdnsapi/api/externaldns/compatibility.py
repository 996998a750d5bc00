"""The parts of a pipeline that compare it with ExternalDNS."""

from pydantic import Field

from libdnsapi.api.meta import WireModel

MAX_OMITTED = 500


class Compatibility(WireModel):
    """The options of ExternalDNS that choose among the addresses of nodes."""

    # Older format: up to 0.8.0, the level chose a pipeline's behaviour.
    level: int | None = Field(default=None, ge=1, le=3)
    """Has no effect. Stored pipelines and manifests may still have it."""
    expose_internal_ipv6: bool | None = Field(default=None, alias="exposeInternalIPv6")
    """True: Services that publish the external addresses of nodes also publish their internal IPv6 addresses."""
    exclude_unschedulable: bool | None = None
    """False: NodePort Services also publish nodes that are cordoned or being removed. The default is true."""


class OmittedName(WireModel):
    """A name for which ExternalDNS may publish more than this pipeline."""

    name: str = Field(max_length=253)
    """The full name."""
    source: str = Field(max_length=512)
    """The object, as kind/namespace/name."""
    cause: str = Field(max_length=128)
    """The id of a difference from ExternalDNS, or the reason of an Event on the object."""
