"""A client that asks for every name all the time."""

from collections.abc import Collection, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from threading import Event

from e2e.switch.zones import Key, ProviderZone

PAUSE_SECONDS = 0.05


@contextmanager
def same_answers(zone: ProviderZone, keys: Collection[Key]) -> Iterator[None]:
    """Fail if a name has no answer at any time inside the block, or another one than at its start."""
    first, done = zone.answers(keys), Event()
    assert [key for key, answer in first.items() if not answer] == []

    def ask() -> set[tuple[Key, str]]:
        seen: set[tuple[Key, str]] = set()
        while not done.wait(PAUSE_SECONDS):
            seen |= zone.answers(keys).items()
        return seen | zone.answers(keys).items()

    with ThreadPoolExecutor(1) as beside:
        asking = beside.submit(ask)
        try:
            yield
        finally:
            done.set()
    assert (other := asking.result() - first.items()) == set(), f"answers changed: {other}"
