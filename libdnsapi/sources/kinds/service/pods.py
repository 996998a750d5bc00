"""The pods of headless Services. They are many, so they are watched only once a Service and a pipeline need them."""

from collections.abc import Callable, Iterable

from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.source_metadata.names import ANNOTATION_PREFIXES
from libdnsapi.sources.kinds.service.model import EndpointSlice, Pod
from libdnsapi.sources.objects.installed import kind_table
from libdnsapi.sources.objects.sources import SourceWatches
from libdnsapi.sources.objects.watches import Change, WatchedKind


class Pods:
    """The watch of pods."""

    def __init__(self, sources: SourceWatches, changed: Callable[[ObjectKey], None], seen: Callable[[], None]) -> None:
        """Prepare the watch. `changed` is called for a pod whose name or target may have changed."""
        self._sources = sources
        self._changed = changed
        self._asking: set[str] = set()
        self._watch = sources.watch_later(PODS)
        self._watch.add_listener(self._pod_changed)
        self._watch.on_seen(seen)
        sources.on_pipelines_changed(lambda: self._start_for(self._asking))

    def ask(self, namespace: str) -> None:
        """Note that a Service of this namespace needs its pods."""
        self._asking.add(namespace)
        self._start_for((namespace,))

    def of(self, slices: Iterable[EndpointSlice]) -> dict[str, Pod] | None:
        """Return the pods of these slices by name, or None if pods are not read."""
        if not self._watch.seen:
            return None
        return {pod.metadata.name: pod for piece in slices for pod in self._watch.objects(piece.pods)}

    def _start_for(self, namespaces: Iterable[str]) -> None:
        if self._watch.resource is None and any(map(self._sources.has_pipeline, namespaces)):
            self._watch.follow(kind_table(()))

    def _pod_changed(self, change: Change[Pod]) -> None:
        old, new = (pod and (pod.spec, pod.metadata.annotations) for pod in (change.old, change.new))
        if old != new:
            self._changed(change.key)


def _trim(document: JsonObject) -> None:
    metadata = _only(document.get("metadata"), "name", "namespace", "uid", "resourceVersion", "annotations")
    metadata["annotations"] = _only(metadata.get("annotations"), *(prefix + "target" for prefix in ANNOTATION_PREFIXES))
    document.update(metadata=metadata, spec=_only(document.get("spec"), "hostname"))
    document.pop("status", None)


def _only(value: object, *keys: str) -> JsonObject:
    return {key: value[key] for key in keys if key in value} if isinstance(value, dict) else {}


PODS = WatchedKind("Pod", "", "pods", Pod, trim=_trim)
