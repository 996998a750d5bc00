"""Claims and ledger items of one owner name, as `libdnsapi.rules.ownership.owners` compares them."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import datetime

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.acceptance.deletion_policy import Outcome, deletion_outcome, is_kept_by_policy
from core_controller.zoneunit.plan.ownership.items import newest_places, subject
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, OwnerState, UnitSnapshot
from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.previews import is_preview
from libdnsapi.api.verdicts import refused, undecided
from libdnsapi.contract.record_sets import ZonePairRules
from libdnsapi.ledger import transitions
from libdnsapi.rules.ownership.owners import NameConflict, conflict, displaced, group_advice, seniority
from libdnsapi.rules.warnings.advice import shared_set_advice


@dataclass(frozen=True, slots=True)
class ItemOwner:
    """An owner of the name: an item of the ledger, or a claim that was admitted by this pass."""

    item: RecordSetItem
    state: OwnerState = OwnerState.PRESENT
    place: PlacedItem | None = None

    @property
    def key(self) -> ObjectKey:
        """The namespace and name of the item's RecordSet."""
        return self.item.key

    @property
    def type(self) -> RecordType:
        """The record type."""
        return self.item.type

    @property
    def set_identifier(self) -> str:
        """The set identifier; empty for a simple record set."""
        return self.item.set_identifier or ""

    @property
    def leaving(self) -> bool:
        """Whether the record set is being deleted."""
        return self.item.is_leaving

    @property
    def successor_namespace(self) -> str:
        """The namespace whose claims may replace the record set while it is being deleted."""
        return self.item.successor_namespace

    def yielding_to(self, namespace: str) -> ItemOwner:
        """Return the owner as one that blocks no claim of this namespace."""
        return replace(self, item=transitions.hand_over(self.item, namespace))

    def to_json(self) -> JsonObject:
        """Return the item."""
        return self.item.to_json()


@dataclass(frozen=True, slots=True)
class LostName:
    """The reason why a claim cannot have its name, and the current owner."""

    verdict: Verdict
    owner: ObjectKey


def age(facts: ClaimFacts) -> tuple[object, ObjectKey]:
    """Return the sort key of claims without an item: the oldest comes first."""
    return seniority(facts.claim.metadata.creation_timestamp, facts.claim.key)


def name_owners(snapshot: UnitSnapshot, group: NameGroup, evicted: frozenset[ObjectKey]) -> list[ItemOwner]:
    """Return the owners of a name; those that are evicted, deleted or replaced by another claim are leaving.

    A deleted claim whose record set is retained owns the name until its item is out of the ledger, so that nobody
    takes the record set over.
    """
    owners = []
    for key, placed in newest_places(group.items).items():
        item = placed.item
        if item is None:
            continue
        state = group.owners.get(key, OwnerState.MISSING)
        facts = group.find_claim(key)
        is_going = key in evicted or (facts is not None and _goes(snapshot, facts))
        if is_going or state is OwnerState.DELETED or item.is_delayed:
            item = transitions.request_deletion(item)  # only in this list, so that its successors can enter
        owners.append(ItemOwner(item, state))
    return owners


def _goes(snapshot: UnitSnapshot, facts: ClaimFacts) -> bool:
    """Return True if a deleted claim gives up its name: its record set is deleted, or it has none to retain."""
    if not facts.claim.metadata.deleting or is_kept_by_policy(snapshot, facts):
        return False
    outcome = deletion_outcome(snapshot, facts.claim)
    has_none = not any(place.may_have_record for place in facts.placed)
    return outcome is Outcome.DELETED or (outcome is Outcome.RETAINED and has_none)


