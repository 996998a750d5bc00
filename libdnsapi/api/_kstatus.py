"""The conditions that kstatus reads. Helm 4 and Flux wait with that library."""

RECONCILING = "Reconciling"
STALLED = "Stalled"
KSTATUS_TYPES = frozenset({RECONCILING, STALLED})
"""A Zone or RecordSet has at most one of them, and only while it is True."""
