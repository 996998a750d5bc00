"""The webhook, as far as the simulation has one: it admits everything, unless the API server cannot call it."""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass

from libdnsapi.api.meta import JsonObject, ResourceType
from libdnsapi.runtime.errors import KubernetesError
from libdnsapi.testing.faults import refused
from libdnsapi.testing.patches import merged
from tests.simulation.world.clock import VirtualClock

GROUP = "dns.appthrust.io"
DENIED = 'admission webhook "policy.example.com" denied the request: the label team is missing'


@dataclass
class Policy:
    """Somebody else's admission of the RecordSets that controllers write in one namespace."""

    verbs: tuple[str, ...] = ("create", "merge_patch")
    hangs_for: float | None = None
    denial: str = ""
    mutation: Callable[[], JsonObject] = dict
    calls: int = 0
    is_over: Callable[[], bool] = bool

    async def admit(self, body: JsonObject) -> JsonObject:
        if self.is_over():
            return body
        self.calls += 1
        if self.hangs_for is not None:
            await asyncio.sleep(self.hangs_for)
            raise refused(500, "InternalError", 'failed calling webhook "policy.example.com": deadline exceeded')
        if self.denial:
            raise refused(403, "Forbidden", self.denial)
        return merged(body, self.mutation())


class Admission:
    """Deletions and changes of metadata pass without the webhook. Creations and new specs of our kinds need it."""

    def __init__(self, clock: VirtualClock) -> None:
        self._clock = clock
        self.policies: dict[str, Policy] = {}
        self.closures: list[tuple[str, float, float]] = []
        """From when to when a policy engine or a full etcd let no RecordSet of a namespace come back."""
        self.policy_outages: list[tuple[str, float, float]] = []
        """From when to when the API server could not call the policy engine of a namespace."""
        self.outages: list[tuple[float, float]] = []
        """From when to when the API server could not call the webhook."""

    @property
    def is_down(self) -> bool:
        return any(start <= self._clock.monotonic() < end for start, end in self.outages)

    @property
    def back_at(self) -> float:
        return max((end for _, end in self.outages), default=0)

    def find_outages(self, namespace: str) -> list[tuple[float, float]]:
        return [*self.outages, *((start, end) for name, start, end in self.policy_outages if name == namespace)]

    def refuses(self, resource: ResourceType, body: JsonObject) -> bool:
        """Return True if a person cannot write this object or patch."""
        return self.is_down and resource.group.endswith(GROUP) and "spec" in body

    def check(self, process: str, resource: ResourceType, body: object, *, dry_run: bool) -> None:
        """Raise what the API server answers a controller. Core skips the webhook, except in dry runs on Zones."""
        is_checked = process == "sources" and isinstance(body, dict) and self.refuses(resource, body)
        is_skipped = process == "core" and resource.kind == "RecordSet"
        if is_checked or (dry_run and self.is_down and not is_skipped):
            raise failed_call(resource)


def failed_call(resource: ResourceType) -> KubernetesError:
    name = f"{resource.kind.lower()}.validate.{resource.group}"
    message = f'Internal error occurred: failed calling webhook "{name}": failed to call webhook: connection refused'
    return refused(500, "InternalError", message)
