"""Quotes and escapes of the strings in record values, for zone files, for people and for DNSEndpoints. Pure."""

import re

STRING_OCTETS = 255
"""The length of the longest string that DNS can send."""
_ESCAPES = {octet: f"\\{octet:03}" for octet in (*range(0x20), *range(0x7F, 0x100))} | {0x22: '\\"', 0x5C: "\\\\"}
_STRING = re.compile(r'"[^"]*"')
_ESCAPE = re.compile(r"\\(?:(?P<decimal>\d{3})|(?P<plain>.))", re.DOTALL)
_ENDPOINT_ESCAPE = re.compile(r"\\(?:(?P<octal>[0-3][0-7]{2})|(?P<decimal>[0-9]{3})|(?P<plain>.))", re.DOTALL)


def zone_string(text: str) -> str:
    """Return one quoted string as a zone file has it: in ASCII, with decimal escapes."""
    return _quoted(text.encode())


def zone_strings(text: str) -> str:
    """Return quoted strings as a zone file has them, with at most 255 octets each."""
    octets = text.encode()
    return " ".join(_quoted(octets[start : start + STRING_OCTETS]) for start in range(0, len(octets), STRING_OCTETS))


def from_zone(text: str) -> str:
    """Join quoted strings such as `"one" "two"` into one text. Return a text without quotes unchanged.

    Raises ValueError if a quote is not closed, or if there is text between the strings.
    """
    if not text.lstrip().startswith('"'):
        return text
    strings = _strings(text)
    if not strings:
        raise ValueError(text)
    return _ESCAPE.sub(_unescaped, "".join(strings))


def has_own_strings(text: str) -> bool:
    """Return True if quoted strings are split elsewhere than `zone_strings` splits them. This matters for DNS-SD."""
    return any(len(_ESCAPE.sub("x", string).encode()) != STRING_OCTETS for string in _strings(text)[:-1])


def from_endpoint(text: str) -> str:
    """Join the quoted strings of a DNSEndpoint's target into one text. Return any other target unchanged.

    Three digits are octal, as Route 53 reads them. If they cannot be octal, they are decimal (RFC 1035, section 5.1).
    """
    strings = _strings(text)
    if not strings or "\\\n" in _hide_escapes(text):  # here, a backslash does not escape a line break
        return text
    return _ENDPOINT_ESCAPE.sub(_unescaped, "".join(strings))


def display(text: str) -> str:
    """Return one quoted string for people. Only quotes and backslashes are escaped."""
    escaped = text.replace("\\", "\\\\").replace('"', '\\"')
    return f'"{escaped}"'


def from_display(text: str) -> str:
    """Undo `display`."""
    return re.sub(r"\\(.)", r"\1", text[1:-1])


def _strings(text: str) -> list[str]:
    """Return the contents of quoted strings, with their escapes. Return none if the text has anything else."""
    outline = _hide_escapes(text)
    if _STRING.sub("", outline).strip():
        return []
    return [text[found.start() + 1 : found.end() - 1] for found in _STRING.finditer(outline)]


def _hide_escapes(text: str) -> str:
    """Return a text of the same length without escaped quotes and backslashes.

    A pattern that skips escapes would need memory for each one, and users control the text.
    """
    return text.replace("\\\\", "__").replace('\\"', "__")


def _quoted(octets: bytes) -> str:
    return f'"{octets.decode("latin-1").translate(_ESCAPES)}"'


def _unescaped(escape: re.Match[str]) -> str:
    if escape.lastgroup == "plain":
        return escape["plain"]
    return chr(int(escape[0][1:], 8 if escape.lastgroup == "octal" else 10))
