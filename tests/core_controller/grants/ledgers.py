"""Ledgers with live and deleted items, and the deletions that a ZoneGrant lists of them."""

from datetime import UTC, datetime, timedelta

from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.store import Change
from tests.apiserver.manifests import ZONE_UNIT, ZONE_UNIT_SLICE, Document, changed
from tests.core_controller.grants.world import A, World


def at(seconds: float) -> str:
    return (datetime(2026, 1, 1, tzinfo=UTC) + timedelta(seconds=seconds)).isoformat().replace("+00:00", "Z")


def live(namespace: str, name: str, text: str = "value") -> Document:
    key = {"recordSetNamespace": namespace, "recordSetName": name}
    return key | {"name": name, "type": "TXT", "ttl": 60, "txt": {"values": [text]}}


def deleted(namespace: str, name: str, since: float = 100, text: str = "value", **more: object) -> Document:
    wait = {"allowed": False, "waitingSince": at(since), "deletionDueAt": at(int(since) + 300)}
    return live(namespace, name, text) | wait | more


def unit(world: World, *items: Document, **status: object) -> None:
    made = changed(ZONE_UNIT, metadata={"namespace": "dns", "name": "z"}, spec__recordSets=list(items), status=status)
    world.wanted.unit(Change(ObjectKey("dns", "z"), lambda: None, ZoneUnit.model_validate(made), None, None))


def piece(world: World, number: int, *items: Document) -> None:
    metadata, spec = {"namespace": "dns", "name": f"z-{number}"}, {"zoneUnitRef": {"name": "z"}, "recordSets": items}
    new = ZoneUnitSlice.model_validate(changed(ZONE_UNIT_SLICE, metadata=metadata, spec=spec))
    world.wanted.slice(Change(new.key, lambda: None, new, None, None))


async def shown(world: World, key: ObjectKey = A) -> Document | None:
    await world.settle()
    return world.read(key)["spec"].get("deletions")


async def names(world: World, key: ObjectKey = A) -> list[str]:
    return [one["name"] for one in (await shown(world, key) or {}).get("records", ())]
