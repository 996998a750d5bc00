"""A file gives the same text in each encoding that editors and shells save."""

import pytest

from kubectl_dns.readers.files import FileText, decode_file

LINE = "www 60 A 192.0.2.1\n"
TEXTS = {
    "a short line": "büro 60 A 192.0.2.1\n",
    "punctuation of Windows": '@ 60 TXT "5 € \u2013 \u201cnet\u201d"\n',
    "colour codes": "\x1b[31mbüro\x1b[0m 60 A 192.0.2.1\n",
    "control characters": f'{LINE}@ 60 TXT "ü\x01\x02"\n',
    "a declaration that is wrong": "# coding: cp1252\nname: büro\n",
    "one last byte after a megabyte": f"{LINE * 60_000}@ 60 TXT café",
}


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32", "cp1252"])
@pytest.mark.parametrize("case", TEXTS)
def test_only_windows_1252_is_a_guess(case: str, encoding: str) -> None:
    assert decode_file(TEXTS[case].encode(encoding)) == FileText(TEXTS[case], is_guess=encoding == "cp1252")


@pytest.mark.parametrize("text", ["", "{}", LINE, f"{LINE}\x7f", "\x01\x02", "# coding: cp1252\n", "+AGE- ~{a~}"])
def test_ascii_is_no_guess(text: str) -> None:
    assert decode_file(text.encode()) == FileText(text, is_guess=False)


def test_all_line_ends_become_those_of_unix() -> None:
    assert decode_file(b"a\r\nb\rc\n").text == "a\nb\nc\n"
