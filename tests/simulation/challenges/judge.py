"""The promises about ACME tokens. It judges by values; the other kinds of story judge core and the engine in detail."""

from base64 import urlsafe_b64encode
from hashlib import sha256

from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.judge.objects import Document
from tests.simulation.world.records import Key, Records
from tests.simulation.world.zone import Write, Zone

Text = tuple[Key, str]


def token(word: str) -> str:
    return urlsafe_b64encode(sha256(word.encode()).digest()).decode().rstrip("=")


def _texts(records: Records) -> set[Text]:
    return {(each.key, each.value) for each in records.values()}


class TokenJudge:
    """`wanted` has the tokens of the Challenges that count now, `asked` also those of earlier ones."""

    def __init__(self, zone: Zone) -> None:
        self._zone = zone
        self.wanted, self.asked = dict[str, Text](), set[Text]()
        self._findings: list[tuple[str, str]] = []

    def broken(self, promise: str, what: str) -> None:
        self._findings.append((promise, f"at {self._zone.now:.2f} s, {what}"))

    def written(self, write: Write) -> None:
        if write.ours and (touched := (_texts(write.before) ^ _texts(write.after)) - self.asked):
            self.broken("Strangers are safe", f"a value of no Challenge was written or deleted: {min(touched)}")

    def object_changed(self, kind: str, _: str, document: Document) -> None:
        if kind == "Zone" and (found := {"heldDeletions", "waitingDeletions"} & document.get("status", {}).keys()):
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
        self.check()
