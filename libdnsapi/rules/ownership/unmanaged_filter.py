"""Tells core and `kubectl dns` whether the provider may have a record that no RecordSet owns. Pure.

A RecordSet that a quota refuses is compared with the provider only then, so a flood of new names costs nothing. And a
wildcard answers for a host only if no such record is in its way.

The list itself is too large for a ZoneUnit's status, so the provider's controller stores a Bloom filter: it never
misses a record, and rarely shows one that does not exist. The ledger's uid is part of each hash, so that a team cannot
compute such names.
"""

from base64 import b64decode, b64encode
from collections.abc import Iterable, Iterator
from functools import lru_cache
from hashlib import blake2b

from libdnsapi.dns.wildcards import ancestors

BYTES_A_KEY = 6
MIN_BYTES = 64
MAX_BYTES = 48 * 1024
"""In base64, this is the longest value that a ZoneUnit accepts."""
_HASHES = 8
_ADDRESS_TYPES = ("A", "AAAA", "CNAME")
_OTHER_TYPE = "other"
"""In place of a type: the name has a record that is no address."""
_BELOW = "below"
"""In place of a type: a record lies below the name."""


def build_filter(ledger_uid: str, record_sets: Iterable[tuple[str, str, str]]) -> str:
    """Return the stored form for these record sets: each a relative name, a type and a set identifier or ""."""
    keys = set()
    for name, type_, set_identifier in record_sets:
        keys.add((name, type_, set_identifier))
        keys.add((name, type_, ""))  # a simple record set can replace a whole routing group
        if type_ not in _ADDRESS_TYPES:
            keys.add((name, _OTHER_TYPE, ""))
        keys.update((above, _BELOW, "") for above in ancestors(name))
    size = min(max(len(keys) * BYTES_A_KEY, MIN_BYTES), MAX_BYTES)
    bits = bytearray(size)
    for key in keys:
        for byte, mask in _locate_bits(ledger_uid, key, size):
            bits[byte] |= mask
    return b64encode(bits).decode()


def may_meet_record(stored: str, ledger_uid: str, name: str, type_: str, set_identifier: str = "") -> bool:
    """Return True if a record set may find a record of its type there, or one of another type that it can replace."""
    types = _ADDRESS_TYPES if type_ in _ADDRESS_TYPES else (type_, "CNAME")
    return any(_may_have(stored, ledger_uid, (name, found_type, set_identifier)) for found_type in types)


def may_have_records(stored: str, ledger_uid: str, name: str) -> bool:
    """Return True if a name may have a record of any type."""
    return any(_may_have(stored, ledger_uid, (name, type_, "")) for type_ in (*_ADDRESS_TYPES, _OTHER_TYPE))


def may_have_names_below(stored: str, ledger_uid: str, name: str) -> bool:
    """Return True if a record may lie below a name."""
    return _may_have(stored, ledger_uid, (name, _BELOW, ""))


def _may_have(stored: str, ledger_uid: str, key: tuple[str, str, str]) -> bool:
    bits = _decode(stored)
    return bool(bits) and all(bits[byte] & mask for byte, mask in _locate_bits(ledger_uid, key, len(bits)))


def _locate_bits(ledger_uid: str, key: tuple[str, str, str], size: int) -> Iterator[tuple[int, int]]:
    digest = blake2b(" ".join((ledger_uid, *key)).encode(), digest_size=4 * _HASHES).digest()
    for start in range(0, len(digest), 4):
        position = int.from_bytes(digest[start : start + 4]) % (8 * size)
        yield position // 8, 1 << position % 8


@lru_cache(maxsize=8)
def _decode(stored: str) -> bytes:
    try:
        return b64decode(stored)
    except ValueError:
        return b""
