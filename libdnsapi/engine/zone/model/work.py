"""Collects the parts of a plan while it is being built, and has small queries about the unit."""

from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from datetime import datetime

from libdnsapi.api import names as api_names
from libdnsapi.api.conditions import ConditionStatus, ConditionType, find_condition
from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.dns.fields.followers import ApexServers
from libdnsapi.api.dns.fields.notices import HeldDeletions
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.waits import WAITS, WaitCause
from libdnsapi.engine.adapter import RecordSet, ZonePolicy
from libdnsapi.engine.zone.model.actions import Action, Notice, ReadAgain, Waiting
from libdnsapi.engine.zone.model.active_passive_receipts import ReceiptSurvey
from libdnsapi.engine.zone.model.dnssec import Chain
from libdnsapi.engine.zone.model.items import ConditionValue, Item
from libdnsapi.engine.zone.model.ledger import fact
from libdnsapi.engine.zone.model.marker_survey import MarkerSurvey
from libdnsapi.engine.zone.model.observation import ObservedZone
from libdnsapi.engine.zone.model.outcomes import RecordOutcome, while_unaccepted
from libdnsapi.engine.zone.model.resting import RestingUpdate
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.state import UnitState
from libdnsapi.engine.zone.model.unowned import Unowned
from libdnsapi.engine.zone.model.unsettled import ItemTest, matching, short_hashes, summaries
from libdnsapi.ledger.restores import is_in_review

OWN_RECORD_TTL = 60


@dataclass(slots=True)
class ZoneWork:
    """The parts of a plan so far."""

    state: UnitState
    items: dict[ObjectKey, RecordOutcome]
    actions: list[Action]
    notices: list[Notice]
    wake_at: datetime | None = None
    rest_at: datetime | None = None
    """When a restored ledger counts as complete, or a finished change need not be kept any more."""
    waiting: Waiting | None = None
    """The batch that may be sent now."""
    open_names: frozenset[str] | None = None
    """The names that are not settled. None: there was no decision about records."""
    resting: RestingUpdate | None = field(default=None, kw_only=True)
    held: HeldDeletions | None = None
    """Deletions that wait until the Zone's owner confirms them."""
    open_removals: bool = False
    """True if a record set that must be deleted still exists, or its deletion is pending."""
    in_bulk: frozenset[ObjectKey] = frozenset()
    """Pending items that get no status yet (see `sending.pacing`)."""
    read_again: ReadAgain = field(default_factory=ReadAgain)
    markers: MarkerSurvey | None = None
    """The survey of markers. None if no annotation asks for it, or if there was no decision about records."""
    left_markers: frozenset[str] = field(default=frozenset(), kw_only=True)
    """The names of the markers that deleted records have left, and that are still to be removed."""
    chains: dict[str, Chain] = field(default_factory=dict, kw_only=True)
    """The delegations to child Zones that concern DNSSEC, by domain."""
    apex: ApexServers | None = field(default=None, kw_only=True)
    unowned: Unowned | None = field(default=None, kw_only=True)
    receipts: ReceiptSurvey | None = field(default=None, kw_only=True)
    """None if this plan has not looked at the receipts."""


def paused(snapshot: ZoneSnapshot) -> bool:
    """Return True if nothing is written, by the owner's wish or because it is unclear which cluster is active."""
    return is_paused_by_owner(snapshot) or has_unclear_role(snapshot)


def has_unclear_role(snapshot: ZoneSnapshot) -> bool:
    """Return True if the record that names the active ledger does not support the stored role."""
    return snapshot.role is not None and snapshot.role.is_unclear


def is_paused_by_owner(snapshot: ZoneSnapshot) -> bool:
    """Return True if the owner has paused the zone, or it is previewed or being restored: nothing is written."""
    is_asked = snapshot.unit.metadata.annotations.get(api_names.PAUSED_ANNOTATION) == "true"
    return is_asked or previewed(snapshot) or is_in_review(snapshot.unit)


def pause_message(snapshot: ZoneSnapshot, effect: str) -> str:
    """Say why a paused zone has this effect. Resuming does not end a restore, so that is not called a pause."""
    if is_in_review(snapshot.unit):
        return WAITS[WaitCause.RESTORE].message.format(f"The restore is unfinished: {effect}")
    return f"The zone is paused: {effect}."


def previewed(snapshot: ZoneSnapshot) -> bool:
    """Return True if the Zone was made for a preview. Unlike in a pause, nothing waits to be written."""
    return snapshot.unit.metadata.annotations.get(api_names.PREVIEW_ANNOTATION) == "true"


def is_shared(snapshot: ZoneSnapshot, sight: ObservedZone) -> bool:
    """Return True if the zone has the tag for shared zones, or its class is about to set it.

    A unit that was deleted as a shared one stays so, because core has left its delegation in place.
    """
    unit = snapshot.unit
    if unit.metadata.deleting and unit.status.zone is not None and unit.status.zone.shared:
        return True
    return has_shared_tag(snapshot, sight)


