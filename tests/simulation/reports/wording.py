"""At another provider, no status, Event or command names Route 53."""

import re
from collections.abc import Callable, Iterator

from tests.simulation.judge.objects import Document
from tests.simulation.world.world import World

PROMISE = "Every report is about its own provider"
_ROUTE53 = re.compile(r"route ?53|\baws\b|hosted[ -]?zone", re.IGNORECASE)
_CONTEXT = 150


class WordingJudge:
    """It reads each status that is stored, and whatever it is shown."""

    def __init__(self, world: World) -> None:
        self._world = world
        self._is_elsewhere = world.provider.chart != "route53"
        world.api.watchers.append(self._note_object)

    def check(self, what: str, read: Callable[[], str]) -> None:
        """`read` is not called at Route 53."""
        if not self._is_elsewhere:
            return
        text = read()
        if found := _ROUTE53.search(text):
            excerpt = text[max(0, found.start() - _CONTEXT) : found.end() + _CONTEXT]
            self._world.judge.broken(PROMISE, f"{what} names {found[0]}: {excerpt}")

    def _note_object(self, kind: str, _: str, document: Document) -> None:
        self.check(f"the status of a {kind}", lambda: " ".join(_list_texts(document.get("status"))))


def _list_texts(value: object) -> Iterator[str]:
    """Yield the values only. The ledger stores the id of any provider's zone in a field `hostedZoneID`."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict | list):
        for part in value.values() if isinstance(value, dict) else value:
            yield from _list_texts(part)
