"""A table gives the records that its author meant, or a message with the cause."""

import json
from pathlib import Path

import pytest

from kubectl_dns.commands.import_ import formats
from kubectl_dns.readers.found import ReadOptions
from kubectl_dns.readers.values import ALIAS_AND_VALUE
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.dns import shown_values
from tests.kubectl_dns.imported import imported

STRICT = ("--strict", "--domain=example.com")
HEAD = "Name,Type,TTL,Value\n"
TABLE = HEAD + 'www,CNAME,3600,shops.example.net\n@,TXT,3600,"v=spf1 mx -all; a"\n'
OPTIONS = ReadOptions("example.com")


@pytest.mark.parametrize(
    "content",
    [
        *(TABLE.encode(encoding) for encoding in ("utf-8-sig", "utf-16", "utf-16-le")),
        f"Einträge\n{TABLE}".encode("cp1252"),
        f"sep=,\n{TABLE}".replace(",", ";"),
        f"Our MX records,,,\n\n{TABLE},,,\n{HEAD}".replace("\n", "\r\n"),
        TABLE.replace(",", "\t").replace('"', ""),
        TABLE.replace(",", " ,\u00a0").replace("\n", " \n"),
        TABLE.replace('"', '"""'),
        "".join(f";{line};\n" for line in TABLE.replace(",", ";").splitlines()),
        *(TABLE.replace("3600", ttl) for ttl in ("1 Hour", '"3,600"', "3.600", "3600.0", "60 mins", "'3600")),
        "POINTS TO\tHost / Alias\tTTL (s)\trecord_type\nShops.example.net.\tWWW.example.com\t1h\tcname\n"
        '"v=spf1 mx" " -all; a"\texample.com.\t1h\ttxt',
    ],
)
def test_each_way_to_save_a_table_gives_the_same_records(content: str | bytes) -> None:
    read = formats.read(content.encode() if isinstance(content, str) else content, "file", OPTIONS)

    assert not read.unread
    assert [(found.name, found.ttl, found.body) for found in read.found] == [
        ("www.example.com", 3600, {"target": "shops.example.net"}),
        ("example.com", 3600, {"values": ["v=spf1 mx -all; a"]}),
    ]


@pytest.mark.parametrize(
    ("row", "values"),
    [
        ("@,MX,mail,10.0", ["10 mail.example.com"]),
        ("@,MX,10 mx.example.net,10", ["10 mx.example.net"]),
        ("_a._tcp,SRV,sip.example.net,1,2,3", ["1 2 3 sip.example.net."]),
        ("_a._tcp,SRV,2 3 @,1", ["1 2 3 example.com."]),
        ('a,A,"192.0.2.1, 192.0.2.2",0', ["192.0.2.1", "192.0.2.2"]),
        ("'@,TXT,'=a\n@,TXT,'b", ['"=a"', '"\'b"']),
    ],
)
def test_a_value_is_made_from_its_columns(row: str, values: list[str], tmp_path: Path) -> None:
    done = imported(tmp_path, f"host,type,data,priority,weight,port\n{row}", *STRICT)

    assert (done.status, list(shown_values.values(done.manifests[0]["spec"]))) == (0, values)


@pytest.mark.parametrize(
    ("content", "said"),
    [
        (HEAD + "a,TXT,60,#NAME?", "line 2, column Value: a spreadsheet has made it #NAME?"),
        (HEAD + "\na,TXT,60,1.2E+10", "line 3, column Value: a spreadsheet"),
        (HEAD + "a,TXT,soon,x", "column TTL: soon is not a TTL"),
        (HEAD + ",TXT,60,x", "column Name: it is empty"),
        (HEAD + "a,MX,60,mx.example.net", "the priority is missing"),
        (HEAD + "a,TXT,60,\u201cx\u201d", "quotes or escapes that would be published"),
        (HEAD + "a,TXT,60,x,y", "seems to continue after ','"),
        (HEAD + 'a,TXT,60,"x\nb,TXT,60,y', "line 2: a quote is not closed"),
        ("name;type;value;note\na;TXT;v=DMARC1; p=none", "seems to continue after ';'"),
        ("name,type,value,prio\na,MX,10 mx,20", "that column says 20"),
        ("name,host,type,value\n", "name and host each give the name"),
        ("name\ttype\twhere\na\tb\tc", "a header with the columns"),
        ("PK\x03\x04", "is a workbook"),
    ],
)
def test_an_unclear_table_is_refused_with_the_cause(content: str, said: str) -> None:
    with pytest.raises(CommandError) as refusal:
        formats.read(content.encode(), "file", OPTIONS)

    assert said in " ".join((refusal.value.message, *refusal.value.hints))


@pytest.mark.parametrize(
    ("content", "status", "said"),
    [
        ("name,type,value,Notes\na,TXT,x,y", 0, "`Notes` is ignored"),
        ("name,type,value,Enabled\na,TXT,x,no", 1, "`Enabled` is unknown"),
        ("name,type,value,weight\na,TXT,x,5", 1, "weight is dropped"),
        ("name,type,value,Proxy status\na,A,192.0.2.1,Proxied", 0, '"proxied": true'),
        ("name,type,value,zone\na,TXT,x\nb,TXT,x,example.org", 1, "outside of example.com"),
        (HEAD + "a.example.org,TXT,60,x", 1, "name looks full"),
        (HEAD + "a,CNAME,60,b.team-a", 1, "target looks relative"),
        (TABLE + "a;TXT;60;x", 1, "line 4 is skipped"),
        ("a\t60\tTXT\tv=DMARC1; p=reject", 1, "ends at `;`"),
        ("a\t60\tTXT\tv=spf1 mx -all", 1, "loses its blanks"),
        ("a\t60\tCNAME\tshops.example.net", 1, '"shops.example.net.example.com"'),
        ("a 60 MX 10 mx.example.com", 1, "target gets the domain twice"),
        ("a.example.com 60 A 192.0.2.1", 1, "add a header"),
        ("a 60 CNAME db.eu\n*.eu 60 TXT word ; a comment", 0, "(BIND)"),
        (";\tname\tttl\ttype\tvalue\na\t60\tTXT\tx", 0, "(BIND)"),
        ("a 60 TXT x ;name;type;value", 0, "(BIND)"),
    ],
)
def test_strict_fails_where_the_meaning_is_in_doubt(content: str, status: int, said: str, tmp_path: Path) -> None:
    done = imported(tmp_path, content, *STRICT)

    assert done.status == status
    assert said in done.said + json.dumps(done.manifests)


@pytest.mark.parametrize(
    "number",
    [
        "192168100200",
        "10100100100",
        "1,92168E+11",
        "1.92168E+11",
        "192,168,100,200",
        "192\u00a0168\u00a0100\u00a0200",
        "192.168.100.200,00",
    ],
)
def test_an_address_that_became_a_number_is_explained_and_never_guessed(number: str) -> None:
    with pytest.raises(CommandError, match=r"line 2, column value: .* read its dots as thousands separators"):
        formats.read(f"name;type;ttl;value\nwww;A;60;{number}\n".encode(), "file", OPTIONS)


def test_a_row_without_a_value_drops_no_value_of_the_other_rows_unnoticed(tmp_path: Path) -> None:
    rows = [f'www,A,300,{value},"{{""proxied"": true}}"' for value in ("192.0.2.1", "192.0.2.2", "")]

    done = imported(tmp_path, "\n".join(["name,type,ttl,value,options", *rows]), *STRICT)

    assert done.status == 1
    assert ALIAS_AND_VALUE in done.said
