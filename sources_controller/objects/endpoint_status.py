"""Clears the status that ExternalDNS has left in a DNSEndpoint.

Helm and Flux wait while `observedGeneration` differs from `metadata.generation`, or while `Ready` is false. They do not
wait if both are absent.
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

    def plan_clearing(self) -> JsonObject:
        """Return the merge patch that clears the status. It is empty if ExternalDNS has left nothing."""
        status = self.status if isinstance(self.status, dict) else {}
        patch: JsonObject = {}
        if isinstance(status.get("observedGeneration"), int):
            patch["observedGeneration"] = None
        if status.get("conditions"):
            # ExternalDNS's CRD fills a missing list with "Waiting for external-dns". It leaves an empty one alone.
            patch["conditions"] = []
        return patch


class EndpointStatusCleaner:
    """Clears the status once a pipeline publishes the object, whether or not its records are live."""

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
        """The objects that have a status, but that no pipeline publishes."""
        self._cleared: dict[SourceKey, tuple[str, int]] = {}
        """The uid and generation of each object at the time when its status was cleared."""

    def note_evaluated(self, source: SourceKey) -> None:
        """Queue an object that was just evaluated, if it is a DNSEndpoint."""
        if source.kind == self._watch.kind.kind:
            self._enqueue(source)

    def pipelines_changed(self) -> None:
        """Queue the objects that a pipeline may publish now, as after the end of a preview."""
        for source in self._unpublished:
            self._enqueue(source)

    async def reconcile(self, source: SourceKey) -> Result:
        """Clear the status of one object, if it has one."""
        self._unpublished.discard(source)
        key = ObjectKey(source.namespace, source.name)
        raw = self._watch.raw(key)
        if raw is None or self._watch.resource is None:
            self._cleared.pop(source, None)
            return Result()
        found = _WithStatus.model_validate_json(raw)
        status = found.plan_clearing()
        if not status:
            return Result()
        # An ExternalDNS that still reads the object writes its status again. The two must not take turns for ever.
        version = (found.metadata.uid, found.metadata.generation)
        if self._cleared.get(source) == version:
            return Result()
        if not self._is_published(source):
            self._unpublished.add(source)
            return Result()

        patch: JsonObject = {"metadata": {"resourceVersion": found.metadata.resource_version}, "status": status}
        with suppress(ConflictError, NotFoundError):  # the watch brings the newer version
            await self._client.merge_patch(self._watch.resource, key, patch, subresource="status")
            self._cleared[source] = version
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
