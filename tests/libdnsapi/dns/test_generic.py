"""The body `rdata`: what it takes, what providers get, and what counts as the same value."""

import base64
import random

import pytest

from libdnsapi.api.dns.bodies import RDATA_TYPES, RecordContent, RecordType
from libdnsapi.api.dns.recordset import RecordSetSpec
from libdnsapi.dns import generic, presentation, rdata
from libdnsapi.dns.records import canonical_values, content_problems
from libdnsapi.rules.warnings.advice import content_advice, name_advice

HEX = "ab" * 32
ECH = base64.b64encode(bytes([0, 184, 254, 13, 0, 180, *range(180)])).decode()


def content(*values: str) -> RecordContent:
    return RecordContent.model_validate({"ttl": 300, "rdata": {"values": values}})


def problems(type_: str, *values: str) -> list[str]:
    return [str(one) for one in content_problems("x", RecordType(type_), content(*values))]


def advice(type_: str, name: str, **body: object) -> list[str]:
    references = {"zoneRef": {"name": "z"}, "provider": {"name": "p", "version": "v1"}}
    spec = RecordSetSpec.model_validate({**references, "type": type_, "name": name, **body})
    return [*content_advice(spec), *name_advice(spec, "2.0.192.in-addr.arpa")]


@pytest.mark.parametrize("type_", RDATA_TYPES)
def test_the_example_of_each_type_is_valid(type_: RecordType) -> None:
    assert problems(type_, rdata.TYPES[type_].example) == []


@pytest.mark.parametrize(
    ("type_", "written", "sent"),
    [
        ("SRV", "10  5 5060 SIP.Example.com", "10 5 5060 sip.example.com."),
        ("SRV", "0 0 0 .", "0 0 0 ."),
        ("PTR", "_my_host.example.com", "_my_host.example.com."),
        ("PTR", "192.0.2.1", "192.0.2.1."),
        ("PTR", "1.0/26.2.0.192.in-addr.arpa", "1.0/26.2.0.192.in-addr.arpa."),
        ("DS", f"1 ECDSAP256SHA256 2 {HEX[:32].upper()} {HEX[32:]}", f"1 13 2 {HEX}"),
        ("TLSA", f"3 0 0 {HEX * 9}", f"3 0 0 {HEX * 9}"),
        ("SMIMEA", f"3 0 0 {HEX * 9}", f"3 0 0 {HEX * 9}"),
        ("SSHFP", f"4 2 {HEX.upper()}", f"4 2 {HEX}"),
        ("HTTPS", "1 CDN.example.com port=8443 alpn=h2,h3", '1 cdn.example.com. alpn="h2,h3" port="8443"'),
        ("SVCB", "0 Pool.example.com", "0 pool.example.com."),
        ("SVCB", f"1 . ech={ECH}", f'1 . ech="{ECH}"'),
        ("NAPTR", r'1 2 u E2U+sip "!^(.*);$!sip:\\1@a!" .', r'1 2 "u" "E2U+sip" "!^(.*);$!sip:\\1@a!" .'),
        ("CERT", "PGP 0 RSASHA256 QUJD QUJD", "3 0 8 QUJDQUJD"),
        ("OPENPGPKEY", "QUJD" * 60, "QUJD" * 60),
        ("URI", '1 1 "https://Example.com/A?b=(c);d"', '1 1 "https://Example.com/A?b=(c);d"'),
        ("LOC", "52 22 23 N 4 53 32 E 2m", "52 22 23.000 N 4 53 32.000 E 2.00m"),
    ],
)
def test_providers_get_the_canonical_text_which_has_the_same_meaning(type_: str, written: str, sent: str) -> None:
    assert problems(type_, written) == []
    assert presentation.write(RecordType(type_), content(written)) == (sent,)
    assert presentation.meaning(type_, [sent]) == canonical_values(RecordType(type_), content(written))


def test_the_meaning_is_the_wire_form_with_names_in_lower_case() -> None:
    """Stored digests contain it, so it must never change."""
    assert presentation.meaning("SRV", ["1 2 3 A.b"]) == {"0001000200030161016200"}
    assert presentation.meaning("HTTPS", ["1 A.b. port=1"]) == {"00010161016200000300020001"}


def test_case_counts_outside_names() -> None:
    assert presentation.meaning("URI", ['1 1 "a:B"']) != presentation.meaning("URI", ['1 1 "a:b"'])


