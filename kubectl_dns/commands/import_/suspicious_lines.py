"""Finds lines of a zone file whose author probably meant something else. They keep the meaning that BIND gives them."""

import re
from collections.abc import Iterator
from typing import NamedTuple

import dns.name

from kubectl_dns.readers.zone_lines import Entry, RecordFields
from libdnsapi.api.domains import is_subdomain

TARGET_PLACES = {"CNAME": 0, "ALIAS": 0, "NS": 0, "PTR": 0, "MX": 1, "HTTPS": 1, "SVCB": 1, "SRV": 3, "NAPTR": 5}
"""Which word of a value is a name."""
REMEDY = "this is read as a zone file; if it is a table, add a header that names the columns: name, ttl, type, value"
_LOOKS_FULL = re.compile(r"\.(com|net|org|edu|gov|info|biz|app|dev|cloud|email|[a-z]{2}|[^.]+\.[a-z]+)$")


class Suspicion(NamedTuple):
    """What seems wrong with a line."""

    text: str
    branch: str = ""
    """If the zone has this name or one below it, the line is right."""


def find_suspicions(entry: Entry, fields: RecordFields, origin: dns.name.Name, domain: str) -> Iterator[Suspicion]:
    """Yield what seems wrong with the name, the text and the target of a record."""
    # With the root as $ORIGIN, a name without a final dot gets nothing added.
    adds_origin = origin != dns.name.root
    owner = entry.words[0].lower() if adds_origin and not entry.indented else ""
    if is_subdomain(owner, domain) and fields.type != "SOA":
        yield Suspicion("its name gets the domain twice; end a full name with a dot")

    words = fields.values
    if not words or words[0] == r"\#":
        return
    yield from _check_text(entry, fields)

    place = TARGET_PLACES.get(fields.type, len(words))
    target = words[place].lower() if adds_origin and place < len(words) else ""
    if is_subdomain(target, domain):
        yield Suspicion("its target gets the domain twice; end a full name with a dot")
    elif _LOOKS_FULL.search(target):
        branch = f"{target.rpartition('.')[2]}.{origin.to_text(omit_final_dot=True).lower()}"
        yield Suspicion("its target looks full, but gets the domain; end a full name with a dot", branch)


def _check_text(entry: Entry, fields: RecordFields) -> Iterator[Suspicion]:
    """Yield what a text loses because it has no quotes."""
    words = fields.values
    # The comment may be the rest of the text, as in `v=DMARC1; p=none`.
    seems_cut = entry.touches_remark or re.match(r" *[a-z]+=", entry.remark) is not None
    if fields.type in {"TXT", "CAA"} and seems_cut and not words[-1].endswith('"'):
        yield Suspicion("its text ends at `;`, which begins a comment; put the text in quotes")
    if fields.type == "TXT" and len(words) > 1 and not words[0].startswith('"'):
        yield Suspicion("its text loses its blanks; put the text in quotes")
