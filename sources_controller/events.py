"""Emits Events on source objects. Each finding is reported once, when it first appears."""

from collections import Counter
from collections.abc import Callable, Iterable
from functools import partial
from typing import Literal

from libdnsapi.api.meta import ObjectReference
from libdnsapi.runtime.events import Event, EventRecorder
from sources_controller.metrics import SourcesMetrics
from sources_controller.objects.annotations import SourceFinding
from sources_controller.objects.endpoints import SourceKey

Lookup = Callable[[SourceKey], ObjectReference | None]
"""A function that returns the reference to a source object, or None if it is gone."""


class SourceEvents:
    """The findings already reported for each object, by origin: its evaluation or one of its host names."""

    def __init__(self, recorder: EventRecorder, lookup: Lookup, metrics: SourcesMetrics) -> None:
        """Start with no reported findings."""
        self._recorder = recorder
        self._lookup = lookup
        self._metrics = metrics
        self._told: dict[SourceKey, dict[str, frozenset[SourceFinding]]] = {}
        self._counts: Counter[tuple[str, str]] = Counter()

    def tell(self, source: SourceKey, origin: str, findings: Iterable[SourceFinding], action: str) -> None:
        """Report the new findings of one origin. A finding that disappears can be reported again later."""
        origins = self._told.setdefault(source, {})
        before, now = origins.get(origin, frozenset()), frozenset(findings)
        if now:
            origins[origin] = now
        else:
            origins.pop(origin, None)
        if not origins:
            del self._told[source]
        self._count(before, now)
        for finding in sorted(now - before, key=lambda one: (one.reason, one.note)):
            if not finding.quiet:
                self.emit(source, finding, action, partial(self._says, source, origin, finding))

    def emit(
        self, source: SourceKey, finding: SourceFinding, action: str, stands: Callable[[], bool] = lambda: True
    ) -> None:
        """Emit one Event, even if it was reported before. A patient one is emitted later, if `stands` is still true."""
        regarding = self._lookup(source)
        if regarding is None:
            return
        type_: Literal["Normal", "Warning"] = "Warning" if finding.warning else "Normal"
        event = Event(regarding, type_, finding.reason, finding.note, action)
        if finding.patient:
            self._recorder.emit_if_it_stays(event, stands)
        else:
            self._recorder.emit(event)

    def _says(self, source: SourceKey, origin: str, finding: SourceFinding) -> bool:
        return finding in self._told.get(source, {}).get(origin, ())

    def forget(self, source: SourceKey) -> None:
        """Forget an object that is gone."""
        for findings in self._told.pop(source, {}).values():
            self._count(findings, frozenset())

    def _count(self, before: frozenset[SourceFinding], now: frozenset[SourceFinding]) -> None:
        self._counts.subtract((finding.reason, finding.pipelines) for finding in before)
        self._counts.update((finding.reason, finding.pipelines) for finding in now)
        for labels in {(finding.reason, finding.pipelines) for finding in before | now}:
            self._metrics.findings.labels(*labels).set(self._counts[labels])
