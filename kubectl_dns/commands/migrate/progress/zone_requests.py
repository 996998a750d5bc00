"""Asks Zones for a comparison and a list of markers, and removes the annotation afterwards."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from datetime import UTC, datetime

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.zone_actions import annotate
from kubectl_dns.shared.installation.pipelines import annotations, status
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, CommandError, RequestError
from libdnsapi.api.names import LIST_MARKERS_ANNOTATION, RECONCILE_REQUEST_ANNOTATION, REMOVE_MARKERS_ANNOTATION


class ZoneRequests:
    """The requests of one command. `markers` is the value for list-markers; "" asks only for a comparison."""

    def __init__(self, cluster: Cluster, markers: str) -> None:
        """Store the value for the list-markers annotation. No Zone is annotated yet."""
        self._cluster = cluster
        self.markers = markers
        self.annotated: set[ZoneKey] = set()
        """The Zones that may have our annotation list-markers."""
        self.asked: set[ZoneKey] = set()
        self.forbidden: set[ZoneKey] = set()

    def read(self, keys: Iterable[ZoneKey]) -> dict[ZoneKey, Document]:
        """Return the Zones that exist and may be read."""
        found = {}
        for key in keys:
            with self._noting_refusal(key):
                found[key] = self._cluster.get("zones", key[1], key[0])
        return found

    def ask(self, keys: Iterable[ZoneKey]) -> None:
        """Ask these Zones for a new comparison."""
        request = {RECONCILE_REQUEST_ANNOTATION: datetime.now(UTC).isoformat()}
        listing = {LIST_MARKERS_ANNOTATION: self.markers} if self.markers else {}
        for key in sorted(set(keys) - self.forbidden):
            self.annotated.update([key] if listing else [])
            with self._noting_refusal(key):
                annotate(self._cluster, "zones", key, request | listing)
                self.asked.add(key)

    def was_withdrawn(self, zone: Document) -> bool:
        """Return True if another command has removed our annotation."""
        return bool(self.markers) and LIST_MARKERS_ANNOTATION not in annotations(zone)

    def is_answered(self, zone: Document) -> bool:
        """Return True if a Zone that we asked was compared since. A later request of somebody else counts too."""
        given = annotations(zone)
        is_ours = not self.markers or given.get(LIST_MARKERS_ANNOTATION) == self.markers
        return is_ours and status(zone).get("handledReconcileRequest") == given.get(RECONCILE_REQUEST_ANNOTATION, "")

    def report(self, zone: Document) -> Document | None:
        """Return a Zone's report about our markers."""
        found: Document = status(zone).get("markers") or {}
        return found if found.get("request") == self.markers else None

    def problem(self, key: ZoneKey, zone: Document | None) -> str | None:
        """Return why a Zone will never answer the request."""
        called = f"Zone {'/'.join(key)}"
        if key in self.forbidden:
            return f"You may not read or annotate {called}, so it was not compared now and its markers are not listed."
        if zone is None or key not in self.asked or not self.markers or not self.is_answered(zone) or self.report(zone):
            return None
        if annotations(zone).get(REMOVE_MARKERS_ANNOTATION, self.markers) != self.markers:
            return f"{called} is removing other markers ({REMOVE_MARKERS_ANNOTATION}). Try again when that is done."
        return f"{called} does not list its markers. Check its status, and that all pods of dnsapi are upgraded."

    @contextmanager
    def _noting_refusal(self, key: ZoneKey) -> Iterator[None]:
        try:
            yield
        except RequestError as error:
            if error.status not in {FORBIDDEN, NOT_FOUND}:
                raise
            self.annotated.discard(key)
            self.forbidden.update([key] if error.status == FORBIDDEN else [])


@contextmanager
def taken_back(cluster: Cluster, name: str, zones: set[ZoneKey]) -> Iterator[None]:
    """Remove an annotation from the Zones that `zones` contains at the end, however the command ends."""
    try:
        yield
    finally:
        cluster.close()  # Ctrl-C may have interrupted a request; the next one connects again
        _remove(cluster, name, zones)


def _remove(cluster: Cluster, name: str, zones: Iterable[ZoneKey]) -> None:
    for key in sorted(zones):
        try:
            annotate(cluster, "zones", key, {name: None})
        except CommandError as error:
            output.say(f"warning: Zone {'/'.join(key)} may still have the annotation {name}: {error.message}")
