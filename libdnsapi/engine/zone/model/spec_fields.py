"""Turns a provider's record set back into the fields of a RecordSet's spec. Pure."""

from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.domains import relative_name
from libdnsapi.api.meta import JsonObject
from libdnsapi.dns import quoting, rdata
from libdnsapi.engine.adapter import Dialect, RecordSet, UnwritableError

LONGEST_TEXT = 16_000


def content_of(record_set: RecordSet, domain: str, dialect: Dialect) -> JsonObject:
    """Return the spec fields for a record set. If they would publish anything else, `text` describes the record set."""
    fields = dialect.spec_fields(record_set)
    if _publishes(fields, record_set, domain, dialect):
        return fields
    return {**fields, "text": dialect.shown(record_set)[:LONGEST_TEXT]}


def _publishes(fields: JsonObject, record_set: RecordSet, domain: str, dialect: Dialect) -> bool:
    key = record_set.key
    item = {
        **fields,
        "recordSetNamespace": "any",
        "recordSetName": "any",
        "name": relative_name(key.name, domain),
        "type": key.type,
        "setIdentifier": key.set_identifier or None,
    }
    try:
        desired = dialect.desired(RecordSetItem.model_validate(item), domain)
        respelt = set(record_set.values) - set(desired.values) if rdata.is_text(key.type) else ()
        return dialect.matches(desired, record_set) and not any(map(quoting.has_own_strings, respelt))
    except ValueError, UnwritableError:
        return False
