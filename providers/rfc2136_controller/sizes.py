"""How much of an UPDATE message a change takes, never less than it will. Pure.

Source: RFC 1035, 4.2.2 (a message over TCP has at most 65,535 octets) and 3.2.1; RFC 2136, 2.4 and 2.5.
"""

from libdnsapi.engine.adapter import RecordSet
from rfc2136_controller.computed import ADDRESSES, GUARDED

MAX_MESSAGE = 64_500
"""Octets of a message, without its header, zone and signature."""
MAX_OWN = 30_000
"""Of one record set of ours, so that its old and its new content fit into one message."""
_RECORD = 12
"""A record without its data: a pointer to its owner name, type, class, TTL and length."""
_LONGEST_FIXED = 16
"""The data of an IPv6 address, whose text may be shorter."""
OTHER_TYPES = 15
"""Prerequisites of a new CNAME: no other type may stand at its name."""


def octets(record_set: RecordSet) -> int:
    """Return what a record set takes at most, as one that must stand and goes, or as one that comes."""
    owner = len(record_set.key.name) + 2
    data = sum(_RECORD + max(len(value) + 2, _LONGEST_FIXED) for value in record_set.values)
    conditions = OTHER_TYPES if record_set.key.type == "CNAME" else 2
    return owner + data + conditions * _RECORD


def guarded_octets(record_set: RecordSet) -> int:
    """Return `octets` plus the prerequisites against types that compute addresses."""
    guarded = record_set.key.type in ADDRESSES or record_set.key.type == "CNAME"
    return octets(record_set) + (len(GUARDED) * _RECORD if guarded else 0)
