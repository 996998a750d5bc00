r"""DNS names and ids in Route 53's form: names with a final dot and octal escapes, ids with a path before them.

Source: developer guide, "DNS domain name format". All characters except a-z, 0-9, `-`, `_` and `.` may be written as
`\ooo`.
"""

import re

_ESCAPE = re.compile(r"\\([0-3][0-7]{2})")
_UNSAFE = re.compile(r"[^a-z0-9._\\-]")
_KEPT = frozenset('.\\"')
_PLAIN = re.compile(r"[a-z0-9._-]*")


def name_from_wire(name: str) -> str:
    r"""Return the canonical name: lower case, no final dot, and escapes decoded where the result is clear.

    `\052.example.com.` becomes `*.example.com`. An escaped dot, quote, backslash or unprintable octet stays escaped.
    """
    if _PLAIN.fullmatch(name):
        return name.removesuffix(".")
    return _ESCAPE.sub(_unescaped, name).lower().removesuffix(".")


def _unescaped(match: re.Match[str]) -> str:
    char = chr(int(match[1], 8))
    return char if "!" <= char <= "~" and char not in _KEPT else match[0]


def name_to_wire(name: str) -> str:
    r"""Return a canonical name in Route 53's form: `*.a.example.com` becomes `\052.a.example.com.`."""
    return f"{_UNSAFE.sub(_escaped, name)}."


def _escaped(match: re.Match[str]) -> str:
    return f"\\{ord(match[0]):03o}"


def id_from_wire(identifier: str) -> str:
    """Return an id without its path: `/hostedzone/Z1` becomes `Z1`, `/change/C1` becomes `C1`."""
    return identifier.rpartition("/")[2]


def is_plain(name: str) -> bool:
    """Return True if Route 53 writes all characters of a canonical name without escapes."""
    return _PLAIN.fullmatch(name) is not None


def sort_key(name: str) -> str:
    """Return the key by which ListResourceRecordSets sorts canonical names: `com.example.www.`, with the dots."""
    return ".".join(name.split(".")[::-1]) + "."
