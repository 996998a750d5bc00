"""Lists what the end of a restore would change. The provider's controller has compared; this only reads its results."""

from collections import defaultdict
from collections.abc import Container, Iterator, Mapping
from dataclasses import dataclass, replace
from enum import StrEnum
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, ledgers, reading
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.ledgers import Ledger, LedgerObject, Row
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.takeovers.takeovers import has_state, is_over_quota
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from libdnsapi.api.conditions import Condition, ConditionType, find_condition
from libdnsapi.api.dns.fields.adoptable import Adoptable
from libdnsapi.api.dns.zoneunit import RecordSetItem, RecordSetItemStatus
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.previews import is_preview
from libdnsapi.ledger.restores import is_noted_as_restored

_COMPARED = {
    Reason.PROGRAMMED,
    Reason.PASSIVE,
    Reason.PROVIDER_CHANGE_DEFERRED,
    Reason.PROVIDER_CONFLICT,
    Reason.PROVIDER_INVALID_REQUEST,
    Reason.EXTERNAL_RESOURCE_MISMATCH,
    Reason.EXTERNAL_RESOURCE_NOT_FOUND,
    Reason.EXTERNAL_RESOURCE_NOT_MARKED,
}


class Action(StrEnum):
    """What the end of a restore does with a record set. The list has this order."""

    WRITE = "write"
    DELETE = "delete"
    RELEASE = "release"
    COMPARE = "compare"
    LEAVE = "leave"


class Effect(NamedTuple):
    """An action, and the sentences that explain it."""

    action: Action
    note: str


class Change(NamedTuple):
    """One record set of the list."""

    action: Action
    record: ClaimedRecord
    note: str


@dataclass(frozen=True, slots=True)
class Review:
    """A ledger that needs the operator, with its Zone and RecordSets."""

    ledger: Ledger
    zone: Zone | None
    record_sets: Mapping[ObjectKey, RecordSet]
    obstacle: str = ""
    """Why a follower's restore must wait, and what to do."""

    @property
    def lacks_zone(self) -> bool:
        """True if the ledger's Zone is missing and the ledger is not being deleted, so the controllers wait."""
        return self.zone is None and not self.ledger.unit.metadata.deleting

    @property
    def is_complete(self) -> bool:
        """True if the controllers have seen all objects, and have compared each item with the provider."""
        is_seen = all(map(_is_observed, (*self.ledger.objects, *self.record_sets.values())))
        return is_seen and all(map(self._is_compared, self.ledger.rows()))

    @property
    def is_ready(self) -> bool:
        """True if the ledger's restore can be finished."""
        return not (self.lacks_zone or self.obstacle) and self.is_complete

    def may_adopt(self, *, offered: bool) -> bool:
        """Return True if --adopt-matching would compare a record. `offered`: also count those that can be confirmed."""
        compared = {change.record.owner for change in self.list_changes(adopts=True) if change.action is Action.COMPARE}
        if not offered:
            entries = {row.item.key: row.entry for row in self.ledger.rows()}
            compared -= {key for key, entry in entries.items() if _find_offer(entry)}
        return bool(compared)

    def list_changes(self, *, adopts: bool) -> Iterator[Change]:
        """Yield all record sets that are not simply live."""
        placed = set()
        freed_names = set()
        for row in self.ledger.rows():
            if not ledgers.is_deleted(row.item):
                placed.add(row.item.key)
            effect = self._predict_ending(row.item)
            if effect is not None:
                freed_names.add(row.item.name)
            else:
                effect = _predict_staying(row, adopts=adopts)
            if effect is not None:
                record = claims.describe_record(self.ledger.as_claim(row), self.ledger.domains)
                yield Change(effect.action, record, effect.note)

        for key, claim in self.record_sets.items():
            if key not in placed and not claim.metadata.deleting:
                effect = _predict_outside(claim, freed_names, adopts=adopts)
                yield Change(effect.action, claims.describe_record(claim, self.ledger.domains), effect.note)

    def list_stale_copies(self, existing: Container[ObjectKey]) -> list[str]:
        """Return the names of the copies that would be written, although their originals are not among `existing`."""
        stale = set()
        for change in self.list_changes(adopts=False):
            claim = self.record_sets.get(change.record.owner)
            if change.action is not Action.WRITE or claim is None:
                continue
            if claim.original_key is not None and claim.original_key not in existing:
                stale.add(claim.metadata.name)
        return sorted(stale)

    def is_released(self, item: RecordSetItem) -> bool:
        """Return True if an item leaves the ledger, and its record stays."""
        return ledgers.is_left_over(item) or (item.is_unconfirmed and self._is_deleted(item))

    def is_ending(self, item: RecordSetItem) -> bool:
        """Return True if an item is released or deleted, so that another RecordSet can get its name."""
        return self._predict_ending(item) is not None

    def _is_deleted(self, item: RecordSetItem) -> bool:
        """Return True if an item or its RecordSet is being deleted.

        The item shows the deletion only once core waits for no successor and no permission.
        """
        claim = self.record_sets.get(item.key)
        return ledgers.is_deleted(item) or (claim is not None and claim.metadata.deleting)

    def _predict_ending(self, item: RecordSetItem) -> Effect | None:
        """Return how an item leaves the ledger, or None if it stays."""
        if self.is_released(item):
            why = "does not exist" if item.orphaned else "was deleted, perhaps with Retain"
            return Effect(Action.RELEASE, f"Its RecordSet {why}. The provider keeps what it has.")
        if due := ledgers.spell_due_time(item):
            return Effect(Action.DELETE, f"Its RecordSet was deleted. The record stays at least until {due}.")
        if not self._is_deleted(item):
            return None
        claim = self.record_sets.get(item.key)
        if claim is not None and not claim.metadata.deleting and claim.child_key is not None:
            return Effect(Action.DELETE, "It is withdrawn for the Zone that its fromZone names.")
        return Effect(Action.DELETE, "Its RecordSet was deleted.")

    def _is_compared(self, row: Row) -> bool:
        claim = self.record_sets.get(row.item.key)
        if claim is None or self._is_deleted(row.item):
            return bool(row.item.kept) or self._predict_ending(row.item) is not None
        if _find_refusal(claim) is not None or claims.is_preview(claim):
            return True
        programmed = ledgers.find_programmed(row.entry)
        if programmed is None or programmed.observed_generation != claim.metadata.generation:
            return False
        return programmed.reason in _COMPARED


