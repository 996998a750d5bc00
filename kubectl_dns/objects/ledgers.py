"""Reads the ledgers of Zones, as plain JSON."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC

from kubectl_dns.client.cluster import Cluster, collection, conditions
from kubectl_dns.objects import claims
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.terminal.errors import FORBIDDEN, RequestError
from libdnsapi.api._deletion_delay import object_name
from libdnsapi.api._lifecycle import ItemState, delay_in, fields_of, state_of
from libdnsapi.api.condition_types import ConditionStatus, ConditionType
from libdnsapi.api.names import RESTORE_ANNOTATION
from libdnsapi.api.reasons import Reason

RESOURCES = {"ZoneUnit": "zoneunits", "ZoneUnitSlice": "zoneunitslices"}
REVIEW = "review"
ACCEPTED = {"type": ConditionType.ACCEPTED, "status": ConditionStatus.TRUE, "reason": Reason.ACCEPTED}
"""The condition of an item in the form of a RecordSet."""


@dataclass(frozen=True, slots=True)
class Ledger:
    """A ZoneUnit with its slices."""

    unit: Document
    slices: Sequence[Document]

    @property
    def key(self) -> ZoneKey:
        """The key of the ZoneUnit and of its Zone."""
        return claims.key_of(self.unit)

    @property
    def objects(self) -> tuple[Document, ...]:
        """The ZoneUnit, then the slices."""
        return self.unit, *self.slices

    @property
    def domains(self) -> dict[ZoneKey, str]:
        """The domain, by the Zone's key."""
        return {self.key: self.unit["spec"]["zone"]["domainName"]}

    @property
    def is_unfinished(self) -> bool:
        """True if the ledger waits for the operator to finish a restore."""
        return is_in_review(self.unit) or any(is_left_over(item) or is_unconfirmed(item) for item, _ in self.pairs())

    @property
    def holds_deletions(self) -> bool:
        """True if deletions wait for a confirmation."""
        return bool(((self.unit.get("status") or {}).get("zone") or {}).get("heldDeletions"))

    def pairs(self) -> Iterator[tuple[Document, Document]]:
        """Yield each item with its entry, which may be empty."""
        for one in self.objects:
            entries = {owner(entry): entry for entry in (one.get("status") or {}).get("recordSets") or ()}
            yield from ((item, entries.get(owner(item), {})) for item in items(one))

    def select(self, test: Callable[[Document, Document], bool]) -> "Ledger":
        """Return a copy for reading, with only the items and entries that pass a test."""
        pairs = [pair for pair in self.pairs() if test(*pair)]
        spec = self.unit["spec"] | {"recordSets": [item for item, _ in pairs]}
        status = (self.unit.get("status") or {}) | {"recordSets": [entry for _, entry in pairs if entry]}
        return Ledger(self.unit | {"spec": spec, "status": status}, ())

    def as_claim(self, item: Document) -> Document:
        """Return an item in the form of a RecordSet, to be shown like one."""
        namespace, key = owner(item)
        name = fields_of(item).moved_from or object_name(key)
        spec = {**item, "zoneRef": self.unit["spec"]["zone"]["ref"]}
        return {"kind": "RecordSet", "metadata": {"namespace": namespace, "name": name}, "spec": spec}


def read(cluster: Cluster, namespace: str) -> list[Ledger]:
    """Return the ledgers of a namespace, or all if it is ""."""
    return grouped([one for resource in RESOURCES.values() for one in claims.requested(cluster, resource, namespace)])


def readable(cluster: Cluster, key: ZoneKey) -> Ledger | None:
    """Return the ledger of a Zone, or None if it does not exist or may not be read."""
    try:
        return next((one for one in read(cluster, key[0]) if one.key == key), None)
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
    return None


def grouped(objects: Iterable[Document]) -> list[Ledger]:
    """Return the ledgers that these objects form. A slice without its ZoneUnit is left out."""
    units, slices = [], defaultdict[ZoneKey, list[Document]](list)
    for one in objects:
        if one["kind"] == "ZoneUnit":
            units.append(one)
        else:
            slices[one["metadata"]["namespace"], one["spec"]["zoneUnitRef"]["name"]].append(one)
    return [Ledger(unit, slices[claims.key_of(unit)]) for unit in units]


def path(one: Document) -> str:
    """Return the address of a ledger object at the API server."""
    namespace, name = claims.key_of(one)
    return f"{collection(RESOURCES[one['kind']], namespace)}/{name}"


def annotations(one: Document) -> dict[str, str]:
    """Return the annotations of an object."""
    return one["metadata"].get("annotations") or {}


def is_in_review(one: Document) -> bool:
    """Return True for a ZoneUnit that writes nothing until its restore is finished."""
    return annotations(one).get(RESTORE_ANNOTATION) == REVIEW


def items(one: Document) -> list[Document]:
    """Return the items of a ledger object."""
    return one["spec"].get("recordSets") or []


def owner(item: Document) -> ZoneKey:
    """Return the key of the RecordSet of an item or entry."""
    return item["recordSetNamespace"], item["recordSetName"]


def programmed(entry: Document) -> Document:
    """Return the provider's result in an entry, which may be empty."""
    return conditions({"status": entry}).get(ConditionType.PROGRAMMED, {})


def is_deleted(item: Document) -> bool:
    """Return True if the record of an item is to be deleted, now or after a delay."""
    return state_of(item) in {ItemState.DELAYED, ItemState.DELETING}


def due_at(item: Document) -> str:
    """Return when the delay of an item ends, in whole seconds, or ""."""
    delay = delay_in(item)
    return f"{delay.due_at.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ}" if delay else ""


def is_unconfirmed(item: Document) -> bool:
    """Return True if only a backup asks for this item."""
    return fields_of(item).is_unconfirmed


def is_left_over(item: Document) -> bool:
    """Return True for an item without a RecordSet, and for a deletion that only a backup asks for."""
    return is_unconfirmed(item) if is_deleted(item) else fields_of(item).orphaned
