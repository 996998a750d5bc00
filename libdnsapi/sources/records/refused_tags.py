"""Publishes a record without its tags once the provider has refused it with them. Pure.

Cloudflare's free plan has no tags, and a Zone does not know its plan. The RecordSet remembers which tags were refused,
so they are tried again only after an edit.
"""

from collections.abc import Iterable

from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.externaldns.dnsprovider import short_hash
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.reasons import Reason
from libdnsapi.api.source_metadata.names import SOURCES_GROUP
from libdnsapi.sources.objects.annotations import SourceFinding

REFUSED_TAGS_ANNOTATION = f"{SOURCES_GROUP}/refused-tags"
"""On a RecordSet: the hash of the tags with which the provider refused it."""


def refused_tags(spec: JsonObject, existing: Iterable[RecordSet]) -> str | None:
    """Return the hash of a wanted spec's tags if the provider has refused its RecordSet with them."""
    if not (tags := _tags(spec)):
        return None
    digest = short_hash(repr(tags))
    for old in existing:
        is_known = old.metadata.annotations.get(REFUSED_TAGS_ANNOTATION) == digest
        if is_known or (_is_refused(old) and _settings(old.spec.to_json()) == _settings(spec)):
            return digest
    return None


def without_tags(spec: JsonObject) -> JsonObject:
    """Return a spec without its tags."""
    options = spec.get("options")
    left = {name: value for name, value in options.items() if name != "tags"} if isinstance(options, dict) else {}
    return {name: value for name, value in (spec | {"options": left}).items() if name != "options" or left}


def tags_refused(hostname: str) -> SourceFinding:
    """Return the warning that a host name is published without its tags."""
    note = (
        f"{hostname}: Cloudflare refused the record with its tags, so they are left out. The free plan has no tags."
        " Remove cloudflare-tags, or edit it to try again"
    )
    return SourceFinding("TagsRefused", note)


def _tags(spec: JsonObject) -> object:
    options = spec.get("options")
    return options.get("tags") if isinstance(options, dict) else None


def _settings(spec: JsonObject) -> tuple[object, object]:
    """Return the TTL and options. If one of them is corrected, the tags may not have been the cause of a refusal."""
    return spec.get("ttl"), spec.get("options")


def _is_refused(record_set: RecordSet) -> bool:
    found = find_condition(record_set.status.conditions, ConditionType.PROGRAMMED)
    is_current = found is not None and found.observed_generation == record_set.metadata.generation
    return found is not None and is_current and found.reason == Reason.PROVIDER_INVALID_REQUEST
