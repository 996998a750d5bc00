"""Record sets and changes in the form of the API. Pure."""

import sys
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Self

import msgspec

from libdnsapi.provider import JsonObject, NameChange, RecordKey, RecordSet


class ApiRecordSet(msgspec.Struct, frozen=True, rename="camel"):
    """One record set as it is listed. Signatures are no content, so they are left out."""

    name: str
    type: str
    ttl: int = 0
    rrdatas: tuple[str, ...] = ()
    routing_policy: dict[str, object] | None = None

    def read(self) -> RecordSet:
        """Convert to the engine's record set. Values keep their spelling and order, which a deletion must repeat."""
        foreign = "" if self.routing_policy is None else "a routing policy"
        key = RecordKey(sys.intern(canonical(self.name)), sys.intern(self.type))
        return RecordSet(key, self.ttl, self.rrdatas, foreign=foreign)


def canonical(name: str) -> str:
    """Return a name as the engine writes it."""
    return name.lower().removesuffix(".")


@dataclass(frozen=True, slots=True)
class Change:
    """A batch. Cloud DNS refuses all of it if a deletion differs from what exists, or if an addition exists."""

    deletions: tuple[RecordSet, ...]
    additions: tuple[RecordSet, ...]

    @classmethod
    def of(cls, batch: Sequence[NameChange]) -> Self:
        """Convert a batch to the deletions and additions of one Cloud DNS change."""
        before = tuple(record_set for change in batch for record_set in change.before)
        return cls(before, tuple(record_set for change in batch for record_set in change.after))

    def body(self) -> JsonObject:
        """Return the JSON request body with this change's deletions and additions."""
        return {"deletions": [*map(_body, self.deletions)], "additions": [*map(_body, self.additions)]}


def _body(record_set: RecordSet) -> JsonObject:
    key = record_set.key
    return {"name": f"{key.name}.", "type": key.type, "ttl": record_set.ttl, "rrdatas": [*record_set.values]}
