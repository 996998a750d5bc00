"""The ways in which pipelines read a source object, by their `spec.compatibility`. Pure."""

from dataclasses import dataclass
from typing import Self

from libdnsapi.api.externaldns._compatibility import OPT_IN, Compatibility

NEEDS_COMPATIBILITY = "NeedsCompatibility"
WITH_OPT_IN = f"{OPT_IN} in the pipeline"


@dataclass(frozen=True, slots=True, order=True)
class Reading:
    """The pipeline settings that change which records are derived from a source object."""

    is_compatible: bool = False
    internal_ipv6: bool = False
    cordoned_nodes: bool = False

    @classmethod
    def of(cls, spec: Compatibility | None) -> Self:
        """Return the rules for reading sources that a pipeline's `spec.compatibility` selects."""
        if spec is None:
            return cls()
        ipv6, cordoned = bool(spec.expose_internal_ipv6), spec.exclude_unschedulable is False
        return cls(is_compatible=True, internal_ipv6=ipv6, cordoned_nodes=cordoned)


DEFAULT = Reading()
COMPATIBLE = Reading(is_compatible=True)
ALL_COMPATIBLE = tuple(
    Reading(is_compatible=True, internal_ipv6=ipv6, cordoned_nodes=cordoned)
    for ipv6 in (False, True)
    for cordoned in (False, True)
)
