"""Reads the record in one row of a table. The functions for single cells raise ValueError."""

import json
import re
from collections.abc import Callable, Container, Mapping
from dataclasses import dataclass, replace

import dns.name

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.import_.suspicious_lines import TARGET_PLACES
from kubectl_dns.commands.import_.table_cells import TableHeader
from kubectl_dns.objects.names import canonical
from kubectl_dns.readers import values, zone_lines, zone_records
from kubectl_dns.readers.found import ALIAS, ImportedRecordSet
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.domains import is_subdomain
from libdnsapi.api.meta import is_namespace_name
from libdnsapi.dns import quoting

_RUINED = re.compile(r"#[A-Z/0]+[?!]|#N/?[AV]|#{3,}|Err:\d+|-?\d([.,]\d+)?[Ee]\+\d+")
_NOTHING = {"", "-", "--", "n/a", "default"}
_FIELDS = {"MX": ("priority",), "SRV": ("priority", "weight", "port"), "CAA": ("flags", "tag")}
_FIELDS |= {"HTTPS": ("priority",), "SVCB": ("priority",), "URI": ("priority", "weight")}
"""The first fields of a value, which may have their own columns."""


@dataclass(frozen=True, slots=True)
class TableRow:
    """The cells of a row, by the roles of their columns."""

    header: TableHeader
    line: int
    cells: Mapping[str, str]
    domain: str

    def read_record(self, names: Container[str]) -> ImportedRecordSet:
        """Return the record. `names` are all full names of the table. Raises CommandError."""
        found = ImportedRecordSet(self.read_name(), self._read_cell("type", _read_type))
        options = self._read_cell("options", _read_options)
        if self.cells["value"] or not options:
            found = self._read_cell("value", lambda cell: self._read_values(cell, found, names))
        if re.search(r"\.(com|net|org)$", self.cells["name"].lower()) and found.name != canonical(self.cells["name"]):
            found = found.reduced("its name looks full, but got the domain; write the full name with a final dot")
        for role in ("priority", "weight", "port", "flags", "tag"):
            if role not in _FIELDS.get(found.type, ()) and self.cells[role].lower() not in {*_NOTHING, "0"}:
                found = found.reduced(f"its {role} is dropped: {found.type} records have none")
        is_auto = self.cells["ttl"].lower() in {"auto", "automatic"}
        settings: Document = {}
        if self.cells["proxied"].lower() not in _NOTHING:
            settings["proxied"] = self._read_cell("proxied", _read_proxied)
        if is_auto or settings.get("proxied"):
            settings["ttl"] = "Auto"
        return replace(
            found,
            ttl=None if is_auto else self._read_cell("ttl", _read_ttl),
            options=(options | settings) or None,
            set_identifier=self._read_cell("set identifier", quoting.from_zone),
            namespace=self._read_cell("namespace", _read_namespace),
        )

    def read_name(self) -> str:
        """Return the record's full name."""
        return self._read_cell("name", self._complete_name)

    def _read_cell[T](self, role: str, read: Callable[[str], T]) -> T:
        cell = re.sub("[\u00a0\u202f]", " ", self.cells[role])
        try:
            if role == "value":
                zone_records.refuse_number(_read_type(self.cells["type"]), cell)
            if _RUINED.fullmatch(cell):
                raise ValueError(f"a spreadsheet has made it {cell}; enter it again, as text")  # noqa: TRY301 — one message
            if self.header.is_export:
                cell = cell.replace(";'", ";")
            # Both '007 and ="007" tell a spreadsheet that a cell is text.
            return read(re.sub(r"""^'(?=[-=+@'\d])|^="([^"]*)"$""", r"\1", cell))
        except (ValueError, zone_lines.LineError) as error:
            problem = error if isinstance(error, ValueError) else "a quote or a parenthesis is not closed"
            title = self.header.titles[self.header.roles.index(role)]
            raise CommandError(f"line {self.line}, column {title}: {problem}") from error

    def _complete_name(self, cell: str) -> str:
        if not cell:
            raise ValueError("it is empty; write the name, or @ for the domain itself")
        origin = canonical(self.cells["zone"]) or self.domain
        if cell == "@":
            return origin
        name = canonical(zone_records.name_of(cell, dns.name.root).to_text())
        return name if cell.endswith(".") or is_subdomain(name, origin) else f"{name}.{origin}"

    def _read_values(self, cell: str, empty: ImportedRecordSet, names: Container[str]) -> ImportedRecordSet:
        if empty.type == "TXT":
            return _read_text(cell, empty)
        parts = re.split(r"[\s,;]+" if empty.type in {"A", "AAAA", "NS"} else r"\n+", cell)
        return next(values.merged(self._read_value(part, empty, names) for part in parts))

    def _read_value(self, text: str, empty: ImportedRecordSet, names: Container[str]) -> ImportedRecordSet:
        if empty.type in {"A", "AAAA"}:
            text = re.sub(r'^"([^"]*)"$', r"\1", text)  # the quotes keep a spreadsheet from making it a number
        if empty.type == "CAA" and self.cells["tag"] and not re.match(r'"|\d+ ', text):
            text = quoting.display(text)
        entry = next(zone_lines.entries(text), None)
        if entry is None or entry.remark:
            raise ValueError("it has a semicolon outside of quotes" if text else "a value is missing")
        words = self._add_fields(entry.words, empty.type)
        is_doubtful = False
        place = TARGET_PLACES.get(empty.type, len(words))
        if place < len(words) and not (target := zone_lines.bare(words[place]).lower()).endswith("."):
            words[place] = f"{target if '.' in target else self._complete_name(target)}."
            has_top_level = re.search(r"\.([^\W\d_]+|xn--[^.]+)$", target)
            is_doubtful = "." in target and (not has_top_level or f"{target}.{self.domain}" in names)
        fields = zone_lines.RecordFields(None, "IN", empty.type, words)
        found = zone_records.record(zone_records.name_of(empty.name, dns.name.root), fields, None, dns.name.root)
        doubt = "its target looks relative, but is read as a full name; write the full name with a final dot"
        return found.reduced(doubt) if is_doubtful else found

    def _add_fields(self, words: list[str], type_: str) -> list[str]:
        """Complete a value from columns such as the priority. If both have a field, they must agree."""
        roles = _FIELDS.get(type_, ())
        has_parameters = type_ in {"HTTPS", "SVCB"}
        lacking = int(not words[0].isdecimal()) if has_parameters else len(roles) + 1 - len(words)
        for place, role in enumerate(roles):
            cell = re.sub(r"^'|[.,]0{1,2}$", "", self.cells[role].lower())
            if place < lacking:
                if cell in _NOTHING:
                    raise ValueError(f"the {role} is missing; write it in the value, or in a column `{role}`")
                words.insert(place, cell)
            elif cell not in {*_NOTHING, words[place].lower()}:
                raise ValueError(f"it has the {role} {words[place]}, but that column says {cell}")
        return words


