"""The text form of each record type (RFC 1035, section 5): one table that converts between bodies and texts. Pure.

A body is plain JSON. This module does not import dnspython, so that simple commands start without it. Formats
differ in their escapes and in how they spell names; callers pass both to `reader` or `writer`.
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from enum import StrEnum, auto
from functools import partial
from types import MappingProxyType
from typing import Any

ROOT = "."
Body = dict[str, Any]
Value = str | dict[str, Any]
"""One record of a body: a text, or an object if the type has several fields."""


class Field(StrEnum):
    """The kinds of fields that records consist of."""

    IPV4 = auto()
    IPV6 = auto()
    UINT8 = auto()
    UINT16 = auto()
    NAME = auto()
    NAME_OR_ROOT = auto()
    """A name, or "." for none."""
    TAG = auto()
    """Letters and digits. Case has no meaning."""
    STRING = auto()
    """One string of any length. It may contain spaces, so it is the last field."""
    STRINGS = auto()
    """A text that DNS sends as several short strings."""
    RDATA = auto()
    """A whole record as a zone file has it. `generic` reads it."""


Converters = Mapping[Field, Callable[[Any], Any]]
"""How one format reads, or writes, each kind of field. A kind that is absent stays as it is."""


@dataclass(frozen=True, slots=True)
class Row:
    """The form of one type's body."""

    key: str
    """The member of the body that has the values."""
    fields: Field | Mapping[str, Field]
    """The one field of a value, or the members of a value in zone-file order."""
    single: bool = False
    """True if the body has one value in place of a list."""
    form: str = ""
    example: str = ""
    """The names of the fields and a valid value, for the messages about `rdata`."""

    def write(self, value: Any, converters: Converters) -> str:  # noqa: ANN401 — a value as a manifest has it
        """Return the text of one value."""
        if isinstance(self.fields, Field):
            text: str = _converted(value, self.fields, converters)
            return text
        return " ".join([str(_converted(value[name], kind, converters)) for name, kind in self.fields.items()])

    def read(self, text: str, converters: Converters, *, exact: bool = False) -> Value:
        """Return the value of one text. Raises ValueError if the text does not have the type's form.

        Any white space separates fields. With `exact`, one space does, and all other white space belongs to the fields.
        """
        if isinstance(self.fields, Field):
            value: str = _converted(text, self.fields, converters)
            return value
        splits = len(self.fields) - 1 if exact or Field.STRING in self.fields.values() else -1
        words = text.split(" ", splits) if exact else text.strip().split(None, splits)
        pairs = zip(self.fields.items(), words, strict=True)
        return {name: _converted(word, kind, converters) for (name, kind), word in pairs}

    def texts(self, body: Mapping[str, Any], converters: Converters) -> tuple[str, ...]:
        """Return the texts of a body in its own order. A text that a manifest has in place of a list is one value."""
        values = body[self.key]
        if self.single or (isinstance(values, str) and isinstance(self.fields, Field)):
            values = (values,)
        return tuple([self.write(value, converters) for value in values])

    def body(self, values: Iterable[Value]) -> Body:
        """Return the body with these values. Raises ValueError if it takes one value and there are more or none."""
        if self.single:
            (value,) = values
            return {self.key: value}
        return {self.key: list(values)}


def _rdata_row(form: str, example: str) -> Row:
    return Row("values", Field.RDATA, form=form, example=example)


_SHA256 = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"
TYPES: Mapping[str, Row] = MappingProxyType(
    {
        "A": Row("addresses", Field.IPV4),
        "AAAA": Row("addresses", Field.IPV6),
        "TXT": Row("values", Field.STRINGS),
        "CNAME": Row("target", Field.NAME, single=True),
        "MX": Row("records", {"preference": Field.UINT16, "exchange": Field.NAME_OR_ROOT}),
        "CAA": Row("records", {"flags": Field.UINT8, "tag": Field.TAG, "value": Field.STRING}),
        "NS": Row("nameServers", Field.NAME),
        "SRV": _rdata_row("priority weight port target", "10 5 5060 sip.example.com."),
        "PTR": _rdata_row("target", "host.example.com."),
        "DS": _rdata_row("key-tag algorithm digest-type digest", f"12345 13 2 {_SHA256}"),
        "HTTPS": _rdata_row("priority target key=value...", '1 . alpn="h2,h3"'),
        "SVCB": _rdata_row("priority target key=value...", '1 svc.example.com. port="8443"'),
        "TLSA": _rdata_row("usage selector matching-type data", f"3 1 1 {_SHA256}"),
        "SSHFP": _rdata_row("algorithm type fingerprint", f"4 2 {_SHA256}"),
        "NAPTR": _rdata_row(
            "order preference flags service expression replacement", '100 10 "S" "SIP+D2U" "" _sip._udp.example.com.'
        ),
        "CERT": _rdata_row("type key-tag algorithm certificate", "3 0 0 bWFrZSBhIGtleQ=="),
        "LOC": _rdata_row("latitude longitude altitude", "52 22 23.000 N 4 53 32.000 E 2.00m"),
        "OPENPGPKEY": _rdata_row("key", "bWFrZSBhIGtleQ=="),
        "SMIMEA": _rdata_row("usage selector matching-type data", f"3 1 1 {_SHA256}"),
        "URI": _rdata_row("priority weight target", '10 1 "https://example.com/"'),
    }
)


def body_field(type_: str) -> str:
    """Return the field of a RecordSet's spec that has the body of a type. A later release's type has `rdata`."""
    has_own_body = type_.upper() in TYPES and not is_generic(type_)
    return type_.lower() if has_own_body else "rdata"


def is_generic(type_: str) -> bool:
    """Return True if a type has no body of its own, but `rdata`."""
    return type_ in TYPES and TYPES[type_].fields is Field.RDATA


def is_text(type_: str) -> bool:
    """Return True if the values of a type are plain texts. Most formats have a rule of their own for those."""
    return type_ in TYPES and TYPES[type_].fields is Field.STRINGS


def writer(
    *, string: Callable[[str], str], strings: Callable[[str], str], name: Callable[[str], str] | None = None
) -> Converters:
    """Return the converters that write a record's fields as text. `name` spells all names except the root."""
    quoting = {Field.STRING: string, Field.STRINGS: strings}
    if name is None:
        return quoting

    def spell(text: str) -> str:
        return text if text == ROOT else name(text)

    return {**quoting, Field.NAME: spell, Field.NAME_OR_ROOT: spell}


def reader(*, name: Callable[[str], str], unquote: Callable[[str], str], strict: bool = False) -> Converters:
    """Return the converters that parse a record's fields from text. `name` may return "" for the root.

    With `strict`, a number has no sign and no more digits than its largest value, and a tag is ASCII.
    """
    return {
        Field.UINT8: partial(_number, digits=3) if strict else int,
        Field.UINT16: partial(_number, digits=5) if strict else int,
        Field.NAME: name,
        Field.NAME_OR_ROOT: lambda text: name(text) or ROOT,
        Field.TAG: _tag if strict else str.lower,
        Field.STRING: unquote,
        Field.STRINGS: unquote,
    }


def _converted(value: Any, kind: Field, converters: Converters) -> Any:  # noqa: ANN401 — depends on the kind
    convert = converters.get(kind)
    return value if convert is None else convert(value)


def _number(text: str, digits: int) -> int:
    if not text.isdecimal() or len(text) > digits:
        raise ValueError(text)
    return int(text)


def _tag(text: str) -> str:
    if not (text.isascii() and text.isalnum()):
        raise ValueError(text)
    return text.lower()
