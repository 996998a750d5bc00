"""Decides which takeovers are folded, and shortens lines that repeat. Pure."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from kubectl_dns.shared.takeovers.takeovers import Takeover

SEVERAL = 3
"""So many rows make a fold. It saves lines and questions, but does not show whose the records are."""
NAMES_SHOWN = 2
ADDRESS_TYPES = {"A", "AAAA", "CNAME"}
CUT = "…"
"""Stands in a controller's description for the part of a long value that it leaves out."""


class Pattern(NamedTuple):
    """What the rows of a fold share. Their TTLs are part of the values. All are empty for equal records."""

    old: str = ""
    new: str = ""
    removed: tuple[str, ...] = ()
    is_over_quota: bool = False

    @property
    def changes_nothing(self) -> bool:
        """True if the provider's records stay as they are."""
        return not (self.new or self.removed)


class Folded(NamedTuple):
    """A list, split into the rows that share a pattern and the rows that stand alone."""

    folds: dict[Pattern, list[Takeover]]
    others: list[Takeover]

    @property
    def folded_rows(self) -> list[Takeover]:
        """The rows of all folds."""
        rows = []
        for fold in self.folds.values():
            rows += fold
        return rows

    @property
    def groups(self) -> list[list[Takeover]]:
        """The rows that share a question and a code: all equal rows, and then each fold that differs."""
        equal = []
        differing = []
        for pattern, rows in self.folds.items():
            if pattern.changes_nothing:
                equal += rows
            else:
                differing.append(rows)
        return [equal, *differing] if equal else differing


class Note(NamedTuple):
    """A line about a name. Lines of one `kind` say the same about different names."""

    kind: str
    name: str
    text: str


def describe_old_value(takeover: Takeover) -> str:
    """Return what a takeover overwrites or deletes at the provider, or "" if that is nothing."""
    lost = [takeover.found] if takeover.wanted and takeover.found else []
    lost += [removal.found for removal in takeover.removals]
    return " and ".join(lost)


def find_pattern(takeover: Takeover) -> Pattern | None:
    """Return what a row can share with others, or None if it is never folded."""
    if takeover.owner is None or takeover.is_doubtful or takeover.mail_loss:
        return None
    removed = tuple(removal.found for removal in takeover.removals)
    if takeover.found and not (takeover.wanted or removed):
        return Pattern(is_over_quota=takeover.is_over_quota)

    new = takeover.wanted or takeover.found or f"{takeover.type} ({takeover.values})"
    if any(CUT in value for value in (takeover.found, new, *removed)):
        return None  # values that look the same may differ
    return Pattern(takeover.found, new, removed, takeover.is_over_quota)


def fold_takeovers(listed: Sequence[Takeover]) -> Folded:
    """Split a list. Equal rows are folded, and so is a change that several names share."""
    names = defaultdict[tuple[Pattern | None, str], set[str]](set)
    for takeover in listed:
        names[_find_peers(takeover)].add(takeover.name)

    folds = defaultdict[Pattern, list[Takeover]](list)
    others = []
    for takeover in listed:
        pattern = find_pattern(takeover)
        is_common = len(names[_find_peers(takeover)]) >= SEVERAL
        if pattern is not None and (pattern.changes_nothing or is_common):
            folds[pattern].append(takeover)
        else:
            others.append(takeover)
    return Folded(dict(sorted(folds.items())), others)


def _find_peers(takeover: Takeover) -> tuple[Pattern | None, str]:
    """Return a key of the rows that count together.

    A load balancer serves names of many Zones. But one SPF policy in three Zones is no sign of a lost cluster.
    """
    zone = "" if takeover.type in ADDRESS_TYPES else str(takeover.zone)
    pattern = find_pattern(takeover)
    # A name may keep a TTL of its own. But one that changes can be the sign of another writer.
    if pattern is not None and takeover.values_digest:
        pattern = pattern._replace(old=takeover.values_digest, new=takeover.values_digest)
    return pattern, zone


def fold_notes(notes: Iterable[Note], *, everything: bool) -> Iterator[str]:
    """Yield the notes' lines. Of several of one kind, only the first is shown, unless `everything` is wanted."""
    by_kind = defaultdict[str, list[Note]](list)
    for note in notes:
        by_kind[note.kind].append(note)
    for first, *rest in by_kind.values():
        yield first.text
        if everything or 1 + len(rest) < SEVERAL:
            yield from (note.text for note in rest)
        else:
            yield f"    and {len(rest)} more like it: {name_some([note.name for note in rest])}"


def name_some(names: Sequence[str], most: int = NAMES_SHOWN) -> str:
    """Return the first names, such as "a, b, ..."."""
    return ", ".join([*names[:most], "..."] if len(names) > most else names)
