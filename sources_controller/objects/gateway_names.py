"""Tells the owner of a Gateway that its annotation `hostname` publishes nothing."""

from functools import partial

from libdnsapi._sources.kinds.gateway.hostnames import ADVICE, list_ignored_names
from libdnsapi._sources.kinds.gateway.model import GATEWAY, Gateway
from libdnsapi._sources.objects.annotations import UNSUPPORTED
from libdnsapi._sources.objects.evaluations import Evaluations
from libdnsapi._sources.objects.watches import Change, Watch
from libdnsapi.api.meta import ObjectKey, ObjectReference
from libdnsapi.runtime.events import Event, EventRecorder


class GatewayNames:
    """Emits an Event when a Gateway's annotation names a host that no source object asks for."""

    def __init__(self, gateways: Watch[Gateway], evaluations: Evaluations, recorder: EventRecorder) -> None:
        """Store the caches, and the recorder of Events."""
        self._gateways = gateways
        self._evaluations = evaluations
        self._recorder = recorder

    def listen(self) -> None:
        """Start to follow the changes of Gateways."""
        self._gateways.add_listener(self._report)

    def _report(self, change: Change[Gateway]) -> None:
        if change.new is None:
            return
        metadata = change.new.metadata
        names = list_ignored_names(metadata.annotations)
        is_known = change.old is not None and list_ignored_names(change.old.metadata.annotations) == names
        if not names or is_known:
            return
        regarding = ObjectReference(
            api_version=change.new.api_version,
            kind=GATEWAY,
            namespace=metadata.namespace,
            name=metadata.name,
            uid=metadata.uid,
        )
        event = Event(regarding, "Warning", UNSUPPORTED, ADVICE, "Evaluate")
        # Some implementations copy the annotation to the Gateway's Service, which then publishes the name.
        self._recorder.emit_if_it_stays(event, partial(self._has_unrequested_name, change.key))

    def _has_unrequested_name(self, key: ObjectKey) -> bool:
        for gateway in self._gateways.objects([key]):
            names = list_ignored_names(gateway.metadata.annotations)
            if not all(map(self._evaluations.is_requested, names)):
                return True
        return False
