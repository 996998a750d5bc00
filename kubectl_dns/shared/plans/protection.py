"""Says which deletions wait, who takes their records over, and who may not adopt a record."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import claims, sharing, unclaimed, zone_facts
from kubectl_dns.objects.contents import content_of
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.plans import differences, holds
from kubectl_dns.shared.plans.changes import KeyedSpec, PlannedAction, PlannedChange, place_of
from kubectl_dns.shared.plans.contests import make_keyed_spec
from kubectl_dns.shared.plans.context import Absent, PlanContext
from kubectl_dns.shared.plans.draft import PlanDraft, is_field_edited
from kubectl_dns.shared.plans.manifests import ManifestKey
from libdnsapi.api.advice.admission_warnings import RECORD_STAYS
from libdnsapi.api.deletions.delay import DEFAULT_DELAY, delay_for
from libdnsapi.api.meta import ObjectKey, is_object_name

NEEDS_PERMISSION = "It adopts nothing until the Zone's owner confirms it with `kubectl dns take-over`."
UNSEEN = "You may not read Zone {zone}. A waiting or kept record there can block a new name."


def add_protection_notes(draft: PlanDraft) -> None:
    """Add notes on waiting, kept and adopted records, to the changes and about whole Zones."""
    context = draft.context
    by_zone = defaultdict[ObjectKey, list[PlannedChange]](list)
    for change in draft.list_changes():
        if change.place and not change.is_refused and not change.is_passive:
            by_zone[change.place.zone].append(change)

    for key, changes in by_zone.items():
        if all(change.action is PlannedAction.NONE and not change.waits_for for change in changes):
            continue
        zone = context.zone(key)
        if zone:
            lost = _ZoneNotes(zone, draft).note_changes(changes)
            if zone_facts.delays_deletions(zone):
                draft.zone_notes += holds.describe_deletions(zone, changes, lost, context)
        elif any(change.action is PlannedAction.CREATE for change in changes) and _is_forbidden(key, context):
            draft.zone_notes.append(UNSEEN.format(zone=key))


@dataclass(frozen=True)
class _ZoneNotes:
    """Adds notes on one Zone's waiting, kept and adopted records to the planned changes."""

    zone: Zone
    draft: PlanDraft

    def note_changes(self, changes: Sequence[PlannedChange]) -> list[RecordSet]:
        """Add notes on delays and takeovers. Return the deleted RecordSets and waiting records with no successor."""
        deleted = self._index_delayed_deletions(changes)
        leaving = [*deleted.values(), *self.draft.context.waiting(self.zone.key)]
        by_name = defaultdict[str, list[RecordSet]](list)
        for old in leaving:
            by_name[old.spec.name].append(old)

        # A waiting record can have the key of a RecordSet, so identity tells them apart.
        taken = {id(change.stored) for change in changes if change.is_replaced}
        for change in changes:
            taken.update(id(old) for old in self._note_arrival(change, by_name) if old.due_at)

        for key, old in deleted.items():
            self._note(key, "Another RecordSet takes its place." if id(old) in taken else self._describe_delay(old))
        return [old for old in leaving if id(old) not in taken]

    def _index_delayed_deletions(self, changes: Sequence[PlannedChange]) -> dict[ManifestKey, RecordSet]:
        if not zone_facts.is_protected(self.zone):
            return {}
        deleted = {}
        for change in changes:
            if change.stored_record_set and holds.is_delayed(change, self.draft.context):
                deleted[change.key] = change.stored_record_set
        return deleted

    def _note_arrival(self, change: PlannedChange, leaving: Mapping[str, Sequence[RecordSet]]) -> list[RecordSet]:
        """Note what a RecordSet waits for, takes over or adopts. Return the deleted records that it takes over."""
        for blocker in change.waits_for:
            self._note_wait(change.key, blocker, leaving.get(place_of(*blocker).name, ()))

        claim = change.new_record_set
        if claim is None:
            return []
        if not holds.is_new(change, self.draft.context):
            if is_field_edited(change, "adoption"):
                self._note_adoption(change.key, claim)
            return []

        replaced = [] if change.waits_for else self._select_replaced(claim, leaving.get(claim.spec.name, ()))
        for old in replaced:
            if _is_equal(old, claim):
                self._note(change.key, f"It takes over {_describe_record(old)} without a write.")
            else:
                self._note(change.key, f"It replaces {_describe_record(old)}.")
        if not replaced:
            self._note_adoption(change.key, claim)
        return replaced

    def _note_wait(self, key: ManifestKey, blocker: KeyedSpec, leaving: Sequence[RecordSet]) -> None:
        old = next((record for record in leaving if make_keyed_spec(record) == blocker), None)
        if old is None:
            self.draft.warn(key, f"It is not published while the name is kept for namespace {blocker.key.namespace}.")
        else:
            self.draft.warn(key, f"It waits for {_describe_record(old)}. {self._describe_delay(old)}")

    def _select_replaced(self, new: RecordSet, leaving: Sequence[RecordSet]) -> list[RecordSet]:
        own = [old for old in leaving if old.key.namespace == new.key.namespace]
        pairs = self.draft.pairs
        return [old for old in own if pairs.exclude(self.zone.key, make_keyed_spec(old), make_keyed_spec(new))]

    def _note_adoption(self, key: ManifestKey, claim: RecordSet) -> None:
        if not claim.spec.adoption or not sharing.needs_permission(self.zone, key.namespace, claim.spec.adoption):
            return
        # A record that `keep` has reserved for this namespace needs no adoption.
        if not self._select_replaced(claim, self.reserved.get(claim.spec.name, ())):
            self.draft.warn(key, NEEDS_PERMISSION)

    @cached_property
    def reserved(self) -> Mapping[str, Sequence[RecordSet]]:
        """The records that `keep` has reserved, by name."""
        by_name = defaultdict[str, list[RecordSet]](list)
        for kept in unclaimed.reserved(self.draft.context.ledger(self.zone.key)):
            by_name[kept.spec.name].append(kept)
        return by_name

    def _describe_delay(self, old: RecordSet) -> str:
        if old.due_at:
            record = claims.describe_record(old, {})
            return "The record is due." if record.is_being_deleted else record.summary.message

        protection = self.zone.spec.protection
        delay = delay_for(protection.delay if protection else DEFAULT_DELAY, old.metadata.annotations)
        seconds = int(delay.total_seconds())
        parts = zip((seconds // 3600, seconds // 60 % 60, seconds % 60), "hms", strict=True)
        length = "".join(f"{number}{unit}" for number, unit in parts if number)
        if not length:
            return "The record has no delay."
        return f"The record stays at least {length}, because the Zone is protected."

    def _note(self, key: ManifestKey, note: str) -> None:
        """Add a note to a planned change, in place of the webhook's warning that the record stays.

        The webhook knows neither the other changes nor when they are applied.
        """
        change = self.draft.by_key[key]
        others = tuple(text for text in change.notes if RECORD_STAYS not in text)
        self.draft.put(replace(change, notes=others).with_notes(note))


def _describe_record(old: RecordSet) -> str:
    return f"the {old.spec.type} record of {old.key}"


def _is_forbidden(key: ObjectKey, context: PlanContext) -> bool:
    return context.is_online and all(map(is_object_name, key)) and context.stored_zone(key) is Absent.UNKNOWN


def _is_equal(old: RecordSet, new: RecordSet) -> bool:
    return differences.action(_make_comparable(old), _make_comparable(new)) is PlannedAction.NONE


def _make_comparable(claim: RecordSet) -> Document:
    return content_of(claim) | {"type": str(claim.spec.type), "setIdentifier": claim.spec.set_identifier or ""}
