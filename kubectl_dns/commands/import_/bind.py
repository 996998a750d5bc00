"""Zone files as BIND reads them (RFC 1035, 5), also from `dig AXFR`, PowerDNS, Cloudflare, DNSControl and cli53."""

import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from itertools import groupby

import dns.name

from kubectl_dns.commands.import_ import backups, suspicious_lines
from kubectl_dns.commands.import_.zone_reader import ZoneReader
from kubectl_dns.readers import cloudflare
from kubectl_dns.readers.found import ImportedRecordSet, ImportKey, Read, ReadOptions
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
    is_export = _is_from_cloudflare(text)
    to_cloudflare = options.provider is not None and options.provider.name == CLOUDFLARE_PROVIDER
    try:
        reader = ZoneReader(
            _domain(text, options.domain),
            includes,
            options.default_ttl,
            with_remarks=is_export or to_cloudflare,
            with_empty_sets=_AZURE in text,
        )
        reader.read(text)
    except LineError as error:
        raise CommandError(str(error), *error.hints) from error

    is_export = is_export or reader.includes_export
    soa_count = sum(record.type == "SOA" for record in reader.records)
    notes = list(_notes(reader, is_export=is_export))
    is_suspicious = _mark_suspicions(reader)
    if is_suspicious and soa_count == 0:
        notes.append(suspicious_lines.REMEDY)
    is_cut = soa_count == 1 and _TRANSFER.search(text) is not None

    found = _merge_records(reader)
    return Read(
        "BIND",
        found,
        reader.domain.to_text(omit_final_dot=True).lower(),
        notes=notes,
        unread=[_CUT] if is_cut else [],
        from_cloudflare=is_export,
        origin=next((imported.only_at for imported in found if imported.only_at), ""),
    )


def _is_from_cloudflare(text: str) -> bool:
    """Return True for a file with Cloudflare's attributes. A file of our own `export` must also name that provider."""
    if not cloudflare.is_export(text):
        return False
    return not backups.is_marked(text) or CLOUDFLARE_PROVIDER in text


def _merge_records(reader: ZoneReader) -> list[ImportedRecordSet]:
    ttls = _ttls(reader.records)
    found = list(merged(reader.records, lambda imported, _: ttls[imported.key]))
    # A comment for a record set that the file also has as a record is an earlier value.
    found += merged(record for record in reader.commented if record.key not in ttls)
    return found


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


def _mark_suspicions(reader: ZoneReader) -> bool:
    """Note the suspicions that the zone's other names do not remove. Return True if there are any."""
    if not reader.suspicions:
        return False
    branches = set[str]()
    for record in reader.records:
        labels = record.name.split(".")
        branches.update(".".join(labels[start:]) for start in range(len(labels)))

    has_any = False
    for index, suspicion in reader.suspicions:
        if not suspicion.branch or suspicion.branch not in branches:
            reader.records[index] = reader.records[index].reduced(suspicion.text)
            has_any = True
    return has_any


def _ttls(records: Sequence[ImportedRecordSet]) -> dict[ImportKey, int | None]:
    """Return the TTL that BIND gives each record set: the first one in the last block of lines with its name."""
    ttls = {}
    for _, block in groupby(records, lambda record: record.name):
        for record in reversed(list(block)):
            ttls[record.key] = record.ttl
    return ttls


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
    remaining = entries(text)
    for entry in remaining:
        first, *rest = entry.words
        if first.upper() == "$ORIGIN" and rest:
            # A relative $ORIGIN says nothing until an absolute one is known.
            if origin is not None or rest[0].endswith("."):
                origin = name_of(rest[0], origin or dns.name.root)
        elif not first.startswith("$") or first.upper() in {"$GENERATE", "$INCLUDE"}:
            if _is_soa(rest) and not entry.indented and _is_full_name(first, origin):
                return name_of(first, dns.name.root)
            break
    return origin or _find_later_soa(remaining)


def _is_full_name(word: str, origin: dns.name.Name | None) -> bool:
    if word.endswith(".") or origin == dns.name.root:
        return True
    return origin is None and "." in word


def _find_later_soa(remaining: Iterable[Entry]) -> dns.name.Name | None:
    for entry in remaining:
        name, *rest = entry.words
        if name.endswith(".") and _is_soa(rest):
            return name_of(name, dns.name.root)
    return None


def _is_soa(words: list[str]) -> bool:
    return "SOA" in map(str.upper, words[:3])


def _notes(reader: ZoneReader, *, is_export: bool) -> Iterator[str]:
    comments = sum("comment" in (record.options or {}) for record in reader.records)
    if comments and not is_export:
        yield f"{count(comments, 'comment')} after records will be comments at Cloudflare"
    if reader.defaulted:
        yield f"{count(reader.defaulted, 'record')} without a TTL got {reader.default_ttl} from --default-ttl"
