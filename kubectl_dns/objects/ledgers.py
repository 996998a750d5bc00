"""Reads the ledgers of Zones."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster, Document, collection, list_path
from kubectl_dns.objects import reading, unclaimed_slices
from kubectl_dns.objects.fitting import UNKNOWN_TIME
from kubectl_dns.objects.models import RecordSet, ZoneUnit, ZoneUnitSlice
from kubectl_dns.objects.times import spell_seconds, spell_time
from kubectl_dns.terminal.errors import FORBIDDEN, RequestError
from libdnsapi.api.conditions import Condition, ConditionStatus, ConditionType, find_condition
from libdnsapi.api.deletions.delay import object_name
from libdnsapi.api.dns.zoneunit import RecordSetItem, RecordSetItemStatus
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.ledger.lifecycle import UNCLAIMED_FIELDS, ItemState, delay_in, state_of
from libdnsapi.ledger.restores import is_in_review

type LedgerObject = ZoneUnit | ZoneUnitSlice
NO_ENTRY = RecordSetItemStatus.model_construct(record_set_namespace="", record_set_name="")
"""The entry of an item about which the provider's controller has said nothing."""


class Row(NamedTuple):
    """A ledger item with its entry, and the JSON of both."""

    item: RecordSetItem
    entry: RecordSetItemStatus
    item_document: Document
    entry_document: Document
    """Empty if the entry is NO_ENTRY."""


@dataclass(frozen=True, slots=True)
class Ledger:
    """A ZoneUnit with its slices."""

    unit: ZoneUnit
    slices: Sequence[ZoneUnitSlice]

    @property
    def key(self) -> ObjectKey:
        """The key of the ZoneUnit and of its Zone."""
        return self.unit.key

    @property
    def objects(self) -> tuple[LedgerObject, ...]:
        """The ZoneUnit, then the slices."""
        return self.unit, *self.slices

    @property
    def domains(self) -> dict[ObjectKey, str]:
        """The domain, by the Zone's key."""
        return {self.key: self.unit.spec.zone.domain_name}

    @property
    def is_being_restored(self) -> bool:
        """True if changes wait until the operator finishes a restore."""
        return is_in_review(self.unit) or any(item.is_unconfirmed for item in self.items())

    @property
    def is_unfinished(self) -> bool:
        """True if the operator must finish a restore, or release the names of missing RecordSets."""
        return self.is_being_restored or any(map(is_left_over, self.items()))

    @property
    def holds_deletions(self) -> bool:
        """True if deletions wait for a confirmation."""
        status = self.unit.status.zone
        return status is not None and status.held_deletions is not None

    def items(self) -> Iterator[RecordSetItem]:
        """Yield the items of all objects."""
        for stored in self.objects:
            yield from stored.spec.record_sets

    def rows(self) -> Iterator[Row]:
        """Yield each item with its entry."""
        for stored in self.objects:
            yield from list_rows(stored)

    def select(self, is_wanted: Callable[[Row], bool]) -> Ledger:
        """Return a copy for reading, with only the items and entries that pass a test."""
        rows = [row for row in self.rows() if is_wanted(row)]
        items = [row.item_document for row in rows]
        entries = [row.entry_document for row in rows if row.entry_document]
        return Ledger(ZoneUnit.read(_replace_record_sets(self.unit.document, items, entries)), ())

    def as_claim(self, row: Row) -> RecordSet:
        """Return an item in the form of a RecordSet, to be shown like one."""
        return RecordSet.read(self.make_claim_document(row)).model_copy(update={"item": row.item})

    def make_claim_document(self, row: Row) -> Document:
        """Return the JSON for `as_claim`. Its spec has all fields of the item."""
        item = row.item
        name = item.moved_from or object_name(item.record_set_name)
        spec = self.unit.document["spec"]
        references = {"zoneRef": spec["zone"]["ref"], "provider": spec.get("provider")}
        metadata = {"namespace": item.record_set_namespace, "name": name}
        return {"kind": "RecordSet", "metadata": metadata, "spec": row.item_document | references}


def list_rows(stored: LedgerObject) -> list[Row]:
    """Return each item of one ledger object with its entry."""
    item_documents, entry_documents = _list_documents(stored.document)
    entries = {}
    for entry, document in zip(stored.status.record_sets, entry_documents, strict=True):
        entries[entry.key] = entry, document

    rows = []
    for item, item_document in zip(stored.spec.record_sets, item_documents, strict=True):
        entry, entry_document = entries.get(item.key, (NO_ENTRY, {}))
        rows.append(Row(item, entry, item_document, entry_document))
    return rows


def read_ledgers(cluster: Cluster, namespace: str) -> list[Ledger]:
    """Return the ledgers of a namespace, or all if it is ""."""
    units = reading.list_requested(cluster, ZoneUnit, namespace)
    slices = reading.list_requested(cluster, ZoneUnitSlice, namespace)
    return group_objects([*units, *slices])


