"""Tells our ACME tokens from those of other clients in the same record set. Pure.

Such clients add their token to what they find. That is no drift: theirs must stay, and ours must still go.
"""

from dataclasses import replace
from itertools import combinations, islice

from libdnsapi.engine._zone.model.record_sets import picked
from libdnsapi.engine._zone.plan.evidence.fingerprints import is_made_of
from libdnsapi.engine._zone.plan.evidence.record import RecordState
from libdnsapi.engine.adapter import RecordSet

MOST_PARTS = 255
"""Limits the search for earlier tokens. It covers all parts of eight values."""


def own_tokens(state: RecordState, observed: RecordSet) -> RecordSet | None:
    """Return the tokens that the item wants or has written, or None. Earlier ones often have only a joint digest."""
    mark, desired, dialect = state.item.facts.mark, state.item.desired, state.dialect
    written = state.evidence.all_contents | ({mark.digest} if mark and state.has_mark else set())
    if not written or desired is None:
        return None
    places = range(len(observed.values))
    own = {place for place in places if observed.values[place] in desired.values}
    if prints := state.evidence.written | state.evidence.unapplied_deletions:
        own |= {place for place in places if place in own or is_made_of(picked(observed, [place]), prints, dialect)}
    for part in islice((part for size in reversed(places) for part in combinations(places, size + 1)), MOST_PARTS):
        if len(own) == len(places):
            break
        found = picked(observed, part)
        if any(dialect.digest(replace(found, ttl=ttl)) in written for ttl in {found.ttl, desired.ttl}):
            own.update(part)
    if len(own) == len(places):
        return observed
    return picked(observed, sorted(own)) if own else None
