"""Requests the removal of markers from a pipeline's Zones, and follows its progress."""

import time
from collections.abc import Collection, Sequence
from dataclasses import dataclass

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.client.patience import PatientCluster
from kubectl_dns.commands.migrate.progress import comparison
from kubectl_dns.commands.migrate.progress.zone_requests import taken_back
from kubectl_dns.objects import reading
from kubectl_dns.objects.models import Zone
from kubectl_dns.objects.zone_actions import annotate
from kubectl_dns.terminal import output
from libdnsapi.api.dns.fields.marker_report import MarkerReport
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import CONFIRM_DELETIONS_ANNOTATION, REMOVE_MARKERS_ANNOTATION


@dataclass(frozen=True, slots=True)
class ZoneRemoval:
    """The progress of one Zone. `report` is None until the Zone's status has one."""

    key: ObjectKey
    report: MarkerReport | None = None
    kept_documents: Sequence[Document] = ()
    """The JSON of the report's kept markers."""
    is_held: bool = False
    """True if deletions wait for a confirmation that nobody has given yet."""

    @property
    def due(self) -> int:
        """How many markers are still to be removed."""
        return 0 if self.report is None else self.report.count - self.report.kept_count

    @property
    def is_done(self) -> bool:
        """True if all remaining markers are ones that are kept."""
        return self.report is not None and not self.due

    @property
    def waiting(self) -> str:
        """Why no marker can be removed now, or ""."""
        return "" if self.report is None else self.report.waiting or ""


def read_report(zone: Zone, *, is_held: bool = False) -> ZoneRemoval:
    """Return what the report of a Zone says. The Zone must have one."""
    kept = zone.document["status"]["markers"].get("kept") or ()
    return ZoneRemoval(zone.key, zone.status.markers, kept, is_held)


def _read_progress(zone: Zone, request: str) -> ZoneRemoval:
    """Read from a Zone's status how far the removal of ExternalDNS markers has come."""
    report = zone.status.markers
    if report is None or not report.removing or report.request != request:
        return ZoneRemoval(zone.key)
    held = zone.status.held_deletions
    is_held = held is not None and held.token != zone.metadata.annotations.get(CONFIRM_DELETIONS_ANNOTATION)
    return read_report(zone, is_held=is_held)


def remove(cluster: Cluster, keys: Collection[ObjectKey], request: str, until: float) -> list[ZoneRemoval]:
    """Ask Zones to remove markers, and wait until each is done or held. Only unfinished Zones keep the annotation."""
    annotated: set[ObjectKey] = set()
    progress = comparison.Progress()
    with taken_back(cluster, REMOVE_MARKERS_ANNOTATION, annotated):
        cluster = PatientCluster(cluster, until)
        for key in keys:
            annotated.add(key)
            annotate(cluster, "zones", key, {REMOVE_MARKERS_ANNOTATION: request})
        while True:
            found = [_read_progress(reading.get_object(cluster, Zone, key), request) for key in keys]
            if all(removal.is_done or removal.is_held for removal in found) or time.monotonic() >= until:
                annotated.intersection_update(removal.key for removal in found if removal.is_done)
                return found
            if all(removal.report is not None for removal in found):
                why = next((f" {removal.waiting}" for removal in found if removal.waiting), "")
                progress.say(f"{output.count(sum(removal.due for removal in found), 'marker')} left.{why}")
            time.sleep(comparison.PAUSE_SECONDS)
