"""One pipeline: the objects that it manages, and its status. The table of all pipelines is rebuilt here too."""

import contextlib
from collections.abc import Callable
from datetime import timedelta

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import pipeline_resource
from libdnsapi.api.externaldns.names import MANAGED_BY, MANAGED_BY_LABEL, PIPELINE_LABEL
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION
from libdnsapi.runtime import rest
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.errors import AlreadyExistsError, ForbiddenError, InvalidError, NotFoundError
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.reconciler import Result
from libdnsapi.runtime.store import Store
from sources_controller.metrics import SourcesMetrics
from sources_controller.pipelines.managed import ManagedObject, found_zones, managed_objects, spec_problem
from sources_controller.pipelines.model import Pipeline, PipelineObject
from sources_controller.pipelines.status import PipelineState, status_of
from sources_controller.pipelines.tables import PipelineStores, PipelineTables
from sources_controller.pipelines.zone_filter import matching_zones, private_zones
from sources_controller.records.patches import replacing
from sources_controller.records.reconciler import BY_PIPELINE

TABLE = ObjectKey("", "")
"""The queue key that triggers a rebuild of the table."""
CHECK = timedelta(minutes=10)


class PipelineReconciler:
    """Keeps the table, the managed objects and the status of pipelines."""

    def __init__(  # noqa: PLR0913 — the parts of the controller, each by keyword
        self,
        *,
        client: Kubernetes,
        stores: PipelineStores,
        tables: PipelineTables,
        record_sets: Store[RecordSet],
        changed: Callable[[frozenset[ObjectKey]], None],
        metrics: SourcesMetrics,
        clock: Clock,
        home: str,
        idle: Callable[[Pipeline], str | None],
    ) -> None:
        """Store the dependencies. `changed` is called with the pipelines that changed.

        `home` is the controller's own namespace. `idle` returns which field of a pipeline's spec selects nothing.
        """
        self._idle = idle
        self._client = client
        self._stores = stores
        self._tables = tables
        self._record_sets = record_sets
        self._changed = changed
        self._metrics = metrics
        self._clock = clock
        self._home = home
        self._permitted: dict[ObjectKey, set[ObjectKey]] = {}
        """For each pipeline with takeOver, the Zones on which it has set `allow-adoption`."""

    async def reconcile(self, key: ObjectKey) -> Result:
        """Rebuild the table, or bring one pipeline's objects and status up to date."""
        if key == TABLE:
            self._rebuild()
            return Result()
        source = self._stores.get(key)
        if source is None or source.metadata.deleting or source.spec.take_over is None:
            await self._end_take_over(key)
        if source is None or source.metadata.deleting:
            return Result()
        pipeline = self._tables.pipeline(source)
        refusal = None
        is_valid = pipeline.problem is None and key not in self._tables.owner_conflicts
        if source.spec.is_managed and is_valid and spec_problem(source) is None:
            refusal = await self._manage(source, pipeline)
        if (refusal is not None) != (key in self._tables.refused):
            self._tables.refused ^= {key}
            self._rebuild()
        await self._report(source, pipeline, refusal)
        return Result(requeue_after=CHECK)

    def _rebuild(self) -> None:
        if changed := self._tables.rebuild():
            self._changed(changed)

    async def _report(self, source: PipelineObject, pipeline: Pipeline, refusal: str | None) -> None:
        records = self._record_sets.count(BY_PIPELINE, pipeline.label)
        self._metrics.records.labels(pipeline.full_name).set(records)
        identity = self._tables.identity(source, pipeline)
        state = PipelineState(
            source,
            pipeline,
            records,
            self._clock.now(),
            identity,
            self._tables.owner_conflicts.get(source.key),
            refusal,
            tuple(found for zone in pipeline.zones if (found := self._stores.zones.fitting(zone.key)) is not None),
            self._idle(pipeline),
            tuple(private_zones(source, pipeline, identity)),
        )
        status = status_of(state)
        if status == source.status:
            return
        patch: JsonObject = {
            "metadata": {"resourceVersion": source.metadata.resource_version},
            "status": status.model_dump(mode="json", by_alias=True, exclude_none=True),
        }
        resource = pipeline_resource(source.key)
        raw = await self._client.merge_patch(resource, source.key, patch, subresource="status")
        if source.metadata.namespace:
            self._stores.pipelines.observe(raw)
        else:
            self._stores.cluster_pipelines.observe(raw)

    # Managed pipelines.

    async def _manage(self, source: PipelineObject, pipeline: Pipeline) -> str | None:
        """Create the objects that a managed pipeline needs. Return what the API server refused."""
        home = source.metadata.namespace or self._home
        found = matching_zones(source, pipeline, found_zones(source, self._tables.identity(source, pipeline)))
        zones = [
            zone.key
            for zone in self._stores.all_zones()
            if zone.metadata.namespace == home and zone.metadata.labels.get(PIPELINE_LABEL) == pipeline.label
        ]
        for wanted in managed_objects(source, pipeline, home, found, zones):
            shown = f"{wanted.resource.kind} {wanted.key}"
            try:
                if not await self._ensure(wanted):
                    return f"{shown} exists and was not made for this pipeline; it is left alone"
            except (ForbiddenError, InvalidError, NotFoundError) as error:
                return f"{shown} cannot be made: {error.message}"
            if wanted.annotations.get(ALLOW_ADOPTION_ANNOTATION):
                self._permitted.setdefault(source.key, set()).add(wanted.key)
        return None

    async def _end_take_over(self, pipeline: ObjectKey) -> None:
        """Remove `allow-adoption`, also from Zones whose pipeline is gone or no longer manages them."""
        patch: JsonObject = {"metadata": {"annotations": {ALLOW_ADOPTION_ANNOTATION: None}}}
        for zone in sorted(self._permitted.get(pipeline, ())):
            with contextlib.suppress(NotFoundError):
                await self._client.merge_patch(ZONES, zone, patch)
        self._permitted.pop(pipeline, None)

    async def _ensure(self, wanted: ManagedObject) -> bool:
        """Create an object or update its spec. Return False if somebody else created it; it is then left unchanged.

        Raises NotFoundError where its namespace or its kind does not exist.
        """
        try:
            existing = rest.read_object(await self._client.get(wanted.resource, wanted.key))
        except NotFoundError:
            if not wanted.is_kept:
                with contextlib.suppress(AlreadyExistsError):
                    await self._client.create(wanted.resource, wanted.key.namespace, wanted.body())
            return True
        labels = _metadata(existing, "labels")
        if labels.get(MANAGED_BY_LABEL) != MANAGED_BY or labels.get(PIPELINE_LABEL) != wanted.labels[PIPELINE_LABEL]:
            return False
        spec = existing.get("spec")
        now: JsonObject = spec if isinstance(spec, dict) else {}
        patch: JsonObject = {
            key: replacing(now.get(key), value) for key, value in wanted.spec.items() if now.get(key) != value
        }
        there = _metadata(existing, "annotations")
        annotations: JsonObject = {key: value for key, value in wanted.annotations.items() if there.get(key) != value}
        if patch or annotations:
            metadata: JsonObject = {"metadata": {"annotations": annotations}} if annotations else {}
            await self._client.merge_patch(wanted.resource, wanted.key, {"spec": patch, **metadata})
        return True


def _metadata(document: JsonObject, member: str) -> JsonObject:
    metadata = document.get("metadata")
    found = metadata.get(member) if isinstance(metadata, dict) else None
    return found if isinstance(found, dict) else {}
