"""The CPU time of a whole sources controller in memory, for each shape at a tenth of its size and at its full size."""

import asyncio
import gc
import multiprocessing
import signal
import statistics
import sys
import time
from collections.abc import Iterator, Sequence

from benchmarks.trial import shorten
from libdnsapi.api.meta import JsonObject
from libdnsapi.runtime import logging
from libdnsapi.runtime.launch import ease_collection
from tests.sources_controller.large_shapes import Shape, take_in, world_for_shapes

LIMIT_SECONDS = 180.0
RUNS = shorten(3, trial=1)
LONG_SECONDS = 2.0
"""A run that takes longer is steady enough without a repetition."""


def measure(shapes: Sequence[Shape]) -> Iterator[JsonObject]:
    """Yield a row for each shape."""
    for shape in shapes:
        head: JsonObject = {"case": "memory", "shape": shape.name, "size": shape.largest}
        try:
            tenth = _median_seconds(shape, shape.largest // 10)
            full = _median_seconds(shape, shape.largest)
        except multiprocessing.TimeoutError:
            yield head | {"finished": False}
            continue
        seconds: JsonObject = {"tenth_cpu_seconds": round(tenth, 3), "full_cpu_seconds": round(full, 3)}
        yield head | seconds | {"cpu_growth": round(full / tenth, 1), "finished": True}


def _median_seconds(shape: Shape, size: int) -> float:
    runs = [_run_apart(shape, size)]
    while len(runs) < RUNS and runs[0] < LONG_SECONDS:
        runs.append(_run_apart(shape, size))
    return statistics.median(runs)


def _run_apart(shape: Shape, size: int) -> float:
    """Run in a new process, so that no run profits from the caches of another, and an endless one can be ended."""
    # The child must not inherit our handler of SIGTERM, which cannot interrupt a long call of C code.
    with multiprocessing.get_context("fork").Pool(1, signal.signal, (signal.SIGTERM, signal.SIG_DFL)) as pool:
        return pool.apply_async(_run, (shape, size)).get(LIMIT_SECONDS)


def _run(shape: Shape, size: int) -> float:
    logging.configure("error", stream=sys.stderr)
    ease_collection()
    return asyncio.run(_time_intake(shape, size))


async def _time_intake(shape: Shape, size: int) -> float:
    world = world_for_shapes()
    await world.start()
    objects = shape.build(size)
    gc.freeze()  # as the real process does after its start
    began = time.process_time()
    await take_in(world, objects)
    seconds = time.process_time() - began
    await world.stop()
    return seconds
