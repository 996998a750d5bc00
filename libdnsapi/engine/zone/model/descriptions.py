"""Describes record sets for messages, so that a reader sees where two of them differ. Pure."""

from dataclasses import replace
from itertools import takewhile

from libdnsapi.engine.adapter import Dialect, RecordSet

SHOWN = 60
"""The maximum length of the values that a message shows."""
SIDE, BEFORE = 160, 20
"""The length of one side of a difference, and how much of it comes before the first differing character."""
IN_FULL = 700
"""The maximum length of a record set's description in an Event."""
_ALTERED = "Somebody else changes it, or the provider cannot store it unchanged."
_IGNORED = (
    "It may ignore this name or type (check its domain filter and its log), or list old data (turn its cache off). "
    "Or somebody else undoes the change."
)


def in_full(record_set: RecordSet, dialect: Dialect) -> str:
    """Return type, TTL and content, as completely as an Event allows."""
    return _side(record_set, _content(record_set, dialect), 0, IN_FULL)


def difference(record_set: RecordSet, other: RecordSet, dialect: Dialect, length: int = SIDE) -> tuple[str, str]:
    """Describe two record sets for a message. Long ones are shortened to the part where they begin to differ."""
    first, second = _content(record_set, dialect), _content(other, dialect)
    is_long = first != second and max(len(first), len(second)) > length
    alike = sum(1 for _ in takewhile(lambda pair: pair[0] == pair[1], zip(first, second, strict=False)))
    start = max(alike - BEFORE, 0) if is_long else 0
    return _side(record_set, first, start, length), _side(other, second, start, length)


def same_answers(desired: RecordSet, observed: RecordSet, dialect: Dialect) -> bool:
    """Return True if two record sets differ at most in their TTL and in notes such as comments."""
    desired = dialect.without_notes(desired)
    observed = dialect.without_notes(observed)
    return dialect.matches(desired, replace(observed, ttl=desired.ttl))


def _content(record_set: RecordSet, dialect: Dialect) -> str:
    return dialect.shown(replace(record_set, values=tuple(sorted(record_set.values))))


def _side(record_set: RecordSet, content: str, start: int, length: int) -> str:
    ttl = "" if record_set.ttl is None else f"TTL {record_set.ttl}, "
    part = f"{'…' * bool(start)}{content[start : start + length]}{'…' * (len(content) > start + length)}"
    return f"{record_set.key.type} ({ttl}{part})"


def shown(record_set: RecordSet, dialect: Dialect, *, hidden: bool = False) -> str:
    """Return type, set identifier, TTL and content for a message, shortened. `hidden` leaves out the last two."""
    what = "value not shown" if hidden else dialect.shown(record_set)
    ttl = "" if hidden or record_set.ttl is None else f"TTL {record_set.ttl}, "
    member = f" {record_set.key.set_identifier!r}" if record_set.key.set_identifier else ""
    return f"{record_set.key.type}{member} ({ttl}{what if len(what) <= SHOWN else f'{what[:SHOWN]}…'})"


def refused(dialect: Dialect) -> str:
    """Return the beginning of a message about a refusal."""
    return f"{dialect.words.subject} refused this record set"


def why_not_shown(sent: RecordSet | None, observed: RecordSet | None, dialect: Dialect) -> str:
    """Return the likely reasons why the provider still shows `observed` after it has accepted a change."""
    if sent and observed and (observed.ttl or 0) < (sent.ttl or 0) and dialect.words.lowered_ttl:
        return dialect.words.lowered_ttl if same_answers(sent, observed, dialect) else _ALTERED
    why = _IGNORED if dialect.traits.best_effort else _ALTERED
    return f"{dialect.words.unlisted} {why}" if observed is None and dialect.words.unlisted else why
