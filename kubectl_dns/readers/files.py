"""Reads files with any encoding and line endings, and suggests why a file cannot be parsed."""

import contextlib
import re
from collections.abc import Iterator
from typing import NamedTuple

from kubectl_dns.terminal.errors import CommandError

_CODE_PAGE = "cp1252"
_ENCODINGS = ("ascii", "utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32", _CODE_PAGE)
"""With more to choose from, chardet takes many short Western files for another code page."""
_SUSPECTS = {"\u00a0": "a no-break space, as in text copied from a web page", "\x1b": "terminal colour codes"}
_TABLE = re.compile(r"[^\s,;:{]+([,;])[^,;]*\1|(?=.*[\t,;])(?![;#]).*\btype\b(?!\"?:)", re.IGNORECASE)
NEEDS_HEADER = "To import a table, give it a header with the columns name, type and value."


class FileText(NamedTuple):
    """A file's text with plain line ends."""

    text: str
    is_guess: bool
    """True if the file is not Unicode. It was read as Windows-1252, but may have another code page."""


def decode_file(content: bytes) -> FileText:
    """Read UTF-8, UTF-16 or UTF-32, and any other file as Windows-1252."""
    import chardet  # noqa: PLC0415 — a slow import, which only the commands that are given a file need

    # chardet expects the start of a longer text, so it would take a final `é` of Windows-1252 for half a character of
    # UTF-8. The file's first four bytes are a continuation that is valid in each of the encodings.
    sample = content + content[:4]
    found = chardet.detect(sample, include_encodings=_ENCODINGS, max_bytes=len(sample) + 1, compat_names=False)
    encoding = found["encoding"] or _CODE_PAGE  # it names none for a file with many control characters

    text = content.decode(encoding, errors="replace")
    return FileText(unify_line_ends(text), is_guess=encoding == _CODE_PAGE and not content.isascii())


def decoded(content: bytes) -> str:
    """Return only the text of `decode_file`."""
    return decode_file(content).text


def unify_line_ends(text: str) -> str:
    """Return a text with the line ends of Unix."""
    return text.replace("\r\n", "\n").replace("\r", "\n")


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
