"""Asks Zones for a comparison and a list of markers, and removes the annotation afterwards."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from datetime import UTC, datetime

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import reading
from kubectl_dns.objects.models import Zone
from kubectl_dns.objects.zone_actions import annotate
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, CommandError, RequestError
from libdnsapi.api.dns.fields.marker_report import MarkerReport
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import LIST_MARKERS_ANNOTATION, RECONCILE_REQUEST_ANNOTATION, REMOVE_MARKERS_ANNOTATION


class ZoneRequests:
    """The requests of one command. `markers` is the value for list-markers; "" asks only for a comparison."""

    def __init__(self, cluster: Cluster, markers: str) -> None:
        """Store the value for the list-markers annotation. No Zone is annotated yet."""
        self._cluster = cluster
        self.markers = markers
        self.annotated: set[ObjectKey] = set()
        """The Zones that may have our annotation list-markers."""
        self.asked: set[ObjectKey] = set()
        self.forbidden: set[ObjectKey] = set()

    def read(self, keys: Iterable[ObjectKey]) -> dict[ObjectKey, Zone]:
        """Return the Zones that exist and may be read."""
        found = {}
        for key in keys:
            with self._noting_refusal(key):
                found[key] = reading.get_object(self._cluster, Zone, key)
        return found

    def ask(self, keys: Iterable[ObjectKey]) -> None:
        """Ask these Zones for a new comparison."""
        request = {RECONCILE_REQUEST_ANNOTATION: datetime.now(UTC).isoformat()}
        listing = {LIST_MARKERS_ANNOTATION: self.markers} if self.markers else {}
        for key in sorted(set(keys) - self.forbidden):
            if listing:
                self.annotated.add(key)
            with self._noting_refusal(key):
                annotate(self._cluster, "zones", key, request | listing)
                self.asked.add(key)

    def was_withdrawn(self, zone: Zone) -> bool:
        """Return True if another command has removed our annotation."""
        return bool(self.markers) and LIST_MARKERS_ANNOTATION not in zone.metadata.annotations

    def is_answered(self, zone: Zone) -> bool:
        """Return True if a Zone that we asked was compared since. A later request of somebody else counts too."""
        given = zone.metadata.annotations
        is_ours = not self.markers or given.get(LIST_MARKERS_ANNOTATION) == self.markers
        return is_ours and zone.status.handled_reconcile_request == given.get(RECONCILE_REQUEST_ANNOTATION, "")

    def report(self, zone: Zone) -> MarkerReport | None:
        """Return a Zone's report about our markers."""
        report = zone.status.markers
        return report if report is not None and report.request == self.markers else None

    def problem(self, key: ObjectKey, zone: Zone | None) -> str | None:
        """Return why a Zone will never answer the request."""
        called = f"Zone {key}"
        if key in self.forbidden:
            return f"You may not read or annotate {called}, so it was not compared now and its markers are not listed."
        if zone is None or key not in self.asked or not self.markers:
            return None
        if not self.is_answered(zone) or self.report(zone) is not None:
            return None
        if zone.metadata.annotations.get(REMOVE_MARKERS_ANNOTATION, self.markers) != self.markers:
            return f"{called} is removing other markers ({REMOVE_MARKERS_ANNOTATION}). Try again when that is done."
        return f"{called} does not list its markers. Check its status, and that all pods of dnsapi are upgraded."

    @contextmanager
    def _noting_refusal(self, key: ObjectKey) -> Iterator[None]:
        try:
            yield
        except RequestError as error:
            if error.status not in {FORBIDDEN, NOT_FOUND}:
                raise
            self.annotated.discard(key)
            if error.status == FORBIDDEN:
                self.forbidden.add(key)


@contextmanager
def taken_back(cluster: Cluster, name: str, zones: set[ObjectKey]) -> Iterator[None]:
    """Remove an annotation from the Zones that `zones` contains at the end, however the command ends."""
    try:
        yield
    finally:
        cluster.close()  # Ctrl-C may have interrupted a request; the next one connects again
        _remove(cluster, name, zones)


def _remove(cluster: Cluster, name: str, zones: Iterable[ObjectKey]) -> None:
    for key in sorted(zones):
        try:
            annotate(cluster, "zones", key, {name: None})
        except CommandError as error:
            output.say(f"warning: Zone {key} may still have the annotation {name}: {error.message}")
