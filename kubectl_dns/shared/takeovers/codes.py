"""Makes the codes that confirm a list, and finds the rows that a code covers in a later list. Pure.

A code such as 6844821ba79c-0f3a9c6b39d2e01c22b7 has two halves. The first is a hash of its rows, and is enough while
the list stays the same. The second says which rows are still covered after teams have added, edited or deleted others.
It has a checksum, the time of the newest folded row, and a short digest of each fold and of each other row.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from kubectl_dns.shared.takeovers import folding
from kubectl_dns.shared.takeovers.takeovers import Takeover, make_code

DIGEST_DIGITS = 6
TIME_DIGITS = 8
MOST_DIGESTS = 5000
"""With more, a code has only its first half, because a command line is limited."""


class Coverage(NamedTuple):
    """What typed codes confirm."""

    rows: list[Takeover]
    unknown: list[str]
    """The codes that confirm nothing."""
    has_list_code: bool
    """True if one of them stands for a list or a fold. Only such a code confirms a switch."""
    is_exact: bool
    """True if all are known, and their rows are all there."""


@dataclass(frozen=True, slots=True)
class Codes:
    """The codes of one list."""

    listed: Sequence[Takeover]
    turns: Sequence[str] = ()
    """The tokens of the switches that a list's code confirms too. Each works once."""
    replaces: bool = False
    """True with --replace-other-types."""

    def spell(self, chosen: Sequence[Takeover]) -> str:
        """Return the code for all of `ordinary`, for all folded rows, or for no row."""
        folded = set(folding.fold_takeovers(self.listed).folded_rows)
        covered = set(chosen)
        digests = set()
        for takeover in self.listed:
            if takeover not in folded:
                digests.add(_digest_owner(takeover))
            if takeover in covered:
                digests.add(_digest_pattern(takeover) if takeover in folded else _digest_row(takeover))
        return self._join(chosen, digests, _find_newest(covered & folded))

    def spell_group(self, rows: Sequence[Takeover]) -> str:
        """Return the code for rows that share their old value, or for equal rows. It covers no other listed row."""
        covered = set(rows)
        old_value = folding.describe_old_value(rows[0])
        by_pattern = {_digest_pattern(takeover) for takeover in rows}
        for takeover in self.listed:
            # An edit of its RecordSet can make a row equal, or give it the new value of this fold.
            could_join = not old_value or takeover.found == rows[0].found
            if could_join and takeover not in covered:
                by_pattern.add(_digest_owner(takeover))

        # A few equal rows beside a thousand others are shorter if the code names each.
        by_row = {*map(_digest_owner, rows), *map(_digest_row, rows)}
        return self._join(rows, min(by_pattern, by_row, key=len), _find_newest(rows))

    def _join(self, chosen: Sequence[Takeover], digests: Collection[str], newest: int) -> str:
        first = self._hash_rows(chosen)
        if len(digests) > MOST_DIGESTS:
            return first
        body = f"{newest:0{TIME_DIGITS}x}{''.join(sorted(digests))}"
        return f"{first}-{self._sum_up(first, body)}{body}"

    @property
    def ordinary(self) -> list[Takeover]:
        """The rows that the code of the whole list covers."""
        return [takeover for takeover in self.listed if not takeover.is_doubtful]

    def cover(self, typed: Collection[str]) -> Coverage:
        """Return what these codes of rows and of earlier lists confirm now."""
        single = {takeover.code: [takeover] for takeover in self.listed}
        folded = folding.fold_takeovers(self.listed)
        choices = [self.ordinary, folded.folded_rows, *folded.groups, []]
        exact = {self._hash_rows(rows): rows for rows in choices}

        covered: set[Takeover] = set()
        unknown = []
        has_list_code = False
        is_exact = True
        for code in sorted(set(typed)):
            first, _, second = code.partition("-")
            checksum, body = second[:DIGEST_DIGITS], second[DIGEST_DIGITS:]
            is_intact = checksum == self._sum_up(first, body)
            unchanged = self._select_unchanged(body) if is_intact else []
            if code in single:
                covered.update(single[code])
            elif first in exact and (is_intact or not second):
                covered.update(exact[first])
                has_list_code = True
            elif unchanged:
                covered.update(unchanged)
                has_list_code = True
                is_exact = False
            else:
                unknown.append(code)
        rows = [takeover for takeover in self.listed if takeover in covered]
        return Coverage(rows, unknown, has_list_code, is_exact and not unknown)

    def _select_unchanged(self, body: str) -> list[Takeover]:
        newest = int(body[:TIME_DIGITS], 16)
        digests = {body[start : start + DIGEST_DIGITS] for start in range(TIME_DIGITS, len(body), DIGEST_DIGITS)}
        unchanged = []
        for takeover in self.ordinary:
            if _digest_owner(takeover) in digests:
                # No pattern stood for it. An edit that makes it equal to a stranger's record must not change that.
                is_covered = _digest_row(takeover) in digests
            else:
                has_pattern = folding.find_pattern(takeover) is not None
                is_covered = has_pattern and _digest_pattern(takeover) in digests and takeover.since <= newest
            if is_covered:
                unchanged.append(takeover)
        return unchanged

    def _hash_rows(self, rows: Iterable[Takeover]) -> str:
        return make_code("list", *self.turns, *sorted(takeover.code for takeover in rows))

    def _sum_up(self, first: str, body: str) -> str:
        """Return the checksum. It fails for a mistyped code, after another switch, and with other options."""
        return _digest(first, body, str(self.replaces), *self.turns)


def _find_newest(rows: Iterable[Takeover]) -> int:
    return max((takeover.since for takeover in rows), default=0)


def _digest(*parts: str) -> str:
    return make_code(*parts)[:DIGEST_DIGITS]


def _digest_owner(takeover: Takeover) -> str:
    return _digest("owner", takeover.ledger_uid, str(takeover.zone), str(takeover.owner))


def _digest_row(takeover: Takeover) -> str:
    return _digest("row", takeover.code)


def _digest_pattern(takeover: Takeover) -> str:
    return _digest("pattern", takeover.ledger_uid, str(takeover.zone), repr(folding.find_pattern(takeover)))
