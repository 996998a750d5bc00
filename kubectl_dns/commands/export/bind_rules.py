"""Finds records that BIND refuses with its default settings. One such record makes it refuse the whole file."""

import re
from collections.abc import Iterator
from typing import Any

from kubectl_dns.commands.export import substitutions
from kubectl_dns.objects.claimed_record import ClaimedRecord
from libdnsapi.dns import generic

MOST_VALUES = 100
"""BIND's `max-records-per-type`."""
HOST = re.compile(r"(?:\*\.)?(?:(?!-)[a-z0-9-]+(?<!-)(?:\.|$))+", re.IGNORECASE)


def refusals(record: ClaimedRecord, types: set[str]) -> Iterator[str]:
    """Yield why BIND refuses a valid record set. `types` are all types at its name."""
    if record.type == "CNAME" and len(types) > 1:
        yield "BIND refuses a CNAME at the apex or beside other records"
    if record.type == "DS" and "NS" not in types:
        yield "BIND refuses DS without NS"
    if len(record.values) > MOST_VALUES:
        yield f"BIND refuses more than {MOST_VALUES} values (max-records-per-type)"
    if record.type == "NAPTR" and not all(map(_has_substitution, record.values)):
        yield "BIND refuses an expression that is not !pattern!replacement! with a valid POSIX pattern"
    if not all(map(HOST.fullmatch, _hosts(record))):
        yield "BIND refuses a host name with characters other than letters, digits and hyphens (check-names)"


def _has_substitution(text: str) -> bool:
    rdata: Any = generic.parse("NAPTR", text)
    return not rdata.regexp or substitutions.is_valid(rdata.regexp)


def _hosts(record: ClaimedRecord) -> Iterator[str]:
    """Yield the names that BIND's `check-names` looks at."""
    if record.type in {"A", "AAAA", "MX"}:
        yield record.name
    if record.type in {"MX", "NS"}:
        names = (text.partition(" ")[2] if record.type == "MX" else text for text in record.values)
        yield from (name for name in names if name != ".")
    is_reverse = record.type == "PTR" and record.name.endswith((".in-addr.arpa", ".ip6.arpa"))
    if is_reverse or record.type in {"SRV", "SVCB", "HTTPS"}:
        parsed: Iterator[Any] = (generic.parse(record.type, text) for text in record.values)
        served = (rdata for rdata in parsed if record.type in {"PTR", "SRV"} or rdata.priority > 0)
        yield from filter(None, map(generic.target, served))
