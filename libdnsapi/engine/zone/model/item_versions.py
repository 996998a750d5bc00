"""Recognises the items that are the same in two versions of a ledger object. Most writes change few of them. Pure."""

from collections.abc import Mapping
from hashlib import blake2s
from typing import TypedDict

import msgspec

from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.zone.model.items import Item, LedgerObject

_SIZE = 16


class _Part(TypedDict, total=False):
    recordSets: list[msgspec.Raw]


class _Parts(TypedDict, total=False):
    spec: _Part
    status: _Part


def item_versions(model: ZoneUnit | ZoneUnitSlice, raw: bytes, domain: str) -> bytes:
    """Return one hash for each ledger item with its status entry, joined in order. `raw` is the JSON of `model`."""
    parts = msgspec.json.decode(raw, type=_Parts)
    keys = (entry.key for entry in model.status.record_sets)
    entries = dict(zip(keys, parts.get("status", {}).get("recordSets", ()), strict=True))
    items = zip(model.spec.record_sets, parts.get("spec", {}).get("recordSets", ()), strict=True)
    texts = (b"".join((domain.encode(), text, entries.get(item.key, b""))) for item, text in items)
    return b"".join(blake2s(text, digest_size=_SIZE).digest() for text in texts)


def unchanged_items(old: LedgerObject, versions: bytes) -> Mapping[ObjectKey, Item]:
    """Return the items of an earlier version that are among these `item_versions`."""
    present = set(_split(versions))
    # A foreign slice has versions, but no items.
    pairs = zip(old.items, _split(old.item_versions), strict=False)
    return {item.key: item for item, version in pairs if version in present}


def _split(versions: bytes) -> list[bytes]:
    return [versions[start : start + _SIZE] for start in range(0, len(versions), _SIZE)]
