"""Translates names and values between zone files and the targets of the protocol. Pure."""

import re

from libdnsapi.api.providers.bridge.identity import TxtForm
from libdnsapi.dns.presentation import txt_octets, txt_text

_ENDS_WITH_NAME = frozenset({"CNAME", "MX", "NS", "PTR", "SRV"})
_ESCAPED_WILDCARD = re.compile(r"\\(052|042|\*)(?=\.)")
"""An asterisk in octal, in decimal, or after a backslash."""
_PLAIN_TEXT = re.compile(r'"[ !#-\[\]-~]{1,255}"')
_STRINGS = re.compile(r'"[^"\\]*(?:\\.[^"\\]*)*"(?: *"[^"\\]*(?:\\.[^"\\]*)*")*')


def canonical_name(listed: str) -> str:
    """Return a name in lower case and Punycode, without a final dot."""
    name = listed.lower().removesuffix(".")
    if escaped := _ESCAPED_WILDCARD.match(name):
        name = f"*{name[escaped.end() :]}"
    return name if name.isascii() else ".".join(map(_ascii_label, name.split(".")))


def _ascii_label(label: str) -> str:
    too_long = len(label) > 63  # noqa: PLR2004 — no DNS label, and Punycode takes quadratic time
    return label if label.isascii() or too_long else f"xn--{label.encode('punycode').decode()}"


def is_plain_text(value: str) -> bool:
    """Return True if a TXT value of a zone file is one string without escapes."""
    return _PLAIN_TEXT.fullmatch(value) is not None


def is_quoted(target: str) -> bool:
    """Return True if a TXT target consists of quoted strings."""
    return _STRINGS.fullmatch(target) is not None


def has_own_dot(type_: str, target: str) -> bool:
    """Return True if a target has a final dot that ExternalDNS would remove. It keeps those of SRV and the root."""
    name = target.rpartition(" ")[2]
    return type_ in _ENDS_WITH_NAME and type_ != "SRV" and name != "." and name.endswith(".")


def value_of(type_: str, target: str, txt: TxtForm, origin: str = "") -> str:
    """Return a listed target as a zone file writes it. With an `origin`, a name without a final dot is below that."""
    if type_ in _ENDS_WITH_NAME:
        numbers, space, name = target.rpartition(" ")
        if origin and name and not name.endswith("."):
            name = origin if name == "@" else f"{name}.{origin}"
        return f"{numbers}{space}{canonical_name(name)}."
    if type_ != "TXT" or (txt == "Quoted" and is_quoted(target)):
        return target
    if txt == "QuotedWrites" and is_quoted(f'"{target}"'):  # such a provider keeps the escapes of the zone file
        return f'"{target}"'
    return txt_text(target)


def target_of(type_: str, value: str, txt: TxtForm, *, keeps_dots: bool = False) -> str:
    """Return the target for a value of a zone file. ExternalDNS keeps the final dot only in SRV, and for the root."""
    if type_ == "TXT":
        return txt_octets(value).decode(errors="replace") if txt == "Bare" else value
    return value.removesuffix(".") if has_own_dot(type_, value) and not keeps_dots else value
