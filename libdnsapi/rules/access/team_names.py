"""Which team a name would go to under a pattern with placeholders. Pure.

`(.+[.])?{namespace}[.]apps` gives db.grafana.apps to any namespace that is called grafana. So whoever uses such a name
already can lose it to a new namespace, and so can each host that the wildcard *.apps answers for.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import lru_cache
from typing import TYPE_CHECKING

from libdnsapi.api.dns.zone import ZoneSpec
from libdnsapi.api.dns.zoneunit import MAX_TEAM_PATTERNS
from libdnsapi.rules.access.patterns import CACHED_PATTERNS, MAX_MEMORY, matches_fully
from libdnsapi.rules.access.placeholders import find_parent_pattern, parse_pattern
from libdnsapi.rules.access.regex import PatternError, compile_pattern

if TYPE_CHECKING:
    import re2

NAME_LABEL = "kubernetes.io/metadata.name"
"""The API server gives every namespace this label, so `{namespace}` stands for its value."""
_ANY_VALUE = "[a-z0-9](?:[a-z0-9-]*[a-z0-9])?"


@dataclass(frozen=True, slots=True)
class TeamPattern:
    """A pattern that gives each name to one team. Names are relative to the zone."""

    capturing: re2._Regexp[str] | None
    """The pattern with a named group in place of each placeholder. None if it does not compile."""
    keys: dict[str, str]
    """The key of the namespace's label that each of those groups stands for."""
    parents: tuple[tuple[str, str], ...]
    """For each placeholder, that key and a pattern of the labels that follow it, such as `[.]apps`."""

    def read_team(self, name: str) -> dict[str, str]:
        """Return the labels with which a namespace gets this name. Empty if no placeholder gives it away."""
        match = self.capturing.fullmatch(name) if self.capturing is not None else None
        if match is None:
            return {}
        return {key: value for group, key in self.keys.items() if (value := match.group(group))}

    def list_keys_beside(self, name: str) -> list[str]:
        """For a wildcard, return the label keys of the placeholders that stand in its place."""
        if not name.startswith("*"):
            return []
        return [key for key, parent in self.parents if matches_fully(parent, name.removeprefix("*"))]


@lru_cache(maxsize=CACHED_PATTERNS)
def read_team_pattern(pattern: str) -> TeamPattern:
    """Prepare a pattern for comparisons with names."""
    capturing = pattern
    keys = {}
    parents = []
    for placeholder in reversed(parse_pattern(pattern).placeholders):
        group = f"placeholder{placeholder.start()}"
        keys[group] = placeholder[1] or NAME_LABEL
        parents.append((keys[group], find_parent_pattern(placeholder)))
        capturing = f"{capturing[: placeholder.start()]}(?P<{group}>{_ANY_VALUE}){capturing[placeholder.end() :]}"
    try:
        return TeamPattern(compile_pattern(capturing, MAX_MEMORY), keys, tuple(parents))
    except PatternError:
        return TeamPattern(None, {}, ())  # it grants nothing, either


def list_team_patterns(spec: ZoneSpec) -> tuple[str, ...]:
    """Return the different patterns of a Zone that give each name to one team.

    A follower has none: its records are copies, and the leader's rules have decided about them.
    """
    if spec.follows is not None:
        return ()
    return tuple(dict.fromkeys(_find_team_patterns(spec)))[:MAX_TEAM_PATTERNS]


def _find_team_patterns(spec: ZoneSpec) -> Iterator[str]:
    for rule in spec.allowed_record_sets or ():
        for entry in rule.records:
            parsed = parse_pattern(entry.name.pattern)
            # A risky pattern has its own warning, and may give one name to several teams.
            if parsed.placeholders and not parsed.advice:
                yield entry.name.pattern
