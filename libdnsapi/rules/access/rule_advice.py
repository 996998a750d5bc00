"""Tells where a Zone's owner allows a further name."""

from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.source_metadata.names import MANAGED_BY, MANAGED_BY_LABEL


def advise_new_rule(zone: Zone | None) -> str:
    """Return what the owner can do. A managed pipeline would undo an edit of its Zone."""
    if zone is not None and zone.metadata.labels.get(MANAGED_BY_LABEL) == MANAGED_BY:
        return "can allow it in the pipeline that made the Zone, with spec.allowedRecords"
    return "can add a rule for it to spec.allowedRecordSets"
