"""Picks the deleted records that a ZoneGrant shows from the ledger. Pure."""

from collections import defaultdict
from collections.abc import Container, Iterable
from datetime import datetime
from typing import NamedTuple

from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.deletions.chosen import is_chosen
from libdnsapi.api.deletions.delay import WITHDRAWAL, object_name
from libdnsapi.api.dns.bodies import CONTENT_FIELDS
from libdnsapi.api.dns.fields.waits_for import WaitsFor
from libdnsapi.api.dns.references import ProviderRef
from libdnsapi.api.dns.zonegrant import MAX_DELETION_BYTES, MAX_DELETIONS, DeletedRecord, GrantDeletions
from libdnsapi.api.dns.zoneunit import RecordSetItem, RecordSetItemStatus, ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.status.waits import WaitCause, delayed_for
from libdnsapi.ledger.lifecycle import Delay, delay_in

_SHOWN_FIELDS = frozenset({"name", "type", "set_identifier", *CONTENT_FIELDS} - {"adoption"})


class Deletion(NamedTuple):
    """A deleted record that waits. It is kept as JSON, because a model needs several times the memory."""

    deleted_at: datetime
    record_set: tuple[str, str, str]
    """Owner name, type and set identifier."""
    left_at: datetime
    """A time at which the record's namespace still existed."""
    document: bytes
    is_disposable: bool = False


def deletions_in(ledger: ZoneUnit | ZoneUnitSlice) -> dict[str, tuple[Deletion, ...]]:
    """Return the waiting records of a ledger object by namespace."""
    items = [item for item in ledger.spec.record_sets if item.is_delayed and _is_a_teams_deletion(item)]
    if not items:
        return {}
    entries = {entry.key: entry for entry in ledger.status.record_sets}
    found = defaultdict[str, list[Deletion]](list)
    for item in items:
        entry = entries.get(item.key)
        if entry is not None and entry.deletion_completed:
            continue
        if delay := delay_in(item):
            found[item.key.namespace].append(_deletion(item, entry, delay))
    return {namespace: tuple(deletions) for namespace, deletions in found.items()}


def shown(
    deletions: Iterable[Deletion],
    provider: ProviderRef,
    namespace_created: datetime | None,
    chosen_at: Container[datetime] = (),
    *,
    held: bool,
    zone_stays: bool = True,
) -> GrantDeletions | None:
    """Return what a namespace may see of the deletions under its name, or None if that is nothing.

    The others belong to an earlier namespace of that name. Creation times have whole seconds, so a deletion in the same
    second is left out too.
    """
    if namespace_created is None:
        return None
    # A move has two items for one record set, and the newer one counts.
    own = {deletion.record_set: deletion for deletion in sorted(deletions) if deletion.left_at > namespace_created}
    if not own:
        return None

    records = []
    room = MAX_DELETION_BYTES
    for deletion in sorted(own.values(), reverse=True)[:MAX_DELETIONS]:
        if len(deletion.document) > room:
            continue
        room -= len(deletion.document)
        was_chosen = is_chosen(deletion.deleted_at, chosen_at, unconfirmed=False)
        skips_guard = was_chosen or (deletion.is_disposable and zone_stays)
        records.append(_record(deletion, held=held and not skips_guard))
    return GrantDeletions(provider=provider, records=tuple(records), omitted=len(own) - len(records))


def _is_a_teams_deletion(item: RecordSetItem) -> bool:
    """Return False for a withdrawn delegation, and for a reserved record that is being handed over."""
    return item.skips_delay != WITHDRAWAL and not item.reserved


def _deletion(item: RecordSetItem, entry: RecordSetItemStatus | None, delay: Delay) -> Deletion:
    since, due_at = delay
    cause = delayed_for(unconfirmed=item.is_unconfirmed, requested=item.is_leaving, replaced=bool(item.replaced_by))
    reported = entry.waits_for if entry is not None and cause is None else None
    if reported is not None and reported.cause == WaitCause.DELETION_DELAY:
        reported = None  # the provider's controller has not seen the request yet
    fields = {name: getattr(item, name) for name in _SHOWN_FIELDS & item.model_fields_set}
    record = DeletedRecord(
        record_set_name=item.moved_from or object_name(item.key.name),
        deleted_at=since.replace(microsecond=0),
        due_at=due_at,
        waits_for=reported or WaitsFor.of(cause or WaitCause.CONTROLLER),
        **fields,
    )
    document = record.model_dump_json(by_alias=True, exclude_none=True, exclude_unset=True).encode()
    record_set = item.name, item.type.value, item.set_identifier or ""
    return Deletion(since, record_set, _left_at(since, entry), document, bool(item.disposable))


def _left_at(since: datetime, entry: RecordSetItemStatus | None) -> datetime:
    """Return when the record's RecordSet was deleted, or an earlier time.

    `since` is not enough: a RecordSet of a later namespace can restart the delay. That does not move the time since
    which the record has not been Programmed.
    """
    programmed = None if entry is None else find_condition(entry.conditions, ConditionType.PROGRAMMED)
    earliest = since if programmed is None or programmed.is_true else min(since, programmed.last_transition_time)
    return earliest.replace(microsecond=0)


def _record(deletion: Deletion, *, held: bool) -> DeletedRecord:
    record = DeletedRecord.model_validate_json(deletion.document)
    if held and record.waits_for.cause == WaitCause.DELETION_DELAY:
        return record.model_copy(update={"waits_for": WaitsFor.of(WaitCause.CONFIRMATION)})
    return record
