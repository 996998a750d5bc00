"""Parses Route 53's messages about a refused batch: which record set is at fault, and why. Pure.

Each problem has one sentence. Most name the record set, some only quote the value, and some name nothing.
"""

import re
from collections.abc import Callable, Iterable, Sequence
from functools import cached_property

from libdnsapi.provider import Cause, NameChange, RecordKey, RecordSet, Refusal
from route53_controller.aws import wire
from route53_controller.aws.api import alias_of
from route53_controller.aws.codes import masked
from route53_controller.aws.wire.routing import is_primary_without_check
from route53_controller.member_refusals import PUNCTUATION, named_member

_NAMED = re.compile(r"name='(?P<name>[^']+)'(?:,\s*type='(?P<type>[A-Z]+)')?")
_OF_TYPE = re.compile(r"of type (?P<type>[A-Z]+) with DNS name (?P<name>[^\s,]+)")
_WITH_NAME = re.compile(r"(?<!same )DNS name (?P<name>[^\s,]+)(?:, type (?P<type>[A-Z]+))?")
_SET = re.compile(r"resource record set '(?P<type>[A-Z]+) (?P<name>[^']+)'")
_FULL_GROUP = re.compile(r"RRSets for (?P<name>[^\s,]+), type (?P<type>[A-Z]+) in this zone")
_ALIAS = re.compile(
    r"alias that targets (?P<name>[^\s,]+)(?:, type (?P<type>[A-Z]+))?(?: in zone (?P<zone>[A-Z0-9]+))?"
)
_AFTER_VALUE = re.compile(r"[\s.\]]*")
_DUPLICATE = re.compile(r"Duplicate Resource Record: '(.*)'")
_READINGS: tuple[Callable[[str], Iterable[str]], ...] = (
    lambda value: (value,),
    lambda value: (value.strip('"'),),
    lambda value: value.split(),
)
_SPECIFIC = (_NAMED, _WITH_NAME, _SET, _FULL_GROUP, _ALIAS)
_STALE = ("but it already exists", "but it was not found", "do not match the current values")
_NEEDS_CHECK = "A non-alias primary ResourceRecordSet must have an associated health check"
_MALFORMED = (
    _NEEDS_CHECK,
    "FATAL problem",
    "Invalid Resource Record",
    "InvalidCharacterString",
    "CharacterStringTooLong",
    "Duplicate Resource Record",
    "not permitted at apex",
    "is not permitted in zone",
    "below the apex",
    "as a wildcard",
    "must have exactly one resource record",
    "has more than",
    "records in a RRSet",
)
_CONFLICT = (
    "conflicts with other records",
    "not permitted at apex",
    "a conflicting RRSet",
    "cannot be created because",
    "cannot be created as",
    "Exceeded limit on number of",
    *_STALE,
)
_PHRASES = (*_STALE, *_MALFORMED, *_CONFLICT)
_QUOTE = re.compile(r"(encountered with|Duplicate Resource Record:) '.*", re.DOTALL)
"""Marks where a message starts to quote a user's value."""


def read_refusals(batch: Sequence[NameChange], messages: Sequence[str]) -> tuple[Refusal, ...]:
    """Turn Route 53's error messages into refusals. A refusal has no name if its record set cannot be identified.

    If a value or set identifier in the batch looks like Route 53's own wording, a sentence that quotes it could blame
    the wrong record set. In that case none is blamed.
    """
    sent = _Sent(batch)
    speaks = any(map(_is_specific, sent.values))
    speaks = speaks or any(
        PUNCTUATION.search(identifier) for group in sent.identifiers.values() for identifier in group
    )
    found: list[Refusal] = []
    for message in messages:
        accused = () if speaks else sent.accused(message)
        found += [_refusal(sent, key, message) for key in accused] or [_refusal(sent, None, message)]
    return tuple(found)


def _refusal(sent: _Sent, key: RecordKey | None, message: str) -> Refusal:
    words = sent.without_values(key, message)
    cause = Cause.OTHER
    if any(phrase in words for phrase in _STALE):
        cause = Cause.STALE
    elif any(phrase in words for phrase in _MALFORMED):
        cause = Cause.MALFORMED
    conflict = any(phrase in words for phrase in _CONFLICT)
    who = key or RecordKey("", "")
    specific = key is None and _is_specific(message)
    return Refusal(who.name, who.type, cause, message, conflict, specific, who.set_identifier)


