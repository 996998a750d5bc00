"""Whether a RecordSet may take over a record that somebody else made. The engine and `kubectl dns plan` share it."""

from dataclasses import dataclass
from enum import Enum, auto


class Obstacle(Enum):
    """Why an existing record is left alone."""

    SHARED_ZONE = auto()
    EMPTY = auto()
    NOT_PERMITTED = auto()
    NOT_ASKED = auto()
    NOT_PROVEN = auto()
    MARKED = auto()
    DIFFERS = auto()
    OTHER_IDS = auto()


@dataclass(frozen=True, slots=True, kw_only=True)
class AdoptionFacts:
    """What decides about one RecordSet and the record at its name. The defaults are no obstacle."""

    is_asked: bool
    """True if the RecordSet's adoption is enabled."""
    overwrites: bool = False
    """True for `whenDifferent: Overwrite`."""
    is_shared: bool = False
    """True if other clusters write to the zone too."""
    may_adopt_in_shared_zone: bool = True
    """False if the zone is shared, or about to be, and the Zone does not permit this adoption."""
    namespace_may_adopt: bool = True
    """False outside the Zone's namespace, unless the Zone permits this adoption."""
    is_empty: bool = False
    """True for a record set without values, which some providers have."""
    is_proven: bool = True
    """False if the adoption asks for a marker of ExternalDNS, and none proves the record's owner."""
    is_marked: bool = False
    """True if the record has a marker of ExternalDNS for its name and type, whatever the owner id."""
    needs_marker: bool = False
    """True if the adoption names the ExternalDNS that it takes over from."""
    is_same: bool = True
    """True if the record can be taken over without a write."""
    has_named_ids: bool = True
    """False if the adoption names other records by their ids."""


def find_obstacle(facts: AdoptionFacts) -> Obstacle | None:
    """Return the first reason to leave the record alone, or None if the RecordSet takes it over."""
    # In a shared zone the record may be another cluster's, and both clusters would then edit and delete it.
    if not facts.may_adopt_in_shared_zone or (facts.is_shared and not facts.is_asked):
        return Obstacle.SHARED_ZONE
    if facts.is_empty:
        return Obstacle.EMPTY
    # This comes before any look at the content, so that a team learns nothing by guessing values.
    if not facts.namespace_may_adopt:
        return Obstacle.NOT_PERMITTED
    # A RecordSet that only happens to have the same name must not get somebody else's record, and delete it later.
    if not facts.is_asked:
        return Obstacle.NOT_ASKED
    # The record may belong to a person, or to another deployment of ExternalDNS that is still running.
    if not facts.is_proven:
        return Obstacle.NOT_PROVEN
    # That ExternalDNS may still run, and both would then write the record. Overwrite says that this is meant.
    if facts.is_marked and not facts.needs_marker and not facts.overwrites:
        return Obstacle.MARKED
    # The takeover would change what DNS answers, and nobody has asked for that.
    if not facts.overwrites and not facts.is_same:
        return Obstacle.DIFFERS
    # These are other records than the author meant, even if they have the same values.
    if not facts.has_named_ids:
        return Obstacle.OTHER_IDS
    return None


def may_namespace_adopt(namespace: str, zone_namespace: str, *, allows_adoption: bool) -> bool:
    """Return True for the Zone's own namespace, and for all others while the Zone permits their adoption."""
    return allows_adoption or namespace == zone_namespace


def must_find_record(*, is_asked: bool, creates_missing: bool) -> bool:
    """Return True if a RecordSet that never had a record fails where the provider has none."""
    return is_asked and not creates_missing


def accepts_adjusted_ttl(*, keeps_ttl: bool, overwrites: bool) -> bool:
    """Return True if a record counts as equal although its provider, which adjusts TTLs, has stored another one."""
    return keeps_ttl or not overwrites


def is_removable_type(type_: str) -> bool:
    """Return True if a takeover may remove a record of this other type: an address or a CNAME."""
    return type_ in {"A", "AAAA", "CNAME"}
