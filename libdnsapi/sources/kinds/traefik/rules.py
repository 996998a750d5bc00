"""The host names in a rule of Traefik, such as ``Host(`a.example.com`) && PathPrefix(`/api`)``. Pure, linear time."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

HOST_MATCHERS = ("Host", "HostHeader", "HostSNI")
_ANY_CASE = frozenset(map(str.lower, HOST_MATCHERS))
_NO_NAMES = ("", "*")
_PART = re.compile(r'`[^`]*`?|"[^"\\]*(?:\\.[^"\\]*)*"?|\w+|\S', re.DOTALL)


class RuleError(ValueError):
    """The quotes or parentheses of a rule are wrong, so its names are unknown."""


@dataclass(frozen=True, slots=True)
class RuleHost:
    """One argument of a host matcher.

    A `negated` one is a name that the rule excludes. ExternalDNS reads only `usual` ones: in backticks, after a
    matcher in its documented spelling.
    """

    name: str
    negated: bool
    usual: bool


def rule_hosts(rule: str) -> Iterator[RuleHost]:
    """Yield the arguments of the host matchers, without `*`; raises RuleError for a malformed rule."""
    # Two flat lists, because a rule can open a million parentheses.
    outer_matchers: list[str] = []
    outer_negations: list[bool] = []
    matcher, negated = "", False
    word, has_not = "", False
    for found in _PART.finditer(rule):
        part = found.group()
        if part == "(":
            outer_matchers.append(matcher)
            outer_negations.append(negated)
            matcher = word if word.lower() in _ANY_CASE else ""
            negated = negated != has_not
        elif part == ")":
            if not outer_matchers:
                raise RuleError("has a ) without a (")
            matcher = outer_matchers.pop()
            negated = outer_negations.pop()
        elif part[0] in "`\"'":
            name = _unquoted(part)
            if matcher and name not in _NO_NAMES:
                yield RuleHost(name, negated, usual=part[0] == "`" and matcher in HOST_MATCHERS)
        word = part if part.isidentifier() else ""
        has_not = not has_not if part == "!" else has_not and bool(word)
    if outer_matchers:
        raise RuleError("has a ( without a )")


def _unquoted(part: str) -> str:
    if part == "'":
        raise RuleError("has a ' in place of a backtick")
    if not part[1:].endswith(part[0]):
        raise RuleError("has a quote that is not closed")
    return part[1:-1].strip()
