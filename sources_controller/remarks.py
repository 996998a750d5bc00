"""Reports what is wrong with source objects, as far as it matters to a pipeline.

An object that no pipeline reads gets no such Event, and an annotation that a filter selects by is not reported as a
mistake.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace

from libdnsapi.api.kubernetes.selectors import LabelSelector
from libdnsapi.sources.objects.annotations import UNSUPPORTED, Annotations, SourceFinding, note_address_of_others
from libdnsapi.sources.objects.endpoints import TARGET_TYPES, HostKey, MissingValue, SourceEvaluation, SourceKey
from libdnsapi.sources.objects.evaluations import Evaluations
from libdnsapi.sources.objects.metadata import SourceMetadata
from libdnsapi.sources.pipelines.model import PipelineTable
from sources_controller.events import EVALUATION, SourceEvents

Findings = Callable[[SourceEvaluation], Sequence[SourceFinding]]
"""Returns the findings of an evaluation or of one of its variants."""


class Remarks:
    """The findings of evaluations; used from one event loop."""

    def __init__(
        self,
        events: SourceEvents,
        table: Callable[[], PipelineTable],
        annotations: LabelSelector,
        evaluations: Evaluations,
    ) -> None:
        """Start with no findings about source objects. `annotations` is the controller's own annotation filter."""
        self._events = events
        self._table = table
        self._evaluations = evaluations
        self._without_target: dict[HostKey, set[SourceKey]] = {}
        self._selected_by = frozenset(part.key for part in annotations.match_expressions)
        self._found: dict[SourceKey, tuple[SourceEvaluation, Findings]] = {}

    def put(self, evaluation: SourceEvaluation, findings: Findings) -> None:
        """Report the findings of an object. Without `metadata` it could not be read, and all are reported."""
        if any(map(findings, evaluation.versions)):
            self._found[evaluation.source] = evaluation, findings
        else:
            self._found.pop(evaluation.source, None)
        self._tell(evaluation, findings)

    def forget(self, source: SourceKey) -> None:
        """Forget an object that is gone."""
        self._found.pop(source, None)
        self._events.forget(source)

    def pipelines_changed(self) -> None:
        """Report the findings that have become relevant through a change of the pipelines."""
        for evaluation, findings in self._found.values():
            self._tell(evaluation, findings)

    def hosts_changed(self, hosts: Iterable[HostKey]) -> None:
        """Report again to the objects that have no address for these names. Another one may give it, or no longer."""
        sources: set[SourceKey] = set()
        for host in hosts:
            sources.update(self._without_target.pop(host, ()))
        for source in sorted(sources, key=str):
            if source in self._found:
                self._tell(*self._found[source])

    def _judge_missing_target(self, source: SourceKey, finding: SourceFinding) -> SourceFinding:
        """Turn the warning that a name has no target into a remark if another object gives the name an address."""
        if not finding.lacks_targets or finding.quiet or finding.entry is not None or not finding.subject.name:
            return finding
        host = HostKey(source.namespace, finding.subject.name)
        self._without_target.setdefault(host, set()).add(source)
        for endpoint in self._evaluations.endpoints(host, self._table().readings(host.namespace, host.hostname)):
            has_address = bool(endpoint.values) and endpoint.withheld is None and endpoint.type in TARGET_TYPES
            # An object that waits for its load balancer gets a warning of its own.
            if endpoint.source != source and (has_address or endpoint.lack is MissingValue.ADDRESS):
                return note_address_of_others(finding)
        # A chart creates its Service before its Ingress, and a restart may read them in that order too.
        return replace(finding, report_after_delay=True)

    def _tell(self, evaluation: SourceEvaluation, find: Findings) -> None:
        source, metadata = evaluation.source, evaluation.metadata
        used = self._table().in_use(evaluation) if evaluation.variants else [evaluation]
        findings = tuple(finding for version in used for finding in self._with_defaults(version, find(version)))
        if findings and metadata is not None:
            findings = self._relevant(source, metadata, findings)
        findings = tuple(self._judge_missing_target(source, finding) for finding in findings)
        self._events.tell(source, origin=EVALUATION, findings=findings, action="Evaluate")

    def _with_defaults(
        self, evaluation: SourceEvaluation, findings: Sequence[SourceFinding]
    ) -> Sequence[SourceFinding]:
        """Leave out that targets are missing if all pipelines of these names have default targets for them."""
        if not any(finding.lacks_targets for finding in findings):
            return findings
        pipelines = self._table().candidates(evaluation.source.namespace)
        has_defaults = False
        for endpoint in (*evaluation.endpoints, *evaluation.withheld):
            if endpoint.lack is None:
                continue
            for pipeline in pipelines:
                if pipeline.covers(endpoint.name) and pipeline.selection.taken(endpoint) is not None:
                    if not pipeline.replaces_targets(endpoint):
                        return findings
                    has_defaults = True
        if has_defaults:
            return [finding for finding in findings if not finding.lacks_targets]
        return findings

    def _relevant(
        self, source: SourceKey, metadata: SourceMetadata, findings: tuple[SourceFinding, ...]
    ) -> tuple[SourceFinding, ...]:
        table = self._table()
        if table.ignores(source, metadata):
            return ()
        pipelines = table.candidates(source.namespace)
        used = self._selected_by.union(*(pipeline.selection.objects.annotation_keys for pipeline in pipelines))
        selecting = Annotations({key: value for key, value in metadata.annotations if key in used})
        explained = selecting.meaningless()
        others = tuple(finding for finding in findings if finding.reason != UNSUPPORTED and finding not in explained)
        # Without a pipeline it is too early to say: the first one may select by the annotation.
        if not pipelines or all(finding.reason != UNSUPPORTED for finding in findings):
            return others
        rest = Annotations({key: value for key, value in metadata.annotations if key not in used})
        return (*others, *rest.unsupported())
