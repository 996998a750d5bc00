"""The ledgers of all Zones. Core writes their specs, and provider controllers write their statuses."""

import re
from collections import defaultdict
from collections.abc import Callable, Collection, Mapping
from typing import NamedTuple

import orjson

from libdnsapi.api.dns.zoneunit import ZONE_UNITS, ZoneUnit, ZoneUnitSpec
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES, ZoneUnitSlice
from libdnsapi.api.meta import JsonObject, ObjectKey, ObjectMeta
from libdnsapi.api.names import ZONE_UNIT_LABEL
from libdnsapi.ledger.documents import claim_key, entries
from libdnsapi.ledger.edits import EditLedger, LedgerRef, RemainingCopy, edited, new_slice, new_unit, unit_label
from libdnsapi.ledger.objects import StoredObjects
from libdnsapi.runtime import rest
from libdnsapi.runtime.absence import confirm_gone
from libdnsapi.runtime.errors import ConflictError, InvalidError, NotFoundError, UndecodableError
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.store import Store

SLICES_A_PAGE = 40
"""The number of slices in a page of a list. Small slices make that about a megabyte, and those of 100 items three."""
_ITEM_FIELD = re.compile(r"spec\.recordSets\[([0-9]{1,6})\]\.?(.*)")
"""The API server's name for an item or one of its fields."""


class ItemState(NamedTuple):
    """The version of an item: the generation of its RecordSet, and whether it must be deleted."""

    generation: int
    leaving: bool


class ItemsRefusedError(InvalidError):
    """The API server refused a ledger object and named the invalid items."""

    def __init__(self, error: InvalidError, items: Mapping[ObjectKey, str]) -> None:
        """Store the server's error, and the wrong fields by RecordSet."""
        super().__init__(error.status, error.reason, error.message)
        self.fields = error.fields
        self.items = items


