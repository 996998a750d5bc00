"""A store for kinds whose objects any team can fill to the API server's limit."""

import asyncio
import gzip
from collections.abc import AsyncIterator, Sequence
from functools import lru_cache

from libdnsapi.api.meta import KubernetesObject, ObjectKey
from libdnsapi.runtime.rest import RawObject
from libdnsapi.runtime.store import RawEntry, Store

PACKED_BYTES = 32 * 1024
"""An object of this size is compressed. A list of host names then needs a tenth of its bytes."""
PARSED_BYTES = 2 << 20
"""How much JSON is also kept as models. The model of a large object needs fifteen times its bytes."""
_GZIP = b"\x1f\x8b"
"""No JSON begins like this."""


class PackedStore[T: KubernetesObject](Store[T]):
    """Compresses large objects, and keeps few of their models. The bytes in a `Change` may be compressed."""

    _parsed_bytes = 0
    """The size of the JSON that was parsed since the models were last dropped."""

    def raw(self, key: ObjectKey) -> bytes | None:
        """Return the JSON of an object."""
        stored = super().raw(key)
        return None if stored is None else _unpack(stored)

    def parsed(self, key: ObjectKey, raw: bytes) -> T:
        """Return the model for an object's bytes. Raises UndecodableError if they do not fit."""
        self._make_room(raw)
        return super().parsed(key, _unpack(raw))

    def lean(self, found: RawObject) -> RawObject:
        """Trim a listed object. An unchanged one shares its stored bytes, so that a new list doubles no memory."""
        trimmed = super().lean(found)
        stored = super().raw(found.key)
        return trimmed._replace(raw=stored) if stored == trimmed.raw else trimmed

    async def _in_batches(self, objects: Sequence[RawObject]) -> AsyncIterator[Sequence[RawObject]]:
        """Also give other tasks a turn after each large object, whose model can take a tenth of a second."""
        async for batch in super()._in_batches(objects):
            for found in batch:
                yield (found,)
                if found.raw.startswith(_GZIP):
                    await asyncio.sleep(0)

    def _trimmed(self, found: RawObject) -> RawObject:
        trimmed = super()._trimmed(found)
        if len(trimmed.raw) < PACKED_BYTES:
            return trimmed
        return trimmed._replace(raw=gzip.compress(trimmed.raw, compresslevel=1, mtime=0))

    def _decode(self, key: ObjectKey, raw: bytes) -> T | None:
        return super()._decode(key, _unpack(raw))

    def _quietly(self, raw: bytes | None) -> T | None:
        return None if raw is None else super()._quietly(_unpack(raw))

    def _shelve(self, key: ObjectKey, before: RawEntry | None, new: T | None, raw: bytes, version: int) -> RawEntry:
        self._make_room(raw)
        return super()._shelve(key, before, new, raw, version)

    def _make_room(self, stored: bytes) -> None:
        """Drop all models whenever their bytes reach the limit. Those in use are soon parsed again."""
        size = len(_unpack(stored))
        if self._parsed_bytes + size > PARSED_BYTES:
            self._parsed.clear()
            self._parsed_bytes = 0
        self._parsed_bytes += size


def _unpack(stored: bytes) -> bytes:
    return _decompress(stored) if stored.startswith(_GZIP) else stored


@lru_cache(maxsize=4)
def _decompress(packed: bytes) -> bytes:
    """Keep the last results, because each name of an object asks for it."""
    return gzip.decompress(packed)
