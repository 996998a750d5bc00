"""The controller that stores ZoneInventories.

It has no watch. It runs when a zone's unmanaged records change, when the owner asks for a comparison, and once after a
start. Each run lists the metadata of the Zone's pages, and writes only those that differ.
"""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta
from hashlib import sha256

import orjson
import structlog

from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.dns.history_pages import history_label
from libdnsapi.api.dns.zoneinventory import ZONE_INVENTORIES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS, ZoneUnit
from libdnsapi.api.meta import JsonObject, ObjectKey, ObjectMeta, OwnerReference, PartialObject
from libdnsapi.api.names import GROUP, INVENTORY_LABEL, LIST_UNMANAGED_ANNOTATION
from libdnsapi.engine.adapter import Dialect, RecordKey
from libdnsapi.engine.zone.inventory.pages import describe_record_set, divide_entries
from libdnsapi.engine.zone.model.unowned import Unowned
from libdnsapi.runtime.absence import unless_gone
from libdnsapi.runtime.backoff import doubled
from libdnsapi.runtime.errors import ForbiddenError, KubernetesError, NotFoundError, describe
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.reconciler import Result
from libdnsapi.runtime.workqueue import WorkQueue

ALL = ObjectKey("", "all")
"""The queue key for finding the pages of Zones that stopped asking while the controller was down."""
DELAY = timedelta(seconds=2)
"""How long changes are collected. An adoption of many records changes the list with each batch."""
FIRST_RETRY, LAST_RETRY = timedelta(seconds=1), timedelta(minutes=5)
DIGEST_ANNOTATION = f"{GROUP}/inventory-digest"
_AT_ONCE = 200
"""How many record sets are converted before other tasks get their turn."""
_NAME_ROOM = 200
_WARNED_FAILURE = 3
_NEEDS = "the CRD of ZoneInventory, and the rights to list, create, update and delete zoneinventories"

log = structlog.get_logger(__name__)


@dataclass(frozen=True, slots=True)
class _Listed:
    """What a Zone's pages are to show, and for which ZoneUnit and reconcile request."""

    unowned: Unowned
    occasion: tuple[str, str | None]
    left_over: frozenset[RecordKey]


