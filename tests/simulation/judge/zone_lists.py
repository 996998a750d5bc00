"""What the provider's controller can know of the names that it does not read by themselves."""

from collections.abc import Iterator, Sequence
from math import inf

from libdnsapi.engine.adapter import Guard
from tests.simulation.judge.objects import PREPARATION, Objects
from tests.simulation.judge.statuses import last_comparison
from tests.simulation.judge.writes import KeyWrite
from tests.simulation.world.providers import SimulatedProvider
from tests.simulation.world.records import Record, Records, at, by_id, without


class ZoneLists:
    """The lists of the whole zone, and our writes between them."""

    def __init__(self, objects: Objects, provider: SimulatedProvider) -> None:
        self._objects = objects
        self._lists_for_single_names = provider.chart == "azure" or provider.dialect.traits.guard is Guard.NONE
        """Whether a read of single names lists the zone too, so that the log cannot tell it from a comparison."""
        self._lists: list[tuple[float, Records, int]] = [(-inf, {}, 0)]
        """Each with its time, and with the number of parts that we had written by then."""
        self._written: list[tuple[float, KeyWrite]] = []

    def note_list(self, shown: Records) -> None:
        self._lists.append((self._objects.now, shown, len(self._written)))

    def note_write(self, parts: Sequence[KeyWrite]) -> None:
        self._written += [(self._objects.now, part) for part in parts]

    def list_believable(self, sent_at: float) -> Iterator[Records]:
        """Yield each list on which a call may rest, with the writes that we made between that list and the call."""
        since = max(listed_at for listed_at, _, _ in self._lists if listed_at <= sent_at - PREPARATION)
        if self._lists_for_single_names:
            since = min(since, last_comparison(self._objects))
        for listed_at, listed, written in self._lists:
            if not since <= listed_at <= sent_at:
                continue
            records = listed
            for written_at, part in self._written[written:]:
                if written_at <= sent_at:
                    records = without(records, [part.key]) | by_id(_find_result(part, written_at, sent_at))
            yield records


def _find_result(part: KeyWrite, written_at: float, until: float) -> list[Record]:
    """Return the records that a write has left. While reads lag, a deleted one may seem to be there still."""
    ownership, left = part.ownership, at(part.write.after, part.key)
    if left or not ownership.was_read(part.key.name, written_at, until):
        return left
    return [record for record in at(ownership.shown_at(until), part.key) if record in part.removed]
