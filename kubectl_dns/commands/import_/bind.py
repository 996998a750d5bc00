"""Zone files as BIND reads them (RFC 1035, 5), also from `dig AXFR`, PowerDNS, Cloudflare, DNSControl and cli53."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import groupby

import dns.name

from kubectl_dns.commands.import_ import backups, doubts
from kubectl_dns.commands.import_.zone_reader import ZoneReader
from kubectl_dns.readers import cloudflare
from kubectl_dns.readers.found import Found, Read, ReadOptions
from kubectl_dns.readers.includes import Includes
from kubectl_dns.readers.values import merged
from kubectl_dns.readers.zone_lines import Entry, LineError, entries, known_type, record_fields
from kubectl_dns.readers.zone_records import name_of
from kubectl_dns.terminal.errors import CommandError
from kubectl_dns.terminal.output import count
from libdnsapi.api.names import CLOUDFLARE_PROVIDER

_FAILED = re.compile(r"^;;? (?:Transfer failed|communications error).*", re.MULTILINE)
_TRANSFER = re.compile(r"^; <<>> DiG (?!.*\+onesoa).*\saxfr(?!\S)", re.MULTILINE | re.IGNORECASE)
_CUT = "the transfer does not end with its SOA, so records may be missing"
_AZURE = "; Exported zone file from Azure DNS"
_HEADER = re.compile(r"^;; Domain:[ \t]+(\S+)", re.MULTILINE)


def read(text: str, options: ReadOptions, includes: Includes) -> Read:
    """Read a zone file; names without a final dot are relative to $ORIGIN, or to the domain."""
    if failed := _FAILED.search(text):
        raise CommandError(f"the transfer is not complete; dig says: {failed[0].lstrip('; ')}")
    is_export = cloudflare.is_export(text) and (not backups.is_marked(text) or CLOUDFLARE_PROVIDER in text)
    to_cloudflare = options.provider is not None and options.provider[0] == CLOUDFLARE_PROVIDER
    try:
        reader = ZoneReader(
            _domain(text, options.domain),
            includes,
            options.default_ttl,
            is_export or to_cloudflare,
            with_empty_sets=_AZURE in text,
        )
        reader.read(text)
    except LineError as error:
        raise CommandError(str(error), *error.hints) from error
    is_export = is_export or reader.includes_export
    domain, notes = reader.domain.to_text(omit_final_dot=True).lower(), list(_notes(reader, is_export=is_export))
    if reader.doubts and _mark_doubts(reader) and not any(one.type == "SOA" for one in reader.records):
        notes.append(doubts.REMEDY)
    ttls = _ttls(reader.records)
    found = list(merged(reader.records, lambda one, _: ttls[one.key]))
    found += merged(one for one in reader.commented if one.key not in ttls)  # otherwise it is an earlier value
    is_cut = _TRANSFER.search(text) and sum(one.type == "SOA" for one in reader.records) == 1
    unread, origin = [_CUT] if is_cut else [], next((one.only_at for one in found if one.only_at), "")
    return Read("BIND", found, domain, notes=notes, unread=unread, from_cloudflare=is_export, origin=origin)


def owns_line(text: str, line: int) -> bool:
    """Return True if a line is a record of a zone file, a part of one, or a comment among records."""
    has_records = False
    with suppress(LineError):
        for entry in entries(text):
            if entry.line == line:
                return _is_record(entry)
            has_records = has_records or _is_record(entry)
    return has_records


def _is_record(entry: Entry) -> bool:
    with suppress(ValueError):
        return bool(known_type(record_fields(entry.words if entry.indented else entry.words[1:]).type))
    return entry.words[0].startswith("$")


def _mark_doubts(reader: ZoneReader) -> bool:
    """Note the doubts that the zone's other names do not remove. Return True if there are any."""
    branches = set[str]()
    for record in reader.records:
        labels = record.name.split(".")
        branches.update(".".join(labels[start:]) for start in range(len(labels)))
    remaining = [(index, doubt) for index, doubt, branch in reader.doubts if not branch or branch not in branches]
    for index, doubt in remaining:
        reader.records[index] = reader.records[index].reduced(doubt)
    return bool(remaining)


def _ttls(records: Sequence[Found]) -> dict[tuple[str, str, str], int | None]:
    """Return the TTL that BIND gives each record set: the first one in the last block of lines with its name."""
    blocks = groupby(records, lambda one: one.name)
    return {one.key: one.ttl for _, block in blocks for one in reversed(list(block))}


def _domain(text: str, given: str) -> dns.name.Name:
    try:
        found = name_of(given, dns.name.root) if given else _own_domain(text)
    except ValueError as error:
        raise CommandError(f"{error}: give the zone's domain with --domain") from error
    if found is None or found == dns.name.root:
        raise CommandError("the zone file does not name its domain: give it with --domain")
    return found


def _own_domain(text: str) -> dns.name.Name | None:
    """Return the zone's domain: the SOA's name if it comes first, else the $ORIGIN before the first record."""
    header = _HEADER.search(text)
    origin = name_of(header[1], dns.name.root) if header else None
    all_entries = entries(text)
    for entry in all_entries:
        first, *rest = entry.words
        if first.upper() == "$ORIGIN" and rest and (origin is not None or rest[0].endswith(".")):
            origin = name_of(rest[0], origin or dns.name.root)
        elif not first.startswith("$") or first.upper() in {"$GENERATE", "$INCLUDE"}:
            is_full = first.endswith(".") or origin == dns.name.root or (origin is None and "." in first)
            if is_full and _is_soa(rest) and not entry.indented:
                return name_of(first, dns.name.root)
            break
    later = (one.words[0] for one in all_entries if one.words[0].endswith(".") and _is_soa(one.words[1:]))
    return origin or next((name_of(name, dns.name.root) for name in later), None)


def _is_soa(words: list[str]) -> bool:
    return "SOA" in map(str.upper, words[:3])


def _notes(reader: ZoneReader, *, is_export: bool) -> Iterator[str]:
    if not is_export and (comments := sum("comment" in (one.options or {}) for one in reader.records)):
        yield f"{count(comments, 'comment')} after records will be comments at Cloudflare"
    if reader.defaulted:
        yield f"{count(reader.defaulted, 'record')} without a TTL got {reader.default_ttl} from --default-ttl"
