"""What Events tell of a claim's progress."""

from libdnsapi.api._kstatus import KSTATUS_TYPES
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone


def told(claim: Zone | RecordSet) -> list[str]:
    return [f"{one.type}={one.status} {one.reason}" for one in claim.status.conditions if one.type in KSTATUS_TYPES]
