"""How Cloudflare writes DNS: the engine's `Dialect`. Pure."""

import json
import sys
from collections.abc import Collection, Iterable
from hashlib import sha256
from typing import TypeVar

from pydantic import ValidationError

from cloudflare_controller.records import AUTOMATIC, PLAIN, Attributes, Mixed
from cloudflare_controller.values import meaning, write
from cloudflare_controller.zones import CloudflareZone
from libdnsapi.api.cloudflare.payloads import (
    CloudflareRecordSetAdoption,
    CloudflareRecordSetOptions,
    CloudflareZoneAdoption,
    CloudflareZoneClassParameters,
)
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import JsonObject, WireModel, unfit_fields
from libdnsapi.dns.exclusions import cloudflare_excludes
from libdnsapi.dns.names import fqdn
from libdnsapi.engine.adapter import (
    Adoption,
    Dialect,
    Guard,
    InvalidPayloadError,
    ProviderZone,
    RecordKey,
    RecordSet,
    Traits,
    UnwritableError,
    Words,
    ZonePolicy,
)

DIGEST_LENGTH = 16
LARGEST_BATCH = 3500
"""Records in one call on paid plans; the service finds out where fewer are allowed."""
LONGEST_CONTENT = 8192
"""Characters of all records of one name and type."""
SHORTEST_TTL, LONGEST_TTL = 60, 86400
PROXIED_TYPES = frozenset({RecordType.A, RecordType.AAAA, RecordType.CNAME})
ModelT = TypeVar("ModelT", bound=WireModel)


class CloudflareDialect(Dialect):
    """Cloudflare's way to write DNS."""

    words = Words(provider="Cloudflare", zone="zone", event="Cloudflare")
    traits = Traits(guard=Guard.PRESENCE, atomic=True, batch_load=(LARGEST_BATCH,), creates_zones=True)

    def desired(self, item: RecordSetItem, domain: str) -> RecordSet:
        """Return the record set that an item asks for; raises UnwritableError, in words for its owner."""
        try:
            options = _parsed(CloudflareRecordSetOptions, item.options or {})
        except InvalidPayloadError as error:
            raise UnwritableError(f"options do not fit the Provider's schema: {error}") from None
        ttl = _ttl(item, options)
        values = write(item.type, item)
        if not values:
            raise UnwritableError(f"spec.{item.type.body} is missing")
        if values == ("0 .",):
            raise UnwritableError("Cloudflare takes no null MX record")
        if sum(map(len, values)) > LONGEST_CONTENT:
            raise UnwritableError(f"its values are longer than {LONGEST_CONTENT} characters in all")
        key = RecordKey(sys.intern(fqdn(item.name, domain)), item.type.value)
        return RecordSet(key, ttl, values, _attributes(options))

    def matches(self, desired: RecordSet, observed: RecordSet) -> bool:
        """Whether both mean the same, however they are spelled; never for a foreign one."""
        if desired.key != observed.key or observed.foreign:
            return False
        if (desired.ttl, desired.extra) != (observed.ttl, observed.extra):
            return False
        if desired.values == observed.values:
            return True
        means = meaning(observed.key.type, observed.values)
        return means is not None and means == meaning(desired.key.type, desired.values)

    def digest(self, record_set: RecordSet) -> str:
        """Return 16 hex digits for what a record set means. They are stored: the same content has them for ever."""
        means = meaning(record_set.key.type, record_set.values)
        content: list[object] = [
            record_set.key.name,
            record_set.key.type,
            record_set.foreign != "",
            means is not None,
            sorted(record_set.values if means is None else means),
            _extra(record_set),
        ]
        return sha256(json.dumps(content, separators=(",", ":")).encode()).hexdigest()[:DIGEST_LENGTH]

    def excludes(self, one: str, other: str) -> bool:
        """Whether record sets of two different types cannot stand at one name."""
        return cloudflare_excludes(one, other)

    def targets(self, record_set: RecordSet) -> Collection[str]:
        """Return names that must stand in the zone before it: none."""
        del record_set
        return ()

    def load(self, record_sets: Iterable[RecordSet]) -> tuple[int, ...]:
        """Return how many records change."""
        return (sum(len(record_set.values) for record_set in record_sets),)

    def shown(self, record_set: RecordSet) -> str:
        """Return the values for people, and what is special about them."""
        extra = record_set.extra
        if isinstance(extra, Mixed):
            special = ["with different TTLs or options"]
        elif isinstance(extra, Attributes):
            special = list(_special(extra))
        else:
            special = []
        values = ", ".join(record_set.values)
        return f"{values} ({', '.join(special)})" if special else values

    def policy(self, parameters: JsonObject) -> ZonePolicy:
        """Read the parameters of a ZoneClass in the storage version; raises InvalidPayloadError."""
        read = _parsed(CloudflareZoneClassParameters, parameters)
        return ZonePolicy(creates=read.zone_creation_policy == "Create", deletes=read.zone_deletion_policy == "Delete")

    def adopted_zone(self, payload: JsonObject) -> str:
        """Return the id of the zone that `Zone.spec.adoption` names; raises InvalidPayloadError."""
        return _parsed(CloudflareZoneAdoption, payload).zone_id

    def adoption(self, payload: JsonObject) -> Adoption:
        """Read `RecordSet.spec.adoption`; raises InvalidPayloadError."""
        return Adoption(enabled=True, handles=tuple(sorted(_parsed(CloudflareRecordSetAdoption, payload).record_ids)))

    def zone_data(self, zone: ProviderZone) -> JsonObject:
        """Return what `Zone.status.provider.data` shows of a zone."""
        data: JsonObject = {"id": zone.id}
        if isinstance(zone, CloudflareZone):
            data |= {"status": zone.status, "type": zone.type}
        return {"zone": data}

    def record_set_data(self, record_set: RecordSet) -> JsonObject | None:
        """Return what `RecordSet.status.provider.data` shows of a record set that stands there."""
        return {"records": [{"id": handle} for handle in record_set.handles]} if record_set.handles else None


