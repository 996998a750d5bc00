"""Makes record sets from values that are written as in a zone file."""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import chain

from kubectl_dns.objects.names import canonical
from kubectl_dns.readers import cloudflare
from kubectl_dns.readers.found import ALIAS, ImportedRecordSet, ImportKey, seconds
from libdnsapi.dns import generic, quoting
from libdnsapi.dns.presentation import canonical_ipv6
from libdnsapi.dns.rdata import TYPES, Body, Field, Row, Value, is_generic, is_text
from libdnsapi.dns.rdata import reader as rdata_reader

TtlRule = Callable[[ImportedRecordSet, Sequence[int]], int | None]
"""Chooses among the different TTLs of a record set."""
ALIAS_AND_VALUE = "it has an alias and another value"
_STRING = re.compile(r'"[^"\\]*(?:\\.[^"\\]*)*(")?', re.DOTALL)
"""Matches a quoted string, even an unclosed one, so that the search does not restart at each quote inside."""
JOINED = "its strings are joined into one text, which is published with the first edit"
_JOINED_BY_READERS = re.compile(r"v=(?:spf|DKIM|DMARC|STSv|TLSRPTv)1", re.IGNORECASE)
"""Texts whose readers must join the strings (RFC 7208, 6376, 7489, 8461 and 8460)."""


@dataclass(frozen=True, slots=True)
class Spelling:
    """How a format differs from a zone file."""

    text: Callable[[str], str] = quoting.from_zone
    """Reads the strings of TXT and CAA."""
    name: Callable[[str], str] = canonical
    rdata: Callable[[str], str] = str
    """Rewrites a value of `rdata` as a zone file has it."""


ZONE_FILE = Spelling()


def record_set(
    name: str, type_: str, values: Iterable[str], *, ttl: object, spelling: Spelling = ZONE_FILE, left: str = ""
) -> ImportedRecordSet:
    """Return a record set with the body that its values give, or with the reason why it is left out."""
    type_ = type_.strip().upper()
    given = list(values)
    full = name.strip().rstrip(".").lower()
    try:
        full = canonical(name)
    except ValueError:
        left = left or "its name cannot be read"
    empty = ImportedRecordSet(full, type_, seconds(ttl))
    if left := left or _unreadable(type_, given):
        return replace(empty, left=left)
    try:
        body = _body(type_, given, spelling)
    except ValueError as error:
        return replace(empty, left="a value cannot be read" + (f": {error}" if is_generic(type_) else ""))
    imported = ImportedRecordSet(full, type_, empty.ttl, body)
    joined = [spelling.text(value) for value in given if is_text(type_) and quoting.has_own_strings(value)]
    return note_joined_strings(imported, joined) if joined else imported


def note_joined_strings(imported: ImportedRecordSet, joined: Iterable[str]) -> ImportedRecordSet:
    """Note that these texts had several strings. That is a loss, unless their readers join the strings too."""
    means_the_same = "._domainkey." in imported.name or all(map(_JOINED_BY_READERS.match, joined))
    return imported.changed(JOINED) if means_the_same else imported.reduced(JOINED)


def aliased(name: str, type_: str, target: str, hosted_zone: str, *, evaluate: bool) -> ImportedRecordSet:
    """Return a record set that is an alias of Route 53, or the reason why it is left out."""
    empty = record_set(name, type_, (), ttl=None, left="its target cannot be read")
    zone = hosted_zone.removeprefix("/hostedzone/")
    try:
        alias = {"dnsName": f"{canonical(target)}.", "hostedZoneID": zone, "evaluateTargetHealth": evaluate}
    except ValueError:
        return empty
    return replace(empty, options={"alias": alias}, left="")


def merged(
    records: Iterable[ImportedRecordSet], ttl_of: TtlRule = lambda _, ttls: min(ttls)
) -> Iterator[ImportedRecordSet]:
    """Yield one record set for each name, type and set identifier."""
    sets: dict[ImportKey, list[ImportedRecordSet]] = {}
    for record in records:
        sets.setdefault(record.key, []).append(record)
    for same in sets.values():
        yield same[0] if len(same) == 1 else _merge(same, ttl_of)


