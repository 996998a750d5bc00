"""Receipts: hashes in the zone that tell a rebuilt cluster which record sets the lost one published. Pure.

A page is one TXT record, such as `_dnsapi-active-_0d6e4079-0` with `v=1 by=LEDGER own=BASE64 inherited=BASE64`.
"""

import re
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import cached_property
from hashlib import sha256
from typing import NamedTuple

from libdnsapi.api.status.active_passive import RECEIPT_PAGE_PREFIX
from libdnsapi.engine.adapter import NameChange, RecordKey, RecordSet

MOST_RECEIPTS = 10_000
RECEIPTS_A_PAGE = 80
"""At most. So many fit into the 2,048 characters of a TXT record at Cloudflare."""
WRITE_INTERVAL = timedelta(minutes=1)
SURVEY_INTERVAL = timedelta(seconds=10)
"""A survey looks at the whole ledger, so a stream of changes gets one in this time."""

RECORD_BYTES = 10
"""A team can search for a value of its own that has the hash of a hand-made host. 80 bits are beyond that."""
_NAMESPACE_BYTES = 8
_RECEIPT_BYTES = RECORD_BYTES + _NAMESPACE_BYTES
_RECEIPT_CHARACTERS = 24
_HEAD_CHARACTERS = 64
"""Room for all of a page's text but its receipts."""
_RECEIPTS = r"((?:[A-Za-z0-9_-]{24})*)"
_VALUE = re.compile(rf"v=1 by=([0-9a-f]{{16}}) own={_RECEIPTS} inherited={_RECEIPTS}", re.ASCII)

Pages = Mapping[str, tuple[RecordSet, ...]]
"""All record sets at the names of a group's pages."""


def hash_record(zone_id: str, key: RecordKey, digest: str) -> bytes:
    """Return the first part of a receipt.

    Everybody can query a page, but DNS does not show the zone's id. Without it, trying all IPv4 addresses would reveal
    the origin behind a proxy.
    """
    parts = (zone_id, key.name, str(key.type), key.set_identifier, digest)
    return sha256("\0".join(parts).encode()).digest()[:RECORD_BYTES]


def make_receipt(record_hash: bytes, namespace: str) -> bytes:
    """Return the receipt of a record set that a RecordSet of this namespace owns."""
    return record_hash + sha256(record_hash + namespace.encode()).digest()[:_NAMESPACE_BYTES]


def count_fitting_receipts(longest_text: int) -> int:
    """Return how many receipts fit into a page of so many characters."""
    return max(1, (longest_text - _HEAD_CHARACTERS) // _RECEIPT_CHARACTERS)


def name_pages(group: str) -> str:
    """Return how the names of a group's pages begin. A number follows."""
    return f"{RECEIPT_PAGE_PREFIX}{sha256(group.encode()).hexdigest()[:8]}-"


def is_page(name: str, group: str, domain: str) -> bool:
    """Return True if a full name is reserved for a page of this group."""
    if not name.startswith(RECEIPT_PAGE_PREFIX):
        return False
    return name.startswith(name_pages(group)) and name.partition(".")[2] == domain


class Page(NamedTuple):
    """The receipts of one page, as one ledger sees them."""

    own: frozenset[bytes] = frozenset()
    """The receipts that this ledger wrote for its own records. They are for its successor, and prove nothing here."""
    inherited: frozenset[bytes] = frozenset()
    """The receipts of earlier ledgers."""

    def spell(self, ledger: str) -> str:
        """Return the text of the record."""
        return f"v=1 by={ledger} own={_pack(self.own)} inherited={_pack(self.inherited)}"


def read_page(at_name: Iterable[RecordSet], ledger: str) -> Page:
    """Return the receipts at a page's name. A value of an unknown form has none."""
    own: set[bytes] = set()
    inherited: set[bytes] = set()
    for record_set in at_name:
        if not is_plain_text(record_set):
            continue
        for value in record_set.values:
            # A provider lists a long text as several quoted strings.
            parts = _VALUE.fullmatch(value.replace('" "', "").strip('"'))
            if parts is None:
                continue
            inherited.update(_unpack(parts[3]))
            if parts[1] == ledger:
                own.update(_unpack(parts[2]))
            else:
                inherited.update(_unpack(parts[2]))
    return Page(frozenset(own), frozenset(inherited))


def is_plain_text(record_set: RecordSet) -> bool:
    """Return True for a TXT record set without a routing policy. Only that can be a page."""
    return record_set.key.type == "TXT" and not record_set.key.set_identifier and not record_set.foreign


def _pack(receipts: Iterable[bytes]) -> str:
    return urlsafe_b64encode(b"".join(sorted(receipts))).decode()


def _unpack(text: str) -> list[bytes]:
    joined = urlsafe_b64decode(text)
    return [joined[start : start + _RECEIPT_BYTES] for start in range(0, len(joined), _RECEIPT_BYTES)]


@dataclass(frozen=True)
class Inheritance:
    """The receipts that count for a ledger. The pages are parsed only if a decision asks."""

    pages: Pages
    ledger: str

    @cached_property
    def receipts(self) -> frozenset[bytes]:
        """The receipts of earlier ledgers, from all pages."""
        parts = (read_page(at_name, self.ledger).inherited for at_name in self.pages.values())
        return frozenset[bytes]().union(*parts)


@dataclass(frozen=True, slots=True)
class ReceiptSurvey:
    """The result of comparing a ledger's records with the pages."""

    made_at: datetime
    rules: object
    """The role and the kind of activation. With others, nothing of this survey holds."""
    basis: object
    """The ledger, the records and the pages that were compared. With others, this survey is merely old."""
    changes: tuple[NameChange, ...] = ()
    """The pages that are still to be written or deleted."""
    left_over: frozenset[RecordKey] = frozenset()
    """The record sets that an earlier ledger published, and that no item owns."""
    omitted: int = 0
    """How many record sets get no receipt, because the pages are full."""
    has_own: bool = False
    """True if the ledger has receipts for records of its own."""
