r"""Quoted strings in Route 53's form for TXT and CAA values.

The form is `"…"` with `\"`, `\\` and octal `\ooo`. A TXT value has one or more such strings with at most 255 octets
each. Source: developer guide, "TXT record type", "CAA record type".
"""

import re

_TOKEN = re.compile(r'\s*(?:"((?:[^"\\]|\\[0-3][0-7]{2}|\\[^0-9])*)"|([^\s"\\]+))')
_ESCAPE = re.compile(r"\\(?:([0-3][0-7]{2})|(.))", re.DOTALL)


def read_strings(value: str) -> tuple[str, ...] | None:
    """Return the strings of a value, with one character per octet. None if it cannot be read.

    Strings without quotes are accepted too, because other tools write them.
    """
    found: list[str] = []
    position, end = 0, len(value.rstrip())
    while position < end:
        match = _TOKEN.match(value, position)
        if match is None:
            return None
        found.append(match[2] if match[1] is None else _ESCAPE.sub(_unescaped, match[1]))
        position = match.end()
    return tuple(found) or None


def _unescaped(match: re.Match[str]) -> str:
    return chr(int(match[1], 8)) if match[1] else match[2]
