"""What this process remembers about one zone between passes: the last observation and the failures.

Safety does not depend on it. After a restart, everything is read again.
"""

from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta

from libdnsapi.api.dns.notices import REQUEST_MAX_LENGTH
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine._zone.memory.bulk import BulkMemory
from libdnsapi.engine._zone.memory.dirty_names import Attention
from libdnsapi.engine._zone.memory.listing import RecordListing
from libdnsapi.engine._zone.memory.losses import Losses
from libdnsapi.engine._zone.memory.member_edits import MemberEdits
from libdnsapi.engine._zone.memory.networks import NetworkMemory
from libdnsapi.engine._zone.memory.rereads import Rereads
from libdnsapi.engine._zone.memory.retries import RetryState
from libdnsapi.engine._zone.memory.two_lists import TwoLists
from libdnsapi.engine._zone.model.actions import Plan
from libdnsapi.engine._zone.model.attempts import Rejection, Repeat
from libdnsapi.engine._zone.model.changes import ChangeGroup
from libdnsapi.engine._zone.model.items import LedgerObject
from libdnsapi.engine._zone.model.marker_survey import MarkerSurvey, is_marker
from libdnsapi.engine._zone.model.observation import Observation, ZoneSight
from libdnsapi.engine._zone.model.record_sets import same_set
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine._zone.model.state import ZONE_CHANGE, UnitState
from libdnsapi.engine._zone.plan.sending.halving import batch_limit
from libdnsapi.engine.adapter import Dialect, ProviderZone, ZonePolicy
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.failures import consequence
from libdnsapi.engine.records import Records
from libdnsapi.engine.zone_settings import ZoneUnitSettings
from libdnsapi.runtime.backoff import Random, doubled

AT_ONCE = datetime.min.replace(tzinfo=UTC)
"""A time that is always in the past."""


