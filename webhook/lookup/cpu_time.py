"""The CPU time of a thread without its garbage collections.

A collection depends on the size of the caches, not on the reviewed object, and can take longer than all rules may.
"""

import gc
import threading
import time
from collections.abc import Callable


class CpuTime(threading.local):
    """A clock that stands still during collections. Each thread has its own."""

    def __init__(self, total: Callable[[], float] = time.thread_time) -> None:
        """`total` returns all CPU seconds of the current thread."""
        self._total = total
        self._collection_start = 0.0
        self._collecting = 0.0

    def seconds(self) -> float:
        """Return the CPU seconds outside of collections."""
        return self._total() - self._collecting

    def note_collection(self, phase: str, _details: object) -> None:
        """Note the start or the end of a collection. This is a callback for `gc.callbacks`."""
        if phase == "start":
            self._collection_start = self._total()
        else:
            self._collecting += self._total() - self._collection_start


CPU_TIME = CpuTime()
gc.callbacks.append(CPU_TIME.note_collection)
