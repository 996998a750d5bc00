"""Writes the status of identities and classes, then emits Events about changed conditions."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import partial
from typing import Protocol

from libdnsapi.api.conditions import Condition, ConditionStatus, stands
from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.meta import JsonObject, ResourceType, WireModel, reference_to
from libdnsapi.runtime.absence import confirm_gone
from libdnsapi.runtime.errors import NotFoundError
from libdnsapi.runtime.events import Event
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.store import Store


class Recorder(Protocol):
    """Emits Events. `EventRecorder` implements it."""

    def emit(self, event: Event) -> None:
        """Queue an Event. Never raises."""
        ...


class PatientRecorder(Recorder, Protocol):
    """Emits Events, at once or after a delay. `EventRecorder` implements it."""

    def emit_if_it_stays(self, event: Event, stands: Callable[[], bool]) -> None:
        """Emit an Event after some seconds, if `stands` then still returns True."""
        ...


@dataclass(frozen=True, slots=True)
class StatusWriter[JudgedT: (Identity, ZoneClass)]:
    """Writes the status of one kind. `action` is the action in its Events."""

    kubernetes: Kubernetes
    resource: ResourceType
    store: Store[JudgedT]
    recorder: PatientRecorder
    action: str

    async def write(self, target: JudgedT, status: WireModel, told: Iterable[Condition]) -> bool:
        """Replace the status of `target` if it has not changed since it was read, and emit an Event for each condition.

        Returns False if the object is gone. Raises ConflictError if it has changed. An Unknown condition is often
        temporary, so its Event waits some seconds and is dropped if the condition has changed.
        """
        metadata = target.metadata
        body: JsonObject = {
            "apiVersion": self.resource.api_version,
            "kind": self.resource.kind,
            "metadata": {
                "namespace": metadata.namespace,
                "name": metadata.name,
                "uid": metadata.uid,
                "resourceVersion": metadata.resource_version,
            },
            "status": status.model_dump(mode="json", by_alias=True, exclude_none=True),
        }
        try:
            written = await self.kubernetes.replace(self.resource, target.key, body, subresource="status")
        except NotFoundError:
            await confirm_gone(self.kubernetes, self.resource, target.key)
            return False
        self.store.observe(written)
        for condition in told:
            event = self._event(target, condition.reason, condition.message, is_good=condition.is_true)
            if condition.status == ConditionStatus.UNKNOWN:
                self.recorder.emit_if_it_stays(event, partial(self._stands, target, condition))
            else:
                self.recorder.emit(event)
        return True

    def warn(self, target: JudgedT, reason: str, note: str) -> None:
        """Emit a Warning Event."""
        self.recorder.emit(self._event(target, reason, note, is_good=False))

    def _event(self, target: JudgedT, reason: str, note: str, *, is_good: bool) -> Event:
        regarding = reference_to(self.resource, target)
        return Event(regarding, "Normal" if is_good else "Warning", reason, note=note, action=self.action)

    def _stands(self, target: JudgedT, condition: Condition) -> bool:
        """Return True if this same object still has the condition."""
        found = self.store.fitting(target.key)
        if found is None or found.metadata.uid != target.metadata.uid:
            return False
        return stands(found.status.conditions, condition)
