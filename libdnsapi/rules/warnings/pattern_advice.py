"""Warnings about a rule's pattern or exception that is valid, but does not match what its author means. Pure."""

import re
from collections.abc import Iterator
from functools import lru_cache
from itertools import islice

from libdnsapi.api.dns.zone import NamePattern
from libdnsapi.api.domains import is_below
from libdnsapi.rules.access.exceptions import exception_problem
from libdnsapi.rules.access.patterns import CACHED_PATTERNS
from libdnsapi.rules.access.placeholders import parse_pattern

_SHOWN = 3
"""The most warnings about the exceptions of one entry. A long list usually repeats one mistake."""
_GLOB = re.compile(r"[a-z0-9-]\*", re.IGNORECASE)
"""Finds a star after a normal character. It repeats that character, but users usually mean any text."""
_ESCAPE = r"\\[pPx]\{[\w^]*\}|\\x\w\w|\\[pP]\w|\\."
_CLASS = r"\[[^\]]*\]"
_BRACES = r"\{[^}]*\}"
_GROUP_START = r"\(\?P?<\w+>|\(\?[\w-]+"
_SYNTAX = re.compile(f"{_ESCAPE}|{_CLASS}|{_BRACES}|{_GROUP_START}")
"""The parts of a pattern in which a capital or a comma is not a character of the name."""
_IGNORES_CASE = re.compile(r"\(\?[msU]*i")
_FOREIGN_CHARACTER = re.compile(r"[\s,]|[^\x00-\x7f]")


def warn_of_names(path: str, names: NamePattern, domains: tuple[str, ...]) -> Iterator[str]:
    """Yield the warnings about an entry's `name`, which is at `path`. `domains` are those of its Zones."""
    for text in _list_mistakes(names.pattern, domains):
        yield f"{path}.pattern {text}"
    for text in _warn_of_exceptions(names.except_ or (), domains):
        yield f"{path}.{text}"


@lru_cache(maxsize=CACHED_PATTERNS)  # core asks whenever it writes the Zone's status
def _warn_of_exceptions(exceptions: tuple[str, ...], domains: tuple[str, ...]) -> tuple[str, ...]:
    return tuple(islice(_find_wrong_exceptions(exceptions, domains), _SHOWN))


def _find_wrong_exceptions(exceptions: tuple[str, ...], domains: tuple[str, ...]) -> Iterator[str]:
    for position, exception in enumerate(exceptions):
        if problem := exception_problem(exception):
            yield f"except[{position}] {problem}. Until you correct it, this entry allows no name"
        elif "{" in exception and parse_pattern(exception).advice:
            yield f"except[{position}] has a word in braces, which matches no name"
        else:
            yield from (f"except[{position}] {text}" for text in _list_mistakes(exception, domains))


def _list_mistakes(pattern: str, domains: tuple[str, ...]) -> Iterator[str]:
    yield from parse_pattern(pattern).advice
    if mistake := _find_full_name(pattern, domains) or _find_wrong_character(pattern):
        yield mistake


def _find_full_name(pattern: str, domains: tuple[str, ...]) -> str | None:
    name = pattern.replace("[.]", ".").replace("\\", "").strip("^$").removesuffix(".")
    for domain in domains:
        if is_below(name, domain):
            return f"ends with the Zone's domain; patterns match relative names: www, not www.{domain}"
        if name == domain:
            return "is the Zone's domain; patterns match relative names, and the domain itself is @"
    return None


def _find_wrong_character(pattern: str) -> str | None:
    if _GLOB.search(pattern):
        return "is a regular expression, in which * repeats the character before it; any text is .*"
    text = _SYNTAX.sub("", pattern)
    if _FOREIGN_CHARACTER.search(text):
        return "has a space, a comma or a character outside ASCII, which matches no name; write a|b, and Punycode"
    if text != text.lower() and not _IGNORES_CASE.search(pattern):
        return "has a capital letter, which matches no name; write it in lower case"
    if pattern.removesuffix("$").endswith((r"\.", "[.]")):
        return "ends with a dot, which matches no name; remove the dot"
    return None
