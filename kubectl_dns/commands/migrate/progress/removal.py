"""Requests the removal of markers from a pipeline's Zones, and follows its progress."""

import time
from collections.abc import Collection
from dataclasses import dataclass

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.migrate.progress import comparison
from kubectl_dns.commands.migrate.progress.zone_requests import taken_back
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.zone_actions import annotate
from kubectl_dns.shared.installation.pipelines import annotations, status
from kubectl_dns.terminal import output
from libdnsapi.api.names import CONFIRM_DELETIONS_ANNOTATION, REMOVE_MARKERS_ANNOTATION


@dataclass(frozen=True, slots=True)
class ZoneRemoval:
    """The progress of one Zone. `report` is empty until the Zone's status has one."""

    key: ZoneKey
    report: Document
    is_held: bool = False
    """True if deletions wait for a confirmation that nobody has given yet."""

    @property
    def due(self) -> int:
        """How many markers are still to be removed."""
        return int(self.report.get("count", 0) - self.report.get("keptCount", 0))

    @property
    def is_done(self) -> bool:
        """True if all remaining markers are ones that are kept."""
        return bool(self.report) and not self.due


def removal_in(key: ZoneKey, zone: Document, request: str) -> ZoneRemoval:
    """Read from a Zone's status how far the removal of ExternalDNS markers has come."""
    report, token = status(zone).get("markers") or {}, (status(zone).get("heldDeletions") or {}).get("token")
    if not report.get("removing") or report.get("request") != request:
        return ZoneRemoval(key, {})
    return ZoneRemoval(key, report, token not in {None, annotations(zone).get(CONFIRM_DELETIONS_ANNOTATION)})


def remove(cluster: Cluster, keys: Collection[ZoneKey], request: str, until: float) -> list[ZoneRemoval]:
    """Ask Zones to remove markers, and wait until each is done or held. Only unfinished Zones keep the annotation."""
    annotated, progress = set[ZoneKey](), comparison.Progress()
    with taken_back(cluster, REMOVE_MARKERS_ANNOTATION, annotated):
        for key in keys:
            annotated.add(key)
            annotate(cluster, "zones", key, {REMOVE_MARKERS_ANNOTATION: request})
        while True:
            found = [removal_in(key, cluster.get("zones", key[1], key[0]), request) for key in keys]
            if all(one.is_done or one.is_held for one in found) or time.monotonic() >= until:
                annotated.intersection_update(one.key for one in found if one.is_done)
                return found
            if all(one.report for one in found):
                why = next((f" {one.report['waiting']}" for one in found if one.report.get("waiting")), "")
                progress.say(f"{output.count(sum(one.due for one in found), 'marker')} left.{why}")
            time.sleep(comparison.PAUSE_SECONDS)
