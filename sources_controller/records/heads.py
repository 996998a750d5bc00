"""Reads a few fields of cached RecordSets. To parse the thousands of one large object would take seconds."""

from collections.abc import Iterator

import msgspec

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.runtime.store import Store


class _Metadata(msgspec.Struct, rename="camel"):
    annotations: dict[str, str] = {}
    creation_timestamp: str | None = None


class _ZoneReference(msgspec.Struct):
    name: str
    namespace: str | None = None


class _Spec(msgspec.Struct, rename="camel"):
    zone_ref: _ZoneReference


class RecordSetHead(msgspec.Struct):
    """The annotations, the age and the Zone of a RecordSet."""

    metadata: _Metadata
    spec: _Spec


_DECODER = msgspec.json.Decoder(RecordSetHead)


def read_heads(record_sets: Store[RecordSet], index: str, value: str) -> Iterator[RecordSetHead]:
    """Yield the heads of the RecordSets that have a value in an index. An index has only those that fit their model."""
    for key in record_sets.by_index(index, value):
        raw = record_sets.raw(key)
        if raw is not None:
            yield _DECODER.decode(raw)
