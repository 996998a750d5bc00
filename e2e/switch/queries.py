"""A client that asks for every name all the time."""

from collections.abc import Collection, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from threading import Event

from e2e.switch.zones import Key, ProviderZone

PAUSE_SECONDS = 0.05


@contextmanager
def constant_queries(zone: ProviderZone, keys: Collection[Key]) -> Iterator[set[tuple[Key, str]]]:
    """Ask from the start of the block to its end. Afterwards, the set has all answers; "" stands for none."""
    seen, done = set(zone.answers(keys).items()), Event()

    def ask() -> None:
        while not done.wait(PAUSE_SECONDS):
            seen.update(zone.answers(keys).items())
        seen.update(zone.answers(keys).items())

    with ThreadPoolExecutor(1) as beside:
        asking = beside.submit(ask)
        try:
            yield seen
        finally:
            done.set()
    asking.result()


@contextmanager
def same_answers(zone: ProviderZone, keys: Collection[Key]) -> Iterator[None]:
    """Fail if a name has no answer at any time inside the block, or another one than at its start."""
    first = zone.answers(keys)
    assert [key for key, answer in first.items() if not answer] == []
    with constant_queries(zone, keys) as seen:
        yield
    assert (other := seen - first.items()) == set(), f"answers changed: {other}"
