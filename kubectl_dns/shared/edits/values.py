"""Parses a record set from command-line arguments. Each argument is one value in zone-file syntax."""

import re
import shlex
from collections.abc import Sequence
from typing import Any

import dns.exception
import dns.name
import dns.rdata
from dns.rdataclass import IN

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.names import canonical
from kubectl_dns.readers import values, zone_lines, zone_records
from kubectl_dns.readers.found import ImportedRecordSet
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.dns import quoting
from libdnsapi.dns.rdata import TYPES, Field, body_field, is_text
from libdnsapi.dns.rdata import writer as rdata_writer

EXAMPLES = {
    "A": "192.0.2.10",
    "AAAA": "2001:db8::10",
    "CNAME": "shops.example.net",
    "TXT": "v=spf1 mx -all",
    "MX": "10 mail.example.com",
    "CAA": '0 issue "letsencrypt.org"',
    "NS": "ns1.example.net",
    **{type_: row.example for type_, row in TYPES.items() if row.example},
}
_QUOTED = re.compile(r'\s*(\(\s*)?"')
_NAME_FIELDS = ("target", "exchange", "replacement")
"""Where dnspython keeps the names of a value."""
_AS_TYPED = rdata_writer(
    string=quoting.zone_string, strings=quoting.zone_strings, name=lambda name: name if "." in name else f"{name}."
)


def full_name(text: str) -> str:
    """Return a name as this API writes it. Raises CommandError if it is not a full name."""
    try:
        name = canonical(text)
        dns.name.from_text(name)
    except ValueError, dns.exception.DNSException:
        raise CommandError(f"{text} is not a domain name") from None
    if not name or "@" in name.split("."):
        raise CommandError(f"`{text}` is not a full name", "Write it with its domain, such as www.example.com.")
    return name


def read(name: str, type_: str, arguments: Sequence[str], ttl: str) -> ImportedRecordSet:
    """Return the record set. Raises CommandError if the input is invalid or ambiguous."""
    name = full_name(name)
    type_ = type_.upper()
    if type_ not in TYPES:
        hint = f"Write NAME TYPE VALUE, and a TTL with --ttl. The types are {', '.join(TYPES)}."
        raise CommandError(f"{type_} is not a supported record type", hint)
    return record_set(name, type_, arguments, seconds(ttl))


def as_typed(spec: Document) -> list[str]:
    """Return the values of a spec as arguments that `read` takes."""
    return spell(spec["type"], list_stored(spec))


def spell(type_: str, stored: Sequence[object]) -> list[str]:
    """Return values of a manifest as arguments that `read` takes."""
    return [TYPES[type_].write(value, _AS_TYPED) for value in stored]


def list_stored(spec: Document) -> list[Any]:
    """Return the values of a spec as a manifest has them."""
    type_ = spec["type"]
    body = spec.get(body_field(type_)) or {}
    stored = body.get(TYPES[type_].key, ())
    return [stored] if isinstance(stored, str) else list(stored)


def seconds(ttl: str) -> int:
    """Return the value of --ttl. Raises CommandError."""
    try:
        return zone_lines.ttl_of(ttl)
    except ValueError as error:
        raise CommandError(f"--ttl {error}") from error


def record_set(name: str, type_: str, arguments: Sequence[str], ttl: int = 300) -> ImportedRecordSet:
    """Return the record set of a supported type. Raises CommandError if the values are invalid or ambiguous."""
    if is_text(type_):
        _check_texts(arguments)
    (found,) = values.merged(_record(name, type_, value, ttl) for value in _regrouped(type_, arguments))
    if found.left:
        raise CommandError(f"{name} {type_}: {found.left}")
    return found


def _check_texts(arguments: Sequence[str]) -> None:
    """Refuse several bare words. After the shell has removed the quotes, they may be one text or several."""
    if len(arguments) > 1 and not all(map(_QUOTED.match, arguments)):
        raise CommandError(
            f"these {len(arguments)} arguments could be one text or several",
            "For one text, write one argument: 'v=spf1 mx -all'",
            """For one text in parts, keep their quotes: '"first part" "second part"'""",
            """For several texts, keep the quotes of each: '"one text"' '"another text"'""",
        )


def _regrouped(type_: str, arguments: Sequence[str]) -> Sequence[str]:
    """Join the fields of a single value that was typed without quotes, as in `MX 10 mail.example.com`."""
    row = TYPES[type_]
    fields = len(row.form.split()) if isinstance(row.fields, Field) else len(row.fields)
    if not (1 < fields == len(arguments) and arguments[0].isdecimal()):
        return arguments
    return [" ".join(map(_quote_field, arguments))]


def _quote_field(field: str) -> str:
    """Put back the quotes that the shell has removed, if the field needs any."""
    return field if re.fullmatch(r'[^\s;()]+|.*".*', field) else quoting.display(field)


def _record(name: str, type_: str, value: str, ttl: int) -> ImportedRecordSet:
    try:
        if is_text(type_) and not _QUOTED.match(value):
            found = values.record_set(name, type_, [value], ttl=ttl)
        else:
            fields = zone_lines.RecordFields(ttl, "IN", type_, _words(value))
            found = zone_records.record(dns.name.from_text(name), fields, ttl, dns.name.root)
            _check_names(type_, fields.values)
        if found.left:
            raise ValueError(found.left)  # noqa: TRY301 — the readers report in two ways
    except (ValueError, zone_lines.LineError) as error:
        problem = re.sub(r"^(line \d+|a value cannot be read): ", "", str(error))
        hint = f"Write each value as one argument, such as: {type_} {shlex.quote(EXAMPLES[type_])}"
        raise CommandError(problem if problem.startswith("`") else f"`{value[:80]}`: {problem}", hint) from error
    return found


def _words(value: str) -> list[str]:
    """Split a value. A zone file would drop what follows a semicolon; here that is more likely a part of the value."""
    entries = list(zone_lines.entries(value))
    if len(entries) != 1 or entries[0].remark:
        message = "it has a semicolon or a line break outside of quotes" if value.strip() else "it is empty"
        raise ValueError(message)
    return entries[0].words


def _check_names(type_: str, words: Sequence[str]) -> None:
    """Refuse `@` and `www`. A zone file would add its origin to them, but names in values are always full names."""
    try:
        rdata = dns.rdata.from_text(IN, type_, " ".join(words))
    except dns.exception.DNSException, ValueError:
        return  # the importer's reader has judged it
    for name in (getattr(rdata, field, None) for field in _NAME_FIELDS):
        if isinstance(name, dns.name.Name) and not name.is_absolute() and len(name) <= 1:
            raise ValueError(f"write the full name in place of {name}")
