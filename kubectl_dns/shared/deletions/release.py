"""Asks core to keep records, by the Zone's annotation `keep-records`, and waits until their RecordSets are gone.

The annotation lists uids, and a time for waiting records. If the command is interrupted, it therefore has no effect on
any later deletion.
"""

import time
from collections.abc import Collection
from collections.abc import Set as AbstractSet

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.client.patience import PatientCluster
from kubectl_dns.objects import claims, reading, zone_contents
from kubectl_dns.objects.models import Zone
from kubectl_dns.objects.zone_actions import patch
from kubectl_dns.terminal.errors import NOT_FOUND, RequestError
from libdnsapi.api.dns.annotations import listed_uids
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import KEEP_RECORDS_ANNOTATION

AT_ONCE = 4000
"""The maximum number of uids in one request. They take 148 kB, and an object's annotations may have 256 KiB."""
PAUSE_SECONDS = 1.0
CONFLICT = 409


def release(cluster: Cluster, key: ObjectKey, uids: Collection[str], patience: float) -> int:
    """Keep the records of these RecordSets. Return how many are left after `patience` seconds without progress."""
    left = set(uids)
    cluster = PatientCluster(cluster, time.monotonic() + patience)
    while True:
        began = time.monotonic()
        record_sets, is_whole = zone_contents.list_record_sets(cluster, key)
        zone = reading.find_object(cluster, Zone, key)
        if zone is None:  # a deleted Zone goes after its last RecordSet
            return 0

        unreleased = {claim.metadata.uid for claim in record_sets if claims.has_finalizer(claim)}
        if not left <= unreleased:
            left &= unreleased
            cluster.until = time.monotonic() + patience

        # Another run's entry may belong to a RecordSet that we cannot list. Then only our own entries are removed.
        listed = _read_request(zone)
        asked = listed & unreleased if is_whole else listed - (set(uids) - left)
        wanted = _fill_request(asked, left)
        is_written = wanted <= listed if left else wanted == listed
        if not is_written:
            is_written = _write_request(cluster, zone, wanted)

        if (is_written and not left) or time.monotonic() > cluster.until:
            return len(left)
        time.sleep(max(PAUSE_SECONDS, time.monotonic() - began))  # long lists are expensive for the API server


def add_to_request(cluster: Cluster, zone: Zone, left: AbstractSet[str], done: AbstractSet[str]) -> None:
    """Replace finished entries of `keep-records` by the next, unless the Zone has changed. `release` cleans up."""
    listed = _read_request(zone)
    wanted = _fill_request(listed - done, left)
    if not wanted <= listed:
        _write_request(cluster, zone, wanted)


def _fill_request(asked: frozenset[str], left: AbstractSet[str]) -> frozenset[str]:
    """Add entries up to the limit. One always fits, so that an interrupted run's entries cannot block this run."""
    room = max(AT_ONCE - len(asked), 1 if asked.isdisjoint(left) else 0)
    return asked.union(sorted(left - asked)[:room])


def _read_request(zone: Zone) -> frozenset[str]:
    return listed_uids(zone.metadata.annotations.get(KEEP_RECORDS_ANNOTATION, ""))


def _write_request(cluster: Cluster, zone: Zone, uids: Collection[str]) -> bool:
    return annotate_unchanged(cluster, zone, KEEP_RECORDS_ANNOTATION, ",".join(sorted(uids)))


def annotate_unchanged(cluster: Cluster, zone: Zone, name: str, value: str) -> bool:
    """Set or remove an annotation. Return False if the Zone has changed: another run may have added entries."""
    annotations = {name: value or None}
    metadata = {"resourceVersion": zone.metadata.resource_version or None, "annotations": annotations}
    try:
        patch(cluster, "zones", zone.key, {"metadata": metadata})
    except RequestError as error:
        if error.status not in {CONFLICT, NOT_FOUND}:
            raise
        return False
    return True
