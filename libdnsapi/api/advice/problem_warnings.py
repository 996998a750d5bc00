"""The warnings of a RecordSet that are problems. `kubectl dns` lists them, and the sources report them as Events."""

from libdnsapi.api.reasons import WarningReason

MISLEADING = frozenset(
    {
        WarningReason.ANSWERS_DIFFER,
        WarningReason.DANGLING_TARGET,
        WarningReason.DELEGATION_OUTDATED,
        WarningReason.DS_MISMATCH,
        WarningReason.ENDS_WILDCARD,
        WarningReason.KEPT_WITHOUT_ADDRESS,
        WarningReason.ONLY_STANDBYS,
        WarningReason.SHARED_NAME,
    }
)
"""Warnings of record sets that resolvers get, but that may send clients to the wrong place, or nowhere."""
_HIDING = frozenset({WarningReason.ANSWERS_DIFFER, WarningReason.HIDDEN_BY_CNAME, WarningReason.HIDDEN_BY_DELEGATION})


def hides_record(reason: str, *, in_private_zone: bool) -> bool:
    """Return True if a warning means that resolvers do not see a record set. Only private Zones need no delegation."""
    is_covered = reason == WarningReason.BELONGS_TO_OTHER_ZONE and in_private_zone
    return is_covered or reason in _HIDING


def is_problem(reason: str, *, in_private_zone: bool) -> bool:
    """Return True if a warning means that clients may not get the answer that the RecordSet asks for."""
    return reason in MISLEADING or hides_record(reason, in_private_zone=in_private_zone)