@pytest.mark.parametrize(
    ("type_", "value", "told"),
    [
        ("SRV", "1 2 3 a.example. ; backup", "must not have a comment"),
        ("SRV", "1 2 3 a.example.\n1 2 3 b.example.", "must be one line"),
        ("SRV", "( 1 2 3 a.example. )", "must not have parentheses"),
        ("SRV", "1 2 3 bücher.example.", "must be ASCII"),
        ("SRV", r"\# 7 00010002000300", r"\# is not supported"),
        ("SRV", "1 2 3 @", 'must not have "@"'),
        ("SRV", "1 2 3 192.0.2.1", "its target must be a DNS name, not an IP address"),
        ("SRV", "1 2 3 https://a.example/", "its target must be a DNS name, not a URL"),
        ("SRV", "1 2 a.example.", "cannot be read"),
        ("SRV", "1 2 65536 a.example.", "cannot be read"),
        ("SRV", "1 2 3 a.example. b.example.", "cannot be read"),
        ("PTR", r"a\032b.example.", "must not have a backslash outside quotes"),
        ("NAPTR", r'1 2 "u" "s" "!(.*)!\1!" .', "may have only the escapes"),
        ("NAPTR", r'1 2 "u" "s" "\065" .', "may have only the escapes"),
        ("NAPTR", '1 2 "u" "s" "open .', "has a quote that is not closed"),
        ("DS", "1 13 2 abcd", "cannot be read"),
        ("LOC", "90 1 N 1 E 0m", "cannot be read: bad latitude"),
        ("LOC", "1 N 180 0 1 E 0m", "cannot be read: bad longitude"),
        ("SSHFP", "4 2 abcd", "fingerprint length inconsistent"),
        ("HTTPS", "0 . alpn=h2", "cannot be read"),
        ("HTTPS", "1 . port=1 port=2", "cannot be read"),
    ],
)
def test_a_refusal_names_the_path_the_cause_and_an_example(type_: str, value: str, told: str) -> None:
    (found,) = problems(type_, value)
    assert found.startswith("rdata.values[0]: ")
    assert told in found
    assert rdata.TYPES[type_].form in found
    assert found.endswith(f"; example of {type_}: {rdata.TYPES[type_].example}")


def test_two_spellings_of_one_value_are_a_repetition() -> None:
    assert problems("HTTPS", "1 A.example alpn=h2 port=1", '1 a.example. port="1" alpn="h2"') == [
        "rdata.values[1]: repeats entry [0] of this list"
    ]


def test_values_that_no_dns_answer_holds_are_refused_unread() -> None:
    (found,) = problems("TLSA", *["x" * 4000] * 400)
    assert found.startswith("rdata.values: must have at most 150,000 characters together")


def test_each_type_has_one_spelling() -> None:
    assert problems("MX", "10 mail.example.com.") == [
        "rdata: must be absent when type is MX",
        "mx: is required when type is MX",
    ]


def test_nothing_is_written_of_a_body_with_an_invalid_value() -> None:
    assert presentation.write(RecordType.SRV, content("1 2 3 a.example.", "1 2 3 b.example. ; c")) == ()


@pytest.mark.parametrize("type_", RDATA_TYPES)
def test_a_damaged_value_is_refused_or_keeps_its_meaning_when_it_is_written(type_: RecordType) -> None:
    chance = random.Random(type_.value)  # noqa: S311 — a seeded test
    for _ in range(300):
        letters = list(rdata.TYPES[type_].example)
        for _ in range(chance.randint(1, 3)):
            at = chance.randrange(len(letters))
            letters[at : at + chance.randint(0, 3)] = chance.choice([*'"\\ .,;=-@(09aF', "1e999", "nan", "9" * 30])
        text = "".join(letters)
        if generic.problem(type_, text) is None:
            sent = generic.canonical(type_, text)
            assert generic.problem(type_, sent) is None, text
            assert generic.meaning(type_, sent) == generic.meaning(type_, text), text


@pytest.mark.parametrize(
    ("type_", "name", "body", "told"),
    [
        ("SRV", "_a._tcp", {"rdata": {"values": ["1 2 3 sip"]}}, 'values[0]: "sip" is a full name of one label'),
        ("SRV", "_a._tcp", {"rdata": {"values": ["1 2 3 sip.", "1 2 3 .", "1 2 3 a_b.example", "bad"]}}, ""),
        ("SRV", "sip.tcp", {"rdata": {"values": ["1 2 3 sip.example"]}}, "are the underscores missing?"),
        ("A", "my_host", {"a": {"addresses": ["192.0.2.1"]}}, 'spec.name: host names have no "_"'),
        ("MX", "@", {"mx": {"records": [{"preference": 1, "exchange": "m_x.example"}]}}, "[0].exchange: host names"),
        ("PTR", "192.0.2.1", {"rdata": {"values": ["a.example"]}}, "spec.name is an address"),
        ("PTR", "1", {"rdata": {"values": ["a.example"]}}, ""),
        ("NS", "_acme-challenge", {"ns": {"nameServers": ["ns.example"]}}, ""),
    ],
)
def test_likely_mistakes_draw_a_warning(type_: str, name: str, body: dict[str, object], told: str) -> None:
    found = advice(type_, name, **body)
    assert len(found) == bool(told)
    assert told in "".join(found)


@pytest.mark.parametrize(("metres", "centimetres"), [("1.14", 114), ("1.13", 113), ("0.29", 29), ("-1.14", -114)])
def test_an_altitude_loses_no_centimetre(metres: str, centimetres: int) -> None:
    value = f"1 N 1 E {metres}m"

    assert generic.problem("LOC", value) is None
    assert int(generic.meaning("LOC", value)[-8:], 16) == 10_000_000 + centimetres
