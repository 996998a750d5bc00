"""The options of `spec.compatibility` that choose among the addresses of nodes. Pure."""

from dataclasses import dataclass
from typing import Self

from libdnsapi.api.externaldns.compatibility import Compatibility


@dataclass(frozen=True, slots=True, order=True)
class Reading:
    """The pipeline settings that change which records are derived from a Service."""

    internal_ipv6: bool = False
    cordoned_nodes: bool = False

    @classmethod
    def of(cls, spec: Compatibility | None) -> Self:
        """Return the rules for reading nodes that a pipeline's `spec.compatibility` selects."""
        if spec is None:
            return cls()
        return cls(internal_ipv6=bool(spec.expose_internal_ipv6), cordoned_nodes=spec.exclude_unschedulable is False)


DEFAULT = Reading()
OTHER_READINGS = (
    Reading(internal_ipv6=True),
    Reading(cordoned_nodes=True),
    Reading(internal_ipv6=True, cordoned_nodes=True),
)
