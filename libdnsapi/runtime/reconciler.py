"""The interface between a service and the controller loop: a function that handles one key."""

from collections.abc import Hashable
from dataclasses import dataclass
from datetime import timedelta
from typing import Protocol


@dataclass(frozen=True, slots=True)
class Result:
    """The result of a successful reconcile. With `requeue_after`, the key is added again after that time."""

    requeue_after: timedelta | None = None


class Reconciler[K: Hashable](Protocol):
    """The logic of one controller.

    It reads the current state each time, because a key says which object changed but not how. It may run several times
    for one change, but never twice at once for the same key. It raises TerminalError if a retry cannot help. It passes
    on all other errors, because the loop decides about retries.
    """

    async def reconcile(self, key: K) -> Result:
        """Bring the cluster and the provider to the state that the object at this key describes.

        The object may be gone.
        """
        ...
