"""The placeholders `{namespace}` and `{label:KEY}` in the name patterns of a Zone's rules. Pure.

RE2 reads a placeholder as plain text, and no record name has braces. So one that gets no value matches nothing, here
and in older releases. The syntax around it is RE2's (https://github.com/google/re2/wiki/Syntax).
"""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import lru_cache

from libdnsapi.api._labels import key_problem
from libdnsapi.api.dns.zone import AllowedRecords
from libdnsapi.dns.patterns import CACHED_PATTERNS

_MAX_LENGTH = 1024
"""What a ZoneGrant can show. Released plugins read no longer pattern."""
_LONGEST_VALUE = len("(?:)") + 63
_PLACEHOLDER = re.compile(r"\{(?:namespace|label:([\w./-]+))\}", re.ASCII)
_TOKENS = (
    ("", r"\^|\$(?!\{[a-z])|\\[Az]|\\Q\\E|\(\?[imsU-]*\)"),
    (".", r"\\\.|\[\\?\.\]"),
    ("a", r"[\w-]+|\\-"),
    ("*", r"[*+?]|\{\d+(?:,\d*)?\}"),
    ("{", r"\$?\{[\w ./:-]+\}"),
    ("w", r"(?:\[(?:a-z|0-9)+\]|\\d)(?:[*+]|\{\d+(?:,\d*)?\})(?=-)"),
    ("[", r"\[\^?\]?(?:\[:\^?[a-z]+:\]|\\.|[^\]])*\]?"),
    ("(", r"\((?:\?[imsU-]*:|\?P?<\w+>)?"),
    (")", r"\)"),
    ("|", r"\|"),
    ("x", r"\\Q.*?(?:\\E|$)|\\[pPx]\{[\w^]*\}|\\?."),
)
"""The signs of a pattern's outline, with their syntax.

a is fixed text, and w any word that ends at its first hyphen. Groups add three signs: P has a placeholder, c is a
choice of fixed texts, and o stands for optional whole labels.
"""
_TOKEN = re.compile("|".join(f"({syntax})" for _, syntax in _TOKENS), re.DOTALL)
_WHOLE_LABEL = re.compile(r"([^P]*\.)?o*P(\.([ac]+|P))*")
_PART_OF_LABEL = re.compile(r"([^P]*\.)?o*(w?a)*Pa*(\.[ac]+)*")
"""The text around the value has a fixed number of hyphens, so a label such as pr-7-shop-dev has only one reading."""
_FIXED_TEXT = re.compile(r"(?:[\w-]|\\-)*")


@dataclass(frozen=True, slots=True)
class ParsedPattern:
    """A pattern's placeholders. With a problem it has none, so that a stored pattern keeps its meaning."""

    placeholders: tuple[re.Match[str], ...] = ()
    problem: str | None = None
    advice: tuple[str, ...] = ()


@lru_cache(maxsize=CACHED_PATTERNS)
def parse_pattern(pattern: str) -> ParsedPattern:
    """Find the placeholders of a pattern. The texts of the result follow the path of its field."""
    found, unknown, outlines, last = list[re.Match[str]](), "", [""], ""
    for token in _TOKEN.finditer(pattern) if "{" in pattern else ():
        sign = _read_sign(token)
        if (sign == "*" and "P" in last) or (sign == "[" and _PLACEHOLDER.search(token[0])):
            return _refuse_pattern("must not have a placeholder in [...] or under a quantifier such as ?, * or +")
        if sign == "{":
            if (one := _PLACEHOLDER.match(pattern, token.start())) and not (one[1] and key_problem(one[1])):
                found.append(one)
                sign = "P"
            else:
                unknown = token[0]
        if sign == "(":
            outlines.append(last := "")
        elif sign:
            last = _outline_group(outlines.pop()) if sign == ")" and outlines[1:] else sign
            outlines[-1] = (outlines[-1] + last).replace("(.*", "o")
    if len(pattern) + sum(max(0, _LONGEST_VALUE - len(one[0])) for one in found) > _MAX_LENGTH:
        return _refuse_pattern(f"must have at most {_MAX_LENGTH} characters; a placeholder counts as {_LONGEST_VALUE}")
    return ParsedPattern(tuple(found), advice=tuple(_list_advice(outlines[0], unknown, len(found))))


def fill_entry(entry: AllowedRecords, find_value: Callable[[str | None], str | None]) -> AllowedRecords:
    """Insert values, each as a group. `find_value` gets a label's key, or None for the namespace's name."""
    pattern = entry.name.pattern
    for one in reversed(parse_pattern(pattern).placeholders):
        if value := find_value(one[1]):
            pattern = f"{pattern[: one.start()]}(?:{value}){pattern[one.end() :]}"
    if pattern == entry.name.pattern:
        return entry
    return entry.model_copy(update={"name": entry.name.model_copy(update={"pattern": pattern})})


def find_parent_pattern(placeholder: re.Match[str]) -> str:
    """Return what follows the placeholder's label in its pattern: `[.]apps` for `(www|{namespace}-dev)[.]apps`."""
    rest = ""
    depth = 0
    is_other_choice = False
    for token in _TOKEN.finditer(placeholder.string, placeholder.end()):
        sign = _read_sign(token)
        if depth == 0 and sign in ("|", ")"):  # these belong to a group around the placeholder
            is_other_choice = sign == "|"
            continue
        if sign in ("(", ")"):
            depth += 1 if sign == "(" else -1
        if not is_other_choice:
            rest += token[0]
    return _FIXED_TEXT.sub("", rest, count=1)


def _read_sign(token: re.Match[str]) -> str:
    return _TOKENS[(token.lastindex or 0) - 1][0]


def _refuse_pattern(problem: str) -> ParsedPattern:
    return ParsedPattern(problem=problem, advice=(f"{problem}, so its placeholders get no values",))


def _outline_group(inner: str) -> str:
    """Return an outline without alternatives. `(.` is a group that ends with a dot."""
    choices = inner.split("|")
    if "P" in inner:
        return choices[0] if len(set(choices)) == 1 else "xPx"
    if all(one.endswith(".") for one in choices if one):
        return "(." if all(choices) else "o"
    if set(inner) <= {"a"}:
        return "a"
    return "c" if set(inner) <= {"a", "c", "|"} else "x"


def _list_advice(outline: str, unknown: str, placeholders: int) -> Iterator[str]:
    choices = [one for one in outline.split("|") if "P" in one]
    if unknown:
        yield f"has {unknown}, which matches no name; the placeholders are {{namespace}} and {{label:KEY}}"
    # Two placeholders need whole labels: {namespace}|{namespace}-dev gives shop-dev to two namespaces.
    safe_outline = _PART_OF_LABEL if placeholders == 1 else _WHOLE_LABEL
    if not all(map(safe_outline.fullmatch, choices)):
        yield (
            "may give one namespace the names of another; make the placeholder a whole label that only fixed labels "
            "follow: (.+[.])?{namespace}[.]apps"
        )
