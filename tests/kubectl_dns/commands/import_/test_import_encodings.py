"""A name beyond ASCII is right only if the file's encoding is known."""

import json
from pathlib import Path

import pytest

from tests.kubectl_dns.calls import Ended, called

TABLE = "name,type,ttl,value\nplain,A,60,192.0.2.1\n"
ZONE = "$ORIGIN example.com.\nplain 60 A 192.0.2.1\n"
OCTODNS = "plain: {type: A, value: 192.0.2.1}\n"
FILES = {
    "name in a table": TABLE + "{},A,60,192.0.2.2\n",
    "target in a table": TABLE + "www,CNAME,60,{}.example.net\n",
    "name in a zone file": ZONE + "{} 60 A 192.0.2.2\n",
    "target in a zone file": ZONE + "@ 60 MX 10 {}.example.net.\n",
    "generated name": ZONE + "$GENERATE 1-1 {}$ 60 A 192.0.2.$\n",
    "octoDNS": OCTODNS + "{}: {type: A, value: 192.0.2.2}\n",
}
GUESS = "read as Windows-1252"


def run_import(path: Path, *options: str) -> tuple[Ended, int]:
    """Return the result, and how many RecordSets it has."""
    ended = called("import", path, "--zone=dns/z", "--domain=example.com", "-ojson", *options)
    return ended, len(json.loads(ended.out)["recordSets"])


@pytest.mark.parametrize("form", FILES)
def test_a_guessed_name_gets_a_warning_and_strict_refuses_it(form: str, tmp_path: Path) -> None:
    text, file = FILES[form].replace("{}", "сайт"), tmp_path / "records"

    file.write_text(text, "utf-8")
    known, known_count = run_import(file, "--strict")
    file.write_text(text, "cp1251")
    warned, warned_count = run_import(file)
    refused, refused_count = run_import(file, "--strict")

    assert (known.status, GUESS in known.err, known_count) == (0, False, 2)
    assert (warned.status, GUESS in warned.err, warned_count) == (0, True, 2)
    assert (refused.status, GUESS in refused.err, refused_count) == (1, True, 1)


def test_a_guessed_name_that_becomes_ascii_is_refused_too(tmp_path: Path) -> None:
    (tmp_path / "records").write_text(TABLE + "mały,A,60,192.0.2.2\n", "cp1250")

    ended, count = run_import(tmp_path / "records", "--strict")

    assert (ended.status, "`ma³y` may be another name" in ended.err, count) == (1, True, 1)


def test_only_the_included_file_with_a_guess_is_doubted(tmp_path: Path) -> None:
    (tmp_path / "zone").write_text(ZONE + "büro 60 A 192.0.2.3\n$INCLUDE part\n", "utf-8")
    (tmp_path / "part").write_text("сайт 60 A 192.0.2.2\n", "cp1251")

    ended, count = run_import(tmp_path / "zone", "--strict")

    assert (ended.status, count) == (1, 2)


def test_comments_and_punycode_are_no_guess_and_texts_get_a_note(tmp_path: Path) -> None:
    lines = 'xn--bro-hoa 60 A 192.0.2.3 ; büro\n@ 60 TXT "Grüße"\n'
    (tmp_path / "zone").write_text(ZONE + lines, "cp1252")

    ended, _ = run_import(tmp_path / "zone")

    assert ("may be another name" in ended.err, "check the texts" in ended.err) == (False, True)
