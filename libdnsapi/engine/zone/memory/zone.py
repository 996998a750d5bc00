"""The in-memory state of one zone between passes: the last observation and the failures.

Safety does not depend on it. After a restart, everything is read again.
"""

from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from libdnsapi.api.dns.permitted_markers import PermittedMarkers
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import Dialect, ProviderZone
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.zone.memory.attempts import Attempts
from libdnsapi.engine.zone.memory.backoffs import Backoffs
from libdnsapi.engine.zone.memory.comparison import Comparison
from libdnsapi.engine.zone.memory.content import ZoneContent
from libdnsapi.engine.zone.memory.ledger_cache import LedgerCache
from libdnsapi.engine.zone.memory.listing import RecordListing
from libdnsapi.engine.zone.memory.lookup import ZoneLookup
from libdnsapi.engine.zone.memory.polling import Polling
from libdnsapi.engine.zone.memory.two_lists import TwoLists
from libdnsapi.engine.zone.model.actions import Plan
from libdnsapi.engine.zone.model.active_passive_roles import StoredRole
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.items import LedgerObject
from libdnsapi.engine.zone.model.observation import Observation, ObservedZone
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import UnitState
from libdnsapi.engine.zone.plan.sending.choice import DRIFTED
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.runtime.backoff import Random