def read_reviews(cluster: Cluster, namespace: str) -> list[Review]:
    """Return the ledgers of a namespace ("" for all) that need the operator."""
    found = [ledger for ledger in ledgers.read_ledgers(cluster, namespace) if ledger.is_unfinished]
    if not found:
        return []
    by_zone = defaultdict[ObjectKey, dict[ObjectKey, RecordSet]](dict)
    for claim in reading.list_objects(cluster, RecordSet):
        by_zone[claim.zone_key][claim.key] = claim
    reviews = [Review(ledger, reading.find_object(cluster, Zone, ledger.key), by_zone[ledger.key]) for ledger in found]
    unfinished = {review.ledger.key for review in reviews if review.zone is not None}
    return [replace(review, obstacle=_find_obstacle(review, unfinished, by_zone)) for review in reviews]


def _find_obstacle(
    review: Review, unfinished: Container[ObjectKey], by_zone: Mapping[ObjectKey, dict[ObjectKey, RecordSet]]
) -> str:
    """Return why a follower may have outdated copies, or "". No manifest updates or prunes a copy."""
    leader = review.zone.leader_key if review.zone else None
    if leader is None:
        return ""
    way_out = "If the leader is lost for good, remove spec.follows instead."
    if leader in unfinished:
        command = spell_dns("restore", namespace=leader.namespace)
        return f"its leader {leader} comes first. Then run `{command}` again. {way_out}"
    originals = {key for key, claim in by_zone.get(leader, {}).items() if not claim.metadata.deleting}
    if stale := review.list_stale_copies(originals):
        command = spell_kubectl("delete", "recordset", *stale, "--namespace", leader.namespace, "--wait=false")
        return f"copies without an original would bring their records back. First run `{command}`. {way_out}"
    return ""


def _is_observed(stored: LedgerObject | RecordSet) -> bool:
    if is_noted_as_restored(stored.metadata):
        return False
    return stored.status.observed_generation == stored.metadata.generation


def _find_refusal(claim: RecordSet) -> Condition | None:
    accepted = find_condition(claim.status.conditions, ConditionType.ACCEPTED)
    return accepted if accepted is not None and accepted.is_false else None


def _find_offer(entry: RecordSetItemStatus) -> Adoptable | None:
    """Return the record that a confirmation would take over. Records of other types do not count."""
    return entry.adoptable if entry.adoptable is not None and entry.adoptable.found else None


def _predict_outside(claim: RecordSet, freed_names: Container[str], *, adopts: bool) -> Effect:
    """Return what becomes of a RecordSet that has no item."""
    refusal = _find_refusal(claim)
    if refusal is not None and claim.spec.name not in freed_names:
        return Effect(Action.LEAVE, refusal.message)
    note = "It waits for its name. It is then published like any new RecordSet."
    return Effect(Action.WRITE, f"{note} It may adopt an equal record." if adopts else note)


def _predict_staying(row: Row, *, adopts: bool) -> Effect | None:
    """Return what becomes of an item that stays in the ledger, or None if it needs no place in the list."""
    item = row.item
    programmed = ledgers.find_programmed(row.entry)
    reason = programmed.reason if programmed else ""
    message = programmed.message if programmed else ""
    is_live = programmed is not None and programmed.is_true
    if item.kept or is_live or reason == Reason.PASSIVE:
        return None
    offer = _find_offer(row.entry)
    if offer is not None and _needs_confirmation(item, offer, adopts=adopts):
        return None

    if not _may_write_afterwards(item):
        return Effect(Action.LEAVE, message)
    meets_record = offer is not None or reason == Reason.PROVIDER_CONFLICT
    if adopts and meets_record and not has_state(row):
        return Effect(Action.COMPARE, _describe_comparison(item, offer, message))
    return Effect(Action.WRITE if reason == Reason.PROVIDER_CHANGE_DEFERRED else Action.LEAVE, message)


def _needs_confirmation(item: RecordSetItem, offer: Adoptable, *, adopts: bool) -> bool:
    """Return True if an item belongs into the list of takeovers instead."""
    if is_over_quota(item):
        return True  # only a confirmation lets it in
    if is_preview(item.adoption):
        return False
    # --adopt-matching adopts only an equal record.
    return offer.wanted is not None or not adopts


def _may_write_afterwards(item: RecordSetItem) -> bool:
    """Return True if an item is allowed, or will be. A restored one has a generation once core has accepted it."""
    return item.is_allowed or (item.is_unconfirmed and bool(item.observed_generation))


def _describe_comparison(item: RecordSetItem, offer: Adoptable | None, message: str) -> str:
    facts = message if offer is None else f"The provider has {offer.found}."
    warning = "" if item.restored is None else "Warning: in the backup, this RecordSet did not own the record. "
    return f"{warning}It adopts the record if that is equal, and leaves it otherwise. {facts}"
