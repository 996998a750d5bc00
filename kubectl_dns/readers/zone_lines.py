"""Splits a zone file into entries (RFC 1035, section 5.1).

dnspython's reader drops comments, which hold Cloudflare's attributes, and gives up at the first unknown type.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass

import dns.exception
import dns.rdatatype
import dns.ttl

_TOKEN = re.compile(
    r'(?P<word>(?:"[^"\\\n]*(?:\\.[^"\\\n]*)*"|[^ \t\n;()"\\]+|\\.)+)|[ \t]+|;(?P<remark>[^\n]*)|(?P<sign>.)', re.DOTALL
)
_CLASS = re.compile(r"IN|CH|HS|ANY|NONE|CLASS\d+", re.IGNORECASE)
_OWN_TYPE = re.compile(r"[A-Z][A-Z0-9_-]+")
"""Matches a vendor-specific record type. Other unknown words are more likely a mistake."""
_TAKE_A_TYPE = frozenset({"LUA", "AWS"})


class LineError(Exception):
    """A line of a zone file is wrong."""

    def __init__(self, line: int, problem: str, *hints: str) -> None:
        """Store the line number, the message and the hints."""
        super().__init__(f"line {line}: {problem}")
        self.hints = hints


@dataclass(frozen=True, slots=True)
class Entry:
    """A record or a directive. Its words are as written, with quotes and escapes."""

    line: int
    indented: bool
    words: list[str]
    remark: str
    """The comment after it."""
    touches_remark: bool = False
    """True if it has a comment with no blank before the semicolon."""


@dataclass(frozen=True, slots=True)
class RecordFields:
    """The fields after a record's name in a zone file: TTL, class, type and values."""

    ttl: int | None
    class_: str
    type: str
    values: list[str]


def entries(text: str, *, with_comments: bool = False) -> Iterator[Entry]:
    """Yield the entries that have words, and on request those that are only a comment. Raises LineError."""
    line = 1
    depth = 0
    # These four describe the entry that is being read. Within parentheses, it goes on after a line break.
    first_line = 1
    start = 0
    words: list[str] = []
    remark = ""
    for token in _TOKEN.finditer(f"{text}\n"):
        if token.lastgroup == "word":
            words.append(token[0])
            line += token[0].count("\n")
        elif token.lastgroup == "remark":
            remark = "" if depth else token["remark"]
        elif token[0] == "\n":
            line += 1
            if depth:
                continue
            if words or (with_comments and remark):
                touches = _touches_remark(text, token.start(), words, remark)
                yield Entry(first_line, text[start] in " \t", words, remark, touches)
            first_line = line
            start = token.end()
            words = []
            remark = ""
        elif token.lastgroup == "sign":
            depth = _depth(token[0], depth, line)
    if depth:
        raise LineError(first_line, "unbalanced parentheses")
    if words:
        raise LineError(first_line, "the file ends with a backslash")


def _touches_remark(text: str, end: int, words: list[str], remark: str) -> bool:
    """Return True if the entry that ends at this position has no blank between its last word and its comment."""
    if not words or not remark.strip():
        return False
    return text.endswith(f"{words[-1]};{remark}", 0, end)


def _depth(sign: str, depth: int, line: int) -> int:
    """Return the number of open parentheses after a delimiter."""
    if sign == "(":
        return depth + 1
    if sign == ")" and depth:
        return depth - 1
    raise LineError(line, "unbalanced parentheses" if sign == ")" else "a quote is not closed")


def bare(word: str) -> str:
    """Return a word without the quotes around it."""
    return word[1:-1] if len(word) > 1 and word[0] == word[-1] == '"' else word


def ttl_of(word: str) -> int:
    """Return the seconds of a TTL such as 300 or 1h. Raises ValueError."""
    try:
        return dns.ttl.from_text(word)
    except (dns.exception.DNSException, ValueError) as error:
        raise ValueError(f"{word} is not a TTL: write seconds, or a time such as 1h") from error


def record_fields(words: list[str]) -> RecordFields:
    """Read TTL and class in any order, then the type. Raises ValueError."""
    ttl = None
    class_ = ""
    for place, word in enumerate(words[:3]):
        if ttl is None and word[0].isdigit():
            ttl = ttl_of(word)
        elif not class_ and _CLASS.fullmatch(word):
            class_ = word.upper()
        else:
            values = words[place + 1 :]
            return RecordFields(ttl, "IN" if class_ in {"", "CLASS1"} else class_, _type(word, values), values)
    message = "this is not a record: it has no type"
    raise ValueError(message)


def _type(word: str, values: list[str]) -> str:
    if known := known_type(word):
        return known
    if word.upper() in {"ALIAS", "ANAME"}:
        return "ALIAS"
    misplaced = values and (_CLASS.fullmatch(values[0]) or (known_type(values[0]) and word not in _TAKE_A_TYPE))
    if not _OWN_TYPE.fullmatch(word) or not values or misplaced:
        raise ValueError(f"{word} is not a record type; a name must be at the start of its line")
    return word


def known_type(word: str) -> str:
    """Return the DNS type that a word names, or ""."""
    try:
        return dns.rdatatype.to_text(dns.rdatatype.from_text(word))
    except dns.exception.DNSException, ValueError:
        return ""
