"""Asks core to keep records, by the Zone's annotation `keep-records`, and waits until their RecordSets are gone.

The annotation lists uids, and a time for waiting records. If the command is interrupted, it therefore has no effect on
any later deletion.
"""

import time
from collections.abc import Collection
from collections.abc import Set as AbstractSet

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.zone_actions import patch
from kubectl_dns.terminal.errors import NOT_FOUND, RequestError
from libdnsapi.api.dns.annotations import listed_uids
from libdnsapi.api.names import KEEP_RECORDS_ANNOTATION

AT_ONCE = 4000
"""The maximum number of uids in one request. They take 148 kB, and an object's annotations may have 256 KiB."""
PAUSE_SECONDS = 1.0
CONFLICT = 409


def release(cluster: Cluster, key: ZoneKey, uids: Collection[str], patience: float) -> int:
    """Keep the records of these RecordSets. Return how many are left after `patience` seconds without progress."""
    left, until = set(uids), time.monotonic() + patience
    while True:
        began = time.monotonic()
        found, is_whole = claims.widest(cluster, "recordsets", key[0])
        if (zone := cluster.find("zones", key)) is None:  # a deleted Zone goes after its last RecordSet
            return 0
        listed = _listed(zone)
        waiting = {one["metadata"]["uid"] for one in found if claims.has_finalizer(one)}
        if not left <= waiting:
            left, until = left & waiting, time.monotonic() + patience
        asked = listed & waiting if is_whole else listed - (set(uids) - left)
        wanted = _fill_request(asked, left)
        is_written = (bool(left) and wanted <= listed) or wanted == listed or _annotate(cluster, zone, wanted)
        if (is_written and not left) or time.monotonic() > until:
            return len(left)
        time.sleep(max(PAUSE_SECONDS, time.monotonic() - began))  # long lists are expensive for the API server


def add_to_request(cluster: Cluster, zone: Document, left: AbstractSet[str], done: AbstractSet[str]) -> None:
    """Replace finished entries of `keep-records` by the next, unless the Zone has changed. `release` cleans up."""
    wanted = _fill_request(_listed(zone) - done, left)
    if not wanted <= _listed(zone):
        _annotate(cluster, zone, wanted)


def _fill_request(asked: frozenset[str], left: AbstractSet[str]) -> frozenset[str]:
    """Add entries up to the limit. One always fits, so that an interrupted run's entries cannot block this run."""
    return asked.union(sorted(left - asked)[: max(AT_ONCE - len(asked), asked.isdisjoint(left))])


def _listed(zone: Document) -> frozenset[str]:
    return listed_uids((zone["metadata"].get("annotations") or {}).get(KEEP_RECORDS_ANNOTATION, ""))


def _annotate(cluster: Cluster, zone: Document, uids: Collection[str]) -> bool:
    return annotate_unchanged(cluster, zone, KEEP_RECORDS_ANNOTATION, ",".join(sorted(uids)))


def annotate_unchanged(cluster: Cluster, zone: Document, name: str, value: str) -> bool:
    """Set or remove an annotation. Return False if the Zone has changed: another run may have added entries."""
    annotations = {name: value or None}
    metadata = {"resourceVersion": zone["metadata"].get("resourceVersion"), "annotations": annotations}
    try:
        patch(cluster, "zones", claims.key_of(zone), {"metadata": metadata})
    except RequestError as error:
        if error.status not in {CONFLICT, NOT_FOUND}:
            raise
        return False
    return True
