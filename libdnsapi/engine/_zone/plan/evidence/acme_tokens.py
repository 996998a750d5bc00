"""Tells our ACME tokens from those of other clients in the same record set. Pure.

Such clients add their token to what they find. That is no drift: theirs must stay, and ours must still go.
"""

from collections.abc import Iterator
from dataclasses import replace
from itertools import combinations, islice

from libdnsapi.engine._zone.model.record_sets import picked
from libdnsapi.engine._zone.plan.evidence.fingerprints import is_made_of
from libdnsapi.engine._zone.plan.evidence.record import RecordState
from libdnsapi.engine.adapter import RecordSet

MOST_VALUES = 8
"""The search for our earlier ACME tokens tries all subsets of a record set with up to this many values."""


def own_tokens(state: RecordState, observed: RecordSet) -> RecordSet | None:
    """Return the observed ACME tokens that the ledger item wants or has written, or None.

    Tokens of earlier writes are often known only by one digest of them all.
    """
    mark, desired, dialect = state.item.facts.mark, state.item.desired, state.dialect
    written = state.evidence.all_contents | ({mark.digest} if mark and state.has_mark else set())
    if not written or desired is None:
        return None
    places = range(len(observed.values))
    own = {place for place in places if observed.values[place] in desired.values}
    if prints := state.evidence.written | state.evidence.unapplied_deletions:
        own |= {place for place in places if place in own or is_made_of(picked(observed, [place]), prints, dialect)}
    for part in islice(_parts(set(places), set(own)), 1 << MOST_VALUES):
        if len(own) == len(places) or not written:
            break
        found = picked(observed, part)
        if digests := written & {dialect.digest(replace(found, ttl=ttl)) for ttl in {found.ttl, desired.ttl}}:
            own.update(part)
            written -= digests
    if len(own) == len(places):
        return observed
    return picked(observed, sorted(own)) if own else None


def _parts(places: set[int], own: set[int]) -> Iterator[list[int]]:
    """Yield the subsets of values that one write may have contained, largest first.

    In a large record set, each subset includes all known tokens.
    """
    fixed = own if len(places) > MOST_VALUES else set()
    free = sorted(places - fixed)
    for size in range(len(free), 0, -1):
        yield from (sorted(fixed.union(part)) for part in combinations(free, size))
