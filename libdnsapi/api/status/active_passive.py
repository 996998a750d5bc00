"""The roles of clusters that replace each other."""

from enum import StrEnum

ACTIVE_RECORD_PREFIX = "_dnsapi-active-"
"""With the group, the name of the TXT record that names the active ledger. It lies directly below the apex."""
RECEIPT_PAGE_PREFIX = f"{ACTIVE_RECORD_PREFIX}_"
"""The beginning of the names of the TXT records with receipts. No group begins with an underscore."""
REPLACED_ANNOTATION = "dns.appthrust.io/replaced"
"""On a Provider: another cluster has replaced this one, so no Zone makes itself active. The value names a Zone."""
REPLACED_IN_PREFIX = "replaced.dns.appthrust.io/"
"""With a namespace: the same annotation, for the Zones of that namespace only."""
CLUSTER_NAME = r"[A-Za-z0-9._-]{0,63}"


class Role(StrEnum):
    """Whether a cluster publishes a Zone's records. The values are part of the API."""

    ACTIVE = "Active"
    PASSIVE = "Passive"
    UNKNOWN = "Unknown"
    """The record does not show who is active, so nothing is written."""


def is_active_record(name: str, type_: str, domain: str) -> bool:
    """Return True for the record, or a page of receipts, of any group. `name` is a full name without a final dot."""
    return type_ == "TXT" and name.startswith(ACTIVE_RECORD_PREFIX) and name.partition(".")[2] == domain
