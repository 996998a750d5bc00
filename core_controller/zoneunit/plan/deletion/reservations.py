"""Keeps records of a protected Zone on its owner's request (annotation `keep-records`).

An unmanaged record could be adopted only with a permission for all namespaces. So the item stays in the ledger,
reserved for its own namespace. While a successor asks for it, it is a delayed item again, and is replaced like one.
"""

from dataclasses import replace

from core_controller.zoneunit.plan.deletion.delays import delayed
from core_controller.zoneunit.plan.deletion.revocations import answer_due_in
from core_controller.zoneunit.plan.ownership.decisions import ClaimDecision, NameState, without_finalizer
from core_controller.zoneunit.plan.ownership.delayed_successors import own_successors
from core_controller.zoneunit.plan.ownership.items import newest_places
from core_controller.zoneunit.plan.ownership.returns import is_copy, moved_key
from core_controller.zoneunit.snapshot import ClaimFacts, NameGroup, OwnerState, PlacedItem, UnitSnapshot, is_item_of
from libdnsapi.api import _transitions as transitions
from libdnsapi.api._deletion_delay import WITHDRAWAL, ended_until
from libdnsapi.api.dns.annotations import listed_uids
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.names import KEEP_RECORDS_ANNOTATION
from libdnsapi.api.reasons import Reason


def keep_delayed(name: NameState, group: NameGroup) -> NameGroup:
    """Keep the records with a delayed deletion that the Zone's owner lists in `keep-records`.

    Return the group without their ledger items, so that none becomes due.
    """
    kept = set()
    for key, place in newest_places(group.items).items():
        item = place.item
        if item is None or place.foreign or place.is_clean:
            continue
        if item.is_delayed and place.is_marked and _is_asked(name.snapshot, item) and _is_idle(name, group, item):
            kept.add(key)
            _keep(name, place, item)
        elif _is_reserved(item) and _has_successor(name, group, item):
            name.placement.update(place, delayed(name.snapshot, item))
    others = (one for one in group.items if one.item is None or one.item.key not in kept)
    return replace(group, items=tuple(others)) if kept else group


def decide_reserved(name: NameState, facts: ClaimFacts, place: PlacedItem) -> ClaimDecision | None:
    """Decide about a deleted claim whose record is reserved, or is going to be. Return None for other claims."""
    item, meta, snapshot = place.item, facts.claim.metadata, name.snapshot
    if item is None or not meta.deleting or not is_item_of(item, facts.claim):
        return None
    if _is_reserved(item):
        return ClaimDecision(facts, None, finalizers=without_finalizer(facts, unplaced=False))
    if not _reserves(snapshot) or meta.uid not in listed_uids(_request(snapshot)) or item.is_unconfirmed:
        return None  # `kubectl dns restore` lists the deletions of a backup to release their names
    if item.is_leaving or place.is_clean or not place.is_marked or answer_due_in(place, snapshot.now) is not None:
        return None
    if item.is_revoked and place.reason == Reason.PROVIDER_CHANGE_PENDING:
        return None  # the deletion may be on its way
    name.placement.update(place, transitions.reserve(item))
    return ClaimDecision(facts, None)


def _keep(name: NameState, place: PlacedItem, item: RecordSetItem) -> None:
    if item.is_leaving:
        name.placement.update(place, transitions.revoke(item, name.snapshot.now))
    elif item.is_revoked and not place.is_settled:
        return
    elif item.reserved or _reserves(name.snapshot):
        name.placement.update(place, transitions.reserve(item))
    else:
        name.placement.remove(place)


def _reserves(snapshot: UnitSnapshot) -> bool:
    """Return True if kept records stay reserved in the ledger: the Zone is protected, and is not being deleted."""
    return snapshot.protection is not None and snapshot.zone is not None and not snapshot.zone.metadata.deleting


def _request(snapshot: UnitSnapshot) -> str:
    return "" if snapshot.zone is None else snapshot.zone.metadata.annotations.get(KEEP_RECORDS_ANNOTATION, "")


def _is_asked(snapshot: UnitSnapshot, item: RecordSetItem) -> bool:
    until, since = ended_until(_request(snapshot), item.name), item.waiting_since
    is_listed = until is not None and since is not None and since <= until
    return item.skips_delay != WITHDRAWAL and (is_listed or bool(item.reserved))


def _is_reserved(item: RecordSetItem) -> bool:
    return bool(item.kept and item.reserved) and not item.is_leaving


def _is_idle(name: NameState, group: NameGroup, item: RecordSetItem) -> bool:
    """Return False while a delayed deletion cannot become due: its ledger item gets another key, or has a successor."""
    if group.owners[item.key] is OwnerState.DELETED or is_copy(group, item) or moved_key(item) in group.owners:
        return False
    return item.successor_namespace == item.key.namespace and not own_successors(name, group, item)


def _has_successor(name: NameState, group: NameGroup, item: RecordSetItem) -> bool:
    """Return True if a differently named RecordSet wants a reserved record. One of the same name just gets the item."""
    keys = {new.claim.key for new in own_successors(name, group, item)}
    return bool(keys) and item.key not in keys
