"""Where batches are not atomic: no fault may leave a name empty for good, and only its old content may come back."""

from collections.abc import Container, Iterator
from itertools import chain
from math import inf
from typing import Any, NamedTuple

from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.judge import IN_DOUBT, Judge
from tests.simulation.judge.objects import COMPARISON, Claim, Content, Document
from tests.simulation.judge.ownership import changed_keys, content
from tests.simulation.judge.writes import KeyWrite
from tests.simulation.world.records import Key, Records, at
from tests.simulation.world.zone import Write


class Gap(NamedTuple):
    """A record set that we have deleted for the `wanting` claims."""

    since: float
    owners: list[Claim]
    wanting: list[Claim]


class ReplacementJudge(Judge):
    """The usual rules apply to a put-back too, except that no RecordSet need ask for its content."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:  # noqa: ANN401 — those of Judge
        super().__init__(*args, **kwargs)
        self._gaps: dict[Key, Gap] = {}
        self._replaced: dict[Key, list[tuple[Content, list[Claim]]]] = {}
        """What we had read when we asked to replace a record set, and the claims at it then."""
        self._unasked: set[str] = set()
        self._intended: dict[Key, float] = {}
        """Since when the ledger has said that a call is to replace a record set."""
        self._unconfirmed: set[Key] = set()
        """Those of them whose call may have been applied in part."""

    def _unit_changed(self, unit: Document, *, gone: bool) -> None:
        super()._unit_changed(unit, gone=gone)
        stored = unit.get("status", {}).get("provider", {}).get("state", {}).get("replacedRecords", ())
        keys = {Key(old["name"], old["type"]) for old in stored}
        self._intended = {key: self._intended.get(key, self.objects.now) for key in keys}
        self._unconfirmed &= keys

    def read(self, shown: Records, names: Container[str] | None) -> None:
        super().read(shown, names)
        is_lost = any(-inf < sent_at <= self.objects.now - IN_DOUBT for sent_at in self._lost)
        for key, since in self._intended.items():
            if is_lost or not self.TRUSTS_ANSWERS or self.zone.has_refused(key.name, since=since):
                self._unconfirmed.add(key)

    def replacing(self, key: Key, sent_at: float) -> None:
        """Note a call that is to delete a record set for a new one."""
        claims = [claim for claim in self.objects.at(key.name) if claim.key == key]
        self._replaced.setdefault(key, []).append((content(at(self.ownership.shown_at(sent_at), key)), claims))

    def written(self, write: Write) -> None:
        super().written(write)
        self.ownership.ours -= self._unasked  # a stranger's content is no more ours than it was before
        self._unasked.clear()
        self._close_gaps(write)

    def _close_gaps(self, write: Write) -> None:
        for new in (key for key in changed_keys(write) if at(write.after, key)):
            self._gaps = {key: gap for key, gap in self._gaps.items() if not self._competes(key, new)}

    def _competes(self, one: Key, other: Key) -> bool:
        return one == other or self._provider.excludes(one, other)

    def _parts_for_claims(self, write: Write) -> Iterator[KeyWrite]:
        for part in super()._parts_for_claims(write):
            if part.added:
                self._allow_put_back(part)
            if part.removed and (part.is_replaced or part.key in write.creates):
                self.replacing(part.key, write.sent_at)
                self._open_gap(part)
            yield part

    def _allow_put_back(self, part: KeyWrite) -> None:
        if at(self.ownership.shown_at(part.write.sent_at), part.key):
            return
        earlier = [claims for old, claims in self._replaced.get(part.key, ()) if content(part.added) <= old]
        # A RecordSet that is applied again while its record waits takes the place of its namesake.
        names = {str(claim) for claims in earlier for claim in claims}
        present = (claim for claim in self.objects.at(part.key.name) if claim.key == part.key)
        holders = [claim for claim in present if claim in chain(*earlier) or (claim.inherits and str(claim) in names)]
        if not (holders or part.writers) and Excuse.DELETED_WHILE_UNCONFIRMED.covers(self._seems_lost_by_us(part)):
            holders = [claim for claim in self.objects.at(part.key.name) if claim.key == part.key]
        if holders and not part.writers:
            self._unasked.update(record.id for record in part.added)
        part.writers += holders
        part.is_put_back = bool(holders)

    def _seems_lost_by_us(self, part: KeyWrite) -> bool:
        """Return True if a stranger has deleted the content that comes back, and our call may have done the same."""
        key, ownership = part.key, self.ownership
        if key not in self._unconfirmed or ownership.history[key][-1] != (ownership.touched_at.get(key), frozenset()):
            return False
        return any(
            content(part.added) <= content(at(shown, key)) for shown in ownership.shown_since(self._intended[key])
        )

    def _open_gap(self, part: KeyWrite) -> None:
        there = (each for each in self.objects.at(part.key.name) if each.key in part.write.creates)
        wanting = [each for each in there if self._competes(each.key, part.key) and each.placed_at < inf]
        if at(self.ownership.shown_at(part.write.sent_at), part.key):
            self._gaps[part.key] = Gap(self.objects.now, part.owners, wanting)

    def check(self) -> None:
        now = self.objects.now
        for key, gap in self._gaps.items():
            had_time = gap.since < now - COMPARISON and self.objects.network.worked(now - COMPARISON, now)
            was_paused = any(paused or time > now - COMPARISON for time, paused in self.objects.pauses[-1:])
            if had_time and not was_paused and self._is_wanted(gap):
                self.broken("No gap", f"{key} was deleted for a record that failed, and was never put back")
        super().check()

    def _is_wanted(self, gap: Gap) -> bool:
        objects = self.objects
        if objects.zone_deleted_at < inf or not self.zone.exists:
            return False
        return any(
            not new.deleting
            and all(old.namespace == new.namespace and old.retains_since == inf for old in gap.owners)
            and all((*objects.admissions(new, gap.since), *objects.permits(new, gap.since)))
            for new in gap.wanting
        )
