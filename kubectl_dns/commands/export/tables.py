"""Writes records as CSV or TSV, with one row for each value. No cell is a formula, and texts stay texts."""

import csv
import io
import json
import re
from collections.abc import Iterator, Sequence

from kubectl_dns.commands.export import values
from kubectl_dns.shared.exports.files import Entry
from libdnsapi.dns import quoting, rdata

_COLUMNS = ("name", "type", "ttl", "value", "namespace", "recordset")
_RARE_COLUMNS = ("set identifier", "options")
_CONVERTED = re.compile(r"[^a-z].*|true|false|[a-z]{3,9}[ ./:-]*\d[\d ,./-]*", re.IGNORECASE)
"""Texts that a spreadsheet may take for a formula, a number, a truth value or a date."""
_LIKE_NUMBER = re.compile(r"\d{1,3}(\.\d{3}){3}|\d*:\d*:\d*")
"""Addresses that look like a time, or like a number where dots separate thousands, as in German."""


def write(entries: Sequence[Entry], delimiter: str) -> tuple[str, list[Entry]]:
    """Return the table, and the invalid record sets that it lacks."""
    rows: list[dict[str, str]] = []
    left = []
    for entry in entries:
        try:
            rows += list(_make_rows(entry))
        except ValueError:
            left.append(entry)
    columns = [*_COLUMNS, *(title for title in _RARE_COLUMNS if any(row[title] for row in rows))]
    file = io.StringIO()
    file.write(delimiter.join(columns) + "\n")
    for row in rows:
        cells = [_guard_cell(row[title]) for title in columns]
        has_delimiter = re.search("[,;]", "".join(cells))  # a spreadsheet may split at both
        csv.writer(
            file,
            delimiter=delimiter,
            lineterminator="\n",
            quoting=csv.QUOTE_ALL if has_delimiter else csv.QUOTE_MINIMAL,
        ).writerow(cells)
    return file.getvalue(), left


def _make_rows(entry: Entry) -> Iterator[dict[str, str]]:
    record = entry.record
    namespace = record.owner.namespace
    options = dict(entry.spec.get("options") or {})
    ttl = options.pop("ttl") if options.get("ttl") == "Auto" else record.ttl
    row = {
        "name": values.name(record.name).removesuffix("."),
        "type": record.type,
        "ttl": str(ttl or ""),
        "namespace": f"'{namespace}" if namespace[:1].isdigit() else namespace,
        "recordset": entry.version,
        "set identifier": _spell_text(record.set_identifier),
        "options": json.dumps(options) if options else "",
    }
    if not entry.spec.get(rdata.body_field(record.type)):
        yield row | {"value": ""}
    elif record.type == "TXT":
        yield from (row | {"value": _spell_text(text)} for text in entry.spec["txt"]["values"])
    else:
        yield from (row | {"value": _spell_value(record.type, text)} for text in record.values)


def _spell_value(type_: str, text: str) -> str:
    """Quote an address that a spreadsheet would turn into a number."""
    value = values.rdata(type_, text)
    return f'"{value}"' if type_ in {"A", "AAAA"} and _LIKE_NUMBER.fullmatch(value) else value


def _spell_text(text: str) -> str:
    """Quote a text that would not come back as it is. Unlike an apostrophe, quotes are never taken off the cell."""
    quoted = re.sub(r"[\x00-\x1f\x7f-\xa0]", lambda sign: f"\\{ord(sign[0]):03}", quoting.display(text))
    return text if quoted[1:-1] == text.strip() and not _CONVERTED.fullmatch(text) else quoted


def _guard_cell(cell: str) -> str:
    """Put an apostrophe where a formula could begin. In many countries, a spreadsheet begins a cell after each `;`."""
    return re.sub(r"""^(?=[-=+@'])|(?<=;)(?='|[ "]*[-=+@])""", "'", cell)
