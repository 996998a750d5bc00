"""Keeps the records that wait in a protected Zone. Their RecordSets are gone, so only the ledger has them."""

import time
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.client.patience import PatientCluster
from kubectl_dns.objects import ledgers, reading, zone_facts
from kubectl_dns.objects.choices import NEEDS_LEDGER, Only
from kubectl_dns.objects.ledgers import Ledger, Row
from kubectl_dns.objects.models import RecordSet, Zone, ZoneUnit, ZoneUnitSlice
from kubectl_dns.objects.times import spell_time
from kubectl_dns.shared.deletions.release import PAUSE_SECONDS, add_to_request
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.deletions.chosen import identify_deletion
from libdnsapi.api.deletions.delay import IMMEDIATE, MOVED_SEPARATOR, WITHDRAWAL
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import API_VERSION
from libdnsapi.dns import rdata
from libdnsapi.ledger.lifecycle import ItemState, delay_in, state_of, successor_of


@dataclass(frozen=True, slots=True)
class Waiting:
    """The records that wait for deletion, as RecordSets. `unseen` counts them if the ledger may not be read."""

    record_sets: Sequence[RecordSet] = ()
    unseen: int = 0
    since: datetime | None = None
    """When the newest record began to wait. A request to keep records with this time covers no later deletion."""
    immediate: Sequence[ObjectKey] = ()
    """The RecordSets whose authors wanted no delay."""
    ids: frozenset[str] = frozenset()
    """The ids of the deletions, if only these are to be kept."""

    @property
    def entries(self) -> frozenset[str]:
        """The entries of `keep-records` that keep these records."""
        if self.ids:
            return self.ids
        if self.count and self.since is not None:
            return frozenset([spell_time(self.since)])
        return frozenset()

    @property
    def count(self) -> int:
        """The number of waiting records."""
        return len(self.record_sets) + self.unseen


def find_waiting(cluster: Cluster, zone: Zone, only: Only | None = None) -> Waiting:
    """Return the records that wait for their deletion, held or not."""
    reported = zone.status.waiting_deletions
    if reported is None and not zone_facts.is_protected(zone):
        return Waiting()
    ledger = _find_ledger(cluster, zone.key)
    if ledger is None:
        if only:
            raise CommandError(NEEDS_LEDGER)
        return Waiting() if reported is None else Waiting(unseen=reported.count, since=reported.newest_since)

    rows = _list_waiting_rows(ledger)
    ids: frozenset[str] = frozenset()
    if only:
        rows = [row for row in rows if only.covers(ledger.as_claim(row))]
        ids = frozenset(_identify_deletion(row.item) for row in rows)

    record_sets = []
    immediate = []
    for row in rows:
        claim = _as_record_set(ledger, row)
        record_sets.append(claim)
        if row.item.skips_delay == IMMEDIATE:
            immediate.append(claim.key)
    since = max((row.item.waiting_since for row in rows if row.item.waiting_since), default=None)
    return Waiting(record_sets, since=since, immediate=immediate, ids=ids)


def keep_waiting(cluster: Cluster, key: ObjectKey, waiting: Waiting, patience: float) -> int:
    """Ask core to keep these records. Return how many still wait after `patience` seconds without progress."""
    if not waiting.count:
        return 0
    asked = waiting.entries
    cluster = PatientCluster(cluster, time.monotonic() + patience)
    while (zone := reading.find_object(cluster, Zone, key)) is not None:
        add_to_request(cluster, zone, asked, waiting.entries - asked)
        if waiting.ids:
            pending = _find_pending(cluster, key, asked)
            if pending != asked:
                asked = pending
                cluster.until = time.monotonic() + patience
            left = len(asked)
        else:
            left = _count_left(cluster, zone, waiting)
        if not left or time.monotonic() > cluster.until:
            return left
        time.sleep(PAUSE_SECONDS)
    return 0


def list_lost(cluster: Cluster, zone: Zone, waiting: Waiting) -> list[RecordSet]:
    """Return the records that became due for deletion before core saw the request to keep them.

    This works only for a Zone that reserves kept records in its ledger.
    """
    ledger = _find_ledger(cluster, zone.key) if waiting.record_sets else None
    if ledger is None:
        return []
    staying = set()
    for row in ledger.rows():
        item = row.item
        if not row.entry.deletion_completed and state_of(item) is not ItemState.DELETING:
            staying.add((item.record_set_namespace, item.name, item.type, item.set_identifier))

    lost = []
    for claim in waiting.record_sets:
        spec = claim.spec
        if (claim.metadata.namespace, spec.name, spec.type, spec.set_identifier) not in staying:
            lost.append(claim)
    return lost


def count_ended(cluster: Cluster, key: ObjectKey, waiting: Waiting) -> int:
    """Return how many records have stopped waiting since they were listed, for example during the prompt."""
    if not waiting.count:
        return 0
    zone = reading.find_object(cluster, Zone, key)
    left = 0 if zone is None else _count_left(cluster, zone, waiting)
    return max(waiting.count - left, 0)


def _find_pending(cluster: Cluster, key: ObjectKey, ids: frozenset[str]) -> frozenset[str]:
    ledger = _find_ledger(cluster, key)
    if ledger is None:
        return ids
    return ids.intersection(_identify_deletion(row.item) for row in _list_waiting_rows(ledger))


def _count_left(cluster: Cluster, zone: Zone, waiting: Waiting) -> int:
    if waiting.ids:
        return len(_find_pending(cluster, zone.key, waiting.ids))
    ledger = _find_ledger(cluster, zone.key)
    if ledger is None:
        return zone_facts.waiting_deletions(zone)
    if waiting.since is None:
        return 0
    delays = [delay_in(row.item) for row in _list_waiting_rows(ledger)]
    return sum(delay.since <= waiting.since for delay in delays if delay)


def _identify_deletion(item: RecordSetItem) -> str:
    return identify_deletion(item.key, item.waiting_since or "")


def _find_ledger(cluster: Cluster, key: ObjectKey) -> Ledger | None:
    units = reading.list_readable(cluster, ZoneUnit, [key.namespace])
    slices = reading.list_readable(cluster, ZoneUnitSlice, [key.namespace])
    return next((ledger for ledger in ledgers.group_objects([*units, *slices]) if ledger.key == key), None)


def _list_waiting_rows(ledger: Ledger) -> list[Row]:
    """Return the items that are deleted when their delay ends. An item with a successor stays until it is replaced."""
    rows = []
    for row in ledger.rows():
        item = row.item
        is_waiting = item.waiting_since is not None and not row.entry.deletion_completed
        if is_waiting and not successor_of(item) and item.skips_delay != WITHDRAWAL:
            rows.append(row)
    return rows


def _as_record_set(ledger: Ledger, row: Row) -> RecordSet:
    """Return the RecordSet that would publish an item's record again. Its document is printed as a manifest."""
    item = row.item
    unit = ledger.unit.document["spec"]
    fields = ("name", "type", "setIdentifier", "ttl", "options", rdata.body_field(item.type))
    spec = {"zoneRef": {**unit["zone"]["ref"]}, "provider": {**unit["provider"]}}
    spec |= {field: row.item_document[field] for field in fields if field in row.item_document}
    metadata = {"namespace": item.record_set_namespace, "name": item.record_set_name.replace(MOVED_SEPARATOR, "-")}
    return RecordSet.read({"apiVersion": API_VERSION, "kind": "RecordSet", "metadata": metadata, "spec": spec})
