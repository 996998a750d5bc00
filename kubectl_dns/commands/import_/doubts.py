"""Finds lines of a zone file whose author probably meant something else. They keep the meaning that BIND gives them."""

import re
from collections.abc import Iterator

import dns.name

from kubectl_dns.readers.zone_lines import Entry, RecordFields
from libdnsapi.api._domains import is_subdomain

TARGET_PLACES = {"CNAME": 0, "ALIAS": 0, "NS": 0, "PTR": 0, "MX": 1, "HTTPS": 1, "SVCB": 1, "SRV": 3, "NAPTR": 5}
"""Which word of a value is a name."""
REMEDY = "this is read as a zone file; if it is a table, add a header that names the columns: name, ttl, type, value"
_LOOKS_FULL = re.compile(r"\.(com|net|org|edu|gov|info|biz|app|dev|cloud|email|[a-z]{2}|[^.]+\.[a-z]+)$")


def find_doubts(entry: Entry, fields: RecordFields, origin: dns.name.Name, domain: str) -> Iterator[tuple[str, str]]:
    """Yield each doubt, with a name or "". If the zone has that name or one below it, the line is right."""
    owner, words = "" if entry.indented else entry.words[0].lower(), fields.values
    if origin == dns.name.root:
        owner = ""
    if is_subdomain(owner, domain) and fields.type != "SOA":
        yield "its name gets the domain twice; end a full name with a dot", ""
    if not words or words[0] == r"\#":
        return
    is_cut = entry.touches_remark or re.match(r" *[a-z]+=", entry.remark)
    if fields.type in {"TXT", "CAA"} and is_cut and not words[-1].endswith('"'):
        yield "its text ends at `;`, which begins a comment; put the text in quotes", ""
    if fields.type == "TXT" and len(words) > 1 and not words[0].startswith('"'):
        yield "its text loses its blanks; put the text in quotes", ""
    place = TARGET_PLACES.get(fields.type, len(words))
    target = words[place].lower() if place < len(words) and origin != dns.name.root else ""
    if is_subdomain(target, domain):
        yield "its target gets the domain twice; end a full name with a dot", ""
    elif _LOOKS_FULL.search(target):
        branch = f"{target.rpartition('.')[2]}.{origin.to_text(omit_final_dot=True).lower()}"
        yield "its target looks full, but gets the domain; end a full name with a dot", branch
