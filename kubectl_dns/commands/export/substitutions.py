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
    outline, depth, groups = b"", 0, 0
    for token in _TOKEN.finditer(form[2]):
        text = token[0]
        if not _is_whole(token) or not _refers_within(text if text[:1] == b"\\" else b"", range(groups + 1)):
            return False
        groups += text == b"("
        is_literal = text not in {b"(", b")", b"|"} or (text == b")" and not depth)
        depth += 0 if is_literal else (text == b"(") - (text == b")")
        outline += b"*" if token["repeat"] else b"$" if text in {b"^", b"$"} else b"a" if is_literal else text
    return not depth and not _MISPLACED.search(outline) and _refers_within(form[3], range(1, groups + 1))


def _is_whole(token: re.Match[bytes]) -> bool:
    if token["least"]:
        return int(token["least"]) <= int(token["most"] or token["least"]) <= _MOST_REPETITIONS
    members = re.sub(_CLASS, b"\0", token["set"] or b"")
    ranges = re.findall(rb"(.)-(.)(-.)?", members, re.DOTALL)
    return not token["broken"] and all(b"\0" < low <= high != b"[" and not chained for low, high, chained in ranges)


def _refers_within(text: bytes, groups: range) -> bool:
    return all(int(sign) in groups for sign in re.findall(rb"\\(.)", text, re.DOTALL) if sign.isdigit())
