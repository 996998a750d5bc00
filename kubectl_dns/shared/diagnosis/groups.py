"""Groups the RecordSets of one name into owners, which are explained, and those that wait for the name."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from kubectl_dns.objects import claims
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.diagnosis.record_index import Pair
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.states import State


class _GroupKey(NamedTuple):
    zone: ObjectKey
    type: str


@dataclass(slots=True)
class Group:
    """The RecordSets of one Zone and type. `owners` has one simple RecordSet, or members by their set identifier."""

    owners: dict[str, Pair] = field(default_factory=dict)
    others: list[ClaimedRecord] = field(default_factory=list)

    @property
    def first(self) -> ClaimedRecord:
        """Among the RecordSets that own this name and type, the one whose state is closest to Live."""
        return next(iter(self.owners.values())).record

    def add(self, claim: RecordSet, record: ClaimedRecord) -> None:
        """Add a RecordSet with a lower priority than all earlier ones."""
        if not self.owners or self._is_sibling(record):
            self.owners[record.set_identifier] = Pair(claim, record)
        else:
            self.others.append(record)

    def waiting_for(self, owner: ClaimedRecord) -> list[ClaimedRecord]:
        """Return the RecordSets that wait for an owner's set identifier.

        RecordSets whose set identifier has no owner count for the first owner.
        """
        waiting = []
        for record in self.others:
            sibling = self.owners.get(record.set_identifier)
            awaited = sibling.record if sibling else self.first
            if awaited is owner:
                waiting.append(record)
        return waiting

    def _is_sibling(self, record: ClaimedRecord) -> bool:
        is_new_member = record.set_identifier not in {"", *self.owners} and "" not in self.owners
        is_of_same_team = record.zone == self.first.zone and record.owner.namespace == self.first.owner.namespace
        return is_new_member and is_of_same_team


def groups(found: Sequence[Pair], named: ObjectKey | None = None) -> list[Group]:
    """Return the RecordSets by Zone and type. The owner of the name comes first, then the one closest to Live.

    The RecordSet `named` comes before all, so that it is explained even if another one has its name.
    """
    made: dict[_GroupKey, Group] = {}
    for claim, record in sorted(found, key=lambda pair: (pair.record.owner != named, _rank(pair))):
        key = _GroupKey(record.zone, record.type)
        if not record.has_full_name and key not in made:
            # It only may have this name, so it must not decide the result.
            key = next((other for other in made if other.type == record.type), key)
        made.setdefault(key, Group()).add(claim, record)
    return [made[key] for key in sorted(made)]


def _rank(pair: Pair) -> tuple[bool, bool, bool, int, str]:
    claim, record = pair
    # A RecordSet that shares the answer of a deleted owner takes its record over, so that deletion is no loss.
    is_answered = record.summary.state is State.LIVE or record.has_shared_answer
    closeness = list(State).index(record.summary.state)
    return not record.has_full_name, not is_answered, not claims.is_accepted(claim), closeness, record.title
