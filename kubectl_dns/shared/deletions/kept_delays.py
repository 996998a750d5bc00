"""Keeps the records that wait in a protected Zone. Their RecordSets are gone, so only the ledger has them."""

import time
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, ledgers, zone_facts
from kubectl_dns.objects.choices import NEEDS_LEDGER, Only
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.deletions.release import PAUSE_SECONDS, add_to_request
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api._chosen_deletions import identify_deletion
from libdnsapi.api._deletion_delay import IMMEDIATE, MOVED_SEPARATOR, WITHDRAWAL
from libdnsapi.api._lifecycle import ItemState, delay_in, fields_of, state_of, successor_of
from libdnsapi.api.names import API_VERSION
from libdnsapi.dns import _rdata


@dataclass(frozen=True, slots=True)
class Waiting:
    """The records that wait for deletion, as RecordSets. `unseen` counts them if the ledger may not be read."""

    record_sets: Sequence[Document] = ()
    unseen: int = 0
    since: str = ""
    """When the newest record began to wait. A request to keep records with this time covers no later deletion."""
    immediate: Sequence[ZoneKey] = ()
    """The RecordSets whose authors wanted no delay."""
    ids: frozenset[str] = frozenset()
    """The ids of the deletions, if only these are to be kept."""

    @property
    def entries(self) -> frozenset[str]:
        """The entries of `keep-records` that keep these records."""
        return self.ids or frozenset([self.since] if self.count else [])

    @property
    def count(self) -> int:
        """The number of waiting records."""
        return len(self.record_sets) + self.unseen


def find(cluster: Cluster, zone: Document, only: Only | None = None) -> Waiting:
    """Return the records that wait for their deletion, held or not."""
    if not zone_facts.is_protected(zone) and not _status(zone):
        return Waiting()
    if (ledger := _ledger(cluster, claims.key_of(zone))) is None:
        if only:
            raise CommandError(NEEDS_LEDGER)
        said = _status(zone)
        return Waiting(unseen=said.get("count", 0), since=said.get("newestSince", ""))
    items = [item for item in _waiting(ledger) if only is None or only.covers(ledger.as_claim(item))]
    ids = frozenset(map(_identify, items if only else ()))
    since = max((item["waitingSince"] for item in items), key=datetime.fromisoformat, default="")
    immediate = [
        claims.key_of(_as_record_set(ledger, item)) for item in items if fields_of(item).skips_delay == IMMEDIATE
    ]
    return Waiting([_as_record_set(ledger, item) for item in items], since=since, immediate=immediate, ids=ids)


def keep(cluster: Cluster, key: ZoneKey, waiting: Waiting, patience: float) -> int:
    """Ask core to keep these records. Return how many still wait after `patience` seconds without progress."""
    asked, until = waiting.entries, time.monotonic() + patience
    while waiting.count and (zone := cluster.find("zones", key)) is not None:
        add_to_request(cluster, zone, asked, waiting.entries - asked)
        if waiting.ids and (pending := _find_pending(cluster, key, asked)) != asked:
            asked, until = pending, time.monotonic() + patience
        left = len(asked) if waiting.ids else _left(cluster, zone, waiting)
        if not left or time.monotonic() > until:
            return left
        time.sleep(PAUSE_SECONDS)
    return 0


def lost(cluster: Cluster, zone: Document, waiting: Waiting) -> list[Document]:
    """Return the records that became due for deletion before core saw the request to keep them.

    This works only for a Zone that reserves kept records in its ledger.
    """
    if not waiting.record_sets or (ledger := _ledger(cluster, claims.key_of(zone))) is None:
        return []
    items = (item for item, entry in ledger.pairs() if not entry.get("deletionCompleted"))
    there = {_identity(item["recordSetNamespace"], item) for item in items if state_of(item) is not ItemState.DELETING}
    return [one for one in waiting.record_sets if _identity(one["metadata"]["namespace"], one["spec"]) not in there]


def ended(cluster: Cluster, key: ZoneKey, waiting: Waiting) -> int:
    """Return how many records have stopped waiting since they were listed, for example during the prompt."""
    zone = cluster.find("zones", key) if waiting.count else None
    return max(waiting.count - (_left(cluster, zone, waiting) if zone else 0), 0)


def _find_pending(cluster: Cluster, key: ZoneKey, ids: frozenset[str]) -> frozenset[str]:
    ledger = _ledger(cluster, key)
    return ids if ledger is None else ids.intersection(map(_identify, _waiting(ledger)))


def _left(cluster: Cluster, zone: Document, waiting: Waiting) -> int:
    if waiting.ids:
        return len(_find_pending(cluster, claims.key_of(zone), waiting.ids))
    if (ledger := _ledger(cluster, claims.key_of(zone))) is None:
        return int(_status(zone).get("count", 0))
    asked = datetime.fromisoformat(waiting.since)
    return sum(delay.since <= asked for delay in map(delay_in, _waiting(ledger)) if delay)


def _identify(item: Document) -> str:
    return identify_deletion(ledgers.owner(item), fields_of(item).waiting_since or "")


def _status(zone: Document) -> Document:
    return (zone.get("status") or {}).get("waitingDeletions") or {}


def _ledger(cluster: Cluster, key: ZoneKey) -> ledgers.Ledger | None:
    objects = [one for kind in ledgers.RESOURCES.values() for one in claims.readable(cluster, kind, [key[0]])]
    return next((one for one in ledgers.grouped(objects) if one.key == key), None)


def _waiting(ledger: ledgers.Ledger) -> list[Document]:
    """Return the items that are deleted when their delay ends. An item with a successor stays until it is replaced."""
    items = (item for item, entry in ledger.pairs() if not entry.get("deletionCompleted"))
    waiting = (item for item in items if fields_of(item).waiting_since and not successor_of(item))
    return [item for item in waiting if fields_of(item).skips_delay != WITHDRAWAL]


def _identity(namespace: str, spec: Document) -> tuple[object, ...]:
    return namespace, spec["name"], spec["type"], spec.get("setIdentifier")


def _as_record_set(ledger: ledgers.Ledger, item: Document) -> Document:
    (namespace, name), unit = ledgers.owner(item), ledger.unit["spec"]
    fields = ("name", "type", "setIdentifier", "ttl", "options", _rdata.body_field(item["type"]))
    spec = {"zoneRef": {**unit["zone"]["ref"]}, "provider": {**unit["provider"]}}
    spec |= {field: item[field] for field in fields if field in item}
    metadata = {"namespace": namespace, "name": name.replace(MOVED_SEPARATOR, "-")}
    return {"apiVersion": API_VERSION, "kind": "RecordSet", "metadata": metadata, "spec": spec}
