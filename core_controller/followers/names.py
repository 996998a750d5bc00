"""Sorts the items and RecordSets of one owner name into originals, copies and overrides. Pure."""

from dataclasses import dataclass
from functools import cached_property

from core_controller.followers import writes
from core_controller.followers.aliases import CNAME, AliasCopy, find_alias_copy, find_former_addresses
from core_controller.followers.snapshot import Entry, NameFacts, PairFacts, set_key
from core_controller.zoneunit.plan.ownership.conflicts import ItemOwner
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.contract.follower_copies import HOST_TYPES
from libdnsapi.dns.record_set_key import RecordSetKey
from libdnsapi.rules.access.permissions import may_override
from libdnsapi.rules.ownership.owners import conflict


@dataclass(frozen=True)
class NamePair:
    """One owner name at a leader and at its follower."""

    zones: PairFacts
    facts: NameFacts

    @property
    def follower(self) -> ObjectKey:
        """The follower's key."""
        return self.zones.pair.follower.key

    @cached_property
    def published(self) -> dict[RecordSetKey, Entry]:
        """The leader's items that own a record. One that its successor has replaced keeps its mark for a moment."""
        # An item without a mark may ask for somebody else's record, whose name it must not get at the follower.
        owners = [entry for entry in self.facts.originals if entry.place.is_marked and self._is_needed(entry)]
        staying = [set_key(entry.item) for entry in owners if not entry.ends]
        published = {}
        for entry in owners:
            key = set_key(entry.item)
            is_replaced = entry.item.is_leaving and any(map(key.conflicts_with, staying))
            if not is_replaced:
                published[key] = entry
        return published

    @cached_property
    def possible_records(self) -> list[RecordSetItem]:
        """The leader's items that have a record, or may have one."""
        return [original.item for original in self.facts.originals if original.place.may_have_record]

    def _is_needed(self, original: Entry) -> bool:
        return self.zones.pair.needs(original.item)

    @cached_property
    def alias_copy(self) -> AliasCopy | None:
        """The CNAME that answers for the name's aliases at the follower, if any."""
        return find_alias_copy(self.zones.pair, self.facts, self.published)

    @cached_property
    def superseded(self) -> list[Entry]:
        """The published items that wait for their deletion, and whose copies give way to another form before that."""
        former = find_former_addresses(self.zones.pair, self.facts, self.published.values())
        if self.alias_copy is not None:
            return former
        # Without a CNAME, a copy of the same type is in nobody's way. So it waits with its original.
        aliases = [entry for entry in former if self.zones.pair.fits_cname(entry.item)]
        return [entry for entry in aliases if set_key(entry.item) not in self.copies]

    @cached_property
    def originals(self) -> dict[RecordSetKey, Entry]:
        """The published items, by the record set that their copies have."""
        copied = [self._as_copied(entry) for entry in self.published.values() if entry not in self.superseded]
        return {set_key(entry.item): entry for entry in copied}

    def _as_copied(self, original: Entry) -> Entry:
        found = self.alias_copy
        return found.cname if found and original in found.aliases else original

    def is_behind_cname(self, key: RecordSetKey) -> bool:
        """Return True if the CNAME of an alias keeps a record set out. It does until an override has replaced it."""
        if self.alias_copy is not None:
            return key != CNAME
        if not self.own_entries or key.type in HOST_TYPES:
            return False
        cnames = (entry for entry in self.facts.entries.values() if set_key(entry.item) == CNAME)
        has_copied_cname = any(cname not in self.own_entries for cname in cnames)
        return has_copied_cname and any(self.zones.pair.fits_cname(entry.item) for entry in self.published.values())

    def aliases_of(self, key: RecordSetKey) -> tuple[Entry, ...]:
        """Return the aliases that a record set of the follower is the copy of."""
        return self.alias_copy.aliases if self.alias_copy and key == CNAME else ()

    @cached_property
    def copies(self) -> dict[RecordSetKey, RecordSet]:
        """The copies. Their keys count, because somebody may have removed the label or the annotation."""
        return {set_key(claim.spec): claim for claim in self.facts.claims if claim.has_copy_key}

    @cached_property
    def own_entries(self) -> list[Entry]:
        """The follower's items that are no copies."""
        return [entry for key, entry in self.facts.entries.items() if key != writes.copy_key(self.follower, entry.item)]

    def find_related(self, key: RecordSetKey) -> list[Entry]:
        """Return the leader's items that have, or may soon get, the clients of a record set."""
        return [new for new in self._answering if new.item.type == key.type or key.cname_excludes(set_key(new.item))]

    @cached_property
    def _answering(self) -> list[Entry]:
        """The leader's items that have clients or may soon get some, in the form of their copies."""
        answering = []
        for original in self.facts.originals:
            if original.place.may_have_record and self._is_needed(original) and original not in self.superseded:
                answering.append(self._as_copied(original))
        return answering

    def find_overrides(self, original: RecordSetItem) -> list[Entry]:
        """Return the follower's own items that rightly stand in the place of an original's copy."""
        overrides: list[Entry] = []
        if not self.own_entries:
            return overrides
        copy = self._as_copy(original)
        namespaces = original.key.namespace, self.follower.namespace
        for entry in self.own_entries:
            if entry.ends or not may_override(entry.item.record_set_namespace, *namespaces):
                continue
            if conflict(copy, [ItemOwner(entry.item)], self.zones.rules):
                overrides.append(entry)
        return overrides

    def replaces(self, new: RecordSetKey, copy: RecordSet) -> bool:
        """Return True if a record set has a copy that the follower's provider cannot have beside this one."""
        if new not in self.copies:
            return False
        old = self.facts.entries.get(copy.key)
        if old is None:
            return set_key(copy.spec).conflicts_with(new)
        return conflict(self._as_copy(self.originals[new].item), [ItemOwner(old.item)], self.zones.rules) is not None

    def _as_copy(self, original: RecordSetItem) -> ItemOwner:
        return ItemOwner(original.model_copy(update={"record_set_namespace": self.follower.namespace}))

    def has_record(self, copy: RecordSet | None) -> bool:
        """Return True if a copy exists, and owns a record at the follower."""
        return copy is not None and copy.key in self.facts.entries and self.facts.entries[copy.key].place.is_marked
