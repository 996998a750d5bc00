"""The guard against mass deletion holds when it has to."""

from collections.abc import Callable, Sequence
from hashlib import sha256
from math import inf

from tests.simulation.judge.choices import find_early_deletions
from tests.simulation.judge.objects import LONGEST_CALL, Document, Objects
from tests.simulation.judge.writes import KeyWrite
from tests.simulation.world.records import Key

WINDOW = 600 - LONGEST_CALL
"""Seconds in which deletions surely count together: ten minutes from the decision, which comes before the call."""


class GuardJudge:
    """Counts the deletions in the provider's log."""

    def __init__(self, objects: Objects, broken: Callable[[str, str], None]) -> None:
        self._objects, self._broken = objects, broken
        self._deleted_at = dict[Key, float]()
        """A record set counts once, also if its deletion takes several calls, or if it came back and went again."""
        self._tokens = set[str]()
        self._status: Document = {}

    def written(self, parts: Sequence[KeyWrite]) -> None:
        for finding in (each for part in parts for each in find_early_deletions(part)):
            self._broken(*finding)
        new = {part.key: part.write.sent_at for part in parts if part.is_unconfirmed_deletion}
        self._deleted_at |= new
        recent = sum(time > self._objects.now - WINDOW for time in self._deleted_at.values())
        if new and recent > self._objects.most_deletions:
            self._broken("Every deletion was asked for", "too many record sets went without a confirmation")

    def unit_changed(self, unit: Document, *, gone: bool) -> None:
        """Follow which deletions are held. A new Zone counts from zero."""
        if gone:
            self._deleted_at.clear()
        status = unit.get("status", {})
        is_new, self._status = status != self._status, status
        hold = status.get("zone", {}).get("heldDeletions")
        held = status.get("provider", {}).get("state", {}).get("deletionGuard", {}).get("held", ())
        # The owner may have read a token at once, so it cannot stand for a later deletion.
        new = {hold["token"]} - self._tokens if hold else set()
        self._tokens |= new
        for claim in self._objects.claims.values():
            if claim.deleting:
                claim.tokens |= new
            keys = (f"{claim.namespace}/{name}" for name in claim.item_names or [claim.name])
            claim.is_held = claim.leaves and any(sha256(key.encode()).hexdigest()[:8] in held for key in keys)
            if hold and claim.is_held and not claim.was_programmed:
                claim.tokens.add(hold["token"])  # the provider never saw it return, so the earlier deletion goes on
            claim.held_since = min(claim.held_since, self._objects.now) if claim.is_held else inf
            claim.was_held |= claim.is_held and is_new  # an old status may be about an earlier RecordSet
