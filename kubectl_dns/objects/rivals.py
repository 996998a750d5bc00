"""RecordSets that wait for a name, and would get it as soon as its owner lets it go."""

from typing import NamedTuple

from kubectl_dns.objects import claims
from kubectl_dns.objects.models import RecordSet
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason


class RecordPlace(NamedTuple):
    """A Zone, and a relative name in it."""

    zone: ObjectKey
    name: str


def place(claim: RecordSet) -> RecordPlace:
    """Return a RecordSet's Zone and its name there."""
    return RecordPlace(claim.zone_key, claim.spec.name)


def waits(claim: RecordSet) -> bool:
    """Return True if a RecordSet asks for a name that it does not have."""
    if claims.has_name(claim) or claims.is_preview(claim) or claim.metadata.deleting:
        return False
    accepted = find_condition(claim.status.conditions, ConditionType.ACCEPTED)
    if accepted is None or not accepted.is_false:
        return True
    return accepted.reason == Reason.RECORD_SET_CONFLICT
