"""Tells our ACME tokens from those of other clients in the same record set. Pure.

Such clients add their token to what they find. That is no drift: theirs must stay, and ours must still go.
"""

from collections.abc import Iterator
from dataclasses import replace
from itertools import combinations, islice

from libdnsapi.engine.adapter import Dialect, RecordSet
from libdnsapi.engine.zone.model.record_sets import picked
from libdnsapi.engine.zone.plan.evidence.fingerprints import is_made_of
from libdnsapi.engine.zone.plan.evidence.record import RecordState

MOST_VALUES = 8
"""The search for our earlier ACME tokens tries all subsets of a record set with up to this many values."""


def find_own_tokens(state: RecordState, observed: RecordSet) -> RecordSet | None:
    """Return the observed ACME tokens that the ledger item wants or has written, or None."""
    mark = state.item.facts.mark
    desired = state.item.desired
    digests = state.evidence.all_contents
    if mark is not None and state.has_mark:
        digests = digests | {mark.digest}
    # An item that has never written owns nothing, even if the record set has the token that it wants.
    if not digests or desired is None:
        return None

    # A token that stays blocks every later renewal at its name, so those of earlier writes must be found too.
    prints = state.evidence.written | state.evidence.unapplied_deletions
    own = set()
    for place, value in enumerate(observed.values):
        is_wanted = value in desired.values
        if is_wanted or (prints and is_made_of(picked(observed, [place]), prints, state.dialect)):
            own.add(place)
    own = _add_earlier_tokens(own, digests, observed, desired, state.dialect)

    if len(own) == len(observed.values):
        return observed
    return picked(observed, sorted(own)) if own else None


def _add_earlier_tokens(
    known: set[int], digests: frozenset[str], observed: RecordSet, desired: RecordSet, dialect: Dialect
) -> set[int]:
    """Return the positions of our known tokens, and of all that were written with one of these digests.

    Tokens of earlier writes are often known only by one digest of them all, so this tries subsets of the values.
    """
    places = set(range(len(observed.values)))
    own = set(known)
    for part in islice(_parts(places, known), 1 << MOST_VALUES):
        if len(own) == len(places) or not digests:
            break
        candidate = picked(observed, part)
        # The provider or another client may have changed the TTL since our write.
        candidate_digests = {dialect.digest(replace(candidate, ttl=ttl)) for ttl in {candidate.ttl, desired.ttl}}
        if not digests.isdisjoint(candidate_digests):
            own.update(part)
            digests = digests - candidate_digests
    return own


def _parts(places: set[int], own: set[int]) -> Iterator[list[int]]:
    """Yield the subsets of values that one write may have contained, largest first.

    In a large record set, each subset includes all known tokens.
    """
    fixed = own if len(places) > MOST_VALUES else set()
    free = sorted(places - fixed)
    for size in range(len(free), 0, -1):
        yield from (sorted(fixed.union(part)) for part in combinations(free, size))
