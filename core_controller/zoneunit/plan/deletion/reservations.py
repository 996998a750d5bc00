"""Keeps records on the request of the Zone's owner (annotation `keep-records`).

A team cannot adopt an unmanaged record by itself, not even one that was its own. So the item stays in the ledger,
reserved for its own namespace. While a successor asks for it, it is a delayed item again, and is replaced like one.
"""

from core_controller.zoneunit.facts.placed_items import PlacedItem
from core_controller.zoneunit.plan.deletion.delays import delayed
from core_controller.zoneunit.plan.deletion.revocations import answer_due_in
from core_controller.zoneunit.plan.ownership.items import newest_places
from core_controller.zoneunit.plan.ownership.name_state import NameState
from core_controller.zoneunit.plan.ownership.returns import is_copy, moved_key
from core_controller.zoneunit.plan.ownership.successors import own_successors
from core_controller.zoneunit.snapshot import OwnerState, UnitSnapshot
from libdnsapi.api.deletions.chosen import identify_deletion
from libdnsapi.api.deletions.delay import WITHDRAWAL, ended_until
from libdnsapi.api.dns.annotations import listed_uids
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.names import KEEP_RECORDS_ANNOTATION
from libdnsapi.api.reasons import Reason
from libdnsapi.ledger import transitions


def reserve_delayed_items(name: NameState) -> None:
    """Keep the waiting records that the Zone's owner lists, and let a reserved one wait again for its successor."""
    for key, place in newest_places(name.group.items).items():
        item = place.item
        if item is None or place.foreign or place.is_clean:
            continue
        if item.is_delayed and place.is_marked and is_to_keep(name, item) and _is_idle(name, item):
            name.kept.add(key)
            _keep(name, place, item)
        elif is_reserved(item) and _has_successor(name, item):
            name.placement.update(place, delayed(name.snapshot, item))


def can_reserve(snapshot: UnitSnapshot, claim: RecordSet, place: PlacedItem, item: RecordSetItem) -> bool:
    """Return True if the Zone's owner keeps the record of a deleted claim, and no deletion can be on its way."""
    if not _reserves(snapshot) or claim.metadata.uid not in listed_uids(_request(snapshot)):
        return False
    if item.is_unconfirmed:
        return False  # `kubectl dns restore` lists the deletions of a backup to release their names
    if place.is_clean or not place.is_marked:
        return False  # there is no record, so the item would only block the name

    # A deletion that was sent completes. So the request is revoked first, and the provider must have answered that.
    if item.is_leaving or answer_due_in(place, snapshot.now) is not None:
        return False
    return not (item.is_revoked and place.reason == Reason.PROVIDER_CHANGE_PENDING)


def _keep(name: NameState, place: PlacedItem, item: RecordSetItem) -> None:
    """Take the next step that keeps a waiting record: stop its deletion, then reserve it or leave it unmanaged."""
    if item.is_leaving:
        name.placement.update(place, transitions.revoke(item, name.snapshot.now))
    elif item.is_revoked and not place.is_settled:
        return  # the deletion may have been sent
    elif item.reserved or _reserves(name.snapshot):
        name.placement.update(place, transitions.reserve(item))
    else:
        name.placement.remove(place)


def _reserves(snapshot: UnitSnapshot) -> bool:
    """Return True if kept records stay reserved in the ledger: the Zone is not being deleted."""
    return snapshot.zone is not None and not snapshot.zone.metadata.deleting


def _request(snapshot: UnitSnapshot) -> str:
    return "" if snapshot.zone is None else snapshot.zone.metadata.annotations.get(KEEP_RECORDS_ANNOTATION, "")


def is_to_keep(name: NameState, item: RecordSetItem) -> bool:
    """Return True if the Zone's owner has asked to keep the record of a delayed item, by its time, id or uid."""
    if item.skips_delay == WITHDRAWAL:
        return False  # a delegation to a deleted zone can be taken over
    if item.reserved:
        return True  # the annotation may be gone by now

    # A time or an id covers only a deletion that the owner has seen, and no later one.
    request = _request(name.snapshot)
    since = item.waiting_since
    if request and since is not None:
        until = ended_until(request, item.name)
        if until is not None and since <= until:
            return True
        if identify_deletion(item.key, since) in listed_uids(request):
            return True

    # The owner may list a RecordSet just as it goes. While it exists, `deleted_claims.py` decides.
    uid = item.record_set_uid
    return uid in listed_uids(request) and all(facts.claim.metadata.uid != uid for facts in name.group.claims)


def is_reserved(item: RecordSetItem) -> bool:
    """Return True if a record is reserved, and is not being handed over."""
    return bool(item.kept and item.reserved) and not item.is_leaving


def _is_idle(name: NameState, item: RecordSetItem) -> bool:
    """Return False while a delayed deletion cannot become due: its ledger item gets another key, or has a successor."""
    if name.group.owners[item.key] is OwnerState.DELETED:
        return False  # a new RecordSet needs the key
    if is_copy(name.group, item) or moved_key(item) in name.group.owners:
        return False  # the item exists under both keys
    is_offered = item.successor_namespace != item.key.namespace
    return not is_offered and not own_successors(name, item)


def _has_successor(name: NameState, item: RecordSetItem) -> bool:
    """Return True if a differently named RecordSet wants a reserved record. One of the same name just gets the item."""
    keys = {new.claim.key for new in own_successors(name, item)}
    return bool(keys) and item.key not in keys
