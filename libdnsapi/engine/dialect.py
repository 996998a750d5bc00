"""A base class for dialects: values as in zone files, and defaults that fit most providers. Pure."""

import json
import sys
from collections.abc import Collection, Iterable, Sequence
from hashlib import sha256

from pydantic import ValidationError

from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import JsonObject, WireModel, unfit_fields
from libdnsapi.dns.exclusions import dns_excludes
from libdnsapi.dns.names import fqdn
from libdnsapi.dns.presentation import meaning, write
from libdnsapi.engine.adapter import (
    Adoption,
    Dialect,
    InvalidPayloadError,
    ProviderZone,
    RecordKey,
    RecordSet,
    UnwritableError,
    ZonePolicy,
)

DIGEST_LENGTH = 16


class ZoneFileDialect(Dialect):
    """DNS records as zone files write them (RFC 1035, section 5).

    A provider adds its `words` and `traits`. By default it has no options, takes over no zone by its id, and neither
    creates nor deletes zones. Override the methods to change that.
    """

    def desired(self, item: RecordSetItem, domain: str) -> RecordSet:
        """Return the record set that an item asks for."""
        values = write(item.type, item)
        if item.ttl is None or not values:
            raise UnwritableError("a record set needs a TTL and at least one value")
        return RecordSet(RecordKey(sys.intern(fqdn(item.name, domain)), item.type.value), item.ttl, values)

    def matches(self, desired: RecordSet, observed: RecordSet) -> bool:
        """Return True if both record sets mean the same, however they are spelled. Always False for a foreign one."""
        if observed.foreign or (desired.key, desired.ttl, desired.extra) != (
            observed.key,
            observed.ttl,
            observed.extra,
        ):
            return False
        return desired.values == observed.values or self.content(desired) == self.content(observed)

    def content(self, record_set: RecordSet) -> list[object]:
        """Return what a record set means, as JSON data. `extra` comes last."""
        means = meaning(record_set.key.type, record_set.values)
        values = sorted(record_set.values if means is None else means)
        return [record_set.key.name, record_set.key.type, record_set.ttl, means is not None, values, record_set.extra]

    def digest(self, record_set: RecordSet) -> str:
        """Return a digest of the meaning. `extra` must be JSON data."""
        return sha256(json.dumps(self.content(record_set)).encode()).hexdigest()[:DIGEST_LENGTH]

    def excludes(self, one: str, other: str) -> bool:
        """Return True if one of the two types is CNAME."""
        return dns_excludes(one, other)

    def targets(self, record_set: RecordSet) -> Collection[str]:
        """Return nothing: record sets can be created in any order."""
        del record_set
        return ()

    def load(self, record_sets: Iterable[RecordSet]) -> tuple[int, ...]:
        """Return nothing: batches have no limit."""
        del record_sets
        return ()

    def shown(self, record_set: RecordSet) -> str:
        """Return the values."""
        return ", ".join(record_set.values)

    def policy(self, parameters: JsonObject) -> ZonePolicy:
        """Return a policy that neither creates nor deletes zones."""
        del parameters
        return ZonePolicy()

    def adopted_zone(self, payload: JsonObject) -> str:
        """Refuse every payload."""
        raise InvalidPayloadError(", ".join(payload) or "adoption")

    def adoption(self, payload: JsonObject) -> Adoption:
        """Read `enabled` and `whenMissing`."""
        return Adoption(payload.get("enabled") is True, creates_missing=payload.get("whenMissing") == "Create")

    def zone_data(self, zone: ProviderZone) -> JsonObject:
        """Return no data. The status already shows the name servers."""
        del zone
        return {}

    def record_set_data(self, record_set: RecordSet) -> JsonObject | None:
        """Return no data."""
        del record_set
        return None


def compact_digest(content: Sequence[object]) -> str:
    """Return a digest of JSON data that is written without spaces."""
    return sha256(json.dumps(content, separators=(",", ":")).encode()).hexdigest()[:DIGEST_LENGTH]


def parsed[ModelT: WireModel](model: type[ModelT], payload: JsonObject) -> ModelT:
    """Read a payload. Raises InvalidPayloadError with the fields that do not fit."""
    try:
        return model.model_validate(payload)
    except ValidationError as error:
        raise InvalidPayloadError(", ".join(unfit_fields(error))) from None
