"""The guard of a protected Zone holds deletions that would leave less than half of its record sets."""

from collections.abc import Iterator, Sequence
from math import inf

from tests.simulation.judge.objects import PREPARATION, Claim, Objects
from tests.simulation.judge.ownership import Ownership
from tests.simulation.judge.writes import Finding, KeyWrite
from tests.simulation.world.records import Key

HOUR, DAY = 3600, 24 * 3600
FEWEST = 5


class SizeJudge:
    """In doubt, a record set is left and was never counted. Ages may be rounded to an hour."""

    def __init__(self, objects: Objects) -> None:
        self._objects = objects
        self._created_at: dict[Key, float] = {}
        self._deletions: list[tuple[float, set[Key], set[Claim]]] = []
        """For each write that deleted: its time, the record sets that counted before it, and whose records went."""

    def findings(self, parts: Sequence[KeyWrite]) -> Iterator[Finding]:
        """`parts` are those of one write."""
        objects = self._objects
        self._created_at |= {each.key: objects.now for each in parts if each.added and not each.removed}
        deleted = {claim for each in parts if each.is_unconfirmed_deletion for claim in each.owners}
        if not deleted or not objects.was_protected:
            return
        ownership, sent_at = parts[0].ownership, parts[0].write.sent_at
        counted = {each for each in objects.claims.values() if self._counts(each, ownership)}
        # The deletion may have been planned before the newest records were known to exist.
        counted = {each for each in counted if self._created_at.get(each.key, -inf) < sent_at - PREPARATION}
        self._deletions.append((sent_at, {each.key for each in counted}, deleted & counted))
        if any(not each.may_pass_the_hold for each in deleted & counted):
            waiting = {each for each in counted if objects.noticed(each.waits_since, sent_at)}
            yield from self._too_few(deleted | waiting)

    def _too_few(self, going: set[Claim]) -> Iterator[Finding]:
        objects = self._objects
        wanted = {each.key.name for each in objects.claims.values() if not each.deleting}
        for time, before, deleted in reversed(self._deletions):
            is_recent = time > max(objects.now - DAY + HOUR, objects.zone_created_at)
            if not (is_recent and objects.is_protected(time) and objects.noticed(objects.confirmed_at, time)):
                return
            going = {each for each in going | deleted if each.key.name not in wanted or each.gone_at < inf}
            ordinary = (each for each in objects.claims.values() if not each.is_surely_disposable)
            left = {each.key for each in ordinary if each.placed_at < inf and each not in going}
            lost = {each.key for each in going if self._is_old(each.key)} & before - left
            largest = min(len(before), len(left) + len(lost))
            if 2 * len(left) < largest and largest - len(left) >= FEWEST:
                yield "Every deletion was asked for", f"{len(left)} of {largest} record sets stay, and none was held"

    def _counts(self, claim: Claim, ownership: Ownership) -> bool:
        is_published = claim.was_programmed and ownership.owners[claim.key] == {claim} and ownership.ours_at(claim.key)
        is_exempt = claim.is_challenge or claim.may_be_retained or claim.tokens & self._objects.confirmed
        is_exempt = is_exempt or claim.disposable_until == inf
        return bool(is_published) and not is_exempt and self._is_old(claim.key)

    def _is_old(self, key: Key) -> bool:
        now = self._objects.now
        return now < self._objects.zone_created_at + DAY - 1 or self._created_at.get(key, -inf) < now - DAY - HOUR
