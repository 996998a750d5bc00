"""Finds new ledger items that would conflict with or adopt cached records, so that these are read again first. Pure.

Users often create or correct a record at the provider right before they adopt it, or remove one right before they
publish the name. Reading a name takes one call, but the next drift check may be ten minutes away.
"""

from collections.abc import Container, Iterable

from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import CONFIRM_DELETIONS_ANNOTATION
from libdnsapi.dns.record_set_key import RecordSetKey
from libdnsapi.engine.adapter import Dialect
from libdnsapi.engine.records import Records
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.ledger import at_names
from libdnsapi.engine.zone.model.marker_index import MarkerIndex, has_only_markers
from libdnsapi.engine.zone.model.record_sets import blocked_by, same_set
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.unsettled import matching, summaries
from libdnsapi.engine.zone.model.work import paused
from libdnsapi.engine.zone.plan.evidence.markers import needed_markers, possible_markers
from libdnsapi.engine.zone.plan.sending.active_passive_acme_tokens import list_names_above_tokens
from libdnsapi.rules.ownership.unmanaged_names import Answer, find_harmed

Owned = Container[tuple[str, RecordSetKey]]


def doubtful_claims(snapshot: ZoneSnapshot, records: Records) -> set[str]:
    """Return the DNS names of new ledger items that would conflict with the cached records, or adopt them.

    The names of the markers that decide about an adoption are included.
    """
    items = _doubtful_items(snapshot, records)
    return {name for item in items for name in (item.name, *needed_markers(item, records, snapshot.dialect))}


def waiting_adoptions(snapshot: ZoneSnapshot, records: Records) -> set[str]:
    """Return the names to read again when adoption becomes allowed: those of items that may adopt now, and markers."""
    items = [item for item in snapshot.unsettled_items.values() if item.adopts and not item.leaving]
    return {name for item in items for name in (item.name, *needed_markers(item, records, snapshot.dialect))}


def confirmations(snapshot: ZoneSnapshot) -> tuple[object, ...] | None:
    """Return the confirmed takeovers, and whether they must wait. After a pause, the records are read once more."""
    tokens = snapshot.confirmed_adoptions
    if snapshot.inherits:
        # Receipts are confirmations too. In a shared zone, they wait for the permission.
        return tokens, paused(snapshot), snapshot.allows_adoption, snapshot.permitted_markers
    return (tokens, paused(snapshot), snapshot.is_passive) if tokens else None


def unowned_names(snapshot: ZoneSnapshot, records: Records, index: MarkerIndex) -> set[str]:
    """Return the names to read again before a confirmation counts: those of items that may use it, and markers."""
    names: set[str] = set()
    for item in snapshot.unsettled_items.values():
        if item.passive:
            continue  # a passive cluster takes nothing over
        observed = same_set(item, records.get(item.name, ()))
        # A mark may not cover the record if it comes from a backup, or if the status offers a takeover.
        may_take_over = item.facts.mark is None or item.restored or item.facts.adoptable
        if observed is not None and may_take_over:
            names.update([item.name], possible_markers(item, observed, index, snapshot.dialect))

    # A programmed item can also use a confirmation: to remove records of other types at its name.
    for item in snapshot.items.values():
        if item.facts.adoptable and item.facts.adoptable.other_types and not item.passive:
            for other in records.get(item.name, ()):
                names.update([item.name], possible_markers(item, other, index, snapshot.dialect))
    return names


def ended_delays(snapshot: ZoneSnapshot) -> dict[ObjectKey, object]:
    """Return the items whose deletion delay has ended, each with the cause. A new cause triggers a new read.

    A stranger may have replaced the record since the last comparison.
    """
    token = snapshot.unit.metadata.annotations.get(CONFIRM_DELETIONS_ANNOTATION)
    ended = matching(snapshot.unsettled_items, _has_ended_delay)
    return {item.key: (item.due_at, item.successor, token) for item in ended}


def _has_ended_delay(item: Item) -> bool:
    return item.was_unattended and not item.waiting


