"""The parts of a pipeline that compare it with ExternalDNS."""

from pydantic import Field

from libdnsapi.api.meta import WireModel

MAX_OMITTED = 500
LATEST_LEVEL = 3
"""The level for new pipelines. Each level includes the lower ones."""
PRIVATE_FIELDS_LEVEL = 3
"""From this level on, target-from shows only the name and addresses of objects in other namespaces."""


def spell_level(level: int) -> str:
    """Return the field as messages name it. They advise the lowest level that suffices, since each one changes more."""
    return f"spec.compatibility.level: {level}"


OPT_IN = spell_level(1)


class Compatibility(WireModel):
    """Rules of ExternalDNS that can add names or change answers. An upgrade never switches them on."""

    level: int = Field(ge=1, le=LATEST_LEVEL)
    """1: reads pods, and more properties, names and aliases. 2: also adjusts options that Cloudflare refuses.
    3: also publishes a CNAME beside other records where the provider allows it, and no new wildcard of `spec.tls`.
    It also hides all but the name and addresses of other namespaces' objects from `target-from`."""
    expose_internal_ipv6: bool | None = Field(default=None, alias="exposeInternalIPv6")
    """True: Services that publish the external addresses of nodes also publish their internal IPv6 addresses."""
    exclude_unschedulable: bool | None = None
    """False: NodePort Services also publish cordoned nodes. The default is true."""


class OmittedName(WireModel):
    """A name for which ExternalDNS may publish more than this pipeline."""

    name: str = Field(max_length=253)
    """The full name."""
    source: str = Field(max_length=512)
    """The object, as kind/namespace/name."""
    cause: str = Field(max_length=128)
    """The id of a difference from ExternalDNS, or the reason of an Event on the object."""
