"""Whether a Zone's rules give a name to a team on purpose, or only happen to cover it. Names are relative. Pure.

A pattern *spells* a label if it has fixed text or a placeholder in its place: `(.+[.])?team-a` spells `team-a`, and
`.+` spells nothing. The test is that the pattern stops matching when the label's letters and digits are replaced.
"""

from dataclasses import dataclass
from functools import lru_cache
from string import ascii_lowercase, digits

from libdnsapi.api.dns.zone import ZoneSpec
from libdnsapi.api.dns.zoneunit import MAX_NAME_PATTERNS, MAX_NAME_PATTERNS_LENGTH
from libdnsapi.dns.wildcards import ancestors
from libdnsapi.rules.access.patterns import matches_fully
from libdnsapi.rules.access.placeholders import fill_pattern, split_choices
from libdnsapi.rules.access.team_names import NAME_LABEL, read_team_pattern

_SIGNS = f"{ascii_lowercase}{digits}*@"
_SHIFTS = (
    str.maketrans(_SIGNS, f"{ascii_lowercase[1:]}a{digits[1:]}1xx"),
    str.maketrans(_SIGNS, f"z{ascii_lowercase[:-1]}9{digits[:-1]}xx"),
)
"""Each sign's two neighbours, so that the edge of a range such as [a-m] is not taken for fixed text."""
_CACHED_ADMISSIONS = 4096
"""A record that waits is examined in every plan, and a Zone can have a thousand patterns."""


@dataclass(frozen=True, slots=True)
class Admission:
    """A record's name, and the patterns that admit it, with values for their placeholders."""

    name: str
    patterns: tuple[str, ...]

    def spells(self, top: str) -> bool:
        """Return True if a pattern spells the first label of `top`, which is the record's name or lies above it."""
        return any(_spells(pattern, self.name, top) for pattern in self.patterns)

    def includes(self, other: str) -> bool:
        """Return True if a pattern also admits another name, and spells it or an admitted name above it."""
        for pattern in self.patterns:
            if not matches_fully(pattern, other):
                continue
            if any(_spells(pattern, top, top) for top in (other, *ancestors(other))):
                return True
        return False


def list_name_patterns(spec: ZoneSpec) -> tuple[str, ...]:
    """Return the different patterns of a Zone's rules, as far as its ZoneUnit has room for them."""
    patterns: dict[str, None] = {}
    room = MAX_NAME_PATTERNS_LENGTH
    for rule in spec.allowed_record_sets or ():
        for entry in rule.records:
            pattern = entry.name.pattern
            if pattern not in patterns and len(pattern) <= room:
                patterns[pattern] = None
                room -= len(pattern)
    return tuple(patterns)[:MAX_NAME_PATTERNS]


@lru_cache(maxsize=_CACHED_ADMISSIONS)
def find_admission(patterns: tuple[str, ...], namespace: str, name: str) -> Admission:
    """Return which patterns admit a name. Selectors are not known here, so a namespace's label may have any value."""
    filled = (_fill(pattern, namespace, name) for pattern in patterns)
    return Admission(name, tuple(pattern for pattern in filled if matches_fully(pattern, name)))


def _fill(pattern: str, namespace: str, name: str) -> str:
    if "{" not in pattern:
        return pattern
    labels = {**read_team_pattern(pattern).read_team(name), NAME_LABEL: namespace}
    return fill_pattern(pattern, lambda key: labels.get(key or NAME_LABEL))


def _spells(pattern: str, name: str, top: str) -> bool:
    """Return True if a choice of the pattern matches a name, but not with another first label of `top`."""
    label, dot, rest = top.partition(".")
    others = [f"{name.removesuffix(top)}{label.translate(shift)}{dot}{rest}" for shift in _SHIFTS]
    for choice in split_choices(pattern):
        if matches_fully(choice, name) and not any(matches_fully(choice, other) for other in others):
            return True
    return False
