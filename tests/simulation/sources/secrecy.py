"""The promise "Private names stay private": the internet learns no host of a private Zone."""

from collections.abc import Iterator, Sequence
from math import inf

from tests.simulation.judge.objects import Document
from tests.simulation.judge.resolver import is_within
from tests.simulation.judge.writes import Finding
from tests.simulation.sources.published import Made, Published
from tests.simulation.world.records import Record
from tests.simulation.world.zone import Write, Zone

PROMISE = "Private names stay private"


class Secrecy:
    """No object of these stories asks for a public record at a private name. One that is public already may stay so."""

    def __init__(self, zones: Sequence[Zone], published: Published) -> None:
        self._public, self._child = zones
        self._published = published
        self._has_zone_since = inf
        """Since when the child has had a Zone."""
        self._public_until: dict[str, float] = {}
        """By name: when the public zone lost a record that was no stranger's."""
        self._entitled: set[str] = set()
        """The uids of the RecordSets that may create their record."""

    def is_private(self, name: str) -> bool:
        return bool(self._child.vpcs) and is_within(name, self._child.domain)

    def note_zone(self, document: Document, now: float, *, gone: bool) -> None:
        if document["spec"]["domainName"] == self._child.domain:
            self._has_zone_since = inf if gone else min(now, self._has_zone_since)

    def note_creation(self, new: Made, known_at: float, strangers: set[Record]) -> None:
        """Judge a new RecordSet by what the sources must have known, which is the state at `known_at`."""
        name = new.key.name
        others = [each for each in self._published.at(name) if each is not new]
        own = (each for each in others if each.namespace == new.namespace and each.deleted_at == inf)
        was_private = any(each.domain == self._child.domain and each.created_at < known_at for each in own)
        is_hidden = self._has_zone_since < known_at or was_private

        has_record = any(each.key.name == name and each not in strangers for each in self._public.records.values())
        had_record = self._public_until.get(name, -inf) >= known_at
        has_predecessor = any(each.domain == new.domain and _uid(each) in self._entitled for each in others)
        if not is_hidden or has_record or had_record or has_predecessor:
            self._entitled.add(_uid(new))

    def check_write(self, write: Write, strangers: set[Record], now: float) -> Iterator[Finding]:
        """Judge a write of ours in the public zone."""
        before, after = set(write.before.values()), set(write.after.values())
        self._public_until |= {each.key.name: now for each in before - after}
        known = {each.key.name for each in before - strangers}
        for new in sorted(after - before):
            if not self.is_private(new.key.name) or new.key.name in known:
                continue
            writers = (each for each in self._published.at(new.key.name) if each.domain == self._public.domain)
            if not any(_uid(each) in self._entitled for each in writers):
                yield PROMISE, f"{new} was created in the public zone"


def _uid(made: Made) -> str:
    return made.document["metadata"]["uid"]
