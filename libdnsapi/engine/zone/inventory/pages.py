"""Divides a zone's unmanaged record sets into pages. Pure."""

from collections.abc import Sequence
from dataclasses import replace
from zlib import crc32

import orjson

from libdnsapi.api.dns.zoneinventory import MAX_PAGES, PAGE_BYTES
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import Dialect, RecordSet
from libdnsapi.engine.zone.model.spec_fields import content_of

_ANY_TTL = 300


def describe_record_set(
    record_set: RecordSet, domain: str, dialect: Dialect, *, is_left_over: bool = False, marker: str = ""
) -> bytes:
    """Return the JSON of an UnmanagedRecordSet. It begins with the name, so that entries sort by it."""
    key = record_set.key
    member = {"setIdentifier": key.set_identifier} if key.set_identifier else {}
    content = _describe_content(record_set, domain, dialect)
    mark = {"leftOver": True} if is_left_over else {}
    marked_by = {"marker": marker} if marker else {}
    entry = {"name": key.name, "type": str(key.type), **member, "content": content, **mark, **marked_by}
    return bytes(memoryview(orjson.dumps(entry)))


def _describe_content(record_set: RecordSet, domain: str, dialect: Dialect) -> JsonObject:
    """Return the spec fields. Where an adoption accepts any TTL, the lack of one does not make them approximate."""
    if record_set.ttl is not None or not dialect.traits.adjusts_ttl:
        return content_of(record_set, domain, dialect)
    content = content_of(replace(record_set, ttl=_ANY_TTL), domain, dialect)
    return {field: value for field, value in content.items() if field != "ttl"}


def divide_entries(entries: Sequence[tuple[str, bytes]]) -> list[JsonObject]:
    """Return `page`, `pages`, `recordSets` and `omitted` of each page. An entry comes with its name."""
    size, pages = sum(len(entry) for _, entry in entries), 1
    # Half-empty pages leave room for an uneven hash. Doubling keeps a growing list from moving again and again.
    while pages < MAX_PAGES and size > pages * PAGE_BYTES // 2:
        pages *= 2
    by_page: list[list[bytes]] = [[] for _ in range(pages)]
    for name, entry in sorted(entries):
        by_page[crc32(name.encode()) % pages].append(entry)
    return [{"page": number, "pages": pages, **_fill_page(own)} for number, own in enumerate(by_page, 1)]


def _fill_page(entries: Sequence[bytes]) -> JsonObject:
    taken, room = [], PAGE_BYTES
    for entry in entries:
        if len(entry) <= room:
            taken.append(orjson.loads(entry))
            room -= len(entry)
    return {"recordSets": taken, "omitted": len(entries) - len(taken)}
