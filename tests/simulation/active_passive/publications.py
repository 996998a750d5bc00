"""Who published which content. The judge never reads a receipt: it works out which ones may exist, and which must."""

from dataclasses import dataclass
from math import inf

from tests.simulation.active_passive.ledgers import Ledger
from tests.simulation.judge.objects import COMPARISON, Content
from tests.simulation.world.records import Key

SETTLED = 200
"""Seconds of undisturbed work in which the pages must follow a change."""


@dataclass
class Publication:
    """The content of a record set that a ledger has owned for a namespace."""

    key: Key
    namespace: str
    content: Content
    ledger: Ledger | None
    """None for a forged page."""
    since: float
    ended_at: float = inf
    """When the record was changed, deleted, retained or released."""
    was_noticed: bool = True
    """False if somebody else ended it, which only a comparison shows."""
    is_promised: bool = False
    """True if a rebuilt cluster must get the record."""


class Publications:
    """Those of one zone that may have a receipt."""

    def __init__(self) -> None:
        self.all: list[Publication] = []

    def at(self, key: Key) -> list[Publication]:
        return [publication for publication in self.all if publication.key == key]

    def add(self, ledger: Ledger, key: Key, found: Content) -> None:
        """Note that a ledger owns this content. A promise for the same namespace passes on to it."""
        if ledger.is_own_name(key):
            return
        namespace = ledger.owned[key]
        is_promised = False
        for old in self.at(key):
            if old.ended_at < inf:
                continue
            is_same = (old.namespace, old.content) == (namespace, found)
            if is_same and old.ledger is ledger:
                return
            is_promised |= is_same and old.is_promised
        self.end(key, ledger.now)
        self.all.append(Publication(key, namespace, found, ledger, ledger.now, is_promised=is_promised))

    def end(self, key: Key, now: float, *, was_noticed: bool = True) -> None:
        for publication in self.at(key):
            if publication.ended_at == inf:
                publication.ended_at, publication.was_noticed = now, was_noticed
                publication.is_promised = False

    def end_promises(self) -> None:
        for publication in self.all:
            publication.is_promised = False

    def drop_outdated(self, active: Ledger, contents: dict[Key, Content]) -> None:
        """Forget the receipts that the active ledger has had the time to remove."""
        if active.activation and active.has_worked_for(SETTLED):
            self.all = [old for old in self.all if not _is_removed(old, active, contents.get(old.key))]


def _is_removed(publication: Publication, active: Ledger, present: Content | None) -> bool:
    if active.activation == "Manual":
        return publication.ledger is not active or publication.ended_at < inf
    if publication.ledger is not active and not active.has_succeeded:
        return True

    # A receipt has only the content, so it fits a record that was retained or imitated before it was inherited.
    was_given_up = publication.ledger is active and publication.was_noticed
    if present == publication.content and not was_given_up:
        return False
    seconds = SETTLED if was_given_up else COMPARISON + SETTLED
    return publication.ended_at < active.now - seconds and active.has_worked_for(seconds)
