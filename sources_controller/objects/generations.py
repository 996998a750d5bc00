"""Keeps `status.observedGeneration` of a DNSEndpoint up to date, if ExternalDNS has left that number there.

Helm and Flux wait while it differs from `metadata.generation`. They do not wait if it is absent, so it is never added.
"""

from collections.abc import Callable
from contextlib import suppress
from typing import Any

from pydantic import JsonValue

from libdnsapi.api.meta import JsonObject, ObjectKey, PartialObject
from libdnsapi.runtime.errors import ConflictError, NotFoundError
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.reconciler import Result
from libdnsapi.sources.objects.endpoints import SourceKey
from libdnsapi.sources.objects.evaluations import Evaluations
from libdnsapi.sources.objects.watches import Watch
from libdnsapi.sources.pipelines.model import PipelineTable


class _WithStatus(PartialObject):
    """The CRD may have no types, so the status can be anything."""

    status: JsonValue = None

    @property
    def is_behind(self) -> bool:
        observed = self.status.get("observedGeneration") if isinstance(self.status, dict) else None
        return isinstance(observed, int) and observed != self.metadata.generation


class ObservedGenerations:
    """Writes the number as ExternalDNS does: once the object is read, whether or not its records are live."""

    def __init__(
        self,
        client: Kubernetes,
        watch: Watch[Any],
        evaluations: Evaluations,
        table: Callable[[], PipelineTable],
        enqueue: Callable[[SourceKey], None],
    ) -> None:
        """Store the parts. `watch` has the DNSEndpoints."""
        self._client = client
        self._watch = watch
        self._evaluations = evaluations
        self._table = table
        self._enqueue = enqueue
        self._unpublished: set[SourceKey] = set()
        """The objects whose number is behind, but that no pipeline publishes."""

    def note_evaluated(self, source: SourceKey) -> None:
        """Queue an object that was just evaluated, if it is a DNSEndpoint."""
        if source.kind == self._watch.kind.kind:
            self._enqueue(source)

    def pipelines_changed(self) -> None:
        """Queue the objects that a pipeline may publish now, as after the end of a preview."""
        for source in self._unpublished:
            self._enqueue(source)

    async def reconcile(self, source: SourceKey) -> Result:
        """Set the number of one object, if it is behind."""
        self._unpublished.discard(source)
        key = ObjectKey(source.namespace, source.name)
        raw = self._watch.raw(key)
        if raw is None or self._watch.resource is None:
            return Result()
        found = _WithStatus.model_validate_json(raw)
        if not found.is_behind:
            return Result()
        if not self._is_published(source):
            self._unpublished.add(source)
            return Result()

        patch: JsonObject = {
            "metadata": {"resourceVersion": found.metadata.resource_version},
            "status": {"observedGeneration": found.metadata.generation},
        }
        with suppress(ConflictError, NotFoundError):  # the watch brings the newer version
            await self._client.merge_patch(self._watch.resource, key, patch, subresource="status")
        return Result()

    def _is_published(self, source: SourceKey) -> bool:
        """Return False for an object that is left to ExternalDNS: during a preview, or because of a filter."""
        evaluation = self._evaluations.get(source)
        if evaluation is None or evaluation.metadata is None:
            return False
        names = evaluation.names
        # An edit may have removed the last entry. The names of another controller's object count as omitted.
        is_empty = not names and not evaluation.omitted
        for pipeline in self._table().candidates(source.namespace):
            if pipeline.preview or not pipeline.reads(source, evaluation.metadata):
                continue
            if is_empty or any(map(pipeline.covers, names)):
                return True
        return False
