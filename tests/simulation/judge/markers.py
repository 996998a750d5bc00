"""Which TXT markers of ExternalDNS are genuine, and what they say."""

from collections.abc import Iterable

from tests.simulation.world.records import Key, Record, Records, at
from tests.simulation.world.zone import Write

HERITAGE = "heritage=external-dns,external-dns/owner="


class Markers:
    """A marker is genuine if a stranger wrote its value."""

    def __init__(self) -> None:
        self._genuine: set[Record] = set()

    def note(self, write: Write, *, by_stranger: bool) -> None:
        kept = {(each.key, each.value) for each in write.before.values() if each in self._genuine}
        new = (each for each in write.after.values() if write.before.get(each.id) != each)
        self._genuine.update(each for each in new if by_stranger or (each.key, each.value) in kept)

    def disown(self, records: Iterable[Record]) -> None:
        """Count records as a stranger's: the ledger that knew them is gone, or reads showed them too late."""
        self._genuine.update(records)

    def owner(self, record: Record) -> str | None:
        """Return the owner id of a genuine marker."""
        is_marker = record in self._genuine and record.value.startswith(HERITAGE)
        return record.value.removeprefix(HERITAGE) if is_marker else None

    def places(self, key: Key, owner: str, records: Records) -> list[str]:
        """Return the name at which a record set is marked for this owner, or nothing. A name with a type decides."""
        for name in marker_names(key):
            if owners := set(map(self.owner, at(records, Key(name, "TXT")))) - {None}:
                return [name] if owner in owners else []
        return []


def marker_names(key: Key) -> tuple[str, str]:
    return f"{key.type.lower()}-{key.name}", key.name
