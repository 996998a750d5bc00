"""The state of one record set: all that a decision may know about it. Pure."""

from dataclasses import dataclass, replace

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import Dialect, Guard, RecordSet
from libdnsapi.engine.zone.model import outcomes
from libdnsapi.engine.zone.model.attempts import Attempt
from libdnsapi.engine.zone.model.descriptions import shown
from libdnsapi.engine.zone.model.items import Item, Mark
from libdnsapi.engine.zone.model.outcomes import RecordOutcome, outcome
from libdnsapi.engine.zone.model.record_sets import Seen, blocked_by, in_place_of
from libdnsapi.engine.zone.model.replaced import ReplacedRecord
from libdnsapi.engine.zone.model.ttls import adjusted
from libdnsapi.engine.zone.plan.evidence.fingerprints import pack_records
from libdnsapi.engine.zone.plan.evidence.phases import Phase
from libdnsapi.engine.zone.plan.evidence.writes import Evidence


@dataclass(slots=True, eq=False)
class RecordState:
    """The wanted, proven, sent and observed state of one record set. It is built for one plan and never changed."""

    item: Item
    """The ledger item, with the wanted content. `item.facts` has its ownership mark and record ids."""
    evidence: Evidence
    """The evidence from the item's stored writes."""
    seen: Seen
    """The record sets that the last read showed at the item's name."""
    observed: RecordSet | None
    """The record set in `seen` that could belong to the item, or None."""
    attempt: Attempt
    leaves: bool
    """True if the record set is to be deleted, alone or with its zone."""
    dialect: Dialect
    zone_id: str
    is_shared: bool
    replaced: ReplacedRecord | None = None
    """The old content, if a change that is not atomic may have deleted it."""
    hides_values: bool = False
    has_other_active: bool = False
    """True if another cluster is active in the zone, while this Zone has no role."""

    @property
    def may_have_new_owner(self) -> bool:
        """True if content that the item has not written is somebody else's record, and no drift."""
        return self.item.was_unattended or self.has_other_active

    @property
    def key(self) -> ObjectKey:
        """The item's key."""
        return self.item.key

    @property
    def wanted(self) -> str:
        """The digest of the wanted content, or "" for none."""
        return "" if self.leaves else self.item.digest

    @property
    def has_mark(self) -> bool:
        """True if the status has a mark for this zone, name and type."""
        return self.item.facts.mark == self.item.mark_in(self.zone_id)

    @property
    def is_as_desired(self) -> bool:
        """True if the provider shows the wanted record set, possibly with a TTL that the provider adjusted."""
        item = self.item
        observed = self.observed
        last = self.evidence.last
        if observed is None:
            return False
        if item.desired is not None and self.dialect.matches(item.desired, observed):
            return True
        ttl = adjusted(item, observed, self.dialect)
        mark = item.facts.mark
        is_result = last is not None and last.shows_values and last.content == item.digest
        return ttl is not None and (is_result or (mark is not None and mark.ttl == ttl))

    @property
    def was_accepted_before(self) -> bool:
        """True if the provider has already accepted the wanted change."""
        applied = self.evidence.applied
        if applied is not None and applied.content == self.wanted:
            return True
        last = self.evidence.last
        if last is not None and last.phase is Phase.IGNORED and last.content == self.wanted:
            return True
        repeat = self.attempt.repeat
        return repeat is not None and repeat.digest == self.wanted

    @property
    def survived_refusal(self) -> bool:
        """True if a refused batch may have been applied in part, and the wanted record set is there."""
        return self.dialect.traits.bulk and self.is_as_desired

    @property
    def absence_is_doubtful(self) -> bool:
        """True if our record set is missing without a confirmed deletion, and one read cannot prove that it is gone.

        A provider without a guard may answer with an empty list instead of an error.
        """
        if any(found.key.set_key == self.item.set_key for found in self.seen):
            return False
        may_exist = self.item.facts.mark is not None or bool(self.evidence.contents)
        return may_exist and not self.evidence.is_deleted and self.dialect.traits.guard is Guard.NONE

    @property
    def lost(self) -> RecordSet | None:
        """The record set that our change was replacing, if the provider now shows nothing in its place."""
        old = self.replaced.content(self.item.desired) if self.replaced else None
        if old is None or in_place_of(self.item, self.seen) or blocked_by(old, self.seen, self.dialect):
            return None
        return None if any(found.key == old.key for found in self.seen) else old

    @property
    def may_be_lost(self) -> bool:
        """True if a lagging read can hide that a failed change has deleted the old content."""
        unseen = self.evidence.unseen
        return self.replaced is not None and unseen is not None and unseen.phase is Phase.UNPROVEN

    def shown(self, found: RecordSet) -> str:
        """Describe a record set that may be somebody else's for the item's status."""
        return shown(found, self.dialect, hidden=self.hides_values)

    def mark_for(self, digest: str, content: RecordSet | None = None) -> Mark:
        """Return the ownership mark that the item gets for the content with this digest."""
        item = self.item
        known = item.facts.mark
        if digest == item.digest:
            content = item.desired
        records = known.records if known and known.digest == digest else ""
        if not records and content is not None:
            records = pack_records(content, self.dialect)
        return replace(item.mark_in(self.zone_id), digest=digest, records=records)

    def programmed(self, observed: RecordSet) -> RecordOutcome:
        """Return the item's result if this record set is its own and needs no change."""
        mark = replace(self.mark_for(self.dialect.digest(observed)), ttl=adjusted(self.item, observed, self.dialect))
        result = outcome(self.item, outcomes.programmed(self.item))
        return replace(result, mark=mark, data=self.dialect.record_set_data(observed))
