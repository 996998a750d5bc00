"""Outside its gaps, the Zone's history equals the provider's log of our writes. Each gap has a crash as its cause."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from datetime import datetime
from typing import NamedTuple

from libdnsapi.engine.adapter import Guard
from libdnsapi.testing.clock import START
from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.objects import Document
from tests.simulation.judge.ownership import Content, changed_keys, content
from tests.simulation.world.network import Network
from tests.simulation.world.records import AUTOMATIC, DOMAIN, Key, alias_values, at, plain, routed, routing_of
from tests.simulation.world.zone import Write

PROMISE = "The history is true"
UNSTORED = 30
"""Seconds after the start of a batch in which a crash may lose it, unless a write of the history fails."""
_EXACT = 1e-5


class Change(NamedTuple):
    """What a write did with one record set, according to the provider or the history."""

    time: float
    key: Key
    old: Content
    new: Content
    confirmed: bool = True
    mixed: bool = False
    """True if the entry says that one TTL cannot describe the old records."""

    def __str__(self) -> str:
        return f"{self.key} at {self.time:.2f} s from {sorted(self.old)} to {sorted(self.new)}"


class HistoryJudge:
    """Sees the pages and the provider's log, and compares them when everything is at rest."""

    def __init__(self, guard: Guard, network: Network, broken: Callable[[str, str], None]) -> None:
        self._guard, self._network, self._broken = guard, network, broken
        self._pages: dict[str, Document] = {}
        self._writes: list[Change] = []
        self._batches: set[float] = set()
        self._contested: set[Key] = set()
        """Record sets that we may have read wrongly: a stranger wrote them, or something was out of order."""
        self._ever: dict[Key, set[tuple[int, str]]] = defaultdict(set)

    @property
    def entries(self) -> list[Document]:
        return [entry for page in self._specs for entry in page["entries"]]

    @property
    def gaps(self) -> list[Document]:
        return [gap for page in self._specs for gap in page["gaps"]]

    @property
    def _specs(self) -> list[Document]:
        return sorted(self._pages.values(), key=lambda spec: spec["sequence"])

    def object_changed(self, kind: str, document: Document) -> None:
        if kind == "ZoneHistory" and document["spec"]["domainName"] == DOMAIN:
            self._pages[document["metadata"]["name"]] = document["spec"]
        elif kind == "ZoneUnit":
            state = document.get("status", {}).get("provider", {}).get("state", {})
            self._batches.update(_seconds(each["submittedAt"]) for each in state.get("pendingRecordSetChanges", ()))

    def written(self, write: Write) -> None:
        for key in changed_keys(write):
            change = Change(write.sent_at, key, content(at(write.before, key)), content(at(write.after, key)))
            self._ever[key] |= change.new
            earlier = next((one for one in self._writes if (one.time, one.key) == (change.time, key)), None)
            undone = change._replace(old=change.new, new=change.old)
            if write.ours and Excuse.PUT_BACK_WITHOUT_HISTORY.covers(undone in self._writes):
                self._writes.remove(undone)  # a change of several calls was refused, and put back what it had deleted
            elif write.ours and earlier and Excuse.PUT_BACK_WITHOUT_HISTORY.covers(self._guard is Guard.NONE):
                self._writes[self._writes.index(earlier)] = earlier._replace(new=change.new)  # the put-back broke off
            elif write.ours and not write.deletes_zone:
                self._writes.append(change)
            if not write.ours or not self._network.worked(write.sent_at - 60, self._network.clock.monotonic()):
                self._contested.add(key)

    def check_end(self) -> None:
        for problem in (*self._differences(), *self._needless_gaps()):
            self._broken(PROMISE, problem)

    def _differences(self) -> Iterator[str]:
        entries = [*map(_change, self.entries)]
        gaps = [(_seconds(gap["since"]), _seconds(gap["until"])) for gap in self.gaps]
        unmatched = dict(enumerate(entries))
        for write in self._writes:
            found = (n for n, each in unmatched.items() if each.key == write.key and 0 <= _lead(each, write) < 0.1)
            if (number := next(found, None)) is None:
                if not Excuse.HISTORY_GAP.covers(any(since - _EXACT <= write.time <= until for since, until in gaps)):
                    yield f"no entry and no gap has the write of {write}"
            elif not self._agree(entry := unmatched.pop(number), write):
                yield f"the history has {entry}, the provider {write}"
        for entry in unmatched.values():
            changed_nothing = self._guard is not Guard.CONTENT and entry.key in self._contested
            if entry.confirmed and not Excuse.OLD_CONTENT_UNKNOWN.covers(changed_nothing):
                yield f"the provider has no write of {entry}"

    def _agree(self, entry: Change, write: Change) -> bool:
        """A provider that does not compare the content may have had another one than we had read."""
        if entry.mixed and self._guard is Guard.PRESENCE:
            return write.new - write.old <= entry.new and _values(entry.old) <= _values(self._ever[entry.key])
        if (entry.old, entry.new) == (write.old, write.new):
            return True
        if not Excuse.OLD_CONTENT_UNKNOWN.covers(not entry.confirmed or entry.key in self._contested):
            return False
        if self._guard is Guard.CONTENT:  # RFC 2136 does not compare the TTL
            return entry.new == write.new and _values(entry.old) == _values(write.old)
        return write.new - write.old <= entry.new and entry.old <= self._ever[entry.key]

    def _needless_gaps(self) -> Iterator[str]:
        for gap in self.gaps:
            since, until = _seconds(gap["since"]), _seconds(gap["until"])
            crashes = [time for time in self._network.crashes["engine"] if since - _EXACT <= time <= until + _EXACT]
            lost = (batch for batch in self._batches for crash in crashes[:1] if 0 <= crash - batch <= UNSTORED)
            is_retried = crashes and any(since - UNSTORED <= time <= crashes[0] for time in self._network.failed_pages)
            if not is_retried and not any(batch - UNSTORED <= since for batch in lost):
                yield f"the gap from {since:.2f} s to {until:.2f} s does not begin with a batch that a crash followed"


def _values(records: Iterable[tuple[int, str]]) -> set[str]:
    return {value for _, value in records}


def _lead(entry: Change, write: Change) -> float:
    return write.time - entry.time + _EXACT


def _change(entry: Document) -> Change:
    key = Key(entry["name"], entry["type"], entry.get("setIdentifier", ""))
    old, new = (_content(entry[side]) if side in entry else frozenset() for side in ("old", "new"))
    return Change(_seconds(entry["time"]), key, old, new, "unconfirmed" not in entry, "text" in entry.get("old", ()))


def _content(fields: Document) -> Content:
    if found := alias_values(fields):
        return frozenset((AUTOMATIC, routed(value, routing_of(fields["options"]))) for value in found)
    (body,) = (body for name, body in fields.items() if name not in {"ttl", "options", "text"})
    (values,) = body.values()
    routing = routing_of(fields.get("options", {}))
    listed = [values] if isinstance(values, str) else values
    return frozenset((fields.get("ttl", AUTOMATIC), routed(plain(value), routing)) for value in listed)


def _seconds(time: str) -> float:
    return (datetime.fromisoformat(time) - START).total_seconds()