class InventoryWriter:
    """Makes the pages of each queued Zone show its unmanaged records. A failure does not affect DNS."""

    def __init__(
        self,
        kubernetes: Kubernetes,
        queue: WorkQueue[ObjectKey],
        dialect: Dialect,
        find_unit: Callable[[ObjectKey], ZoneUnit | None],
    ) -> None:
        """Queue the search for pages that nobody wants."""
        self._kubernetes = kubernetes
        self._queue = queue
        self._dialect = dialect
        self._find_unit = find_unit
        self._zones: dict[ObjectKey, _Listed] = {}
        self._failures: dict[ObjectKey, int] = {}
        queue.add(ALL)

    def note(
        self,
        unit: ZoneUnit,
        unowned: Unowned | None,
        request: str | None,
        left_over: frozenset[RecordKey] = frozenset(),
    ) -> None:
        """Take the result of a plan. `request` is the last reconcile request that was answered."""
        key, known = unit.key, self._zones.get(unit.key)
        if not _asks(unit):
            self.forget(key)
        elif unowned is not None:
            self._zones[key] = listed = _Listed(unowned, (unit.metadata.uid, request), left_over)
            if known is None or known.occasion != listed.occasion:
                self._queue.add(key)
            elif (known.unowned, known.left_over) != (unowned, left_over):
                self._queue.add_after(key, DELAY)

    def forget(self, key: ObjectKey) -> None:
        """Delete the pages of a Zone that no longer asks for them, or is gone."""
        if self._zones.pop(key, None) is not None:
            self._queue.add(key)

    async def reconcile(self, key: ObjectKey) -> Result:
        """Store or delete the pages of one Zone. For the key ALL, queue the Zones that have unwanted pages."""
        try:
            await (self._queue_unwanted() if key == ALL else self._store(key))
        except KubernetesError as error:
            failures = self._failures[key] = self._failures.get(key, 0) + 1
            if failures == _WARNED_FAILURE:
                log.warning(
                    "the unmanaged records cannot be stored; DNS is not affected", error=describe(error), needs=_NEEDS
                )
            return Result(requeue_after=doubled(FIRST_RETRY, failures, LAST_RETRY))
        self._failures.pop(key, None)
        return Result()

    async def _queue_unwanted(self) -> None:
        with suppress(ForbiddenError, NotFoundError):  # an installation without the kind has no pages
            for page in await self._list_pages("", INVENTORY_LABEL):
                for owner in page.owner_references:
                    unit = self._find_unit(ObjectKey(page.namespace, owner.name))
                    if unit is not None and not _asks(unit):
                        self._queue.add(unit.key)

    async def _store(self, key: ObjectKey) -> None:
        unit, listed, wanted = self._find_unit(key), self._zones.get(key), list[JsonObject]()
        if unit is not None and _asks(unit):
            if listed is None:
                return
            wanted = await self._describe_pages(listed.unowned, listed.left_over)
        selector = f"{INVENTORY_LABEL}={history_label(key.name)}"
        stored = {page.name: page for page in await self._list_pages(key.namespace, selector)}
        if unit is not None:
            for fields in wanted:
                name = _page_name(key, fields["page"])
                await self._write_page(unit, name, fields, stored.pop(name, None))
        for name in stored:
            page_key = ObjectKey(key.namespace, name)
            async with unless_gone(self._kubernetes, ZONE_INVENTORIES, page_key):
                await self._kubernetes.delete(ZONE_INVENTORIES, page_key)

    async def _describe_pages(self, unowned: Unowned, left_over: frozenset[RecordKey]) -> list[JsonObject]:
        entries = []
        for number, record_set in enumerate(unowned, 1):
            is_left_over = record_set.key in left_over
            marker = unowned.markers.get(record_set.key, "")
            entry = describe_record_set(
                record_set, unowned.domain, self._dialect, is_left_over=is_left_over, marker=marker
            )
            entries.append((record_set.key.name, entry))
            if number % _AT_ONCE == 0:
                await asyncio.sleep(0)
        return divide_entries(entries)

    async def _write_page(self, unit: ZoneUnit, name: str, fields: JsonObject, stored: ObjectMeta | None) -> None:
        spec: JsonObject = {"zoneRef": {"name": unit.key.name}, "provider": unit.spec.provider.to_json(), **fields}
        digest = sha256(orjson.dumps([unit.metadata.uid, spec])).hexdigest()[:32]
        if stored is not None and stored.annotations.get(DIGEST_ANNOTATION) == digest:
            return
        owner = OwnerReference(
            api_version=ZONE_UNITS.api_version, kind=ZONE_UNITS.kind, name=unit.key.name, uid=unit.metadata.uid
        )
        metadata: JsonObject = {
            "name": name,
            "namespace": unit.key.namespace,
            "labels": {INVENTORY_LABEL: history_label(unit.key.name)},
            "annotations": {DIGEST_ANNOTATION: digest},
            "ownerReferences": [owner.to_json()],
        }
        body: JsonObject = {"apiVersion": ZONE_INVENTORIES.api_version, "kind": ZONE_INVENTORIES.kind, "spec": spec}
        if stored is None:
            await self._kubernetes.create(ZONE_INVENTORIES, unit.key.namespace, body | {"metadata": metadata})
        else:
            metadata["resourceVersion"] = stored.resource_version
            await self._kubernetes.replace(ZONE_INVENTORIES, stored.key, body | {"metadata": metadata})

    async def _list_pages(self, namespace: str, selector: str) -> list[ObjectMeta]:
        found, token = list[ObjectMeta](), None
        while token != "":
            listed = await self._kubernetes.list_page(
                ZONE_INVENTORIES,
                namespace=namespace,
                label_selector=selector,
                limit=50,
                continue_token=token or "",
                metadata_only=True,
            )
            found += (PartialObject.model_validate_json(item.raw).metadata for item in listed.items)
            token = listed.continue_token
        return found


def _asks(unit: ZoneUnit) -> bool:
    return is_true(unit.metadata.annotations.get(LIST_UNMANAGED_ANNOTATION))


def _page_name(zone: ObjectKey, number: object) -> str:
    """Return a page's name. The hash keeps apart the Zones whose names are cut, or end in a number."""
    return f"{zone.name[:_NAME_ROOM].rstrip('.-')}-{number}-{sha256(zone.name.encode()).hexdigest()[:8]}"