def displaced_items(snapshot: UnitSnapshot, group: NameGroup) -> list[PlacedItem]:
    """Return the items that lose their name to another item; this happens after a ledger was restored or edited.

    The published record set has priority, then one that does not wait for the Zone's owner, then the older claim. An
    item without its claim keeps its name.
    """
    claims = {facts.claim.key: facts for facts in group.claims if not facts.claim.metadata.deleting}
    owners = []
    for key, placed in newest_places(group.items).items():
        item = placed.item
        if item is None or item.is_leaving or item.is_delayed:
            continue  # a deleted record may be in the ledger beside its successor
        if is_preview(item.adoption):
            continue  # a preview owns nothing
        if key in claims and group.owners[key] is OwnerState.PRESENT:
            owners.append(ItemOwner(item, place=placed))
    if len(owners) < 2:  # noqa: PLR2004 — nobody to lose the name to
        return []

    def rank(owner: ItemOwner) -> tuple[object, ...]:
        is_marked = owner.place is not None and owner.place.is_marked
        only_waits = owner.place is not None and owner.place.yields_to(snapshot.key.namespace)
        return not is_marked, only_waits, age(claims[owner.key])

    owners.sort(key=rank)
    rules = _rules(snapshot)
    # Without the Provider's rules any pair may be allowed, so each item is then spared like a published one.
    lost = displaced(owners, rules, lambda owner: not rules.are_known or _is_published(owner.place))
    return [owner.place for owner in lost if owner.place is not None]


def _is_published(place: PlacedItem | None) -> bool:
    return place is not None and (place.is_marked or place.is_programmed)


def name_conflict(snapshot: UnitSnapshot, item: RecordSetItem, owners: Iterable[ItemOwner]) -> LostName | None:
    """Return why an item cannot exist beside the owners of its name, or None. A preview blocks only other previews."""
    conflicting = (owner for owner in owners if is_preview(item.adoption) or not is_preview(owner.item.adoption))
    found = conflict(ItemOwner(item), conflicting, _rules(snapshot))
    if found is None:
        return None
    return _explain_conflict(snapshot, item, found)


def _explain_conflict(snapshot: UnitSnapshot, item: RecordSetItem, found: NameConflict[ItemOwner]) -> LostName:
    """Return the verdict that tells the loser who has the name, and when it becomes free."""
    owner = found.owner
    what = subject(item)
    if found.problem:
        message = f"{what} conflicts with RecordSet {owner.key}: {found.problem}"
    elif owner.item.deletion_due_at is not None:
        message = (
            f"The record of the deleted RecordSet {owner.key.namespace}/{owner.item.moved_from or owner.key.name} "
            f"stays {end_of_wait(snapshot, owner.item, owner.item.deletion_due_at)}. This RecordSet can take over then."
        )
    elif owner.leaving:
        message = f"{what} is still being deleted for RecordSet {owner.key}. The name is free after that."
    elif owner.item.reserved:
        message = (
            f"The Zone's owner has kept this record for the namespace {owner.key.namespace}. To release the name, "
            "create its RecordSet there and delete it, which deletes the record."
        )
        return LostName(undecided(Reason.OWNER_STATE_NOT_RESOLVED, message), owner.key)
    elif owner.item.kept:
        message = (
            f"The record of RecordSet {owner.key} was kept when its namespace ended. An upsert-only pipeline replaces "
            "it after the grace time if it has spec.namespaceHandover. A create-only pipeline never does."
        )
        return LostName(undecided(Reason.OWNER_STATE_NOT_RESOLVED, message), owner.key)
    elif owner.state is OwnerState.MISSING:
        message = (
            f"The name is reserved for RecordSet {owner.key}, which does not exist. Restore that RecordSet, or create "
            "and delete it to release the name, which deletes the record. An operator can release the name and keep "
            "the record with `kubectl dns restore`."
        )
        return LostName(undecided(Reason.OWNER_STATE_NOT_RESOLVED, message), owner.key)
    else:
        same = owner.type is item.type
        hint = shared_set_advice(item.type, owner.key) if same else " A name with a CNAME can have no other type."
        hint = group_advice(ItemOwner(item), owner) or hint
        message = f"{what} is already allocated to RecordSet {owner.key}.{hint}"
    return LostName(refused(Reason.RECORD_SET_CONFLICT, message), owner.key)


def _rules(snapshot: UnitSnapshot) -> ZonePairRules:
    storage = snapshot.contract.storage if snapshot.contract is not None else None
    return ZonePairRules(storage, snapshot.zone)


def end_of_wait(snapshot: UnitSnapshot, item: RecordSetItem | None, due_at: datetime) -> str:
    """Return text that says until when a deleted record stays. While deletions are held, `due_at` does not apply."""
    if snapshot.holds_deletions(item):
        return "until the Zone's owner confirms the held deletions"
    if due_at <= snapshot.now and snapshot.protection is None:
        return "until it is replaced or deleted"
    return f"until {due_at:%Y-%m-%dT%H:%M:%SZ}, or longer if the Zone holds its deletion"
