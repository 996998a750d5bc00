"""Which TXT markers of ExternalDNS are genuine, and what they say."""

from collections.abc import Collection, Iterable

from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.objects import Claim
from tests.simulation.world.records import Key, Record, Records, at
from tests.simulation.world.zone import Write

HERITAGE = "heritage=external-dns,external-dns/owner="
RESOURCE = ",external-dns/resource="
TYPE_WORDS = ("a", "aaaa", "cname", "mx", "ns", "srv", "txt")


class Markers:
    """A marker is genuine if a stranger wrote its value."""

    def __init__(self) -> None:
        self._genuine: set[Record] = set()
        self.outlived: dict[Record, tuple[float, Claim]] = {}
        """The markers whose record we deleted: when, and for which RecordSet."""

    def note(self, write: Write, *, by_stranger: bool) -> None:
        kept = {(each.key, each.value) for each in write.before.values() if each in self._genuine}
        new = (each for each in write.after.values() if write.before.get(each.id) != each)
        self._genuine.update(each for each in new if by_stranger or (each.key, each.value) in kept)

    def note_own_write(self, write: Write, key: Key, owners: Collection[Claim]) -> None:
        """Remember the marker of a record that goes for good. Any later record of ours gives it a use again."""
        places = typed_places(key)
        if any(created.name == key.name for created in write.creates):
            self.outlived = {each: why for each, why in self.outlived.items() if each.key.name not in places}
        elif len(owners) == 1 and not key.member and not at(write.after, key):
            (claim,) = owners
            for marker in markers_at(marker_names(key)[0], write.after):
                if claim.deleting and self.owner(marker) == claim.marked_by:
                    self.outlived[marker] = (write.sent_at, claim)

    def disown(self, records: Iterable[Record]) -> None:
        """Count records as a stranger's: the ledger that knew them is gone, or reads showed them too late."""
        self._genuine.update(records)

    def ledger_gone(self, records: Iterable[Record]) -> None:
        ours = (each for each in records if each not in self._genuine)
        self.disown([each for each in ours if Excuse.OWN_MARKER_FORGOTTEN.covers(each.value.startswith(HERITAGE))])

    def owner(self, record: Record) -> str | None:
        """Return the owner id of a genuine marker."""
        is_marker = record in self._genuine and record.value.startswith(HERITAGE)
        return _read_owner(record) if is_marker else None

    def places(self, claim: Claim, records: Records) -> list[str]:
        """Return the names at which a claim's record set is marked for it. None counts if one names another owner."""
        found = [each for name in marker_names(claim.key) for each in markers_at(name, records)]
        if any(_read_owner(each) != claim.marked_by for each in found):
            return []
        first = [each for each in found if each.key == found[0].key]
        namespaces = {each.value.split("/")[-2] for each in first if RESOURCE in each.value}
        if namespaces and claim.namespace not in {*namespaces, "dns"}:
            return []
        return [each.key.name for each in found if each in self._genuine]


def _read_owner(marker: Record) -> str:
    return marker.value.removeprefix(HERITAGE).partition(",")[0]


def typed_places(key: Key) -> set[str]:
    """Return the names of the markers with a type that may be about a record's name."""
    return {f"{type_}-{key.name}" for type_ in (*TYPE_WORDS, key.type.lower())}


def markers_at(name: str, records: Records) -> list[Record]:
    return [each for each in at(records, Key(name, "TXT")) if each.value.startswith(HERITAGE)]


def marker_names(key: Key) -> tuple[str, ...]:
    """Return the name with a type, and the one without if that can only be this record's marker."""
    typed = f"{key.type.lower()}-{key.name}"
    is_typed_itself = key.name.startswith(("a-", "aaaa-", "cname-", "ns-", "srv-", "txt-"))
    return (typed,) if key.type in ("AAAA", "TXT") or is_typed_itself else (typed, key.name)