def _merge(same: Sequence[ImportedRecordSet], ttl_of: TtlRule) -> ImportedRecordSet:
    """Merge records into one record set.

    If one record is left out, all are, because an incomplete set would replace the complete one.
    """
    changes = chain.from_iterable(record.changes for record in same)
    losses = chain.from_iterable(record.losses for record in same)
    joined = replace(
        same[0],
        addresses=tuple(chain.from_iterable(record.addresses for record in same)),
        changes=tuple(dict.fromkeys(changes)),
        losses=tuple(dict.fromkeys(losses)),
    )
    if obstacle := _find_obstacle(same):
        return replace(joined, body=None, left=obstacle)
    bodies = [record.body for record in same if record.body is not None]
    if len(bodies) < len(same):
        return joined  # the same alias, several times

    row = _row(joined.type)
    values = _list_distinct_values(bodies, row)
    if row.single and len(values) > 1:
        return replace(joined, body=None, left=f"it has {len(values)} targets, and may have only one")
    joined = replace(joined, body=row.body(values))

    ttls = list(dict.fromkeys(record.ttl for record in same if record.ttl is not None))
    if len(ttls) > 1:
        shown = ", ".join(map(str, ttls[:5]))
        ttl = ttl_of(joined, ttls)
        joined = joined.changed(f"its records have different TTLs ({shown}); all get {ttl}", ttl=ttl)
    return cloudflare.with_shared_options(joined, same)


def _find_obstacle(same: Sequence[ImportedRecordSet]) -> str:
    """Return why records cannot form one record set, or ""."""
    for record in same:
        if record.left:
            return record.left
    first = same[0]
    if any(record.routing != first.routing for record in same):
        return "the file has this set identifier with different routing policies"
    has_alias = any(record.body is None for record in same)
    is_one_alias = all(record.body is None and record.options == first.options for record in same)
    if has_alias and not is_one_alias:
        return ALIAS_AND_VALUE
    return ""


def _list_distinct_values(bodies: Iterable[Body], row: Row) -> list[Value]:
    by_text = {}  # a value can be a dict, which has no hash
    for body in filter(None, bodies):
        for value in [body[row.key]] if row.single else body[row.key]:
            by_text[repr(value)] = value
    return list(by_text.values())


def _row(type_: str) -> Row:
    return TYPES["CNAME" if type_ == ALIAS else type_]


def _unreadable(type_: str, values: Sequence[str]) -> str:
    if type_ != ALIAS and type_ not in TYPES:
        return f"{type_} records are not supported" if type_ else "it has no type"
    if _row(type_).single and len(values) > 1:
        return f"it has {len(values)} targets, and may have only one"
    return "" if values else "it has no value"


def _body(type_: str, values: Iterable[str], spelling: Spelling) -> Body:
    """Raise ValueError for a value that cannot be read."""
    row = _row(type_)
    if is_generic(type_):
        return row.body(_canonical(type_, spelling.rdata(value)) for value in values)
    reader = {**rdata_reader(name=spelling.name, unquote=spelling.text), Field.IPV6: canonical_ipv6}
    return row.body(row.read(value if is_text(type_) else value.strip(), reader) for value in values)


def _canonical(type_: str, text: str) -> str:
    """Return the canonical text. The parser would drop a comment or a second line silently."""
    unquoted = _STRING.sub(lambda found: " " if found[1] else found[0], text.strip())
    if "@" in unquoted.split():  # the parser would read it as the root
        message = 'it has "@" as its target; write the full name'
        raise ValueError(message)
    if re.search(r"[;\n]", unquoted):
        message = "it has a semicolon or a line break outside of quotes"
        raise ValueError(message)
    return generic.canonical(type_, text.strip())
