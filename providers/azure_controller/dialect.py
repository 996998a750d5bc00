"""How Azure writes DNS: the engine's `Dialect`. Pure."""

import re
import sys
from collections.abc import Collection
from dataclasses import replace

from azure_controller.payloads import ClassParameters, RecordSetOptions, ZoneAdoption
from azure_controller.records import FIELDS, MOST_VALUES, alias_of
from libdnsapi.api.providers.azure.resources import dns_resource, shown_alias
from libdnsapi.dns.presentation import txt_octets
from libdnsapi.provider import (
    Guard,
    InvalidPayloadError,
    JsonObject,
    ProviderZone,
    RecordKey,
    RecordSet,
    RecordSetItem,
    Terms,
    Traits,
    UnwritableError,
    ZoneFileDialect,
    ZonePolicy,
    fqdn,
    parsed,
)

ALIAS_TYPES = frozenset({"A", "AAAA", "CNAME"})
LONGEST_TEXT = 4096
"""Characters of all values of a TXT record set."""
LONGEST_NATIONAL_TEXT = 1024
"""The same in the national clouds. Source: Microsoft's page "DNS zones and records"."""
_KEYWORDS = re.compile(r"^/subscriptions/([^/]+)/resourceGroups/([^/]+)/providers/", re.IGNORECASE)


class AzureDialect(ZoneFileDialect):
    """The dialect of Azure's public and private zones. The service refuses public-only features in private zones."""

    words = Terms(provider="Azure", zone="zone", event="Azure", account="resource group", network="virtual network")
    traits = Traits(
        guard=Guard.CONTENT, creates_zones=True, stores_tokens=True, edits_apex=True, longest_text=LONGEST_NATIONAL_TEXT
    )

    def desired(self, item: RecordSetItem, domain: str) -> RecordSet:
        """Return the record set that an item asks for. Raises UnwritableError with a text for the item's owner."""
        try:
            alias = parsed(RecordSetOptions, item.options or {}).alias
        except InvalidPayloadError as error:
            raise UnwritableError(f"options do not fit the Provider's schema: {error}") from None
        if item.type not in FIELDS:
            raise UnwritableError(f"Azure has no records of type {item.type}")
        if alias is not None:
            if item.type not in ALIAS_TYPES or item.ttl is not None or getattr(item, item.type.body) is not None:
                raise UnwritableError("options.alias is for types A, AAAA and CNAME, without ttl and values")
            return RecordSet(
                RecordKey(sys.intern(fqdn(item.name, domain)), item.type.value), None, (), alias.resource_id
            )
        record_set = super().desired(item, domain)
        if item.type != "TXT" and len(record_set.values) > MOST_VALUES:
            raise UnwritableError(f"it has {len(record_set.values)} values, and Azure allows {MOST_VALUES}")
        if item.type == "NS" and record_set.key.name.startswith("*."):
            raise UnwritableError("Azure allows no NS records at a wildcard name")
        if item.type == "TXT" and (length := sum(len(txt_octets(text)) for text in record_set.values)) > LONGEST_TEXT:
            raise UnwritableError(f"its values have {length} characters in total, and Azure allows {LONGEST_TEXT}")
        return record_set

    def spec_fields(self, record_set: RecordSet) -> JsonObject:
        """Return the TTL, body and options that ask for this record set."""
        if alias_of(record_set):
            # Azure may list these words in another case than people write them.
            target = _KEYWORDS.sub(r"/subscriptions/\1/resourceGroups/\2/providers/", alias_of(record_set))
            return {"options": {"alias": {"resourceID": target}}}
        return super().spec_fields(record_set)

    def matches(self, desired: RecordSet, observed: RecordSet) -> bool:
        """Return True if the desired and the observed record set are equivalent, ignoring the case of resource ids."""
        return super().matches(_in_lower_case(desired), _in_lower_case(observed))

    def content(self, record_set: RecordSet) -> list[object]:
        """Return what a record set means, as JSON data."""
        return super().content(_in_lower_case(record_set))

    def targets(self, record_set: RecordSet) -> Collection[str]:
        """Return the name of the record set that an alias refers to."""
        target = dns_resource(alias_of(record_set))
        return (fqdn(target.name, target.domain),) if target is not None and target.name else ()

    def shown(self, record_set: RecordSet) -> str:
        """Return the values, or the target of an alias."""
        return shown_alias(alias_of(record_set)) if alias_of(record_set) else super().shown(record_set) or "no values"

    def policy(self, parameters: JsonObject) -> ZonePolicy:
        """Read the parameters of a ZoneClass. Private zones are never created or deleted."""
        read = parsed(ClassParameters, parameters)
        if read.zone_type == "Private":
            return ZonePolicy(private=True)
        return ZonePolicy(creates=read.zone_creation_policy == "Create", deletes=read.zone_deletion_policy == "Delete")

    def adopted_zone(self, payload: JsonObject) -> str:
        """Return the id of the zone that `Zone.spec.adoption` names. Raises InvalidPayloadError."""
        read = parsed(ZoneAdoption, payload)
        if read.zone_id and not read.resource_id:
            return read.zone_id
        zone = dns_resource(read.resource_id)
        if zone is None or zone.name or read.zone_id:
            raise InvalidPayloadError("resourceID")
        return zone.scope.zone_id(zone.domain)

    def zone_data(self, zone: ProviderZone) -> JsonObject:
        """Return what `Zone.status.provider.data` shows of a zone."""
        return {"zoneID": zone.id}


def _in_lower_case(record_set: RecordSet) -> RecordSet:
    return replace(record_set, extra=alias_of(record_set).lower()) if alias_of(record_set) else record_set


DIALECT = AzureDialect()
