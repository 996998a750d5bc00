"""How a cluster remembers that it was replaced, also after the Zone that has noticed it is gone. Pure.

The memory is an annotation of a Provider. That object outlasts namespaces and pipelines, teams cannot write it, and
the controllers of all providers watch it.
"""

from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.status.active_passive import REPLACED_ANNOTATION, REPLACED_IN_PREFIX


def speaks_for_cluster(unit: ZoneUnit) -> bool:
    """Return True if a ledger's role says something about the Zones of other namespaces.

    A team may create a Zone, but no ZoneClass. So a Zone with another namespace's class may be a team's, and must not
    keep the others from being rebuilt.
    """
    return unit.spec.zone.zone_class_ref.key.namespace == unit.metadata.namespace


def name_own_annotation(unit: ZoneUnit) -> str:
    """Return the annotation that is set when this ledger is replaced."""
    return REPLACED_ANNOTATION if speaks_for_cluster(unit) else REPLACED_IN_PREFIX + unit.metadata.namespace


def list_binding_annotations(unit: ZoneUnit) -> tuple[str, ...]:
    """Return the annotations that keep this ledger from making itself active."""
    return REPLACED_ANNOTATION, REPLACED_IN_PREFIX + unit.metadata.namespace


def list_cleared_annotations(unit: ZoneUnit) -> tuple[str, ...]:
    """Return the annotations that go when a person activates this ledger."""
    return list_binding_annotations(unit) if speaks_for_cluster(unit) else (name_own_annotation(unit),)
