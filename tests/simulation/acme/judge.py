"""The promises about ACME tokens. It judges by values; the other kinds of story judge core and the engine in detail."""

from base64 import urlsafe_b64encode
from collections.abc import Container
from hashlib import sha256

from libdnsapi.api.names import is_wildcard_copy
from libdnsapi.engine.adapter import Guard
from tests.simulation.acme.answers import AnswerJudge
from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.judge.objects import PREPARATION, Document
from tests.simulation.world.records import Key, Records
from tests.simulation.world.zone import Write, Zone

Text = tuple[Key, str]


def token(word: str) -> str:
    return urlsafe_b64encode(sha256(word.encode()).digest()).decode().rstrip("=")


def _texts(records: Records) -> set[Text]:
    return {(each.key, each.value) for each in records.values() if each.key.type == "TXT"}


class TokenJudge:
    """`wanted` has the tokens of the Challenges that count now, `asked` also those of earlier ones."""

    answers: AnswerJudge | None = None

    def __init__(self, zone: Zone, guard: Guard) -> None:
        self._zone, self._guard = zone, guard
        self._reads: list[tuple[float, Container[str] | None, set[Text]]] = []
        self.wanted, self.asked = dict[str, Text](), set[Text]()
        self.given_up = set[Text]()
        """Strangers' tokens whose removal the Zone's owner has asked for."""
        self.objects = self.wanted.keys()
        self.record_sets, self._has_other_records = set[str](), False
        self._findings: list[tuple[str, str]] = []

    def broken(self, promise: str, what: str) -> None:
        self._findings.append((promise, f"at {self._zone.now:.2f} s, {what}"))

    def read(self, shown: Records, names: Container[str] | None) -> None:
        self._reads.append((self._zone.now, names, _texts(shown)))

    def written(self, write: Write) -> None:
        for lost in self.answers.lost_by(write) if self.answers else ():
            self.broken("No gap", f"{lost} has lost the wildcard's answer")
        for host in self.answers.disturbed_by(write) if self.answers else ():
            self.broken("Strangers are safe", f"the records of {host} were changed")
        before, after = _texts(write.before), _texts(write.after)
        for text in sorted((before ^ after) - self.asked - (self.given_up & before)) if write.ours else ():
            if not Excuse.WRITTEN_AFTER_READ.covers(self._guard is Guard.NONE and self._changed_unseen(text, write)):
                self.broken("Strangers are safe", f"a value of no Challenge was written or deleted: {text}")

    def _changed_unseen(self, text: Text, write: Write) -> bool:
        """Return True if a value came or went after a read of its name right before the call."""
        recent = (each for each in self._reads if 0 <= write.sent_at - each[0] <= PREPARATION)
        reads = [shown for _, names, shown in recent if names is None or text[0].name in names]
        return bool(reads) and text in reads[-1] ^ _texts(write.before)

    def object_changed(self, kind: str, event: str, document: Document) -> None:
        found = {"heldDeletions", "waitingDeletions"} & document.get("status", {}).keys()
        if (
            kind == "RecordSet"
            and document["spec"]["type"] != "TXT"
            and not is_wildcard_copy(document["metadata"].get("labels", {}))
        ):
            self._has_other_records = True
        elif kind == "RecordSet":
            note = self.record_sets.discard if event == "DELETED" else self.record_sets.add
            note("{namespace}/{name}".format(**document["metadata"]))
        elif kind == "Zone" and found and not self._has_other_records:
            self.broken("It ends", f"tokens have led to {min(found)}")

    def check(self) -> None:
        if self._findings:
            raise BrokenPromiseError(*self._findings[0])

    def check_end(self) -> None:
        """A token may wait for a stranger's or another namespace's. While it does, so may the one that it replaces."""
        there, wanted = _texts(self._zone.records), set(self.wanted.values())
        blocked = {key for key, _ in there - self.asked} & {key for key, _ in wanted}
        for key, value in sorted(there & self.asked - wanted):
            if key not in blocked:
                self.broken("No orphan", f"the token {value} remains at {key}")
        for name, text in self.wanted.items():
            namespace = name.partition("/")[0]
            rivals = (each for other, each in self.wanted.items() if not other.startswith(f"{namespace}/"))
            if text not in there and text[0] not in blocked | {key for key, _ in there.intersection(rivals)}:
                self.broken("It ends", f"the token of {name} is not published")
        for wrong in self.answers.wrong(self._zone.records, is_over=not self.wanted) if self.answers else ():
            self.broken("It ends", wrong)
        self.check()
