"""Which source objects a pipeline reads: by kind, namespace, labels and annotations. Pure.

As in ExternalDNS, the selectors apply to the source object of every kind, not to its Gateway, pods or namespace.
"""

from collections.abc import Mapping
from dataclasses import dataclass

from libdnsapi.api.externaldns.dnsprovider import PipelineSpec
from libdnsapi.api.kubernetes.selector_text import parse_selector
from libdnsapi.api.kubernetes.selectors import LabelSelector
from libdnsapi.sources.objects.endpoints import SourceKey
from libdnsapi.sources.objects.metadata import SourceMetadata

RunningSources = Mapping[str, frozenset[str]]
"""The kinds of objects that the controller reads, by their names in `--source`."""


@dataclass(frozen=True, slots=True)
class ObjectFilter:
    """The filters of a pipeline. None allows all. `not_running` are sources that it names but the controller lacks."""

    kinds: frozenset[str] | None = None
    namespaces: frozenset[str] | None = None
    labels: LabelSelector | None = None
    annotations: LabelSelector | None = None
    not_running: tuple[str, ...] = ()

    @property
    def fields(self) -> tuple[str, ...]:
        """The fields of the pipeline's spec that are set."""
        members = {
            "spec.sources": self.kinds,
            "spec.namespaces": self.namespaces,
            "spec.labelFilter": self.labels,
            "spec.annotationFilter": self.annotations,
        }
        return tuple(name for name, member in members.items() if member is not None)

    @property
    def annotation_keys(self) -> frozenset[str]:
        """The annotations that the pipeline selects by."""
        return frozenset(part.key for part in self.annotations.match_expressions) if self.annotations else frozenset()

    def rejecting_field(self, source: SourceKey, metadata: SourceMetadata) -> str | None:
        """Return the first field of the spec that leaves an object out, or None if the pipeline reads it."""
        if self.kinds is not None and source.kind not in self.kinds:
            return "spec.sources"
        if self.namespaces is not None and source.namespace not in self.namespaces:
            return "spec.namespaces"
        if self.labels is not None and not self.labels.matches(metadata.pick_labels(_list_keys(self.labels))):
            return "spec.labelFilter"
        if self.annotations is None:
            return None
        is_selected = self.annotations.matches(metadata.pick_annotations(_list_keys(self.annotations)))
        return None if is_selected else "spec.annotationFilter"


def _list_keys(selector: LabelSelector) -> list[str]:
    return [*selector.match_labels, *(part.key for part in selector.match_expressions)]


def object_filter_of(spec: PipelineSpec, running: RunningSources) -> ObjectFilter:
    """Read a pipeline's spec. Raises ValueError for a selector that is not valid."""
    named = spec.sources
    return ObjectFilter(
        kinds=frozenset(kind for name in named for kind in running.get(name, ())) if named is not None else None,
        namespaces=frozenset(spec.namespaces) if spec.namespaces is not None else None,
        labels=parse_selector(spec.label_filter) if spec.label_filter else None,
        annotations=parse_selector(spec.annotation_filter) if spec.annotation_filter else None,
        not_running=tuple(sorted(set(named or ()) - running.keys())),
    )
