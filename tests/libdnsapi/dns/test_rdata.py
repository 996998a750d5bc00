"""The table of record types converts between bodies and texts."""

import random
import subprocess
import sys
from collections.abc import Callable, Mapping

import dns.rdata
import pytest

from libdnsapi.api.dns.bodies import RecordContent, RecordType
from libdnsapi.dns import quoting
from libdnsapi.dns.rdata import TYPES, Body, Converters, Field, Row, Value, body_field, reader, writer


def bare(name: str) -> str:
    return name.removesuffix(".")


ZONE_WRITER = writer(string=quoting.zone_string, strings=quoting.zone_strings, name="{}.".format)
ZONE_READER = reader(name=bare, unquote=quoting.from_zone)
STRICT_READER = reader(name=bare, unquote=quoting.from_zone, strict=True)
DISPLAY_WRITER = writer(string=quoting.display, strings=quoting.display)
DISPLAY_READER = reader(name=str, unquote=quoting.from_display)
EXAMPLES: list[tuple[str, Body, tuple[str, ...]]] = [
    ("A", {"addresses": ["192.0.2.2", "192.0.2.1"]}, ("192.0.2.2", "192.0.2.1")),
    ("AAAA", {"addresses": ["2001:DB8::1"]}, ("2001:DB8::1",)),
    ("TXT", {"values": ['say "hi" \\', "a\tb"]}, (r'"say \"hi\" \\"', r'"a\009b"')),
    ("TXT", {"values": ["x" * 256]}, (f'"{"x" * 255}" "x"',)),
    ("CNAME", {"target": "www.example.com"}, ("www.example.com.",)),
    ("MX", {"records": [{"exchange": "mail.example.com", "preference": 10}]}, ("10 mail.example.com.",)),
    ("MX", {"records": [{"preference": 0, "exchange": "."}]}, ("0 .",)),
    ("CAA", {"records": [{"flags": 128, "tag": "issue", "value": "ca;  a=b"}]}, ('128 issue "ca;  a=b"',)),
    ("CAA", {"records": [{"flags": 0, "tag": "iodef", "value": "x" * 256}]}, (f'0 iodef "{"x" * 256}"',)),
    ("NS", {"nameServers": ["b.example.net", "a.example.net"]}, ("b.example.net.", "a.example.net.")),
]


def read(type_: str, texts: tuple[str, ...], converters: Converters, *, exact: bool = False) -> Body:
    return TYPES[type_].body(TYPES[type_].read(text, converters, exact=exact) for text in texts)


def test_every_record_type_has_a_row_and_an_example() -> None:
    assert {type_: body_field(type_) for type_ in TYPES} == {type_: type_.body for type_ in RecordType}
    assert {type_ for type_, _, _ in EXAMPLES} == {type_ for type_, row in TYPES.items() if not row.example}


@pytest.mark.parametrize(("type_", "body", "texts"), EXAMPLES)
def test_bodies_and_zone_file_texts_convert_into_each_other(type_: str, body: Body, texts: tuple[str, ...]) -> None:
    assert TYPES[type_].texts(body, ZONE_WRITER) == texts
    assert read(type_, texts, ZONE_READER) == read(type_, texts, STRICT_READER) == body


def test_any_white_space_separates_fields_and_a_tag_has_no_case() -> None:
    assert TYPES["MX"].read(" 10\t mail. ", ZONE_READER) == {"preference": 10, "exchange": "mail"}
    assert TYPES["CAA"].read("0  ISSUE\tc a ", ZONE_READER) == {"flags": 0, "tag": "issue", "value": "c a"}


def test_an_exact_reading_keeps_the_white_space_of_a_name() -> None:
    assert TYPES["MX"].read("10  a b\n", DISPLAY_READER, exact=True) == {"preference": 10, "exchange": " a b\n"}


@pytest.mark.parametrize(
    ("type_", "texts"),
    [
        ("MX", ("10",)),
        ("MX", ("ten mail",)),
        ("MX", ("10 mail more",)),
        ("CAA", ("0 issue",)),
        ("CAA", ('0 issue "open',)),
        ("TXT", ('"one" and "two"',)),
        ("CNAME", ()),
        ("CNAME", ("one", "two")),
    ],
)
def test_texts_without_the_form_of_their_type_are_refused(type_: str, texts: tuple[str, ...]) -> None:
    with pytest.raises(ValueError, match=r"\S"):
        read(type_, texts, ZONE_READER)


@pytest.mark.parametrize(
    ("type_", "text", "wrong"),
    [("MX", "+1 a", r"\+1"), ("MX", "000001 a", "000001"), ("CAA", "0000 a b", "0000"), ("CAA", "0 a-b c", "a-b")],
)
def test_only_a_strict_reader_refuses_odd_numbers_and_tags(type_: str, text: str, wrong: str) -> None:
    assert list(TYPES[type_].read(text, ZONE_READER)) == list(TYPES[type_].fields)
    with pytest.raises(ValueError, match=wrong):
        TYPES[type_].read(text, STRICT_READER)


def _name(draw: random.Random) -> str:
    return ".".join("".join(draw.choices("abc019_", k=draw.randint(1, 20))) for _ in range(draw.randint(1, 4)))


def _text(draw: random.Random) -> str:
    pieces = ['"', "\\", " ", '" "', "073", ";", "\t", "\n", "\x7f", "a", "Z"]
    return "".join(draw.choices(pieces, k=draw.choice([1, 3, 10, 300])))


DRAWN: Mapping[Field, Callable[[random.Random], str | int]] = {
    Field.IPV4: lambda draw: f"192.0.2.{draw.randrange(256)}",
    Field.IPV6: lambda draw: f"2001:db8::{draw.randrange(65536):x}",
    Field.UINT8: lambda draw: draw.randrange(256),
    Field.UINT16: lambda draw: draw.randrange(65536),
    Field.NAME: _name,
    Field.NAME_OR_ROOT: lambda draw: draw.choice([".", _name(draw)]),
    Field.TAG: lambda draw: draw.choice(["issue", "iodef", "x1"]),
    Field.STRING: _text,
    Field.STRINGS: _text,
}


def drawn(row: Row, draw: random.Random) -> Value:
    if isinstance(row.fields, Field):
        return str(DRAWN[row.fields](draw))
    return {name: DRAWN[kind](draw) for name, kind in row.fields.items()}


@pytest.mark.slow
@pytest.mark.parametrize("type_", [type_ for type_ in TYPES if body_field(type_) != "rdata"])
def test_any_typed_body_comes_back_from_its_texts(type_: str) -> None:
    row, draw = TYPES[type_], random.Random(type_)  # noqa: S311 — the same bodies in every run
    for _ in range(200):
        body = row.body(drawn(row, draw) for _ in range(1 if row.single else draw.randint(1, 3)))
        spec = {body_field(type_): body}
        texts = row.texts(body, ZONE_WRITER)
        by_dnspython = tuple(dns.rdata.from_text("IN", type_, text).to_text() for text in texts)

        assert RecordContent.model_validate(spec).to_json() == spec
        assert read(type_, texts, STRICT_READER) == read(type_, by_dnspython, ZONE_READER) == body
        assert read(type_, row.texts(body, DISPLAY_WRITER), DISPLAY_READER, exact=True) == body


def test_the_table_does_not_import_dnspython() -> None:
    code = "import sys, libdnsapi.dns.rdata, libdnsapi.dns.quoting; print(*sys.modules)"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)  # noqa: S603 — this very Python

    assert {"libdnsapi.dns.rdata", "dns"} & set(done.stdout.split()) == {"libdnsapi.dns.rdata"}
