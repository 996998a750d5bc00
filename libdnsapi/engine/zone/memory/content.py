"""Remembers the record sets, tags and networks of a zone, and which names must be read again."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from libdnsapi.engine.records import Records
from libdnsapi.engine.zone.memory.active_passive import ActiveRecordMemory
from libdnsapi.engine.zone.memory.active_passive_receipts import ReceiptMemory
from libdnsapi.engine.zone.memory.dirty_names import Attention
from libdnsapi.engine.zone.memory.follower_apex import ApexMemory
from libdnsapi.engine.zone.memory.listing import RecordListing
from libdnsapi.engine.zone.memory.losses import Losses
from libdnsapi.engine.zone.memory.networks import NetworkMemory
from libdnsapi.engine.zone.memory.rechecks import Rechecks
from libdnsapi.engine.zone.memory.rereads import Rereads
from libdnsapi.engine.zone.memory.two_lists import TwoLists
from libdnsapi.engine.zone.model.actions import Plan
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.hosts import HostIndex, UncoveredHosts
from libdnsapi.engine.zone.model.marker_index import MarkerIndex
from libdnsapi.engine.zone.model.marker_survey import MarkerSurvey
from libdnsapi.engine.zone.model.name_index import NameIndex
from libdnsapi.engine.zone.model.observation import ObservedZone
from libdnsapi.engine.zone.model.resting import RestingNames
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.unowned import Unowned


@dataclass(slots=True)
class ZoneContent:
    """The records, tags and networks that were read from a zone. It is reset if the unit gets another zone."""

    lost: str = ""
    """The id of the unit's own zone if that is missing."""
    tags: dict[str, str] | None = None
    """The zone's tags. None before they were read."""
    networks: NetworkMemory = field(default_factory=NetworkMemory)
    """What is known about the networks of a private zone."""
    records: Records | None = None
    """The zone's record sets by name. None before the first complete list."""
    losses: Losses = field(default_factory=Losses)
    """The record sets that have disappeared from `records`."""
    stale_names: set[str] = field(default_factory=set)
    """Names that must be read again, because their record sets may have changed."""
    interrupted: frozenset[str] = frozenset()
    """Names that the last read of stale names did not reach."""
    changed: set[str] = field(default_factory=set)
    """Names that we have changed since they were read."""
    just_read: set[str] | None = field(default_factory=set)
    """The names that were read since the last pause in reading. None means all names."""
    deferred: bool = False
    """True if the reads that are due wait for the budget, which queues the unit when it is their turn."""
    rereads: Rereads = field(default_factory=Rereads)
    """Names that may have shown old or wrong data, and when to read them again."""
    attention: Attention = field(default_factory=Attention)
    """Finds the names that need a decision."""
    resting: RestingNames = field(default_factory=RestingNames, kw_only=True)
    lists: TwoLists | None = None
    """Reads all record sets if the provider's lists can be incomplete (`Traits.best_effort`)."""
    markers: MarkerSurvey | None = None
    """What the last decision about records knew about ExternalDNS's markers. None unless the Zone's owner asks."""
    left_markers: frozenset[str] = field(default=frozenset(), kw_only=True)
    """The names of the markers that deleted records had left at that decision."""
    marker_index: MarkerIndex = field(default_factory=MarkerIndex)
    name_index: NameIndex = field(default_factory=NameIndex, kw_only=True)
    confirmations: object = None
    """The confirmed takeovers for which the names were read again."""
    questions: frozenset[tuple[str, datetime]] = frozenset()
    """The domains and `askedAt` of the child Zones for which a new read was scheduled."""
    known_stale_names: frozenset[str] = field(default=frozenset(), kw_only=True)
    """The names that were stale at the last decision about records."""
    apex: ApexMemory = field(default_factory=ApexMemory, kw_only=True)
    active_record: ActiveRecordMemory = field(default_factory=ActiveRecordMemory, kw_only=True)
    receipts: ReceiptMemory = field(default_factory=ReceiptMemory, kw_only=True)
    rechecks: Rechecks = field(default_factory=Rechecks, kw_only=True)
    above_tokens: set[str] = field(default_factory=set, kw_only=True)
    unowned: Unowned | None = field(default=None, kw_only=True)
    """What no item owned at the last decision about records."""
    is_followed: bool = field(default=False, kw_only=True)
    hosts: HostIndex = field(default_factory=HostIndex, kw_only=True)
    neighbours: set[str] = field(default_factory=set, kw_only=True)
    """The names whose warnings may have changed with the records of other names."""

    @property
    def is_shared(self) -> bool:
        """True if the zone's tag says that several clusters write to it."""
        return ObservedZone(tags=self.tags).is_shared

    @property
    def marker_names(self) -> frozenset[str]:
        """The DNS names whose ExternalDNS markers are still to be removed."""
        return self.left_markers if self.markers is None else self.markers.open_names | self.left_markers

    def tags_read(self, tags: dict[str, str]) -> None:
        """Store the zone's tags. All names get a new decision if the zone becomes shared, or stops being so."""
        was_shared, self.tags = self.is_shared, tags
        if self.is_shared != was_shared:
            self.attention.forget()

    def note_questions(self, questions: frozenset[tuple[str, datetime]]) -> None:
        """Schedule a read of the delegations that child Zones have newly asked about."""
        self.names_in_doubt(domain for domain, _ in questions - self.questions)
        self.questions = questions

    def note_names_above_tokens(self, names: set[str]) -> None:
        """Schedule a read of these names when one is new. A wildcard may be younger than the last comparison."""
        self.names_in_doubt(() if names <= self.above_tokens else names)
        self.above_tokens = names

    def note_followed(self, *, is_followed: bool) -> None:
        """Forget the unowned record sets when the zone gets a follower, which needs them from a new list."""
        if is_followed and not self.is_followed:
            self.unowned = None
        self.is_followed = is_followed

    def names_in_doubt(self, names: Iterable[str]) -> None:
        """Schedule a new read of these names."""
        self.stale_names.update(names)

    def note_confirmations(self, confirmations: object) -> bool:
        """Store the state of the owner's confirmations. Return True if it is new."""
        known, self.confirmations = self.confirmations, confirmations
        return known != confirmations

    def names_changed(self, names: Iterable[str]) -> None:
        """Note that a call of ours has, or may have, changed these names."""
        self.changed.update(names)

    def names_read(self, found: Records) -> None:
        """Store the record sets of these names. A name without any is removed."""
        self._store(found)
        self.stale_names.difference_update(found)
        self.changed.difference_update(found)
        if self.just_read is not None:
            self.just_read.update(found)

    def read_stopped(self, unread: Iterable[str]) -> None:
        """Remember the DNS names that an interrupted read of the zone did not reach."""
        self.interrupted = frozenset(unread)

    def note_budget(self, *, deferred: bool) -> None:
        """Store whether the reads that are due wait for the budget."""
        self.deferred = deferred

    def reading_rests(self) -> None:
        """Stop treating names as freshly read, because reads are paused and the next plan may come much later."""
        self.just_read = set()

    def batch_listed(self, batch: Sequence[ChangeGroup]) -> None:
        """Store the result of an accepted batch as the provider lists it now, so that the next change needs no read."""
        for group in batch:
            gone = {record_set.key for record_set in group.record_sets}
            staying = (
                record_set for record_set in (self.records or {}).get(group.name, ()) if record_set.key not in gone
            )
            self._store({group.name: (*staying, *group.after)})

    def _store(self, found: Records) -> None:
        records = self.records if self.records is not None else {}
        self.losses.note_read(records, found)
        self.neighbours |= self.hosts.note_read(records, found)
        self.name_index.note_read(found)
        # A page also has names that nobody has asked for. They need a decision only if they have changed.
        self.attention.note_read(
            [name for name in found if name in self.stale_names or found[name] != records.get(name, ())]
        )
        new_or_gone = [name for name, record_sets in found.items() if bool(record_sets) != (name in records)]
        for name, record_sets in found.items():
            if record_sets:
                records[name] = record_sets
            else:
                records.pop(name, None)
        if self.hosts.uncovered is not None:
            self.hosts.uncovered.note_changes(new_or_gone, records)
        for name in new_or_gone:
            if self._ends_wildcard_gap(name, records):
                self.neighbours.update(self.name_index.list_names_below(name.removeprefix("*.")))

    def _ends_wildcard_gap(self, name: str, records: Records) -> bool:
        """Return True if a name that has just come or gone may end the warning ParentUnanswered below it."""
        if name.startswith("*."):
            return name not in records
        is_beside_wildcard = f"*.{name.partition('.')[2]}" in records
        return is_beside_wildcard and name in records and name in self.losses.parents

    def track_uncovered_hosts(self) -> None:
        """Build that index, unless it exists. It lasts until the next complete list."""
        if self.hosts.uncovered is None and self.records is not None:
            self.hosts.uncovered = UncoveredHosts(self.records)

    def take_list(self, listing: RecordListing) -> None:
        """Replace the record sets by those of a complete list."""
        self.losses.note_list(self.records, listing.found)
        self.records, self.just_read = listing.found, None
        self.marker_index, self.hosts = MarkerIndex(listing.found), HostIndex(listing.found)
        self.name_index = NameIndex(listing.found)
        self.attention.forget()
        self.changed.clear()
        self.rechecks.schedule(None)
        self.stale_names = listing.left_in_doubt(self.stale_names)

    def change_ended(self, names: frozenset[str], *, confirmed: bool, put_off: set[str]) -> None:
        """Schedule a read of a finished change's names.

        If a confirmed change needs a read, all other names that we have changed are read with it, except those
        that are `put_off`.
        """
        if not confirmed:
            self.stale_names |= names
        elif not names.isdisjoint(self.changed):
            due = self.changed - (put_off - names)
            self.stale_names |= due
            self.changed -= due

    def planned(self, snapshot: ZoneSnapshot, plan: Plan) -> None:
        """Note which names need another decision or another read."""
        self.attention.note_decided(snapshot.objects, plan.open_names)
        if plan.open_names is not None:
            self.markers, self.unowned = plan.status.markers, plan.status.unowned
            self.left_markers = plan.left_markers
            self.known_stale_names, self.neighbours = frozenset(self.stale_names), set()
        if plan.resting is not None:
            self.resting.take(plan.resting)
        self.receipts.note_survey(plan.receipts)
        self.rechecks.note_edits(snapshot)
        self.rereads.schedule(plan.read_again, snapshot.now, snapshot.settings.unconfirmed_wait)

    def zone_created(self) -> None:
        """Note that the zone is new. It has no tags, and no records except its own NS and SOA."""
        self.tags, self.records, self.hosts, self.unowned = {}, {}, HostIndex(), None
        self.name_index = NameIndex(self.records)
        self.losses.note_list(None, {})
        self.attention.forget()

    def zone_lost(self, zone_id: str) -> None:
        """Note that the zone is missing. If it comes back, it may have other records."""
        self.lost, self.records = zone_id, None
        self.name_index = NameIndex()

    def zone_may_exist(self) -> None:
        """Stop treating the zone as missing."""
        self.lost = ""
