"""Reads files with any encoding and line endings, and suggests why a file cannot be parsed."""

import codecs
import contextlib
import re
from collections.abc import Iterator

from kubectl_dns.terminal.errors import CommandError

_MARKS = (
    (codecs.BOM_UTF8, "utf-8"),
    (codecs.BOM_UTF32_LE, "utf-32-le"),
    (codecs.BOM_UTF32_BE, "utf-32-be"),
    (codecs.BOM_UTF16_LE, "utf-16-le"),
    (codecs.BOM_UTF16_BE, "utf-16-be"),
)
_BY_ZEROS: dict[tuple[bool, ...], str] = {(False, True): "utf-16-le", (True, False): "utf-16-be"}
_SUSPECTS = {"\u00a0": "a no-break space, as in text copied from a web page", "\x1b": "terminal colour codes"}
_TABLE = re.compile(r"[^\s,;:{]+([,;])[^,;]*\1|(?=.*[\t,;])(?![;#]).*\btype\b(?!\"?:)", re.IGNORECASE)
NEEDS_HEADER = "To import a table, give it a header with the columns name, type and value."


def decoded(content: bytes) -> str:
    """Return a file's text with plain line ends: UTF-8 or UTF-16, else as Windows saves it."""
    text = _read_unicode(content)
    if text is None:
        text = content.decode("cp1252", errors="replace")
    return text.replace("\r\n", "\n").replace("\r", "\n")


def is_unicode(content: bytes) -> bool:
    """Return False if `decoded` has to guess the code page."""
    return _read_unicode(content) is not None


def _read_unicode(content: bytes) -> str | None:
    for mark, encoding in _MARKS:
        if content.startswith(mark):
            return content[len(mark) :].decode(encoding, errors="replace")
    zeros = tuple(octet == 0 for octet in content[:2])  # UTF-16 without a mark
    try:
        return content.decode(_BY_ZEROS.get(zeros, "utf-8"))
    except UnicodeDecodeError:
        return None


@contextlib.contextmanager
def hints(text: str) -> Iterator[None]:
    """Add the likely causes to a parse error."""
    try:
        yield
    except CommandError as error:
        raise CommandError(error.message, *error.hints, *_suspects(text), code=error.code) from error


@contextlib.contextmanager
def named(name: str) -> Iterator[None]:
    """Put the name of a file in front of an error about its content."""
    try:
        yield
    except CommandError as error:
        raise CommandError(f"{name}: {error.message}", *error.hints, code=error.code) from error


def _suspects(text: str) -> Iterator[str]:
    """Yield the likely reasons why a text cannot be parsed."""
    lines = text.split("\n")
    if text.startswith("```"):
        yield "Line 1 is a code fence of Markdown: remove it, and the one at the end."
    if text.startswith(("RESOURCERECORDSETS", "-----")):
        yield "This is text or table output: save the output of `aws` with --output json."
    if text.startswith("//"):
        yield "JSON has no comments: remove line 1."
    for sign, name in _SUSPECTS.items():
        number = next((number for number, line in enumerate(lines, 1) if sign in line), None)
        if number is not None:
            yield f"Line {number} has {name}. Replace it with a normal space."
    quoted = next((number for number, line in enumerate(lines, 1) if _is_in_quotes(line.rstrip())), None)
    if quoted is not None:
        yield (
            f"Line {quoted} is in quotes, as spreadsheets save it. Remove the outer quotes and undouble the inner ones."
        )
    if _TABLE.match(text):
        yield f"This looks like a table (CSV). {NEEDS_HEADER}"


def _is_in_quotes(line: str) -> bool:
    """Return True if a spreadsheet has put a line in quotes, and doubled the quotes within."""
    return line.startswith('"') and line.endswith('"') and '""' in line[1:-1]
