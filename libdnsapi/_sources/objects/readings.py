"""The ways in which pipelines read a source object, by their `spec.compatibility`. Pure."""

from dataclasses import dataclass, replace
from typing import Self

from libdnsapi.api.externaldns._compatibility import OPT_IN, PRIVATE_FIELDS_LEVEL, Compatibility

NEEDS_COMPATIBILITY = "NeedsCompatibility"
WITH_OPT_IN = f"{OPT_IN} in the pipeline"


@dataclass(frozen=True, slots=True, order=True)
class Reading:
    """The pipeline settings that change which records are derived from a source object."""

    is_compatible: bool = False
    internal_ipv6: bool = False
    cordoned_nodes: bool = False
    hides_fields: bool = False
    """True if target-from shows only the name and addresses of objects in other namespaces."""

    @classmethod
    def of(cls, spec: Compatibility | None) -> Self:
        """Return the rules for reading sources that a pipeline's `spec.compatibility` selects."""
        if spec is None:
            return cls()
        return cls(
            is_compatible=True,
            internal_ipv6=bool(spec.expose_internal_ipv6),
            cordoned_nodes=spec.exclude_unschedulable is False,
            hides_fields=spec.level >= PRIVATE_FIELDS_LEVEL,
        )

    def list_fallbacks(self) -> list["Reading"]:
        """Return this reading and simpler ones. An object is evaluated only for the readings that make a difference.

        Hiding fields is given up last, so no evaluation that has seen them stands in for one that has not.
        """
        fallbacks = [self]
        if self.is_compatible:
            fallbacks.append(Reading(is_compatible=True, hides_fields=self.hides_fields))
        if self.hides_fields:
            fallbacks.append(Reading(hides_fields=True))
            fallbacks += replace(self, hides_fields=False).list_fallbacks()
        return fallbacks


DEFAULT = Reading()
COMPATIBLE = Reading(is_compatible=True)
WITHOUT_PIPELINE = Reading(hides_fields=True)
"""For the Events of an object that no pipeline reads. Nobody has allowed it to see hidden fields."""
ALL_COMPATIBLE = tuple(
    Reading(is_compatible=True, internal_ipv6=ipv6, cordoned_nodes=cordoned)
    for ipv6 in (False, True)
    for cordoned in (False, True)
)