def _read_text(cell: str, empty: ImportedRecordSet) -> ImportedRecordSet:
    if not cell or "\n" in cell:
        raise ValueError("it is empty or has a line break; write one text in each row")
    if re.fullmatch(r"""['\u2018-\u201e].*['\u2018-\u201e]|[^"].*(\\;|" ").*""", cell):
        raise ValueError('it has quotes or escapes that would be published; remove them, or write it as "TEXT"')
    return values.record_set(empty.name, "TXT", [cell], ttl=None)


def _read_type(cell: str) -> str:
    word = cell.upper().removesuffix(" RECORD")
    if not re.fullmatch(r"[A-Z][\w -]*", word):
        raise ValueError(f"`{cell[:80]}` is not a record type" if cell else "it is empty")
    return ALIAS if word == "ANAME" else word


def _read_ttl(cell: str) -> int | None:
    text = cell.lower().replace("1/2 hour", "30m")
    if text in _NOTHING:
        return None
    text = re.sub(r"[.,]0{1,2}$", "", text)
    if re.fullmatch(r"[1-9]\d{0,2}([,.' \u2019]\d{3})+", text):
        text = re.sub(r"\D", "", text)
    units = r" *(second|sec|minute|min|hour|hr|day|week)s?\b *| +([smhdw])\b *"
    return zone_lines.ttl_of(re.sub(units, lambda unit: unit[0].strip()[0], text))


def _read_proxied(cell: str) -> bool:
    is_on = cell.lower() in {"true", "yes", "on", "1", "proxied"}
    if not is_on and cell.lower() not in {"false", "no", "off", "0", "dns only"}:
        raise ValueError("write true or false")
    return is_on


def _read_namespace(cell: str) -> str:
    if cell and not is_namespace_name(cell):
        raise ValueError(f"`{cell[:80]}` is not the name of a namespace")
    return cell


def _read_options(cell: str) -> Document:
    try:
        return {**json.loads(cell or "{}")}
    except (ValueError, TypeError, RecursionError) as error:
        raise ValueError('write a JSON object, such as {"weight": 10}') from error
