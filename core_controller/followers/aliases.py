"""Decides whether one CNAME is the copy of a name's aliases. The planner then takes it for the original. Pure."""

from collections.abc import Collection, Mapping
from typing import NamedTuple

from core_controller.followers import writes
from core_controller.followers.snapshot import Entry, NameFacts, set_key
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.status.followers import ALIAS_TYPE_ANNOTATION
from libdnsapi.contract.follower_copies import HOST_TYPES, ZonePair, alias_target, as_cname
from libdnsapi.dns.record_set_key import RecordSetKey

CNAME = RecordSetKey("CNAME")


class AliasCopy(NamedTuple):
    """The aliases of one target, and the CNAME that answers for them."""

    cname: Entry
    """The first alias, written as a CNAME."""
    aliases: tuple[Entry, ...]


def find_former_addresses(pair: ZonePair, facts: NameFacts, published: Collection[Entry]) -> list[Entry]:
    """Return the addresses that wait for their deletion, and have another form than all those that stay.

    A host that moves from a dual-stack load balancer to an IPv4 address leaves such an AAAA alias behind. The follower
    can have only one form, and the addresses that stay decide which. If none stays, each copy waits with its original.
    """
    addresses = [entry for entry in published if entry.item.type in (RecordType.A, RecordType.AAAA)]
    staying_forms = {_read_form(pair, entry) for entry in addresses if not entry.ends}
    if not staying_forms:
        return []
    former = []
    for entry in addresses:
        # A retained record goes on answering, and a backup's deletion proves nothing.
        may_stay = entry.item.key in facts.retaining or entry.item.restored is not None
        if not may_stay and _read_form(pair, entry) not in staying_forms:
            former.append(entry)
    return former


def _read_form(pair: ZonePair, address: Entry) -> str:
    """Return the target of the CNAME that could answer for an address, or ""."""
    return alias_target(address.item) if pair.fits_cname(address.item) else ""


def find_alias_copy(pair: ZonePair, facts: NameFacts, owners: Mapping[RecordSetKey, Entry]) -> AliasCopy | None:
    """Return the CNAME that a name has or gets. It stays when another type appears, because the host needs it."""
    former = find_former_addresses(pair, facts, owners.values())
    published = {key: entry for key, entry in owners.items() if entry not in former}
    aliases = {key: entry for key, entry in published.items() if pair.fits_cname(entry.item)}
    if not aliases or CNAME in published:
        return None
    copy_key = writes.copy_key(pair.follower.key, as_cname(aliases[min(aliases)].item))
    copy = next((claim for claim in facts.claims if claim.key == copy_key), None)
    copy_entry = facts.entries.get(copy_key)

    # After `follows.aliases` is removed, an existing CNAME still follows its alias, but no new one is made.
    has_alias_copy = copy is not None and ALIAS_TYPE_ANNOTATION in copy.metadata.annotations
    if not (pair.copies_aliases or has_alias_copy):
        return None

    # A CNAME excludes all other types, so it may not enter a name at which the follower has other records.
    has_entered = copy_entry is not None and not copy_entry.ends
    if not has_entered and _is_occupied(pair, facts, published.keys() - aliases.keys()):
        return None

    # An alias that comes later, perhaps from another namespace, must not redirect the CNAME.
    current = copy.original_key if copy else None
    first, *others = sorted(aliases.values(), key=lambda alias: (alias.item.key != current, alias.item.type))

    # A new CNAME must hide none of the leader's other records, not even one that is about to be published.
    is_new = copy is None and copy_entry is None
    possible = [entry.item for entry in facts.originals if entry.place.may_have_record and entry not in former]
    if is_new and not pair.gets_cname(first.item, possible):
        return None

    with_same_target = [alias for alias in others if alias_target(alias.item) == alias_target(first.item)]
    return AliasCopy(Entry(as_cname(first.item), first.place), (first, *with_same_target))


def _is_occupied(pair: ZonePair, facts: NameFacts, other_originals: set[RecordSetKey]) -> bool:
    """Return True if the follower has a record at the name that the CNAME must not replace."""
    for key, entry in facts.entries.items():
        if entry.item.type not in HOST_TYPES:
            return True  # A CNAME can take the place of addresses, but not of an MX or a TXT.
        if entry.ends:
            continue
        is_override = key != writes.copy_key(pair.follower.key, entry.item)
        if is_override or set_key(entry.item) in other_originals:
            return True
    return False