def read_without_claimed_items(cluster: Cluster, namespace: str) -> list[Ledger]:
    """Return ledgers with only the items that may lack a RecordSet. Never write them back.

    Those are few. To read the others as models would take as long as the rest of a large list.
    """
    objects: list[LedgerObject] = []
    with cluster.read_ahead(*list_first_paths(namespace)):
        for document in cluster.list("zoneunits", namespace):
            objects.append(reading.read_stored(ZoneUnit, _drop_claimed_items(document)))
        for document in unclaimed_slices.list_slices(cluster, namespace):
            objects.append(reading.read_stored(ZoneUnitSlice, _drop_claimed_items(document)))
    return group_objects(objects)


def list_first_paths(namespace: str) -> list[str]:
    """Return the paths that `read_without_claimed_items` requests first."""
    return [list_path("zoneunits", namespace), unclaimed_slices.table_path(namespace)]


def may_lack_record_set(item: Document) -> bool:
    """Return True if an item in JSON is Deleting, Delayed, Reserved, Kept or Orphaned."""
    return any(item.get(field) for field in UNCLAIMED_FIELDS.values())


def _drop_claimed_items(document: Document) -> Document:
    items, entries = _list_documents(document)
    items = [item for item in items if may_lack_record_set(item)]
    keys = set(map(_read_key, items))
    return _replace_record_sets(document, items, [entry for entry in entries if _read_key(entry) in keys])


def _read_key(item: Document) -> tuple[str, str]:
    return item["recordSetNamespace"], item["recordSetName"]


def _list_documents(document: Document) -> tuple[list[Document], list[Document]]:
    """Return the JSON of a ledger object's items, and that of its entries."""
    status = document.get("status") or {}
    return document["spec"].get("recordSets") or [], status.get("recordSets") or []


def _replace_record_sets(document: Document, items: list[Document], entries: list[Document]) -> Document:
    spec = document["spec"] | {"recordSets": items}
    status = (document.get("status") or {}) | {"recordSets": entries}
    return document | {"spec": spec, "status": status}


def find_readable(cluster: Cluster, key: ObjectKey) -> Ledger | None:
    """Return the ledger of a single Zone, as `LedgerReader` does."""
    return LedgerReader(cluster).find_readable(key)


class LedgerReader:
    """Reads the ledgers of any number of Zones, each only once."""

    def __init__(self, cluster: Cluster) -> None:
        """Read nothing yet."""
        self._units = reading.ModelReader(cluster, ZoneUnit)
        self._slices = reading.ModelReader(cluster, ZoneUnitSlice)
        self._by_namespace: dict[str, dict[ObjectKey, Ledger]] = {}

    def find_readable(self, key: ObjectKey) -> Ledger | None:
        """Return the ledger of a Zone, or None if it does not exist or may not be read."""
        if key.namespace not in self._by_namespace:
            self._by_namespace[key.namespace] = self._read_namespace(key.namespace)
        return self._by_namespace[key.namespace].get(key)

    def _read_namespace(self, namespace: str) -> dict[ObjectKey, Ledger]:
        try:
            units = self._units.list_namespace(namespace)
            slices = self._slices.list_namespace(namespace)
        except RequestError as error:
            if error.status != FORBIDDEN:
                raise
            return {}
        return {ledger.key: ledger for ledger in group_objects([*units, *slices])}


def group_objects(objects: Iterable[LedgerObject]) -> list[Ledger]:
    """Return the ledgers that these objects form. A slice without its ZoneUnit is left out."""
    units = []
    slices = defaultdict[ObjectKey, list[ZoneUnitSlice]](list)
    for stored in objects:
        if isinstance(stored, ZoneUnit):
            units.append(stored)
        else:
            slices[stored.unit_key].append(stored)
    return [Ledger(unit, slices[unit.key]) for unit in units]


def path_of(stored: LedgerObject) -> str:
    """Return the address of a ledger object at the API server."""
    return f"{collection(stored.resource.plural, stored.metadata.namespace)}/{stored.metadata.name}"


def find_programmed(entry: RecordSetItemStatus) -> Condition | None:
    """Return the provider's result in an entry."""
    return find_condition(entry.conditions, ConditionType.PROGRAMMED)


def make_condition(type_: ConditionType, status: ConditionStatus, reason: Reason, message: str = "") -> Document:
    """Return a condition for a record in the form of a RecordSet. Nothing tells since when it holds."""
    verdict = {"type": type_.value, "status": status.value, "reason": reason.value, "message": message}
    return verdict | {"lastTransitionTime": spell_time(UNKNOWN_TIME)}


ACCEPTED = make_condition(ConditionType.ACCEPTED, ConditionStatus.TRUE, Reason.ACCEPTED)
"""The condition of an item in the form of a RecordSet."""


def is_deleted(item: RecordSetItem) -> bool:
    """Return True if the record of an item is to be deleted, now or after a delay."""
    return state_of(item) in {ItemState.DELAYED, ItemState.DELETING}


def spell_due_time(item: RecordSetItem) -> str:
    """Return when the delay of an item ends, in whole seconds, or ""."""
    delay = delay_in(item)
    return spell_seconds(delay.due_at) if delay else ""


def is_left_over(item: RecordSetItem) -> bool:
    """Return True for an item without a RecordSet, and for a deletion that only a backup asks for."""
    return item.is_unconfirmed if is_deleted(item) else bool(item.orphaned)
