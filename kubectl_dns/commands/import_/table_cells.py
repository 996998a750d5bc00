"""Finds the header of a CSV or TSV file, and splits its rows into cells by the meaning of their columns."""

import csv
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import zip_longest

from kubectl_dns.readers.zone_lines import LineError, known_type

_TITLES = {
    "name": "(record|dns|host|owner)?name|host(record)?|record|fqdn|subdomain",
    "type": "(record|rr|dns)?type|typ",
    "ttl": "ttl(in)?(s|sec|seconds)?|timetolive",
    "value": "(record|r)?(values?|content|data)|targets?|pointsto|answer|destination|ip|(ip)?address|wert",
    "priority": "(mx)?(prio|priority|pref|preference)",
    "zone": "(zone|domain)(name)?",
    "proxied": "proxied|proxy(status)?",
    "set identifier": "setid(entifier)?",
    **{title: title for title in ("weight", "port", "flags", "tag", "options", "namespace", "recordset")},
}
_REMARKS = re.compile("(comment|note|remark)s?|description|purpose|owner|ticket|id|no|(created|modified|updated).*|")
"""The titles of columns that cannot change what a record means."""
_HEADER_LINES = 50
_PADDING = " \t\n\u00a0\u202f\u200b\ufeff"


@dataclass(frozen=True, slots=True)
class TableHeader:
    """The row with the titles. `roles` has a key of `_TITLES` for each, or ""."""

    line: int
    delimiter: str
    titles: Sequence[str]
    roles: Sequence[str]

    @property
    def is_export(self) -> bool:
        """True if the rows stand for RecordSets of a cluster."""
        return "recordset" in self.roles


@dataclass(slots=True)
class Table:
    """The rows by line number, each with a cell for every role. The notes are as in `Read`."""

    rows: dict[int, Mapping[str, str]] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)
    unread: list[str] = field(default_factory=list)


def find_header(text: str) -> TableHeader | None:
    """Return the first row that has titles for name, type and value."""
    for number, line in enumerate(text.split("\n", _HEADER_LINES)[:_HEADER_LINES], 1):
        for delimiter in "\t,;|":
            titles = _split_line(line[:2000], delimiter)
            roles = [_find_role(title) for title in titles]
            if "name" not in roles and "zone" in roles:
                roles[roles.index("zone")] = "name"
            if {"name", "type", "value"} <= set(roles):
                return TableHeader(number, delimiter, titles, roles)
    return None


def _simplify_title(title: str) -> str:
    """Make `TTL (seconds)` ttl, and `Host name / Alias` hostname."""
    return re.sub(r"[(/].*| or .*|[\s_*.-]|[:#]$", "", title.lower())


def _find_role(title: str) -> str:
    simple = _simplify_title(title)
    return next((role for role, pattern in _TITLES.items() if re.fullmatch(pattern, simple)), "")


def split_table(text: str, header: TableHeader) -> Table:
    """Return the rows below a header. Raises LineError."""
    table = Table()
    lines = text.split("\n")
    used = set[str]()
    _check_header(header)
    for number, line in enumerate(lines[: header.line - 1], 1):
        if any(map(known_type, _split_line(line, header.delimiter))):
            table.unread.append(f"line {number} is skipped: it is above the header")
    for number, cells in _split_rows(lines, header):
        row = dict.fromkeys(_TITLES, "") | dict(zip(header.roles, cells, strict=False))
        if not any(cells) or cells == header.titles:
            continue
        if sum(map(bool, cells)) == 1 and not row["value"]:
            table.unread.append(f"line {number} is skipped: it has only the cell `{''.join(cells)[:80]}`")
            continue
        if _may_be_cut(row, cells, lines[number - 1], header):
            problem = f"its value seems to continue after {header.delimiter!r}, or a column has no title"
            raise LineError(number, problem, "Put the whole value in double quotes, and give each column a title.")
        table.rows[number] = row
        used.update(title for title, cell in zip(header.titles, cells, strict=False) if cell not in {"", "IN"})
    _note_ignored(table, [title for title in sorted(used) if not _find_role(title)])
    return table


def _check_header(header: TableHeader) -> None:
    for role in filter(None, header.roles):
        if header.roles.count(role) > 1:
            titles = " and ".join(title for title in header.titles if _find_role(title) == role)
            raise LineError(header.line, f"the columns {titles} each give the {role}; keep one")


def _note_ignored(table: Table, ignored: Sequence[str]) -> None:
    for title in ignored:
        if _REMARKS.fullmatch(_simplify_title(title)):
            table.notes.append(f"the column `{title}` is ignored")
        else:
            table.unread.append(f"the column `{title}` is unknown and ignored; remove it if DNS does not depend on it")


def _may_be_cut(row: Mapping[str, str], cells: Sequence[str], line: str, header: TableHeader) -> bool:
    """Return True if a delimiter seems to be a part of a value."""
    after = header.roles.index("value") + 1
    if any(cell and not title for title, cell in zip_longest(header.titles[after:], cells[after:])):
        return True
    if row["type"].upper() not in {"TXT", "CAA", "HTTPS", "SVCB"} or header.delimiter == "\t":
        return False
    _, is_unquoted, rest = line.rpartition(row["value"] + header.delimiter)
    return bool(is_unquoted and (len(cells) > len(header.titles) or re.match(r" *(\w+=|mailto:)", rest)))


def _split_rows(lines: Sequence[str], header: TableHeader) -> Iterator[tuple[int, list[str]]]:
    below = (f"{line}\n" for line in lines[header.line :])
    reader = csv.reader(below, delimiter=header.delimiter, skipinitialspace=True, strict=True)
    while (number := header.line + reader.line_num + 1) <= len(lines):
        try:
            yield number, [cell.strip(_PADDING) for cell in next(reader)]
        except csv.Error as error:
            if header.line + reader.line_num > number or lines[number - 1].count('"') % 2:
                raise LineError(number, "a quote is not closed") from error
            yield number, _split_line(lines[number - 1], header.delimiter)


def _split_line(line: str, delimiter: str) -> list[str]:
    """Split a line that may have text after a closing quote. `csv` would refuse `"a" "b"`, or read it as `a "b"`."""
    cells = []
    for padded in re.findall(rf'[{delimiter}]((?:"[^"]*"|[^{delimiter}])*)', delimiter + line):
        cell = padded.strip(_PADDING)
        cells.append(cell[1:-1].replace('""', '"') if re.fullmatch(r'("[^"]*")+', cell) else cell)
    return cells
