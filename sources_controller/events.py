"""Emits Events on source objects. A finding is reported when it appears, and `reminders` repeats the Warnings."""

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import chain, groupby, islice
from typing import Literal

from libdnsapi.api.externaldns.open_endpoints import entry_path
from libdnsapi.api.meta import ObjectKey, ObjectReference
from libdnsapi.api.reasons import Reason
from libdnsapi.runtime.events import Event, EventRecorder
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.concerned_entries import concerned_entries
from libdnsapi.sources.objects.endpoints import LIVE, SourceEvaluation, SourceKey
from libdnsapi.sources.objects.warnings import word_warning
from sources_controller.metrics import SourcesMetrics
from sources_controller.reminders import MOST_FAULTS, Fault, Reminders

EVALUATION = "evaluation"
ENTRIES_SHOWN = 5
Lookup = Callable[[SourceKey], ObjectReference | None]
"""A function that returns the reference to a source object, or None if it is gone."""


class SourceEvents:
    """The findings already reported for each object, by origin: its evaluation or one of its host names."""

    def __init__(  # noqa: PLR0913 — the parts of the controller
        self,
        recorder: EventRecorder,
        lookup: Lookup,
        metrics: SourcesMetrics,
        changed: Callable[[], None] = lambda: None,
        evaluation_of: Callable[[SourceKey], SourceEvaluation | None] = lambda _: None,
        *,
        reminders: Reminders,
        names: Callable[[SourceKey], Iterable[str]] = lambda _: (),
        may_warn: Callable[[SourceKey], bool],
    ) -> None:
        """Start with no reported findings.

        `evaluation_of` returns the last evaluation of an object, and `names` its host names. An object gets no Warning
        while `may_warn` returns False. Its findings are kept, so that `reminders` can report them later.
        """
        self.may_warn = may_warn
        self._reminders = reminders
        self._names = names
        self._evaluation_of = evaluation_of
        self._recorder = recorder
        self._lookup = lookup
        self._changed = changed
        self._metrics = metrics
        self._reported: dict[SourceKey, dict[str, frozenset[SourceFinding]]] = {}
        self._counts: Counter[tuple[str, str]] = Counter()
        self._last_warnings: dict[SourceKey, tuple[str, SourceFinding]] = {}
        self._not_live: dict[SourceKey, set[ObjectKey]] = {}
        """The RecordSets whose last Event on an object says that they are not live."""

    def tell(self, source: SourceKey, origin: str, findings: Iterable[SourceFinding], action: str) -> None:
        """Emit Events for a source object's new findings from one origin: its evaluation or one of its host names.

        A finding that disappears can be reported again later.
        """
        origins = self._reported.setdefault(source, {})
        before, now = origins.get(origin, frozenset()), frozenset(findings)
        if now:
            origins[origin] = now
        else:
            origins.pop(origin, None)
        if not origins:
            del self._reported[source]
        self._count(before, now)
        if before != now or origin == EVALUATION:
            self._changed()
        new = _select_first(_sort_loud(now - before))
        hosts = self._list_hosts(source) if new and origin == EVALUATION else ()
        for finding in new:
            stands = partial(self._confirm, source, origin, finding)
            applies = partial(self._says, source, origin, finding)
            self.emit(source, _with_origin(finding, origin), action, stands, applies, hosts=hosts)

    def list_reported(self) -> Iterator[SourceKey]:
        """Yield the objects that have a finding which is not only counted."""
        for source, origins in self._reported.items():
            if any(not finding.quiet for finding in chain.from_iterable(origins.values())):
                yield source

    def list_findings(self, source: SourceKey) -> Iterator[SourceFinding]:
        """Yield the current findings of an object that have an Event: those of the whole object, then by name."""
        origins = self._reported.get(source, {})
        for origin in sorted(origins, key=lambda origin: (origin != EVALUATION, origin)):
            for finding in _sort_loud(origins[origin]):
                yield _with_origin(finding, origin)

    def remind(self, source: SourceKey, faults: Sequence[Fault]) -> None:
        """Emit the Warnings of faults that last."""
        regarding = self._lookup(source)
        if regarding is None:
            return
        has_own_names = all(fault.finding.subject.name for fault in faults)
        hosts = () if has_own_names else self._list_hosts(source)
        for fault in faults:
            action = "Publish" if fault.finding.subject.name else "Evaluate"
            if fault.record_set is not None:
                action = "Program"
                self._not_live.setdefault(source, set()).add(fault.record_set)
            event = self._build_event(source, regarding, fault.finding, action, hosts)
            self._recorder.emit(replace(event, is_paced=True))

    def _list_hosts(self, source: SourceKey) -> Collection[str]:
        """Return the sorted names of an object, in a collection that finds one of thousands at once."""
        return dict.fromkeys(sorted(self._names(source)))

    def of_names(self, source: SourceKey) -> list[tuple[str, SourceFinding]]:
        """Return the current findings for an object's host names."""
        return [
            (name, finding)
            for name, findings in self._reported.get(source, {}).items()
            if name != EVALUATION
            for finding in findings
        ]

    def tell_outcome(
        self,
        source: SourceKey,
        record_set: ObjectKey,
        finding: SourceFinding,
        stands: Callable[[], bool] = lambda: True,
    ) -> None:
        """Report the state of a RecordSet to one of its objects."""
        if finding.reason in (LIVE, Reason.PASSIVE) and self.has_recovered(source):
            del self._last_warnings[source]
        if finding.reason == LIVE:
            self._not_live.get(source, set()).discard(record_set)
        elif self._lookup(source) is not None:
            self._not_live.setdefault(source, set()).add(record_set)
        self.emit(source, finding, "Program", stands)

    def has_recovered(self, source: SourceKey) -> bool:
        """Return True if an object's last warning has ended, and no Event has said since that it is live."""
        return source in self._last_warnings and not self._says(source, *self._last_warnings[source])

    def awaits_live(self, source: SourceKey, record_set: ObjectKey) -> bool:
        """Return True if a source object needs an Event that this RecordSet is live, to correct earlier Events."""
        return record_set in self._not_live.get(source, ()) or self.has_recovered(source)

    def emit(
        self,
        source: SourceKey,
        finding: SourceFinding,
        action: str,
        stands: Callable[[], bool] = lambda: True,
        applies: Callable[[], bool] | None = None,
        *,
        hosts: Collection[str] = (),
    ) -> None:
        """Emit an Event, even a repeated one, if `stands` returns True.

        With `finding.report_after_delay`, wait before checking. After long in the queue, `applies` decides.
        `hosts` are the names of the object, for a finding that is not about one name.
        """
        regarding = self._lookup(source)
        if regarding is None:
            return

        def is_admitted() -> bool:
            if not finding.warning:
                return stands()
            return self.may_warn(source) and stands() and self._reminders.admit(source, finding)

        def build() -> Event:
            return replace(self._build_event(source, regarding, finding, action, hosts), applies=applies)

        if finding.report_after_delay:
            self._recorder.emit_if_it_stays(build(), is_admitted)
        elif is_admitted():
            self._recorder.emit(build())

    def _build_event(
        self, source: SourceKey, regarding: ObjectReference, finding: SourceFinding, action: str, hosts: Collection[str]
    ) -> Event:
        note = finding.note
        evaluation = self._evaluation_of(source) or SourceEvaluation(source)
        entries = evaluation.entries
        if finding.warning:
            if finding.subject.name:
                hosts = (finding.subject.name,)
            elif finding.entry is not None:
                hosts = [entry.name for entry in entries[finding.entry : finding.entry + 1] if entry.name]
            note = word_warning(finding, hosts)
        if paths := [entry_path(index) for index in concerned_entries(finding, evaluation)[:ENTRIES_SHOWN]]:
            # The path is not also the Event's fieldPath: `kubectl describe` prints that before the note since 1.35.
            note = f"{', '.join(paths)}: {note}"
        type_: Literal["Normal", "Warning"] = "Warning" if finding.warning else "Normal"
        return Event(regarding, type_, finding.reason, note, action)

    def _confirm(self, source: SourceKey, origin: str, finding: SourceFinding) -> bool:
        """Return True if a finding still applies when its Event is due, and remember a warning."""
        stands = self._says(source, origin, finding)
        if stands and finding.warning:
            self._last_warnings[source] = origin, finding
        return stands

    def _says(self, source: SourceKey, origin: str, finding: SourceFinding) -> bool:
        return finding in self._reported.get(source, {}).get(origin, ())

    def forget(self, source: SourceKey) -> None:
        """Forget an object that is gone."""
        self._changed()
        self._reminders.forget(source)
        self._last_warnings.pop(source, None)
        self._not_live.pop(source, None)
        for findings in self._reported.pop(source, {}).values():
            self._count(findings, frozenset())

    def _count(self, before: frozenset[SourceFinding], now: frozenset[SourceFinding]) -> None:
        self._counts.subtract((finding.reason, finding.pipelines) for finding in before)
        self._counts.update((finding.reason, finding.pipelines) for finding in now)
        for labels in {(finding.reason, finding.pipelines) for finding in before | now}:
            self._metrics.show_findings(*labels, self._counts[labels])
            if not self._counts[labels]:
                del self._counts[labels]


def _sort_loud(findings: Iterable[SourceFinding]) -> list[SourceFinding]:
    """Return the findings that have an Event, in an order that is the same in each process."""
    loud = [finding for finding in findings if not finding.quiet]
    return sorted(loud, key=lambda finding: (finding.reason, finding.note, finding.entry or 0, finding.pipelines))


def _select_first(findings: Iterable[SourceFinding]) -> list[SourceFinding]:
    """Return the first of the sorted findings of each reason. An object gets no more Events than these at once."""
    first: list[SourceFinding] = []
    for _, same in groupby(findings, key=lambda finding: finding.reason):
        first += islice(same, MOST_FAULTS)
    return first


def _with_origin(finding: SourceFinding, origin: str) -> SourceFinding:
    """Return a finding whose subject has the host name that it comes from, or none if it is about the whole object."""
    return replace(finding, subject=finding.subject._replace(name="" if origin == EVALUATION else origin))
