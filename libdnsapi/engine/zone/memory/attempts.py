"""Remembers the results of the attempts to write each item of a zone."""

from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.adapter import Dialect
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.records import Records
from libdnsapi.engine.zone.memory.retries import AT_ONCE
from libdnsapi.engine.zone.model.attempts import Attempt, Rejection, Repeat
from libdnsapi.engine.zone.model.capacity import ZoneCapacity
from libdnsapi.engine.zone.model.changes import ChangeGroup
from libdnsapi.engine.zone.model.items import Item, LedgerObject
from libdnsapi.engine.zone.model.marker_survey import is_marker
from libdnsapi.engine.zone.model.record_sets import same_set
from libdnsapi.engine.zone.plan.sending.halving import FREE_FAILURES, batch_limit, failed_alone, failed_together
from libdnsapi.engine.zone.settings import ZoneUnitSettings
from libdnsapi.runtime.backoff import doubled

_NOTHING = Attempt()


@dataclass(slots=True)
class BulkMemory:
    """The state of the search for the record sets that make a zone's batches fail."""

    failures: int = 0
    """The batches with several changes that have failed since the last success."""
    suspects_first: bool = False
    """True if the last batch had no suspects."""


@dataclass(slots=True)
class Attempts:
    """The attempts to write each item. They are kept while the unit uses the same zone at the provider."""

    by_item: dict[ObjectKey, Attempt] = field(default_factory=dict)
    """Most items have no entry. Markers that are being removed can have one too."""
    bulk: BulkMemory = field(default_factory=BulkMemory)
    """With `Traits.bulk`: the search for the wrong record sets of failed batches."""
    sent_at: datetime | None = None
    """When the last batch was sent."""
    room: ZoneCapacity | None = None
    """None unless the provider has said that the zone is full."""
    drifted: dict[ObjectKey, str] = field(default_factory=dict)
    repairs: dict[tuple[ObjectKey, str], datetime] = field(default_factory=dict)
    """When each item was last repaired from the content with this digest."""
    repaired_twice: dict[ObjectKey, datetime] = field(default_factory=dict)

    def of(self, key: ObjectKey) -> Attempt:
        """Return the result of the last attempts to write an item."""
        return self.by_item.get(key, _NOTHING)

    def put(self, key: ObjectKey, attempt: Attempt) -> None:
        """Store the result of the last attempts to write an item."""
        is_empty = attempt == _NOTHING
        if is_empty or self.of(key).rejection is None:  # a first rejection goes to the end
            self.by_item.pop(key, None)
        if not is_empty:
            self.by_item[key] = attempt

    def keep_only(self, items: Container[ObjectKey], marker_names: Container[str]) -> None:
        """Forget the items and markers that are gone."""
        for key in [key for key in self.by_item if key not in items]:
            if not (is_marker(key) and key.name in marker_names):
                del self.by_item[key]

    def rejections(self) -> dict[ObjectKey, Rejection]:
        """Return the refused items, the earliest first. The Zone's status reports the first one."""
        return {key: attempt.rejection for key, attempt in self.by_item.items() if attempt.rejection is not None}

    def repeats(self, now: datetime) -> dict[ObjectKey, Repeat]:
        """Return the contents that the provider has recently accepted more than once."""
        return {
            key: attempt.repeat
            for key, attempt in self.by_item.items()
            if attempt.repeat and attempt.repeat.forget_at > now
        }

    def edited_from(self) -> dict[ObjectKey, str]:
        """Return the digest of the published content for each item whose edit is not sent yet."""
        return {key: attempt.edited_from for key, attempt in self.by_item.items() if attempt.edited_from is not None}

    def note_edits(self, before: LedgerObject, after: LedgerObject, records: Records, dialect: Dialect) -> None:
        """Remember the old content of each edited item, if the records show it."""
        for old in before.items:
            new = after.by_key.get(old.key)
            if new is not None and new.digest != old.digest:
                observed = same_set(old, records.get(old.name, ()))
                if observed is not None and dialect.digest(observed) == old.digest:
                    self.put(old.key, replace(self.of(old.key), edited_from=old.digest))

    def note_drift(self, item: Item, records: Records, dialect: Dialect) -> None:
        """Remember what a repair will replace. Several plans may report one drift, so only the write counts."""
        found = same_set(item, records.get(item.name, ()))
        self.drifted[item.key] = dialect.digest(found) if found else ""

    def forget_repairs(self, before: datetime) -> None:
        """Forget old repairs, which ends their warnings."""
        self.repairs = {repair: at for repair, at in self.repairs.items() if at > before}
        self.repaired_twice = {key: at for key, at in self.repaired_twice.items() if at > before}

    def batch_sent(self, now: datetime) -> None:
        """Note that the calls for a batch begin."""
        self.sent_at = now

    def call_began(self, batch: Sequence[ChangeGroup]) -> None:
        """Note whether a call has changes suspected of failing a batch, so that they alternate with other changes."""
        keys = (affected.key for group in batch for affected in group.affected)
        refused = {key: rejection for key in keys if (rejection := self.of(key).rejection)}
        self.bulk.suspects_first = not any(batch_limit(group, refused) for group in batch)

    def batch_accepted(self, batch: Sequence[ChangeGroup], now: datetime, settings: ZoneUnitSettings) -> None:
        """Forget everything about the items of an accepted batch, except how often they were repeated."""
        self.bulk.failures = 0
        for affected in (affected for group in batch for affected in group.affected):
            if repeat := self.by_item.pop(affected.key, _NOTHING).repeat:
                self.put(affected.key, Attempt(repeat=repeat))
            self.note_accepted(affected.key, affected.digest, now, settings, again=affected.again)
            if (found := self.drifted.pop(affected.key, None)) is not None:
                if (affected.key, found) in self.repairs:
                    self.repaired_twice[affected.key] = now
                self.repairs[affected.key, found] = now

    def note_full_zone(self, now: datetime, *, was_trial: bool) -> None:
        """Note that the zone had no room for a batch."""
        earlier = self.room.failed_trials if self.room and not self.room.size else 0
        self.room = ZoneCapacity(now, earlier + 1 if was_trial else 0)

    def note_growth(self, growths: Iterable[int]) -> None:
        """Note how much each accepted change has added to the zone, or taken from it."""
        if self.room is not None:
            self.room = replace(self.room, size=self.room.size + sum(map(abs, growths)))

    def bulk_failed(
        self, batch: Sequence[ChangeGroup], error: ServiceError, now: datetime, settings: ZoneUnitSettings
    ) -> None:
        """Note a failed batch whose error names no record set, at a provider with `Traits.bulk`."""
        known = self.rejections()
        parts = [part for group in batch for part in group.parts]
        if len(parts) == 1:
            failures = 1
            for affected in parts[0].affected:
                earlier = known.get(affected.key)
                if earlier and earlier.digest == affected.digest:
                    failures = max(failures, earlier.failures + 1)
            wait = doubled(settings.retry_first, failures, settings.drift_interval)
            rejections = failed_alone(parts[0], error, now + wait, failures)
        else:
            self.bulk.failures += 1
            beyond = self.bulk.failures - FREE_FAILURES
            wait = doubled(settings.retry_first, beyond, settings.retry_limit) if beyond > 0 else timedelta()
            rejections = failed_together(parts, error, known, now, wait)
        for key, rejection in rejections.items():
            self.item_refused(key, rejection)

    def note_accepted(
        self, key: ObjectKey, digest: str, now: datetime, settings: ZoneUnitSettings, *, again: bool
    ) -> None:
        """Count how often in a row the provider accepted this content without showing it afterwards."""
        known, repeat = self.of(key).repeat, None
        if again:
            count = known.count + 1 if known is not None and known.digest == digest else 1
            retry_at = now + doubled(settings.later_first, count, settings.drift_interval)
            repeat = Repeat(digest, count, retry_at, forget_at=retry_at + settings.drift_interval)
        if repeat != known:
            self.put(key, replace(self.of(key), repeat=repeat))

    def item_stale(self, key: ObjectKey) -> int:
        """Count a write that failed because the record had changed. Return how many there were in a row."""
        known = self.of(key)
        self.put(key, replace(known, stale=known.stale + 1))
        return known.stale + 1

    def item_refused(self, key: ObjectKey, rejection: Rejection) -> None:
        """Note that the provider refused an item's content."""
        self.put(key, replace(self.of(key), rejection=rejection))

    def end_waits(self) -> None:
        """End the retry backoff of refused ledger items, so that they can be sent again now."""
        self.room = None
        for key, rejection in self.rejections().items():
            if rejection.retry_at not in (None, AT_ONCE):
                self.put(key, replace(self.of(key), rejection=None))

    def retry(self, keys: Iterable[ObjectKey], items: Mapping[ObjectKey, Item]) -> None:
        """Give these items another try, also one whose refusal is stored in its status."""
        for key in keys:
            self.put(key, replace(self.of(key), rejection=None, repeat=None))
            if key in items and (digest := items[key].facts.rejected):
                self.item_refused(key, Rejection(digest, "", "", AT_ONCE, failures=0))