def _parsed(model: type[ModelT], payload: JsonObject) -> ModelT:
    try:
        return model.model_validate(payload)
    except ValidationError as error:
        raise InvalidPayloadError(", ".join(unfit_fields(error))) from None


def _ttl(item: RecordSetItem, options: CloudflareRecordSetOptions) -> int:
    """Return the TTL as Cloudflare writes it; admission has refused what is refused here, unless it was down."""
    if options.proxied and (item.type not in PROXIED_TYPES or options.ttl is None):
        raise UnwritableError("options.proxied is for types A, AAAA and CNAME, together with options.ttl Auto")
    if options.ttl is not None:
        if item.ttl is not None:
            raise UnwritableError("ttl and options.ttl exclude each other")
        return AUTOMATIC
    if item.ttl is None or not SHORTEST_TTL <= item.ttl <= LONGEST_TTL:
        raise UnwritableError(f"ttl must be {SHORTEST_TTL} to {LONGEST_TTL}, or absent with options.ttl Auto")
    return item.ttl


def _attributes(options: CloudflareRecordSetOptions) -> Attributes:
    if not (options.proxied or options.comment or options.tags):
        return PLAIN
    return Attributes(options.proxied, options.comment, tuple(sorted(options.tags)))


def _extra(record_set: RecordSet) -> list[object]:
    """Return TTL and attributes as they stand in digests: of each record, or once where they are the same."""
    extra = record_set.extra
    if isinstance(extra, Mixed):
        return [[ttl, *_written(attributes)] for ttl, attributes in extra.parts]
    return [record_set.ttl, *_written(extra if isinstance(extra, Attributes) else PLAIN)]


def _written(attributes: Attributes) -> list[object]:
    return [attributes.proxied, attributes.comment, list(attributes.tags)]


def _special(attributes: Attributes) -> Iterable[str]:
    if attributes.proxied:
        yield "proxied"
    if attributes.comment:
        yield f"comment {attributes.comment!r}"
    if attributes.tags:
        yield f"tags {', '.join(attributes.tags)}"
