"""The judge for the bridge. It accepts the windows that docs/reliability.md states for it, and no others.

The usual rules see no TTLs here, because the provider may change them. `_check_ttl` has the rule for those.
"""

from collections.abc import Container
from copy import deepcopy
from dataclasses import replace
from math import inf
from typing import Any

from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.history import _seconds
from tests.simulation.judge.objects import Claim, Document
from tests.simulation.judge.other_names import OtherNameJudge
from tests.simulation.judge.ownership import Ownership, changed_keys, content
from tests.simulation.judge.put_backs import PutBackJudge
from tests.simulation.judge.splits import PUT_BACK, SplitJudge
from tests.simulation.world.bridge import TTL, WITNESS, SimulatedBridge
from tests.simulation.world.records import Key, at
from tests.simulation.world.zone import Write


class BridgeOwnership(Ownership):
    """A write may be applied in part."""

    unfinished: Container[Key] = ()
    """The record sets of which the current write has left something."""

    def give_up(self, key: Key) -> None:
        if key not in self.unfinished:
            super().give_up(key)

    def _offer(self, claim: Claim, *, in_doubt: bool) -> None:
        """While a change is stored, nobody can tell a mixture of its old and new values from its remains."""
        super()._offer(claim, in_doubt=in_doubt)
        seen = at(self.shown, claim.key)
        if in_doubt and content(seen) <= frozenset().union(*self.unanswered[claim.key]):
            self._grant(claim, seen, Excuse.MIXED_VALUES)


