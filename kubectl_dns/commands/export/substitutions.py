"""Which expressions of NAPTR records BIND loads: `!pattern!replacement!` (RFC 3402, section 3.2).

The pattern is a POSIX extended regular expression. Python and RE2 accept what BIND refuses, such as `^+1` or `.*?`.
"""

import re

_FORM = re.compile(rb"([^\d\\i])((?:\\.|(?!\1)[^\\])+)\1((?:\\.|(?!\1)[^\\])*)\1i*", re.DOTALL)
_CLASS = rb"\[:(?:alnum|alpha|blank|cntrl|digit|graph|lower|print|punct|space|upper|xdigit):\]"
_TOKEN = re.compile(
    # A first "^" always negates the set, and a first "]" is always a member.
    rb"\[(?:\^|(?!\^))(?P<set>(?:\]|(?!\]))(?:" + _CLASS + rb"|\[(?![:.=])|[^\[\]])*)\]"
    rb"|(?P<repeat>[*+?]|\{(?P<least>\d+)(?:,(?P<most>\d*))?\})"
    rb"|(?P<broken>\[|\{\d)|\\.|.",
    re.DOTALL,
)
_MISPLACED = re.compile(rb"(?:^|[(|$*])\*|(?:^|[(|])\||\|(?:\)|$)")
"""Matches invalid syntax: a repetition of nothing, of an anchor or of a repetition, or an empty alternative."""
_MOST_REPETITIONS = 255
"""POSIX's RE_DUP_MAX."""


def is_valid(expression: bytes) -> bool:
    """Return True if BIND loads an expression. Collating elements and equivalence classes count as invalid."""
    form = _FORM.fullmatch(expression)
    if form is None or b"\0" in expression:
        return False

    # The outline has one sign for each token, so that `_MISPLACED` sees only the structure.
    outline = b""
    depth = 0
    groups = 0
    for token in _TOKEN.finditer(form[2]):
        text = token[0]
        if not _is_whole(token):
            return False
        if text.startswith(b"\\") and not _refers_within(text, range(groups + 1)):
            return False
        if text == b"(":
            groups += 1
            depth += 1
            outline += text
        elif text == b")" and depth:
            depth -= 1
            outline += text
        else:
            outline += _outline_token(token)
    return not depth and not _MISPLACED.search(outline) and _refers_within(form[3], range(1, groups + 1))


def _outline_token(token: re.Match[bytes]) -> bytes:
    """Return the sign for a token that neither opens nor closes a group. `a` stands for any literal."""
    if token["repeat"]:
        return b"*"
    if token[0] in {b"^", b"$"}:
        return b"$"
    return b"|" if token[0] == b"|" else b"a"


def _is_whole(token: re.Match[bytes]) -> bool:
    if token["least"]:
        return int(token["least"]) <= int(token["most"] or token["least"]) <= _MOST_REPETITIONS
    members = re.sub(_CLASS, b"\0", token["set"] or b"")
    ranges = re.findall(rb"(.)-(.)(-.)?", members, re.DOTALL)
    return not token["broken"] and all(b"\0" < low <= high != b"[" and not chained for low, high, chained in ranges)


def _refers_within(text: bytes, groups: range) -> bool:
    return all(int(sign) in groups for sign in re.findall(rb"\\(.)", text, re.DOTALL) if sign.isdigit())
