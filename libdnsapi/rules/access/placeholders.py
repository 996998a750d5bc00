"""The placeholders `{namespace}` and `{label:KEY}` in the name patterns of a Zone's rules. Pure.

RE2 reads a placeholder as plain text, and no record name has braces. So one that gets no value matches nothing.
The syntax around it is RE2's (https://github.com/google/re2/wiki/Syntax).
"""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import lru_cache

from libdnsapi.api.dns.zone import AllowedRecords
from libdnsapi.api.kubernetes.selectors import label_key_problem
from libdnsapi.rules.access.patterns import CACHED_PATTERNS

_MAX_LENGTH = 1024
"""The longest pattern that a ZoneGrant can show."""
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


class _Outline:
    """The signs of a pattern, as far as it has been read. For `(www|api)[.]{namespace}`, they are `c.P`."""

    def __init__(self) -> None:
        self.groups = [""]
        """The signs of the whole pattern, then those of each group that is still open."""
        self.last = ""
        """The signs of the last token or group. A quantifier would repeat them."""

    def add(self, sign: str) -> None:
        if not sign:
            return
        if sign == "(":
            self.groups.append("")
            self.last = ""
            return
        closes_group = sign == ")" and len(self.groups) > 1
        self.last = _outline_group(self.groups.pop()) if closes_group else sign
        self.groups[-1] = (self.groups[-1] + self.last).replace("(.*", "o")


@lru_cache(maxsize=CACHED_PATTERNS)
def parse_pattern(pattern: str) -> ParsedPattern:
    """Find the placeholders of a pattern. The texts of the result follow the path of its field."""
    placeholders: list[re.Match[str]] = []
    unknown = ""
    outline = _Outline()
    tokens = _TOKEN.finditer(pattern) if "{" in pattern else ()
    for token in tokens:
        sign = _read_sign(token)
        is_under_quantifier = sign == "*" and "P" in outline.last
        is_in_brackets = sign == "[" and _PLACEHOLDER.search(token[0]) is not None
        if is_under_quantifier or is_in_brackets:
            return _refuse_pattern("must not have a placeholder in [...] or under a quantifier such as ?, * or +")
        if sign == "{":
            placeholder = _match_placeholder(token)
            if placeholder is None:
                unknown = token[0]
            else:
                placeholders.append(placeholder)
                sign = "P"
        outline.add(sign)

    growth = sum(max(0, _LONGEST_VALUE - len(placeholder[0])) for placeholder in placeholders)
    if len(pattern) + growth > _MAX_LENGTH:
        return _refuse_pattern(f"must have at most {_MAX_LENGTH} characters; a placeholder counts as {_LONGEST_VALUE}")
    advice = _list_advice(outline.groups[0], unknown, len(placeholders))
    return ParsedPattern(tuple(placeholders), advice=tuple(advice))


def fill_entry(entry: AllowedRecords, find_value: Callable[[str | None], str | None]) -> AllowedRecords:
    """Return an entry with values for the placeholders of its pattern."""
    pattern = fill_pattern(entry.name.pattern, find_value)
    if pattern == entry.name.pattern:
        return entry
    return entry.model_copy(update={"name": entry.name.model_copy(update={"pattern": pattern})})


def fill_pattern(pattern: str, find_value: Callable[[str | None], str | None]) -> str:
    """Insert values, each as a group. `find_value` gets a label's key, or None for the namespace's name."""
    for placeholder in reversed(parse_pattern(pattern).placeholders):
        if value := find_value(placeholder[1]):
            pattern = f"{pattern[: placeholder.start()]}(?:{value}){pattern[placeholder.end() :]}"
    return pattern


@lru_cache(maxsize=CACHED_PATTERNS)
def split_choices(pattern: str) -> tuple[str, ...]:
    """Return the outermost choices of a pattern: `www` and `(a|b)[.]ns` for `www|(a|b)[.]ns`."""
    choices = [""]
    depth = 0
    for token in _TOKEN.finditer(pattern):
        sign = _read_sign(token)
        if sign == "|" and depth == 0:
            choices.append("")
            continue
        if sign in ("(", ")"):
            depth += 1 if sign == "(" else -1
        choices[-1] += token[0]
    return tuple(choices)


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


def _match_placeholder(token: re.Match[str]) -> re.Match[str] | None:
    """Return the placeholder that a token in braces is, or None if it is unknown or its label's key is not valid."""
    placeholder = _PLACEHOLDER.match(token.string, token.start())
    if placeholder is None:
        return None
    label_key = placeholder[1]
    if label_key and label_key_problem(label_key):
        return None
    return placeholder


def _refuse_pattern(problem: str) -> ParsedPattern:
    return ParsedPattern(problem=problem, advice=(f"{problem}, so its placeholders get no values",))


def _outline_group(inner: str) -> str:
    """Return an outline without alternatives. `(.` is a group that ends with a dot."""
    choices = inner.split("|")
    if "P" in inner:
        return choices[0] if len(set(choices)) == 1 else "xPx"
    if all(choice.endswith(".") for choice in choices if choice):
        return "(." if all(choices) else "o"
    if set(inner) <= {"a"}:
        return "a"
    return "c" if set(inner) <= {"a", "c", "|"} else "x"


def _list_advice(outline: str, unknown: str, placeholders: int) -> Iterator[str]:
    choices = [choice for choice in outline.split("|") if "P" in choice]
    if unknown:
        yield f"has {unknown}, which matches no name; the placeholders are {{namespace}} and {{label:KEY}}"
    # Two placeholders need whole labels: {namespace}|{namespace}-dev gives shop-dev to two namespaces.
    safe_outline = _PART_OF_LABEL if placeholders == 1 else _WHOLE_LABEL
    if not all(map(safe_outline.fullmatch, choices)):
        yield (
            "may give one namespace the names of another; make the placeholder a whole label that only fixed labels "
            "follow: (.+[.])?{namespace}[.]apps"
        )