@dataclass(slots=True)
class ZoneMemory:
    """The in-memory state of one ZoneUnit, in seven parts, with the updates that concern several parts.

    The steps of a pass use the parts directly. Only a part's own methods change its fields.
    """

    uid: str
    """The ZoneUnit's uid. A new ZoneUnit with the same name gets a new memory."""
    ledger_cache: LedgerCache = field(default_factory=LedgerCache)
    lookup: ZoneLookup = field(kw_only=True)
    backoffs: Backoffs = field(default_factory=Backoffs)

    zone_id: str = ""
    """The provider's zone that `content`, `comparison`, `polling` and `attempts` belong to, or ""."""
    content: ZoneContent = field(kw_only=True)
    comparison: Comparison = field(default_factory=Comparison)
    polling: Polling = field(default_factory=Polling)
    attempts: Attempts = field(default_factory=Attempts)

    # The ledger

    def note_edits(self, facts: LedgerObject, dialect: Dialect) -> None:
        """Remember the published content of edited items, to prove ownership if the zone becomes shared."""
        known = self.ledger_cache.objects.get(facts.key)
        if known is not None and known[1].generation != facts.generation and dialect.traits.tags_zones:
            self.attempts.note_edits(known[1], facts, self.content.records or {}, dialect)

    def note_role(self, role: StoredRole | None) -> None:
        """Parse and decide about all items again if the stored role has changed."""
        if role != (old := self.ledger_cache.role):
            self.ledger_cache.note_role(role)
            self.content.attention.forget()
            if old is not None and role is not None and role.suspects_writes(old):
                self.comparison.make_due()

    def note_other_active(self, *, has_other_active: bool) -> None:
        """Decide about all names again if another cluster has become active, or is no longer."""
        if has_other_active != self.ledger_cache.has_other_active:
            self.ledger_cache.note_other_active(has_other_active=has_other_active)
            self.content.attention.forget()

    def state_stored(self, state: UnitState, items: Container[ObjectKey]) -> None:
        """Forget the changes and record sets that are no longer in the ledger, and the markers that are gone."""
        self.attempts.keep_only(items, self.content.marker_names)
        self.polling.keep_only(state)

    # A round

    def turn_to(self, zone_id: str) -> None:
        """Reset the cached state of the provider's zone if the ZoneUnit now uses a zone with another id."""
        if zone_id == self.zone_id:
            return
        lists = self.content.lists
        self.zone_id = zone_id
        self.content = ZoneContent(lists=lists and TwoLists(lists.dialect, lists.clock))
        self.comparison, self.polling, self.attempts = Comparison(), Polling(), Attempts()

    def give_new_chance(self, circumstances: tuple[object, ...]) -> None:
        """Retry failed calls now if the identity, the class or the reconcile request has changed.

        The same applies when another Zone of this domain appears or disappears, because it may have been in the way.
        """
        if circumstances != self.backoffs.circumstances:
            self.lookup.look_again_now()
            self.backoffs.start_again(circumstances)
            self.attempts.end_waits()

    def note_identity(self, generation: int) -> None:
        """Schedule a drift check after an edit of an identity that names its zones: it may show other records now."""
        if self.lookup.identity_generation not in (None, generation):
            self.comparison.make_due()
        self.lookup.note_identity(generation)

    def note_permission(self, *, allows_adoption: bool) -> None:
        """Decide about all names again if the annotation allow-adoption has changed."""
        if allows_adoption != self.ledger_cache.allows_adoption:
            self.ledger_cache.note_permission(allows_adoption=allows_adoption)
            self.content.attention.forget()

    def note_permitted_markers(self, permitted: PermittedMarkers) -> None:
        """Decide about all names again if the annotation allow-marker-adoption has changed."""
        if permitted != self.ledger_cache.permitted_markers:
            self.ledger_cache.note_permitted_markers(permitted)
            self.content.attention.forget()

    def note_request(self, snapshot: ZoneSnapshot) -> None:
        """After a new reconcile request, try everything again that the provider has refused."""
        if self.backoffs.take_request(snapshot):
            self.attempts.retry([*self.attempts.by_item, *snapshot.unsettled_items], snapshot.items)

    def planned(self, snapshot: ZoneSnapshot, plan: Plan) -> None:
        """Note that all changes so far have a plan, and which names need another decision or another read."""
        self.ledger_cache.planned()
        self.content.planned(snapshot, plan)
        for key in (notice.key for notice in plan.notices if notice.reason == DRIFTED):
            self.attempts.note_drift(snapshot.items[key], self.content.records or {}, snapshot.dialect)
        if not self.content.stale_names or self.next_read(snapshot.now) != snapshot.now:
            self.content.reading_rests()

    # The zone

    def zone_read(self, zone: ProviderZone) -> None:
        """Store the zone as the provider shows it."""
        self.lookup.found(zone)
        if zone.id == self.content.lost:
            self.content.zone_may_exist()

    def zone_not_found(self, zone_id: str) -> None:
        """Note that this zone does not exist."""
        self.lookup.not_found(zone_id)
        if zone_id == self.zone_id:
            self.content.zone_lost(zone_id)
            self.comparison.zone_lost()

    def note_adoption(self, adoption: object) -> None:
        """Read the zone again after an edit of `spec.adoption`, whose effect depends on whether the zone exists."""
        if adoption != self.lookup.adoption:
            self.lookup.note_adoption(adoption)
            self.zones_in_doubt()

    def zones_in_doubt(self) -> None:
        """Schedule a new read of the zone and of the list of the domain's zones."""
        self.lookup.start_again()
        self.content.zone_may_exist()

    def take_created(self, zone: ProviderZone, snapshot: ZoneSnapshot, random: Random) -> None:
        """Store a zone that was just created."""
        self.turn_to(zone.id)
        self.lookup.start_again()
        self.lookup.found(zone)
        self.content.zone_created()
        self.comparison.zone_created(snapshot, random)
        self.backoffs.writing.clear()
        self.polling.zone_change_accepted(snapshot.now, snapshot.settings)

    def creation_failed(self, token: str, error: ServiceError, now: datetime, settings: ZoneUnitSettings) -> None:
        """Note that the call to create a zone failed. The zone may still have been created."""
        self.lookup.creation_failed(token, error, now)
        if error.failure is not Failure.ZONE_TOKEN_USED:
            self.backoffs.writing.note(error, now, settings)

    def tags_changed(self, added: Mapping[str, str], removed: Container[str]) -> None:
        """Note that the provider accepted a change of tags."""
        self.backoffs.tagging.clear()
        kept = {key: value for key, value in (self.content.tags or {}).items() if key not in removed}
        self.content.tags_read({**kept, **added})

    # Record sets

    def take_list(self, listing: RecordListing, now: datetime | None = None) -> None:
        """Store the result of a complete list."""
        self.content.take_list(listing)
        self.comparison.list_ended(listing, now)

    def batch_sent(self, names: Iterable[str], now: datetime) -> None:
        """Note that calls for these names begin."""
        self.comparison.batch_sent(names)
        self.attempts.batch_sent(now)

    def call_began(self, batch: Sequence[ChangeGroup]) -> None:
        """Note that these changes are being sent."""
        self.ledger_cache.member_edits.sent(group.name for group in batch)
        self.attempts.call_began(batch)
        if self.content.lists is not None:
            self.content.lists.sent(batch)

    def batch_accepted(
        self, batch: Sequence[ChangeGroup], change_id: str, now: datetime, settings: ZoneUnitSettings
    ) -> None:
        """Note that the provider accepted a batch. Without a change id, it is complete."""
        self.content.names_changed(group.name for group in batch)
        self.comparison.batch_accepted()
        self.polling.batch_accepted(change_id, now, settings)
        self.backoffs.writing.clear()
        self.attempts.batch_accepted(batch, now, settings)

    def change_completed(self, ref: str, names: frozenset[str], age: timedelta) -> None:
        """Note that the provider reported a change as complete after this time."""
        self.settle(ref, names)
        self.polling.note_duration(age)

    def settle(self, ref: str, names: frozenset[str], *, confirmed: bool = True) -> None:
        """Note that a change is complete, and schedule the read of its names."""
        self.polling.settle(ref, names)
        self.content.change_ended(names, confirmed=confirmed, put_off=self.polling.floods.names)

    # What plans see

    def sight(self) -> ObservedZone:
        """Return the last known state of the provider's zone, without its records."""
        return ObservedZone(
            self.lookup.zone,
            self.lookup.missing,
            self.lookup.same_name,
            dict(self.lookup.used_tokens),
            self.lookup.tried_at,
            self.content.tags,
            lost=self.content.lost,
            looks=self.lookup.looks,
        )

    def unasked(self, now: datetime) -> Observation:
        """Return the known facts when the provider cannot or need not be asked. No read is scheduled then."""
        self.lookup.pause()
        if not self.backoffs.reading.rests(now):
            self.backoffs.reading.clear()
        return self.observation(now)

    def observation(self, now: datetime) -> Observation:
        """Return the provider's last known state for the planner. The records are shared, not copied.

        A change counts as complete only after its names have been read again. These names then get a decision.
        """
        settled = {
            ref: names for ref, names in self.polling.settled.items() if names.isdisjoint(self.content.stale_names)
        }
        fresh = self.content.attention.fresh
        return Observation(
            zone=self.sight(),
            records=self.content.records,
            request=self.comparison.request,
            stale_names=frozenset(self.content.stale_names),
            known_stale_names=self.content.known_stale_names,
            fresh=None if fresh is None else fresh.union(*settled.values()),
            settled=frozenset(settled),
            rejections=self.attempts.rejections(),
            repeats=self.attempts.repeats(now),
            reading=self.backoffs.reading.hold if self.backoffs.reading.rests(now) else None,
            writing=self.backoffs.writing.hold if self.backoffs.writing.rests(now) else None,
            tagging=self.backoffs.tagging.hold if self.backoffs.tagging.rests(now) else None,
            last_tagging=self.backoffs.tagging.hold,
            sent_at=self.attempts.sent_at,
            next_read=self.next_read(now),
            read_again=self.content.rereads.checked,
            edited_from=self.attempts.edited_from(),
            markers=self.content.markers,
            apex=self.content.apex.sight(),
            unowned=self.content.unowned,
            hosts=self.content.hosts,
            parents=self.content.losses.parents,
            neighbours=frozenset(self.content.neighbours),
            marker_index=self.content.marker_index,
            name_index=self.content.name_index,
            resting=self.content.resting,
            suspects_first=self.attempts.bulk.suspects_first,
            members_edited_at=self.ledger_cache.member_edits.recent(now),
            copies_asked_at=self.ledger_cache.copy_requests.recent(now),
            networks=self.content.networks.sight(),
            compared_at=self.comparison.compared_at,
            questions=self.content.questions,
            active_record=self.content.active_record.sight(now),
            receipts=self.content.receipts.sight(now),
            repaired_twice=self.attempts.repaired_twice,
            room=self.attempts.room,
            just_read=self.content.just_read,
        )

    def next_read(self, now: datetime) -> datetime | None:
        """Return the time of the next read, or None if only an event can make one useful."""
        if self.backoffs.reading.hold is not None:
            return self.backoffs.reading.hold.until
        if not self.lookup.is_managed:
            return self.lookup.look_again_at
        is_reading = bool(self.content.stale_names) or self.comparison.listing is not None
        if is_reading and not self.content.deferred:
            return now
        times = [
            self.comparison.refresh_at,
            self.content.active_record.read_at,
            self.content.rechecks.read_at,
            self.polling.ask_at,
            self.polling.floods.look_at,
            self.content.rereads.due_at,
            *self.polling.decided_at.values(),
        ]
        return min((time for time in times if time and (time > now or not self.content.deferred)), default=None)
