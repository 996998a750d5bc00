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


def run_import(path: Path, *options: str) -> Ended:
    return called("import", path, "--zone=dns/z", "--domain=example.com", "-ojson", *options)


def count_record_sets(ended: Ended) -> int:
    return len(json.loads(ended.out)["recordSets"])


@pytest.mark.parametrize("form", FILES)
def test_a_guessed_file_gets_a_note_and_strict_refuses_it(form: str, tmp_path: Path) -> None:
    text, file = FILES[form].replace("{}", "сайт"), tmp_path / "records"

    file.write_text(text, "utf-8")
    known = run_import(file, "--strict")
    file.write_text(text, "cp1251")
    noted = run_import(file)
    refused = run_import(file, "--strict")

    assert (known.status, GUESS in known.err, count_record_sets(known)) == (0, False, 2)
    assert (noted.status, noted.err.count(GUESS), count_record_sets(noted)) == (0, 1, 2)
    assert (refused.status, json.loads(refused.out)["kind"]) == (2, "Error")
    assert "records is not UTF-8, and --strict does not guess its encoding" in refused.err


def test_an_included_file_with_a_guess_is_named(tmp_path: Path) -> None:
    (tmp_path / "zone").write_text(ZONE + "büro 60 A 192.0.2.3\n$INCLUDE part\n", "utf-8")
    (tmp_path / "part").write_text("mały 60 A 192.0.2.2\n", "cp1250")

    noted = run_import(tmp_path / "zone")
    refused = run_import(tmp_path / "zone", "--strict")

    assert (noted.status, noted.err.count(GUESS), count_record_sets(noted)) == (0, 1, 3)
    assert f"part is not UTF-8, so it is {GUESS}" in noted.err
    assert (refused.status, json.loads(refused.out)["kind"]) == (2, "Error")
    assert "part is not UTF-8" in refused.err


def test_an_error_in_a_guessed_file_names_the_guess(tmp_path: Path) -> None:
    (tmp_path / "zone").write_text(ZONE + "www 60 ТИП 192.0.2.2\n", "cp1251")

    ended = run_import(tmp_path / "zone")

    assert ended.status == 2
    assert f"zone is not UTF-8, so it is {GUESS}. Save it as UTF-8." in ended.err