def were_read(newest: ZoneSnapshot, observed: ZoneSnapshot, records: Records) -> bool:
    """Return True if the reads for the `observed` snapshot are also valid for the newest one.

    They are not valid for an item that arrived in the meantime, even if its name was read for another item.
    """
    late = {(item.key, item.generation) for item in _doubtful_items(newest, records)}
    read = {(item.key, item.generation) for item in _doubtful_items(observed, records)}
    has_wildcards = list_names_above_tokens(newest) <= list_names_above_tokens(observed)
    return late <= read and has_wildcards and ended_delays(newest).items() <= ended_delays(observed).items()


def _doubtful_items(snapshot: ZoneSnapshot, records: Records) -> list[Item]:
    new = list(matching(snapshot.unsettled_items, _is_new))
    if not new:
        return []
    owned = set[tuple[str, RecordSetKey]]().union(*summaries(snapshot.unsettled_items, _owned))
    stored: dict[bytes, bytes] = {}
    for change in snapshot.state.pending_record_set_changes:
        stored.update(change.contents)

    doubtful = []
    for item in new:
        is_undecided = item.hash not in stored or _may_adopt(item, stored[item.hash], records, snapshot.dialect)
        if not is_undecided:
            continue
        if _meets_records(item, records, owned, snapshot.dialect) or _may_take_clients(item, records, snapshot):
            doubtful.append(item)
    return doubtful


def _may_take_clients(item: Item, records: Records, snapshot: ZoneSnapshot) -> bool:
    """Return True if a team's item may have to wait for a known record of another type, which no item declares."""
    seen = records.get(item.name, ())
    if not seen or not snapshot.tenancy.hides_from(item):
        return False
    declared = {other.set_key for other in at_names([item.name], snapshot.objects, snapshot.items)[item.name]}
    present = [Answer(found.key.type, found.key.set_key in declared) for found in seen if not has_only_markers(found)]
    return bool(find_harmed(Answer(item.type), present))


def _owned(items: Iterable[Item]) -> set[tuple[str, RecordSetKey]]:
    marks = (item.facts.mark for item in items)
    return {(mark.record_name, mark.set_key) for mark in marks if mark is not None}


def _may_adopt(item: Item, content: bytes, records: Records, dialect: Dialect) -> bool:
    """Return True if an item with a stored change may still adopt. The change may belong to an earlier RecordSet."""
    if not item.adopts or item.name not in records:
        return False
    observed = same_set(item, records[item.name])
    return observed is None or dialect.digest(observed) != content.hex()


def _is_new(item: Item) -> bool:
    """Return True if a ledger item owns no record set yet, and has no Programmed condition for its generation.

    False for an item that is being deleted. Another instance's refusal of the item's zone does not count as a result.
    """
    if item.leaving or item.facts.mark is not None:
        return False
    programmed = item.facts.programmed
    return programmed is None or programmed.generation != item.generation


def _meets_records(item: Item, records: Records, owned: Owned, dialect: Dialect) -> bool:
    """Return True if the known records prevent this item from being published, or if it would adopt them.

    Records of other items are no obstacle, because these hand over the name or are deleted. One that is retained can be
    adopted. An adoption with `whenMissing: Create` is not refused if there is no record set. A CNAME conflicts with
    every other type, and so does a wildcard's copy.
    """
    if item.desired is None or item.invalid_adoption:
        return False
    if item.copies_wildcard:
        return True
    if (item.name, item.set_key) in owned:
        return item.adopts  # the cache may still show a former owner that has retained the record
    seen = records.get(item.name, ())
    others = [found for found in seen if (item.name, found.key.set_key) not in owned]
    if blocked_by(item.desired, others, dialect) is not None:
        return True
    if any(found.key.type == item.type for found in others):
        return True
    # Nothing is in the way. But these items look for a record, which may be younger than the last comparison.
    return item.preview or item.marker is not None or (item.adopts and not item.creates_missing)
