"""Gives unused memory back to the system.

Lists arrive as large answers, of which only a small part is kept. The C library does not give the freed memory between
kept pieces back by itself. After the lists of a zone with 10,000 record sets, that was tens of MiB. Only glibc has a
function for this.
"""

import ctypes
import gc
import linecache
from datetime import timedelta

from libdnsapi.runtime.clock import Clock

INTERVAL = timedelta(minutes=1)


def freeze_caches() -> None:
    """Exclude all present objects, above all full caches, from later garbage collections, which would take 0.5 s."""
    linecache.clearcache()  # pydantic has read the source of every model, for the descriptions of its fields
    gc.collect()
    give_back()
    gc.freeze()


def give_back() -> bool:
    """Give unused memory back to the system. Return False if there was none or the C library has no such function."""
    trim = getattr(ctypes.CDLL(None), "malloc_trim", None)
    return trim is not None and bool(trim(0))


async def give_back_always(clock: Clock) -> None:
    """Give unused memory back once a minute, until cancelled. This takes a few milliseconds."""
    while True:
        await clock.sleep(INTERVAL)
        give_back()
