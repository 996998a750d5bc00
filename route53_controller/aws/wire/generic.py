r"""Values of the types with an `rdata` body. Route 53 writes them as zone files do, but its escapes are octal.

Names are absolute with or without the final dot. Source: developer guide, "Supported DNS record types", "DNS domain
name format".
"""

import re

from libdnsapi.dns.presentation import rdata_meaning

_ESCAPE = re.compile(r"\\(?:([0-9]{3})|.)", re.DOTALL)
r"""Matches an escape sequence, including `\\`, so that the digits after an escaped backslash stay digits."""
_STRING_OR_SLASH = re.compile(r'("(?:[^"\\]|\\.)*")|/')


def to_wire(text: str) -> str:
    r"""Return a canonical text in Route 53's form. It has no numeric escapes; a slash in a name becomes `\057`."""
    return _STRING_OR_SLASH.sub(lambda match: match[1] or r"\057", text)


def meaning(type_: str, value: str) -> str:
    """Convert a Route 53 record value to a canonical form for comparisons. Raises ValueError if it cannot be read."""
    return rdata_meaning(type_, _decimal(value))


def from_wire(value: str) -> str:
    """Undo `to_wire`. Other escapes become those of a zone file."""
    return _decimal(value).replace(r"\047", "/")


def _decimal(value: str) -> str:
    return _ESCAPE.sub(lambda match: f"\\{int(match[1], 8):03}" if match[1] else match[0], value)
