"""Tells the owner of a Gateway that its annotation `hostname` publishes nothing."""

from collections.abc import Callable
from functools import partial

from libdnsapi.api.meta import ObjectKey, ObjectReference
from libdnsapi.runtime.events import Event, EventRecorder
from libdnsapi.sources.kinds.gateway.hostnames import ADVICE, list_ignored_names
from libdnsapi.sources.kinds.gateway.model import GATEWAY, Gateway
from libdnsapi.sources.objects.annotations import UNSUPPORTED
from libdnsapi.sources.objects.evaluations import Evaluations
from libdnsapi.sources.objects.watches import Change, Watch


class GatewayNames:
    """Emits an Event when a Gateway's annotation names a host that no source object asks for."""

    def __init__(
        self,
        gateways: Watch[Gateway],
        evaluations: Evaluations,
        recorder: EventRecorder,
        has_pipelines: Callable[[], bool],
    ) -> None:
        """Store the caches, and the recorder of Events."""
        self._gateways = gateways
        self._evaluations = evaluations
        self._recorder = recorder
        self._has_pipelines = has_pipelines
        self._is_reporting = False

    def listen(self) -> None:
        """Start to follow the changes of Gateways."""
        self._gateways.add_listener(self._gateway_changed)

    def pipelines_changed(self) -> None:
        """Report to all Gateways when the first pipeline comes. Without one, annotations are meant for another tool."""
        was_reporting = self._is_reporting
        self._is_reporting = self._has_pipelines()
        if self._is_reporting and not was_reporting:
            for gateway in self._gateways.objects():
                self._report(gateway)

    def _gateway_changed(self, change: Change[Gateway]) -> None:
        if change.new is None or not self._is_reporting:
            return
        names = list_ignored_names(change.new.metadata.annotations)
        is_known = change.old is not None and list_ignored_names(change.old.metadata.annotations) == names
        if not is_known:
            self._report(change.new)

    def _report(self, gateway: Gateway) -> None:
        metadata = gateway.metadata
        if not list_ignored_names(metadata.annotations):
            return
        regarding = ObjectReference(
            api_version=gateway.api_version,
            kind=GATEWAY,
            namespace=metadata.namespace,
            name=metadata.name,
            uid=metadata.uid,
        )
        event = Event(regarding, "Warning", UNSUPPORTED, ADVICE, "Evaluate")
        # Some implementations copy the annotation to the Gateway's Service, which then publishes the name.
        key = ObjectKey(metadata.namespace, metadata.name)
        self._recorder.emit_if_it_stays(event, partial(self._has_unrequested_name, key))

    def _has_unrequested_name(self, key: ObjectKey) -> bool:
        for gateway in self._gateways.objects([key]):
            names = list_ignored_names(gateway.metadata.annotations)
            if not all(map(self._evaluations.is_requested, names)):
                return True
        return False