class Ledgers:
    """Access to all ledgers, at the API server and in the caches."""

    def __init__(self, client: Kubernetes, units: Store[ZoneUnit], slices: Store[ZoneUnitSlice]) -> None:
        """Set up access to ZoneUnits and ZoneUnitSlices through this API client and their caches."""
        self.units = StoredObjects(client, ZONE_UNITS, units)
        self.slices = StoredObjects(client, ZONE_UNIT_SLICES, slices)
        self._client = client

    async def create(self, metadata: ObjectMeta, spec: ZoneUnitSpec) -> None:
        """Create a ZoneUnit. Raises ConflictError if it exists."""
        await self.units.create(metadata.key, new_unit(metadata, spec))

    async def edit(self, unit: ObjectKey, edit: EditLedger) -> None:
        """Write a change of a unit's spec. Raises ConflictError if the object has changed since it was planned."""
        for copy in edit.remaining:
            await self._require(copy)
        owner = self.units.store.get(unit)
        uid = owner.metadata.uid if owner is not None else ""
        written: list[JsonObject] = []

        def change(known: bytes) -> JsonObject:
            written.append(edited(known, edit, unit, uid))
            return written[-1]

        try:
            if edit.ref.key in self._objects(edit.ref).store:
                await self._objects(edit.ref).replace(edit.ref.key, change)
            elif edit.ref.is_slice and edit.upserts and uid:
                written.append(new_slice(edit, unit, uid))
                await self.slices.create(edit.ref.key, written[-1])
        except InvalidError as error:
            raise _naming_items(error, written[-1]) from None

    async def delete(self, ref: LedgerRef, uid: str, resource_version: str) -> None:
        """Request the deletion of a ledger object if it has not changed. It stays until its finalizers are removed."""
        resource = self._objects(ref).resource
        try:
            await self._client.delete(
                resource, ref.key, uid=uid, resource_version=resource_version, propagation="Background"
            )
        except NotFoundError:
            await confirm_gone(self._client, resource, ref.key)
            raise

    async def items(self, ref: LedgerRef, unit_uid: str = "") -> Mapping[ObjectKey, ItemState] | None:
        """Return the items of the live object by RecordSet. None if it is gone or belongs to another ZoneUnit."""
        objects = self._objects(ref)
        try:
            raw = await objects.live(ref.key)
        except NotFoundError:
            return None
        found = objects.store.parsed(ref.key, raw)
        owner = found.owner_uid if isinstance(found, ZoneUnitSlice) else found.metadata.uid
        if unit_uid and owner not in ("", unit_uid):
            return None
        return {item.key: ItemState(item.observed_generation or 0, item.is_leaving) for item in found.spec.record_sets}

    async def having(self, unit: ObjectKey, claims: Collection[ObjectKey]) -> frozenset[ObjectKey]:
        """Return those RecordSets that have an item in the live ledger. The caches are updated with these objects."""
        wanted = frozenset(claims)
        return await self._live_claims(unit, lambda item: claim_key(item) in wanted) if wanted else frozenset()

    async def delegating(self, unit: ObjectKey, name: str) -> frozenset[ObjectKey]:
        """Return the RecordSets with an NS or DS item of this owner name in the live ledger. Updates the caches."""
        return await self._live_claims(unit, lambda item: item.get("name") == name and item.get("type") in ("NS", "DS"))

    async def _live_claims(self, unit: ObjectKey, matches: Callable[[JsonObject], bool]) -> frozenset[ObjectKey]:
        def claims_in(raw: bytes) -> set[ObjectKey]:
            return {claim_key(item) for item in entries(orjson.loads(raw), "spec") if matches(item)}

        try:
            found = claims_in(await self.units.live(unit))
        except NotFoundError:
            found = set()
        token, more = "", True
        while more:
            page = await self._client.list_page(
                ZONE_UNIT_SLICES,
                namespace=unit.namespace,
                label_selector=f"{ZONE_UNIT_LABEL}={unit_label(unit.name)}",
                limit=SLICES_A_PAGE,
                continue_token=token,
            )
            for piece in page.items:
                if present := claims_in(piece.raw):
                    self.slices.store.observe(piece.raw)
                    found |= present
            token, more = page.continue_token, bool(page.continue_token)
        return frozenset(found)

    async def exists(self, unit: ObjectKey) -> bool:
        """Return True if the ZoneUnit exists at the API server."""
        try:
            await self.units.live(unit)
        except NotFoundError:
            return False
        return True

    async def _require(self, copy: RemainingCopy) -> None:
        state = (await self.items(copy.ref) or {}).get(copy.key)
        if state is None or state.generation < copy.generation:
            raise ConflictError(409, "Conflict", f"ledger object {copy.ref.key} does not hold {copy.key}")

    def _objects(self, ref: LedgerRef) -> StoredObjects[ZoneUnit] | StoredObjects[ZoneUnitSlice]:
        return self.slices if ref.is_slice else self.units


def _naming_items(error: InvalidError, body: JsonObject) -> InvalidError:
    """Add the invalid ledger items to an API server's error, if it names any. It identifies them by position."""
    fields = defaultdict[int, list[str]](list)
    for found in filter(None, map(_ITEM_FIELD.match, error.fields)):
        fields[int(found[1])].append(found[2])
    named = ((entry, fields[place]) for place, entry in enumerate(entries(body, "spec")) if place in fields)
    items = {claim_key(entry): ", ".join(filter(None, paths)) for entry, paths in named}
    return ItemsRefusedError(error, items) if items else error


def require_whole_ledger(slices: Store[ZoneUnitSlice], unit: ObjectKey) -> None:
    """Raise UndecodableError if a slice that may belong to this unit does not fit its model.

    No index contains such a slice. Without this check, its items would seem to be deleted and their names free.
    """
    for key in slices.unfit():
        raw = slices.raw(key)
        if raw is not None and key.namespace == unit.namespace and _unit_named_in(raw) in ("", unit.name):
            raise UndecodableError(f"ZoneUnitSlice {key} does not fit its model")


def _unit_named_in(raw: bytes) -> str:
    """Return the name of the ZoneUnit that a slice refers to, or "". This also works for deeply nested objects."""
    try:
        spec = rest.fields(rest.fields(raw)["spec"])
        return rest.text(rest.fields(spec["zoneUnitRef"]).get("name"))
    except ValueError, KeyError:
        return ""
