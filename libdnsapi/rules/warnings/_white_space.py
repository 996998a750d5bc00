"""Warnings about white space in the texts of records. It is published as written, and hard to see."""

import re
from collections.abc import Iterator

from libdnsapi.dns.mail.policy_texts import SINGLE

_WHITE = r"[\s\u200b-\u200d\u2060\ufeff]"
"""Includes the characters without width that come with text copied from a web page or a file."""
_ONE = re.compile(_WHITE)
_VERSION = re.compile(r"v\s*=\s*[a-z0-9]+(?=[;\s]|$)", re.IGNORECASE)
_DKIM = "v=dkim1"
"""The only policy that may have white space around each of its tags (RFC 6376, 3.2). Keys often end with some."""
_FIXED_VERSION = frozenset({"v=spf1", "v=stsv1", "v=tlsrptv1"})
"""The policies that allow no white space around the equals sign (RFC 7208, 4.5; RFC 8461, 3.1; RFC 8460, 3)."""


def trimmed(value: str) -> str:
    """Return a text without the white space at its ends."""
    return value.strip("".join(set(_ONE.findall(value))))


def white_space_advice(value: str) -> Iterator[str]:
    """Yield warnings about white space at the ends of a text, and where it breaks a policy."""
    text = trimmed(value)
    written = found[0] if (found := _VERSION.match(text)) else ""
    version = _ONE.sub("", written)
    kind = version.lower()
    if _ONE.match(value):
        effect = f", so receivers ignore this {SINGLE[kind][0]}" if kind in SINGLE and kind != _DKIM else ""
        yield f"the white space at its start is published too{effect}; remove it"
    if text and kind != _DKIM and _ends_badly(value, text):
        yield "the white space at its end is published too; remove it"
    if kind in _FIXED_VERSION and written != version:
        yield f"receivers ignore this {SINGLE[kind][0]}; write {version} without white space in it"
    if kind == "v=spf1" and set(_ONE.findall(text)) - {" "}:
        yield "only plain spaces may separate the terms of an SPF policy; replace the other white space"


def _ends_badly(value: str, text: str) -> bool:
    """One word, such as a token, is compared exactly. Several may end with blanks, as SPF allows (RFC 7208, 4.5)."""
    return bool(_ONE.match((value.rstrip(" ") if " " in text else value)[-1]))