@dataclass(slots=True)
class ZoneMemory:
    """The memory of one unit. The steps of a pass read its fields. Only its own methods change them."""

    uid: str
    """The ZoneUnit's uid. A new ZoneUnit with the same name gets a new memory."""
    zone_id: str = ""
    """The zone that tags, records and changes belong to. Empty before there is one."""
    within: bool = False
    """True if the last observation reached the zone's content. Otherwise no read of the content is scheduled."""

    zone: ProviderZone | None = None
    """The zone when it was last read. None: it must be read."""
    missing: str = ""
    """The id of a zone that does not exist."""
    lost: str = field(default="", kw_only=True)
    """The id of the unit's own zone if that is missing."""
    adoption: object = field(default=None, kw_only=True)
    """The Zone's `spec.adoption` at the last observation."""
    same_name: tuple[ProviderZone, ...] | None = None
    """All zones of the unit's domain. None: they must be listed."""
    listed_at: datetime | None = None
    """When `same_name` was listed."""
    burned: dict[str, datetime] = field(default_factory=dict)
    """Tokens that the provider reports as already used, each with the time when we learned that."""
    tried_at: datetime | None = None
    """When a zone may last have been created without our knowledge.

    That is the time of a creation without an answer, or the start of this process if it found a token.
    """

    tags: dict[str, str] | None = None
    """The zone's tags. None before they were read."""
    networks: NetworkMemory = field(default_factory=NetworkMemory, kw_only=True)
    """What is known about the networks of a private zone."""
    records: Records | None = None
    """The zone's record sets by name. None before the first complete list."""
    losses: Losses = field(default_factory=Losses, kw_only=True)
    """What has disappeared from `records`."""
    edited_from: dict[ObjectKey, str] = field(default_factory=dict, kw_only=True)
    """For items with an edit that is not sent yet: the digest of what they had published before."""
    doubtful: set[str] = field(default_factory=set)
    """Names that must be read again, because their record sets may have changed."""
    attention: Attention = field(default_factory=Attention)
    """Finds the names that need a decision."""
    version: str = ""
    """The zone's version that `records` belongs to. Empty if the provider has no versions."""
    outdated: bool = False
    """True if we have changed the zone since we read its version."""
    list_at: datetime | None = None
    """When to read the whole zone, whatever its version says. Not every change at a provider raises the version."""
    listing: RecordListing | None = None
    """The complete list that is being read. Changes of the ledger may interrupt it."""
    lists: TwoLists | None = field(default=None, kw_only=True)
    """With `Traits.best_effort`, all record sets are read through this."""
    changed: set[str] = field(default_factory=set)
    """Names that we have changed since they were read."""
    settled: dict[str, frozenset[str]] = field(default_factory=dict)
    """Changes that are complete at the provider, with the names that must be read again."""
    ask_at: datetime | None = None
    """When to ask about the oldest pending change. None: now, if there is one."""
    took: timedelta | None = None
    """The shortest time after which a change was found complete, since the zone last had no pending change."""
    decided_at: dict[str, datetime] = field(default_factory=dict)
    """For changes without an answer: when the provider has certainly applied or dropped them."""

    rejections: dict[ObjectKey, Rejection] = field(default_factory=dict)
    """Items that the provider refused, and when to send them again."""
    bulk: BulkMemory = field(default_factory=BulkMemory, kw_only=True)
    """With `Traits.bulk`: the search for the wrong record sets of failed batches."""
    repeats: dict[ObjectKey, Repeat] = field(default_factory=dict)
    """Contents that the provider accepted more than once, because they did not appear or disappeared again."""
    stale: dict[ObjectKey, int] = field(default_factory=dict)
    """How often in a row a write failed because the record had changed since it was read."""
    reading: RetryState = field(default_factory=RetryState)
    """Failures of reads, and of getting credentials."""
    writing: RetryState = field(default_factory=RetryState)
    """Failures of creating or deleting the zone, and of batches of records."""
    tagging: RetryState = field(default_factory=RetryState)
    """Failures of changing tags."""

    refresh_at: datetime | None = None
    """When to look at the zone's version or, at `list_at`, to compare the whole zone."""
    look_again_at: datetime | None = None
    """When to look again at a zone that cannot be used now."""
    looks: int = 0
    """How often in a row the zone could not be used."""
    request: str | None = None
    """The last reconcile request (annotation reconcile-request) that was answered."""

    ledger: dict[ObjectKey, tuple[int, LedgerObject]] = field(default_factory=dict)
    """Ledger objects in short form, each with its resource version."""
    state: tuple[str, UnitState] | None = None
    """The stored state of the unit, with its resource version. It is parsed once per version."""
    unsaved: tuple[UnitState, UnitState] | None = None
    """The stored state with an intent, and the same with the provider's answer, which the next write stores."""
    checked: set[ObjectKey] = field(default_factory=set)
    """Ledger objects that this process has already compared with the live ledger."""
    arrived_at: datetime | None = None
    """When the ledger's spec last changed."""
    member_edits: MemberEdits = field(default_factory=MemberEdits, kw_only=True)
    """The names whose members have just changed."""
    unplanned: bool = False
    """True from a change of the ledger's spec, or any other event that queues the unit, until the next plan."""
    imminent_since: datetime | None = None
    """Since when statuses and polling wait for a small change that the budget is about to allow."""
    circumstances: tuple[object, ...] = ()
    """The inputs of failed calls. When they change, these calls are tried again at once."""
    identity_generation: int | None = field(default=None, kw_only=True)
    """With `Traits.grants_zones`: the identity's generation at the last observation."""
    allows_adoption: bool = field(default=False, kw_only=True)
    """Whether the Zone allowed adoption at the last decision."""
    compared_at: datetime | None = field(default=None, kw_only=True)
    """When the last complete list was read."""
    sent_at: datetime | None = None
    """When the last batch was sent."""
    rereads: Rereads = field(default_factory=Rereads)
    """Names that may have shown old or wrong data, and when to read them again."""
    retried: str | None = None
    """The last reconcile request for which refused record sets were released for another try."""
    markers: MarkerSurvey | None = None
    """What the last decision about records knew about ExternalDNS's markers. None unless the Zone's owner asks."""

    @property
    def marker_names(self) -> frozenset[str]:
        """The names whose markers a removal would still remove."""
        return frozenset() if self.markers is None else self.markers.open_names

    # The ledger

    def change_arrived(self) -> None:
        """Note an event that the next plan must look at."""
        self.unplanned = True

    def ledger_object_read(self, version: int, facts: LedgerObject, now: datetime) -> None:
        """Store a new version of a ledger object."""
        known = self.ledger.get(facts.key)
        if known is None or (known[1].generation, known[1].foreign) != (facts.generation, facts.foreign):
            self.arrived_at, self.unplanned = now, True
            self.member_edits.note(known[1] if known else None, facts, now)
        self.ledger[facts.key] = (version, facts)

    def note_edits(self, facts: LedgerObject, dialect: Dialect) -> None:
        """Remember what edited items have published. If the zone becomes shared now, their marks cannot tell."""
        known = self.ledger.get(facts.key)
        if known is None or known[1].generation == facts.generation or not dialect.traits.tags_zones:
            return
        for old in known[1].items:
            new = facts.by_key.get(old.key)
            if new is not None and new.digest != old.digest:
                observed = same_set(old, (self.records or {}).get(old.name, ()))
                if observed is not None and dialect.digest(observed) == old.digest:
                    self.edited_from[old.key] = old.digest

    def ledger_gathered(self, present: Container[ObjectKey]) -> None:
        """Forget the ledger objects that are gone."""
        self.ledger = {key: known for key, known in self.ledger.items() if key in present}

    def ledger_checked(self, places: Iterable[ObjectKey]) -> None:
        """Note that these ledger objects match the live ledger."""
        self.checked.update(places)

    def state_of(self, version: str, parse: Callable[[], UnitState]) -> UnitState:
        """Return the unit's state at this resource version, with an answer that is not stored yet."""
        if self.state is None or self.state[0] != version:
            self.state = version, parse()
        return self.with_answer(self.state[1])

    def with_answer(self, stored: UnitState) -> UnitState:
        """Return the stored state plus the unsaved change id. If the stored state has changed, forget that id."""
        if self.unsaved is not None and self.unsaved[0].to_state() == stored.to_state():
            return self.unsaved[1]
        self.unsaved = None
        return stored

    def answer_deferred(self, stored: UnitState, after: UnitState) -> None:
        """Keep the provider's answer to an intent for the next write."""
        self.unsaved = stored, after

    def state_stored(self, state: UnitState, items: Container[ObjectKey]) -> None:
        """Forget the changes and record sets that are no longer in the ledger, and the markers that are gone."""

        def stays(key: ObjectKey) -> bool:
            return key in items or (is_marker(key) and key.name in self.marker_names)

        self.rejections = {key: each for key, each in self.rejections.items() if stays(key)}
        self.edited_from = {key: digest for key, digest in self.edited_from.items() if key in items}
        self.stale = {key: count for key, count in self.stale.items() if stays(key)}
        self.repeats = {key: each for key, each in self.repeats.items() if stays(key)}
        refs = {change.ref for change in state.pending_record_set_changes}
        if state.pending_zone_change is not None:
            refs.add(ZONE_CHANGE)
        self.settled = {ref: names for ref, names in self.settled.items() if ref in refs}
        self.decided_at = {ref: at for ref, at in self.decided_at.items() if ref in refs}

    # A round

    def turn_to(self, zone_id: str) -> None:
        """Forget everything about the previous zone if the unit now uses another one."""
        if zone_id == self.zone_id:
            return
        self.zone_id, self.networks, self.lost = zone_id, NetworkMemory(), ""
        self.tags, self.records, self.listing, self.refresh_at, self.version = None, None, None, None, ""
        self.list_at, self.ask_at, self.rereads, self.edited_from = None, None, Rereads(), {}
        self.attention.forget()
        if self.lists is not None:
            self.lists.sent(())
        for known in (self.doubtful, self.changed, self.settled, self.decided_at, self.rejections, self.repeats):
            known.clear()

    def give_new_chance(self, circumstances: tuple[object, ...]) -> None:
        """Retry failed calls now if the identity, the class or the reconcile request has changed.

        The same applies when another Zone of this domain appears or disappears, because it may have been in the way.
        """
        if circumstances != self.circumstances:
            if self.look_again_at is not None:
                self.look_again_at, self.looks = AT_ONCE, 0
            for trouble in (self.reading, self.writing, self.tagging):
                trouble.clear()
            self.rejections = {
                key: rejection for key, rejection in self.rejections.items() if rejection.retry_at in (None, AT_ONCE)
            }
            self.circumstances = circumstances

    def note_identity(self, generation: int) -> None:
        """Compare the zone after an edit of an identity that names its zones: it may show them differently now."""
        if self.identity_generation not in (None, generation):
            self.refresh_at = self.list_at = None
        self.identity_generation = generation

    def note_permission(self, *, allows_adoption: bool) -> None:
        """Decide about all names again if the annotation allow-adoption has changed."""
        if allows_adoption != self.allows_adoption:
            self.allows_adoption = allows_adoption
            self.attention.forget()

    def note_request(self, snapshot: ZoneSnapshot) -> None:
        """After a new reconcile request, try everything again that the provider has refused."""
        request, zone = snapshot.reconcile_request, snapshot.unit.status.zone
        handled = zone.handled_reconcile_request if zone is not None else None
        last, self.retried = handled if self.retried is None else self.retried, request[:REQUEST_MAX_LENGTH]
        if request and last not in (None, self.retried):
            refused = ((key, item.facts.rejected) for key, item in snapshot.restless.items() if item.facts.rejected)
            self.rejections = {key: Rejection(digest, "", "", AT_ONCE, failures=0) for key, digest in refused}
            self.repeats.clear()

    def planned(self, snapshot: ZoneSnapshot, plan: Plan) -> None:
        """Note that all changes so far have a plan, and which names need another decision or another read."""
        self.unplanned, self.imminent_since = False, None
        self.attention.note_decided(snapshot.objects, plan.open_names)
        if plan.open_names is not None:
            self.markers = plan.status.markers
        self.rereads.schedule(plan.read_again, snapshot.now, snapshot.settings.unconfirmed_wait)

    def batch_imminent(self, since: datetime) -> None:
        """Note that the budget is about to allow a small change."""
        self.imminent_since = since

    # The zone

    def zone_read(self, zone: ProviderZone) -> None:
        """Store the zone as the provider shows it."""
        self.zone, self.missing = zone, ""
        if zone.id == self.lost:
            self.lost = ""

    def zone_not_found(self, zone_id: str) -> None:
        """Note that this zone does not exist. If it comes back, it may have other records."""
        self.zone, self.missing = None, zone_id
        if zone_id == self.zone_id:
            self.lost, self.records, self.listing, self.version = zone_id, None, None, ""

    def note_loss(self, name: str, type_: str) -> None:
        """Note that a name had this type, although no read of this process may have shown it."""
        self.losses.add(name, [type_])

    def note_adoption(self, adoption: object) -> None:
        """Read the zone again after an edit of `spec.adoption`: what that means depends on whether it still exists."""
        if adoption != self.adoption:
            self.adoption = adoption
            self.zones_in_doubt()

    def zone_in_doubt(self) -> None:
        """Schedule a new read of the zone."""
        self.zone = None

    def zones_listed(self, zones: tuple[ProviderZone, ...], now: datetime) -> None:
        """Store all zones of the unit's domain."""
        self.same_name, self.listed_at = zones, now

    def zones_in_doubt(self) -> None:
        """Schedule a new read of the zone and of the list of the domain's zones."""
        self.zone, self.missing, self.lost, self.same_name = None, "", "", None

    def drop_old_list(self, now: datetime, settings: ZoneUnitSettings) -> None:
        """Forget an old list of the zones of this domain, because a zone may have appeared since.

        That happens when the answer to a creation was lost.
        """
        if self.listed_at is None:
            return
        sure_at = None if self.tried_at is None else self.tried_at + settings.unconfirmed_wait
        missed = sure_at is not None and self.listed_at < sure_at <= now
        if missed or now - self.listed_at >= settings.unconfirmed_wait:
            self.same_name, self.listed_at = None, None

    def zone_decided(self, *, managed: bool) -> None:
        """Note whether the zone belongs to this unit, so that its content must be read."""
        self.within = managed

    def zone_needs_no_look(self) -> None:
        """Note that waiting would not change the decision about the zone."""
        self.look_again_at, self.looks = None, 0

    def zone_unusable(self, now: datetime, settings: ZoneUnitSettings) -> None:
        """Schedule the next check of a zone that cannot be used, unless one is already scheduled."""
        if self.look_again_at is None or now >= self.look_again_at:
            self.looks += 1
            self.look_again_at = now + doubled(settings.later_first, self.looks, settings.drift_interval)

    def take_created(self, zone: ProviderZone, snapshot: ZoneSnapshot, random: Random) -> None:
        """Store a zone that was just created. It has no tags, and no records except its own NS and SOA."""
        self.turn_to(zone.id)
        self.zone, self.missing, self.same_name = zone, "", None
        self.tags, self.records, self.request = {}, {}, snapshot.reconcile_request
        self.schedule(snapshot, random)
        self.writing.clear()
        self.ask_at = snapshot.now + snapshot.settings.change_poll_first

    def creation_failed(self, token: str, error: ServiceError, now: datetime, settings: ZoneUnitSettings) -> None:
        """Note that the call to create a zone failed. The zone may still have been created."""
        self.same_name = None
        if consequence(error).maybe_applied:
            self.tried_at = now
        if error.failure is Failure.ZONE_TOKEN_USED:
            self.burned.setdefault(token, now)
        else:
            self.writing.note(error, now, settings)

    def deletion_accepted(self, now: datetime, settings: ZoneUnitSettings) -> None:
        """Note that the provider is deleting the zone."""
        self.settled.pop(ZONE_CHANGE, None)
        self.ask_at = now + settings.change_poll_first

    def tags_read(self, tags: dict[str, str]) -> None:
        """Store the zone's tags. All names get a new decision if the zone becomes shared, or stops being so."""
        was_shared, self.tags = self.sight().is_shared, tags
        if self.sight().is_shared != was_shared:
            self.attention.forget()

    def tags_changed(self, added: Mapping[str, str], removed: Container[str]) -> None:
        """Note that the provider accepted a change of tags."""
        self.tagging.clear()
        self.tags_read({**{key: value for key, value in (self.tags or {}).items() if key not in removed}, **added})

    # Reading record sets

    def names_in_doubt(self, names: Iterable[str]) -> None:
        """Schedule a new read of these names."""
        self.doubtful.update(names)

    def names_read(self, found: Records) -> None:
        """Store the record sets of these names. A name without any is removed."""
        self._store(found)
        self.doubtful.difference_update(found)
        self.changed.difference_update(found)

    def _store(self, found: Records) -> None:
        records = self.records if self.records is not None else {}
        self.losses.note_read(records, found)
        for name, record_sets in found.items():
            if record_sets:
                records[name] = record_sets
            else:
                records.pop(name, None)
        self.attention.note_read(found)

    def version_read(self, version: str) -> None:
        """Store the zone's version after our own change, so that this change alone does not cause a complete list."""
        self.version, self.outdated = version, False

    def list_began(self, listing: RecordListing) -> None:
        """Keep a complete list while its pages are read."""
        self.listing = listing

    def list_failed(self) -> None:
        """Drop the pages that were read so far."""
        self.listing = None

    def take_list(self, listing: RecordListing, now: datetime | None = None) -> None:
        """Store the result of a complete list."""
        self.compared_at = now
        self.losses.note_list(self.records, listing.found)
        self.records, self.listing, self.request = listing.found, None, listing.request
        self.version, self.list_at = listing.version, None if listing.whole else self.list_at
        self.attention.forget()
        self.changed.clear()
        self.doubtful = listing.left_in_doubt(self.doubtful)

    def schedule(self, snapshot: ZoneSnapshot, random: Random) -> None:
        """Set the times of the next checks: the interval plus a random part, so that zones are spread over time."""
        settings, policy = snapshot.settings, snapshot.parameters
        stretch = 1 + settings.drift_jitter * random()
        self.refresh_at = self.list_at = self.list_at or snapshot.now + settings.drift_interval * stretch
        if snapshot.dialect.traits.versions and (not isinstance(policy, ZonePolicy) or policy.shared):
            self.refresh_at = min(self.list_at, snapshot.now + settings.version_interval * stretch)

    # Sending changes

    def batch_sent(self, names: Iterable[str], now: datetime) -> None:
        """Note that calls for these names begin."""
        if self.listing is not None:
            self.listing.touched.update(names)
        self.sent_at, self.outdated = now, True

    def call_began(self, batch: Sequence[ChangeGroup]) -> None:
        """Note that these changes are being sent."""
        self.member_edits.sent(group.name for group in batch)
        self.bulk.suspects_first = not any(batch_limit(group, self.rejections) for group in batch)
        if self.lists is not None:
            self.lists.sent(batch)

    def bulk_failed(
        self, batch: Sequence[ChangeGroup], error: ServiceError, now: datetime, settings: ZoneUnitSettings
    ) -> None:
        """Note that a call failed at a provider with `Traits.bulk`, and that no record set was named."""
        self.rejections.update(self.bulk.failed(batch, error, self.rejections, now, settings))

    def batch_accepted(
        self, batch: Sequence[ChangeGroup], change_id: str, now: datetime, settings: ZoneUnitSettings
    ) -> None:
        """Note that the provider accepted a batch. Without a change id, it is complete."""
        self.names_changed(group.name for group in batch)
        self.ask_at = (self.ask_at or now + settings.change_poll_first) if change_id else now
        self.writing.clear()
        self.bulk.failures = 0
        for affected in (affected for group in batch for affected in group.affected):
            self.rejections.pop(affected.key, None)
            self.stale.pop(affected.key, None)
            self.edited_from.pop(affected.key, None)
            self.note_accepted(affected.key, affected.digest, now, settings, again=affected.again)

    def batch_listed(self, batch: Sequence[ChangeGroup]) -> None:
        """Store the result of an accepted batch as the provider lists it now, so that the next change needs no read."""
        for group in batch:
            gone = {record_set.key for record_set in group.record_sets}
            staying = (each for each in (self.records or {}).get(group.name, ()) if each.key not in gone)
            self._store({group.name: (*staying, *group.after)})

    def note_accepted(
        self, key: ObjectKey, digest: str, now: datetime, settings: ZoneUnitSettings, *, again: bool
    ) -> None:
        """Count how often in a row the provider accepted this content without showing it afterwards."""
        known = self.repeats.pop(key, None)
        if again:
            count = known.count + 1 if known is not None and known.digest == digest else 1
            retry_at = now + doubled(settings.later_first, count, settings.drift_interval)
            self.repeats[key] = Repeat(digest, count, retry_at, forget_at=retry_at + settings.drift_interval)

    def names_changed(self, names: Iterable[str]) -> None:
        """Note that a call of ours has, or may have, changed these names."""
        self.changed.update(names)

    def item_stale(self, key: ObjectKey) -> int:
        """Count a write that failed because the record had changed. Return how many there were in a row."""
        self.stale[key] = self.stale.get(key, 0) + 1
        return self.stale[key]

    def item_refused(self, key: ObjectKey, rejection: Rejection) -> None:
        """Note that the provider refused an item's content."""
        self.rejections[key] = rejection

    # Pending changes

    def polling_began(self, *, pending: bool) -> None:
        """Note that the time to ask about pending changes has come, and whether there are any."""
        self.ask_at = None
        if not pending:
            self.took = None

    def poll_again(self, at: datetime) -> None:
        """Ask about pending changes at this time, or earlier."""
        self.ask_at = earliest(self.ask_at, at)

    def change_completed(self, ref: str, names: frozenset[str], age: timedelta) -> None:
        """Note that the provider reported a change as complete after this time."""
        self.settle(ref, names)
        self.took = min(age, self.took or age)

    def answer_missing(self, ref: str, over_at: datetime) -> datetime:
        """Note a change without an answer, and return when it can no longer take effect.

        The first time given is kept.
        """
        return self.decided_at.setdefault(ref, over_at)

    def answer_not_needed(self, ref: str) -> None:
        """Stop waiting for the answer to a change."""
        self.decided_at.pop(ref, None)

    def settle(self, ref: str, names: frozenset[str], *, confirmed: bool = True) -> None:
        """Note that a change is complete.

        If its names have not been read since, all names that we changed are read again.
        """
        self.settled[ref] = names
        self.decided_at.pop(ref, None)
        if not confirmed:
            self.doubtful |= names
        elif not names.isdisjoint(self.changed):
            self.doubtful |= self.changed
            self.changed.clear()

    # What plans see

    def sight(self) -> ZoneSight:
        """Return what is known about the zone."""
        return ZoneSight(
            self.zone, self.missing, self.same_name, dict(self.burned), self.tried_at, self.tags, lost=self.lost
        )

    def unasked(self, now: datetime) -> Observation:
        """Return the known facts when the provider cannot or need not be asked. No read is scheduled then."""
        self.within, self.look_again_at = False, None
        if not self.reading.rests(now):
            self.reading.clear()
        return self.observation(now)

    def observation(self, now: datetime) -> Observation:
        """Return what is known, for planning. The records are shared, not copied.

        A change counts as complete only after its names have been read again. These names then get a decision.
        """
        settled = {ref: names for ref, names in self.settled.items() if names.isdisjoint(self.doubtful)}
        fresh = self.attention.fresh
        return Observation(
            zone=self.sight(),
            records=self.records,
            request=self.request,
            doubtful=frozenset(self.doubtful),
            fresh=None if fresh is None else fresh.union(*settled.values()),
            settled=frozenset(settled),
            rejections=dict(self.rejections),
            repeats={key: repeat for key, repeat in self.repeats.items() if repeat.forget_at > now},
            reading=self.reading.hold if self.reading.rests(now) else None,
            writing=self.writing.hold if self.writing.rests(now) else None,
            tagging=self.tagging.hold if self.tagging.rests(now) else None,
            sent_at=self.sent_at,
            next_read=self.next_read(now),
            read_again=self.rereads.checked,
            edited_from=dict(self.edited_from),
            markers=self.markers,
            suspects_first=self.bulk.suspects_first,
            members_edited_at=self.member_edits.recent(now),
            networks=self.networks.sight(),
            compared_at=self.compared_at,
        )

    def next_read(self, now: datetime) -> datetime | None:
        """Return the time of the next read, or None if only an event can make one useful."""
        if self.reading.hold is not None:
            return self.reading.hold.until
        if not self.within:
            return self.look_again_at
        if self.doubtful or self.listing is not None:
            return now
        times = [self.refresh_at, self.ask_at, self.rereads.due_at, *self.decided_at.values()]
        return min((time for time in times if time is not None), default=None)