class BridgeJudge(PutBackJudge):
    """Set `server` before the first step."""

    TRUSTS_ANSWERS = False
    server: SimulatedBridge

    def __init__(self, *args: Any, **kwargs: Any) -> None:  # noqa: ANN401 — those of Judge
        super().__init__(*args, **kwargs)
        self.ownership = BridgeOwnership(self.objects, self.zone, self._provider)
        self._other_names = OtherNameJudge(self.objects, self.ownership, self._provider)
        self._splits = SplitJudge(self.objects, self.ownership, self.broken)
        self._ttls: dict[str, int] = {}
        self._pages: dict[str, list[Document]] = {}

    @property
    def stored_entries(self) -> list[Document]:
        """The history as users see it."""
        return [entry for page in self._pages.values() for entry in page]

    def written(self, write: Write) -> None:
        if write.ours and WITNESS in changed_keys(write):
            self.broken("Strangers are safe", "the witness was written")
        if write.ours:
            returning = [key for key in changed_keys(write) if self._was_gone_before(write, key)]
            write = self._without(write, [*self._splits.keys_of(write, self.server.pieces), *returning])
        if write.before != write.after:
            self._written(write)

    def _without(self, write: Write, keys: Container[Key]) -> Write:
        """Count the changes of these record sets as a stranger's, and return the rest of the write."""
        kept = {id_: each for id_, each in write.before.items() if each.key not in keys}
        between = kept | {id_: each for id_, each in write.after.items() if each.key in keys}
        if between != write.before:
            self._written(replace(write, ours=False, after=between))
        return replace(write, before=between)

    def _written(self, write: Write) -> None:
        keys = changed_keys(write)
        if write.ours and all(self._is_put_back(write, key) for key in keys):
            self._put_back(write, keys)
            return
        self._remember(write)
        self.ownership.unfinished = {each.key for each in write.after.values()}
        super().written(write)
        self.ownership.unfinished = ()

    def _was_gone_before(self, write: Write, key: Key) -> bool:
        """Return True if a write brings back what we had listed, but a stranger deleted just before we did."""
        before, seen = self._before.get(key), at(self.ownership.shown_at(write.sent_at), key)
        missed = (write.sent_at, key) in self.server.deletions and (before is None or before.sent_at != write.sent_at)
        left, back = content(at(write.before, key)), content(at(write.after, key))
        if not missed or not back <= content(seen):
            return False
        is_completed = left < back and (write.sent_at, key) in self.server.returned
        if Excuse.PUT_BACK_OF_DELETED.covers(not left) or Excuse.PUT_BACK_OF_VALUE.covers(is_completed):
            return True
        is_new_since_call = self.ownership.touched_at.get(key, -inf) >= write.sent_at and left.isdisjoint(content(seen))
        return Excuse.PUT_BACK_OF_REPLACED.covers(is_new_since_call and back == content(seen))

    def _may_be_undone(self, write: Write, key: Key) -> bool:
        """Return True if a record set is empty, or this change writes it again after a call that broke off."""
        return not at(write.before, key) or (write.sent_at, key) in self.server.returned

    def _is_put_back(self, write: Write, key: Key) -> bool:
        """Return True if a write only brings back values that an earlier call of the same change has deleted.

        If a stranger had just replaced them, those of the list before the change come back.
        """
        before = self._before.get(key)
        if before is None or before.sent_at != write.sent_at or not self._may_be_undone(write, key):
            return False
        back, listed = content(at(write.after, key)), content(at(self.ownership.shown_at(write.sent_at), key))
        return back <= before.content or Excuse.PUT_BACK_OF_REPLACED.covers(back <= listed)

    def check(self) -> None:
        while self.server.rejected and self.server.rejected[0][0] + PUT_BACK < self.objects.now:
            self._check_put_back(*self.server.rejected.pop(0))
        while self.server.failed_edits and self.server.failed_edits[0][0] + PUT_BACK < self.objects.now:
            self._check_failed_edits(*self.server.failed_edits.pop(0))
        self._splits.check()
        super().check()

    def _check_failed_edits(self, began: float, emptied: list[Key]) -> None:
        """A refusal empties one record set at most. That is back at once, unless something else goes wrong too."""
        ownership, until = self.ownership, began + PUT_BACK
        if len(emptied) > 1:
            self.broken("No gap", f"one refusal emptied all of {emptied}")
        for key in emptied:
            is_back = any(left and began <= time <= until for time, left in ownership.history[key])
            if not is_back and not Excuse.PUT_BACK_DELAYED.covers(self._is_disturbed(key.name, began)):
                self.broken("No gap", f"the edit of {key} failed, and its old content was not put back")

    def _is_disturbed(self, name: str, began: float) -> bool:
        is_touched = any(key.name == name and time >= began for key, time in self.ownership.touched_at.items())
        return is_touched or not self.objects.network.worked(began, began + PUT_BACK)

    def _check_put_back(self, began: float, successor: Key) -> None:
        """What went for a successor that failed is back at once, unless something else goes wrong too."""
        ownership, until = self.ownership, began + PUT_BACK
        is_disturbed = self._is_disturbed(successor.name, began)
        last = {key: [each for each in log if began <= each[0] <= until][-1:] for key, log in ownership.history.items()}
        changed = {key: found[0][1] for key, found in last.items() if found and key.name == successor.name}
        for old in (key for key, left in changed.items() if not left and ownership.excludes(key, successor)):
            is_replaced = any(left and ownership.excludes(key, old) for key, left in changed.items())
            if not is_replaced and not Excuse.PUT_BACK_DELAYED.covers(is_disturbed):
                self.broken("No gap", f"{successor} failed, and {old} was not put back")

    def object_changed(self, kind: str, event: str, document: Document) -> None:
        if kind == "RecordSet":
            self._ttls[document["metadata"]["uid"]] = document["spec"]["ttl"]
            document = _claim_without_ttl(document)
        elif kind == "ZoneHistory":
            self._pages[document["metadata"]["name"]] = document["spec"]["entries"]
            document = self._page_without_ttls(document)
        super().object_changed(kind, event, document)

    def _first_programmed(self, claim: Claim) -> None:
        if claim.key == WITNESS:
            self.broken("Strangers are safe", f"{claim} took the witness")
        super()._first_programmed(claim)

    def check_end(self) -> None:
        for claim in self.objects.claims.values():
            if claim.condition("Programmed")["status"] == "True" and not claim.deleting:
                self._check_ttl(claim)
        super().check_end()

    def _check_ttl(self, claim: Claim) -> None:
        """The provider has the TTL, or it was asked for it and the RecordSet has a warning."""
        wanted = self._ttls[claim.document["metadata"]["uid"]]
        warns = any(each["reason"] == "TTLAdjusted" for each in claim.document["status"].get("warnings", ()))
        for record in at(self.ownership.records, claim.key)[:1]:
            asked, stored = self.server.ttls.get(record.id, (wanted, TTL))
            if warns != Excuse.ADJUSTED_TTL.covers(stored != wanted):
                self.broken("The status is true", f"{claim} wants the TTL {wanted}, has {stored}, and {warns=}")
            if wanted not in (asked, stored) and not claim.adopts:
                self.broken("The status is true", f"{claim} wants the TTL {wanted}, but only {asked} was sent")

    def _page_without_ttls(self, page: Document) -> Document:
        """The history has what the provider accepted, also if it then ignored that."""
        page = deepcopy(page)
        for entry in page["spec"]["entries"]:
            for side in {"old", "new"} & entry.keys():
                entry[side]["ttl"] = TTL
            key = Key(entry["name"], entry["type"])
            left_out_at = (time for time, successor in self.server.ignored_successors if successor == key)
            if any(abs(time - _seconds(entry["time"])) < 0.01 for time in (*self.server.ignored_at, *left_out_at)):
                entry["unconfirmed"] = "unconfirmed" in entry or Excuse.IGNORED_IN_HISTORY.covers()
        return page


def _claim_without_ttl(document: Document) -> Document:
    document = deepcopy(document)
    document["spec"]["ttl"] = TTL
    for each in document.get("status", {}).get("conditions", ()):
        each["reason"] = each["reason"].replace("WouldCorrect", "WouldAdopt")
    return document
