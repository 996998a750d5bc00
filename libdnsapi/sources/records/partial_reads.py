"""The one deletion that need not wait until all sources are read: that for a record of another type. Pure.

Example: TLSRoutes cannot be listed, and the address of an Ingress becomes a host name. Its A record keeps out its
CNAME. No TLSRoute has contributed to that A record, so it goes, and the name never lacks an answer.
"""

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.exclusions import dns_excludes
from libdnsapi.sources.objects.endpoints import TARGET_TYPES
from libdnsapi.sources.records.keepers import is_pinned
from libdnsapi.sources.records.plan import HostSnapshot
from libdnsapi.sources.records.published import contributors_of
from libdnsapi.sources.records.wanted_index import WantedIndex


def find_replaceable(snapshot: HostSnapshot, wanted: WantedIndex) -> set[ObjectKey]:
    """Return the RecordSets that keep out a wanted address or CNAME, unless an unread object keeps it out too."""
    unread = set()
    for record_set in snapshot.existing:
        if not record_set.metadata.deleting and _may_have_unread_object(record_set, snapshot):
            unread.add((record_set.zone_key, record_set.spec.type))

    # One RecordSet stands for all members of its type, so that the work does not grow with their square.
    successors = {}
    for new in wanted.desired.record_sets:
        is_kept_out = any(zone == new.zone and dns_excludes(new.type, type_) for zone, type_ in unread)
        # Any other successor would leave the name without an address, which an unread object may ask for.
        if new.type in TARGET_TYPES and not is_kept_out:
            successors[new.pipeline.key, new.zone, new.type] = new

    replaceable = set()
    for old in snapshot.existing:
        if old.spec.type not in TARGET_TYPES:
            continue  # No address replaces a text or a mail server.
        if any(new.type is not old.spec.type and new.competes_with(old) for new in successors.values()):
            replaceable.add(old.key)
    return replaceable


def _may_have_unread_object(record_set: RecordSet, snapshot: HostSnapshot) -> bool:
    """Without its annotation, nobody knows whose a RecordSet is."""
    return not contributors_of(record_set) or is_pinned(record_set, snapshot.unseen)