class _Sent:
    """The content of a batch, indexed by name and by value. It is built once, because there may be many sentences."""

    def __init__(self, batch: Sequence[NameChange]) -> None:
        self._batch = batch
        self._changes: dict[str, list[NameChange]] = {}
        self.identifiers: dict[tuple[str, str], set[str]] = {}
        for change in batch:
            self._changes.setdefault(change.name, []).append(change)
            for found in (*change.before, *change.after):
                self.identifiers.setdefault((change.name, found.key.type), set()).add(found.key.set_identifier)

    @cached_property
    def values(self) -> frozenset[str]:
        """All values and set identifiers that are deleted or created."""
        return frozenset(_values(self._batch))

    def accused(self, message: str) -> Iterable[RecordKey]:
        """Return the record sets that an error message blames: those of the type that it names, or all of the name."""
        if message.startswith(_NEEDS_CHECK):
            return [found.key for found in self._created if found.values and is_primary_without_check(found)]
        named = self._named(message)
        if named is None:
            return ()
        if named:
            return named
        target = _ALIAS.search(message)
        if target:
            return [found.key for found in self._created if _points_at(found, target)]
        value = _quoted_value(message)
        return () if value is None else self._having(value)

    def without_values(self, key: RecordKey | None, message: str) -> str:
        """Remove the quoted record values from an error message, as they could be mistaken for Route 53's words."""
        words = _QUOTE.sub(r"\1", message)
        suspects = self._suspects if key is None else _suspects(_values(self._changes[key.name]))
        for value in suspects:
            words = words.replace(value, "").replace(masked(value), "")
        return words

    @cached_property
    def _suspects(self) -> list[str]:
        return _suspects(self.values)

    def _named(self, message: str) -> list[RecordKey] | None:
        """Return the record sets that an error message names. None if it is unclear which set identifier it means."""
        found: list[RecordKey] = []
        for pattern in (_NAMED, _OF_TYPE, _WITH_NAME, _SET, _FULL_GROUP):
            for match in pattern.finditer(message):
                name = wire.name_from_wire(match["name"].lower())
                if name not in self._changes:
                    continue
                type_ = match["type"] or ""
                member = named_member(message[match.end() :], self.identifiers.get((name, type_), ()))
                if member is None:
                    return None
                found.append(RecordKey(name, type_, member))
            if found:
                break
        return found

    @cached_property
    def _created(self) -> tuple[RecordSet, ...]:
        return tuple(found for change in self._batch for found in change.after)

    def _having(self, text: str) -> Iterable[RecordKey]:
        """Return the record sets that create a value. Try the whole value first, then without quotes, then one field.

        Ids are masked in Route 53's messages. If several values match only because of that, none is returned.
        """
        for found in self._by_reading:
            if text in found:
                return found[text]
        meant = self._by_mask.get(text, {})
        return self._by_reading[0][next(iter(meant))] if len(meant) == 1 else ()

    @cached_property
    def _by_reading(self) -> tuple[dict[str, dict[RecordKey, None]], ...]:
        found: tuple[dict[str, dict[RecordKey, None]], ...] = tuple({} for _ in _READINGS)
        for record_set in self._created:
            for value in record_set.values:
                for reading, texts in zip(_READINGS, found, strict=True):
                    for text in reading(value):
                        texts.setdefault(text, {})[record_set.key] = None
        return found

    @cached_property
    def _by_mask(self) -> dict[str, dict[str, None]]:
        found: dict[str, dict[str, None]] = {}
        for value in self._by_reading[0]:
            found.setdefault(masked(value), {})[value] = None
        return found


def _values(changes: Iterable[NameChange]) -> Iterable[str]:
    for change in changes:
        for found in (*change.before, *change.after):
            yield from found.values
            if identifier := found.key.set_identifier:
                yield from identifier.split(", ")  # the answer is split into sentences there


def _suspects(values: Iterable[str]) -> list[str]:
    """Return the values that contain Route 53's own wording, the longest first."""
    return sorted({value for value in values if any(phrase in value for phrase in _PHRASES)}, key=len, reverse=True)


def _points_at(found: RecordSet, target: re.Match[str]) -> bool:
    """Return True if an alias points to a name. The target's type and hosted zone are compared too, if given."""
    alias = alias_of(found)
    if alias is None or alias.dns_name != wire.name_from_wire(target["name"].lower()):
        return False
    return target["type"] in (None, found.key.type) and target["zone"] in (None, alias.hosted_zone_id)


def _is_specific(message: str) -> bool:
    """Return True if an error message names a record set, an alias target or a value."""
    return any(pattern.search(message) for pattern in _SPECIFIC) or _quoted_value(message) is not None


def _quoted_value(message: str) -> str | None:
    """Return the value that an error message quotes, or None. The value may contain quotes."""
    value, quote, rest = message.partition("encountered with '")[2].rpartition("'")
    if quote and _AFTER_VALUE.fullmatch(rest):
        return value.rstrip("'")
    duplicate = _DUPLICATE.search(message)
    return duplicate[1] if duplicate else None
