"""Groups the RecordSets of one name into owners, which are explained, and those that wait for the name."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from kubectl_dns.objects import claims, problems
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document, ZoneKey
from libdnsapi.api.states import State

Pair = tuple[Document, ClaimedRecord]


@dataclass(slots=True)
class Group:
    """The RecordSets of one Zone and type. `owners` has one simple RecordSet, or members by their set identifier."""

    owners: dict[str, Pair] = field(default_factory=dict)
    others: list[ClaimedRecord] = field(default_factory=list)

    @property
    def first(self) -> ClaimedRecord:
        """Among the RecordSets that own this name and type, the one whose state is closest to Live."""
        return next(iter(self.owners.values()))[1]

    def add(self, claim: Document, record: ClaimedRecord) -> None:
        """Add a RecordSet with a lower priority than all earlier ones."""
        if not self.owners or self._is_sibling(record):
            self.owners[record.set_identifier] = claim, record
        else:
            self.others.append(record)

    def waiting_for(self, owner: ClaimedRecord) -> list[ClaimedRecord]:
        """Return the RecordSets that wait for an owner's set identifier.

        RecordSets whose set identifier has no owner count for the first owner.
        """
        return [one for one in self.others if self.owners.get(one.set_identifier, (None, self.first))[1] is owner]

    def _is_sibling(self, record: ClaimedRecord) -> bool:
        is_new_member = record.set_identifier not in {"", *self.owners} and "" not in self.owners
        return is_new_member and (record.zone, record.owner[0]) == (self.first.zone, self.first.owner[0])


def groups(found: Sequence[Pair], named: ZoneKey | None = None) -> list[Group]:
    """Return the RecordSets by Zone and type. The owner of the name comes first, then the one closest to Live.

    The RecordSet `named` comes before all, so that it is explained even if another one has its name.
    """
    made: dict[tuple[ZoneKey, str], Group] = {}
    for claim, record in sorted(found, key=lambda pair: (pair[1].owner != named, _rank(pair))):
        key = record.zone, record.type
        if not record.has_full_name:  # it only may have this name, so it must not decide the result
            key = next((other for other in (key, *made) if other in made and other[1] == record.type), key)
        made.setdefault(key, Group()).add(claim, record)
    return [made[key] for key in sorted(made)]


def _rank(pair: Pair) -> tuple[bool, bool, bool, int, str]:
    claim, record = pair
    # A RecordSet that shares the answer of a deleted owner takes its record over, so that deletion is no loss.
    is_answered = record.summary.state is State.LIVE or problems.has_shared_answer(claim)
    closeness = list(State).index(record.summary.state)
    return not record.has_full_name, not is_answered, not claims.accepted(claim), closeness, record.title
