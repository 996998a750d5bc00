"""The rule that an edit never deletes a record for a replacement that is refused. Pure.

Example: an Ingress has an A record, and its address becomes a host name. A DNSEndpoint has a TXT record at the same
name, so the CNAME is refused. Nobody asks for the A record any more, but deleting it would leave the name without an
address. It stays until the CNAME can be published, or the Ingress gives up the name.

The rule compares what an object asks for with what it gets. So it holds for every cause of a refusal, whether the
sources, the Zone or the provider refuses.
"""

from collections.abc import Sequence

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.dns.exclusions import dns_excludes
from libdnsapi.sources.objects.endpoints import TARGET_TYPES, SourceEndpoint, SourceKey, interchangeable
from libdnsapi.sources.records.published import has_record, is_ready, pipeline_key
from libdnsapi.sources.records.recordsets import DesiredRecordSet
from libdnsapi.sources.records.succession import Succession
from libdnsapi.sources.records.wanted_index import WantedIndex


def find_objects_without_replacement(old: RecordSet, wanted: WantedIndex, succession: Succession) -> set[SourceKey]:
    """Return the objects for which a RecordSet must stay, although none asks for it any more."""
    # The name gets a new address, and the old record must not keep that out.
    if any(new.type in TARGET_TYPES and new.competes_with(old) for new in wanted.list_competing(old)):
        return set()

    waiting = set()
    for source, requests in wanted.group_requests(old).items():
        replacements = _find_replacements(old, source, requests, wanted)
        if replacements is None:
            continue  # The object has given up this record.
        if not any(_can_follow(new, old, succession) for new in replacements):
            waiting.add(source)
    return waiting


def _find_replacements(
    old: RecordSet, source: SourceKey, requests: Sequence[SourceEndpoint], wanted: WantedIndex
) -> list[DesiredRecordSet] | None:
    """Return the RecordSets that an object gets instead of an old one. None if it asks for nothing in its place."""
    like_types = interchangeable(old.spec.type)
    zone = old.zone_key
    given = wanted.list_given_by([source])

    if any(request.type in like_types for request in requests):
        if all(request.written is False for request in requests):
            # Another object's annotation `target` is meant to override the addresses in this object's status.
            given += wanted.annotated[pipeline_key(old), zone]
        return [new for new in given if new.zone == zone and new.type in like_types]

    # A CNAME that becomes a TXT record, or the reverse, is replaced too.
    if any(dns_excludes(request.type, old.spec.type) for request in requests):
        return [new for new in given if new.zone == zone]
    return None


def _can_follow(new: DesiredRecordSet, old: RecordSet, succession: Succession) -> bool:
    """Return True if the old RecordSet need not wait here for the new one to be published."""
    if not has_record(old):
        return True
    # These cannot always be published beside the old record. `Succession` knows when that may go.
    if new.type is old.spec.type or new.competes_with(old):
        return True
    stored = succession.existing.get(new.key)
    return stored is not None and is_ready(stored)
