"""Decides whether one CNAME is the copy of a name's aliases. The planner then takes it for the original. Pure."""

from collections.abc import Mapping
from typing import NamedTuple

from core_controller.followers import writes
from core_controller.followers.snapshot import Entry, NameFacts, set_key
from libdnsapi.api._followers import ALIAS_TYPE_ANNOTATION
from libdnsapi.contract._follower_copies import HOST_TYPES, ZonePair, alias_target, as_cname
from libdnsapi.dns._record_set_key import RecordSetKey

CNAME = RecordSetKey("CNAME")


class AliasCopy(NamedTuple):
    """The aliases of one target, and the CNAME that answers for them."""

    cname: Entry
    """The first alias, written as a CNAME."""
    aliases: tuple[Entry, ...]


def find_alias_copy(pair: ZonePair, facts: NameFacts, published: Mapping[RecordSetKey, Entry]) -> AliasCopy | None:
    """Return the CNAME that a name has or gets. It stays when another type appears, because the host needs it."""
    aliases = {key: one for key, one in published.items() if pair.fits_cname(one.item)}
    if not aliases or CNAME in published:
        return None
    key = writes.copy_key(pair.follower.key, as_cname(aliases[min(aliases)].item))
    copy, entry = next((one for one in facts.claims if one.key == key), None), facts.entries.get(key)
    if not (pair.copies_aliases or (copy and ALIAS_TYPE_ANNOTATION in copy.metadata.annotations)):
        return None
    if (entry is None or entry.ends) and _is_occupied(pair, facts, published.keys() - aliases.keys()):
        return None
    # An alias that comes later, perhaps from another namespace, must not redirect the CNAME.
    current = copy.original_key if copy else None
    first, *others = sorted(aliases.values(), key=lambda one: (one.item.key != current, one.item.type))
    possible = [one.item for one in facts.originals if one.place.may_have_record]
    if not (copy or entry or pair.gets_cname(first.item, possible)):
        return None
    same = (one for one in others if alias_target(one.item) == alias_target(first.item))
    return AliasCopy(Entry(as_cname(first.item), first.place), (first, *same))


def _is_occupied(pair: ZonePair, facts: NameFacts, other_originals: set[RecordSetKey]) -> bool:
    """Return True if the follower has a record at the name that the CNAME must not replace."""
    for key, one in facts.entries.items():
        is_override = key != writes.copy_key(pair.follower.key, one.item)
        is_wanted = not one.ends and (is_override or set_key(one.item) in other_originals)
        if is_wanted or one.item.type not in HOST_TYPES:
            return True
    return False