def has_shared_tag(snapshot: ZoneSnapshot, sight: ObservedZone) -> bool:
    """Return True if the provider's zone or the class has the tag for shared zones."""
    policy = snapshot.parameters
    return sight.is_shared or (isinstance(policy, ZonePolicy) and is_true(policy.tags.get(api_names.SHARED_TAG)))


def is_used_by_others(snapshot: ZoneSnapshot, observed_zone: ObservedZone) -> bool:
    """Return True if other clusters may need the zone, so that it outlasts its Zone."""
    if snapshot.is_passive or has_unclear_role(snapshot) or snapshot.state.other_active is not None:
        return True
    return is_shared(snapshot, observed_zone)


def is_protected(snapshot: ZoneSnapshot) -> bool:
    """Return True if the Zone is protected, or was when a deletion began that is not over."""
    has_field = snapshot.unit.spec.zone.protection is not None
    return has_field or any(not item.skips_delay for item in matching(snapshot.unsettled_items, _has_delay))


def may_have_delays(snapshot: ZoneSnapshot) -> bool:
    """Return True if core may keep deletions back. Without protection, it does so only for a successor."""
    return snapshot.unit.spec.zone.protection is not None or any(matching(snapshot.unsettled_items, _has_delay))


def _has_delay(item: Item) -> bool:
    return item.due_at is not None


def managed_count(snapshot: ZoneSnapshot) -> int:
    """Count our record sets, except disposable ones and our ACME tokens. With protection, no challenge counts."""
    if snapshot.unit.spec.zone.protection is not None:
        return sum(len(ledger_object.published) for ledger_object in snapshot.objects.values())
    unmarked = set[ObjectKey]().union(*summaries(snapshot.unsettled_items, _unmarked))
    token_sets = (ledger_object.token_sets for ledger_object in snapshot.objects.values() if not ledger_object.foreign)
    return len(snapshot.items) - len(unmarked.union(*token_sets))


def _unmarked(items: Iterable[Item]) -> set[ObjectKey]:
    return {item.key for item in items if item.facts.mark is None}


def undeleted(snapshot: ZoneSnapshot, work: ZoneWork, test: ItemTest) -> dict[ObjectKey, str]:
    """Return the short hashes of the unsettled items that pass a test, and whose deletion is not complete."""
    found = short_hashes(snapshot.unsettled_items, test)
    for key in (*work.items, *(item.key for item in matching(snapshot.unsettled_items, _says_deleted))):
        if key in found and is_deleted(snapshot.items[key], work):
            del found[key]
    return found


def _says_deleted(item: Item) -> bool:
    return item.facts.deletion_completed


def is_deleted(item: Item, work: ZoneWork) -> bool:
    """Return True if the item's deletion is complete, in this plan or in its status."""
    result = work.items.get(item.key)
    return item.facts.deletion_completed if result is None else result.deletion_completed


def override_live(snapshot: ZoneSnapshot, work: ZoneWork, said: dict[ObjectKey, RecordOutcome]) -> None:
    """Report that the zone is not accepted in the status of each ledger item that is not being deleted.

    Their ownership marks are kept. The records are still compared, so that result counts, too.
    """
    for key, other in said.items():
        if not snapshot.items[key].leaving:
            mine = work.items.get(key)
            result = other if mine is None else replace(other, mark=mine.mark)
            if result.accepted.status != ConditionStatus.TRUE:
                result = replace(result, programmed=(mine and mine.programmed) or while_unaccepted(snapshot.items[key]))
            work.items[key] = result


def zone_condition(snapshot: ZoneSnapshot, type_: ConditionType) -> ConditionValue | None:
    """Return a condition from the zone's current status."""
    status = snapshot.unit.status.zone
    return fact(status.conditions, type_, status.waits_for) if status is not None else None


def zone_notice(snapshot: ZoneSnapshot, reason: str, note: str, action: str) -> Notice:
    """Return a Normal Event about the unit's Zone."""
    return Notice("Zone", snapshot.zone_key, reason, note, action)


def build_text_record(snapshot: ZoneSnapshot, label: str, text: str) -> RecordSet:
    """Return a TXT record of the engine's own, directly below the apex, as the provider spells it."""
    owner = {"recordSetNamespace": snapshot.zone_key.namespace, "recordSetName": snapshot.zone_key.name}
    content = {"name": label, "type": "TXT", "ttl": OWN_RECORD_TTL, "txt": {"values": [text]}}
    item = RecordSetItem.model_validate(owner | content)
    return snapshot.dialect.desired(item, snapshot.unit.spec.zone.domain_name)


def circumstances_of(snapshot: ZoneSnapshot) -> tuple[object, ...]:
    """Return the data that failed calls depend on. When it changes, they are tried again at once."""
    identity, zone_class = snapshot.identity, snapshot.zone_class
    ready = find_condition(identity.status.conditions, ConditionType.READY) if identity else None
    return (
        snapshot.reconcile_request,
        identity and (identity.metadata.uid, identity.metadata.generation),
        ready and (ready.status, ready.last_transition_time),
        zone_class and (zone_class.metadata.uid, zone_class.metadata.generation),
        snapshot.namesakes,
    )
