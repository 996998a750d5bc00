"""Calculates an upper bound for the size of a change in an UPDATE message. Pure.

Source: RFC 1035, 4.2.2 (a message over TCP has at most 65,535 octets) and 3.2.1; RFC 2136, 2.4 and 2.5.
"""

from contextlib import suppress
from functools import lru_cache

from libdnsapi.dns.presentation import parse_rdata
from libdnsapi.provider import RDATA_TYPES, RecordSet, RecordType
from rfc2136_controller.computed import ADDRESSES, GUARDED

MAX_MESSAGE = 64_500
"""The maximum size of a message in octets, without its header, zone and signature."""
MAX_OWN = 30_000
"""The maximum size of one of our record sets, so that its old and new content fit into one message."""
_RECORD = 12
"""The size of a record without its data: a pointer to its owner name, type, class, TTL and length."""
_LONGEST_FIXED = 16
"""The size of an IPv6 address on the wire, in octets. Its text may be shorter."""
OTHER_TYPES = len(RecordType)
"""The number of prerequisites of a new CNAME: its name must have none of our other types, and no DNAME."""
_CONDITIONS = {"CNAME": OTHER_TYPES, "DS": 3}
"""The types with more than two prerequisites. A DS also needs its NS."""


def octets(record_set: RecordSet) -> int:
    """Return the maximum size of a record set in a message, whether it is required and deleted, or added."""
    owner = len(record_set.key.name) + 2
    data = sum(_RECORD + _data(record_set.key.type, value) for value in record_set.values)
    return owner + data + _CONDITIONS.get(record_set.key.type, 2) * _RECORD


def _data(type_: str, value: str) -> int:
    if type_ in RDATA_TYPES:
        with suppress(ValueError):
            return _wire_size(type_, value)
    return max(len(value) + 2, _LONGEST_FIXED)


@lru_cache(maxsize=16_384)  # each pass asks again about every change that still waits
def _wire_size(type_: str, value: str) -> int:
    """Return the size of a value on the wire. Its text can be longer (hex) or shorter (an IPv6 hint)."""
    return len(parse_rdata(type_, value).to_wire() or b"")


def guarded_octets(record_set: RecordSet) -> int:
    """Return `octets` plus the prerequisites against types that compute addresses."""
    guarded = record_set.key.type in ADDRESSES or record_set.key.type == "CNAME"
    return octets(record_set) + (len(GUARDED) * _RECORD if guarded else 0)
