"""Tracks the Gateways, Ingresses and addresses that pipelines select from, to report selectors that match nothing."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

from libdnsapi.api.meta import KubernetesObject, ObjectKey
from libdnsapi.runtime.clock import Clock
from libdnsapi.sources.kinds.gateway.source import GATEWAYS
from libdnsapi.sources.kinds.gateway.targets import through
from libdnsapi.sources.kinds.ingress.source import BY_CLASS, INGRESSES
from libdnsapi.sources.objects.addresses import Addresses
from libdnsapi.sources.objects.watches import Watch, WatchedKind
from libdnsapi.sources.pipelines.model import Pipeline, PipelineTable

DELAY = timedelta(seconds=2)


class Selectable:
    """Checks whether the Gateways, Ingresses and addresses that a pipeline selects exist."""

    def __init__(
        self,
        watches: list[Watch[Any]],
        table: Callable[[], PipelineTable],
        look: Callable[[ObjectKey, timedelta], None],
        addresses: Addresses,
        complete: Callable[[], bool],
        clock: Clock,
    ) -> None:
        """Prepare the check for pipeline selectors that match nothing.

        `look` queues a pipeline after a delay. `complete` is True once all sources are read.
        """
        self._addresses = addresses
        self._complete = complete
        self._clock = clock
        self._evaluated = False
        self._watches = watches
        self._table = table
        self._look = look

    def listen(self) -> None:
        """Queue the pipelines with selectors whenever an object that they may select appears or disappears."""
        for watch in self._watches:
            if watch.kind in (GATEWAYS, INGRESSES):
                watch.add_listener(lambda change: self._changed(is_new=change.old is None or change.new is None))

    def idle(self, pipeline: Pipeline) -> str | None:
        """Return which field of a pipeline's spec selects nothing. None while the sources are not read."""
        selection = pipeline.selection
        gateways = self._seen(GATEWAYS) if selection.gateways is not None else None
        if gateways is not None and not any(selection.admits(through(gateway)) for gateway in gateways.objects()):
            return "spec.gateways matches no existing Gateway"
        classes, ingresses = selection.ingress_classes, self._seen(INGRESSES)
        if classes is not None and ingresses and not any(ingresses.by_index(BY_CLASS, name) for name in classes):
            return "spec.ingressClassNames matches no existing Ingress"
        if self._admits_nothing(pipeline):
            return "spec.targetNetFilter admits no address of any source"
        return None

    async def run(self) -> None:
        """Queue the pipelines whose network filters start or stop matching any address, until cancelled."""
        before: tuple[PipelineTable, int] | None = None
        idle: set[ObjectKey] = set()
        while True:
            await self._clock.sleep(DELAY)
            self._evaluated = self._evaluated or self._complete()
            if not self._evaluated:
                continue
            table, changes = self._table(), self._addresses.changes
            if before is not None and before[0] is table and before[1] == changes:
                continue
            before = table, changes
            now = {key for key, pipeline in table.pipelines.items() if self._admits_nothing(pipeline)}
            for key in sorted(now ^ idle):
                self._look(key, timedelta())
            idle = now

    def _admits_nothing(self, pipeline: Pipeline) -> bool:
        """Return True if the network filters exclude every address.

        Without any addresses, mere exclusions do not count.
        """
        nets = pipeline.selection.nets
        if not self._evaluated or not (nets.included or nets.excluded):
            return False
        found = self._addresses.within(pipeline.key.namespace)
        first = next(found, None)
        if first is None:
            return bool(nets.included)
        return not nets.admits(first) and not any(map(nets.admits, found))

    def _changed(self, *, is_new: bool) -> None:
        for key, pipeline in self._table().pipelines.items() if is_new else ():
            if pipeline.selection.gateways is not None or pipeline.selection.ingress_classes is not None:
                self._look(key, DELAY)

    def _seen[T: KubernetesObject](self, kind: WatchedKind[T]) -> Watch[T] | None:
        return next((watch for watch in self._watches if watch.kind is kind and watch.seen), None)
