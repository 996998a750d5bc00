"""Which answers a team's record would change, apart from those that docs/reliability.md says a team can change."""

from collections.abc import Collection, Container, Iterable
from dataclasses import dataclass
from itertools import chain

from tests.simulation.judge.changed_answers import (
    BESIDE,
    Change,
    add_both_families,
    find_hidden,
    find_lost_hosts,
    find_moved_targets,
)
from tests.simulation.judge.markers import HERITAGE
from tests.simulation.judge.objects import Claim
from tests.simulation.judge.resolver import FAMILIES, Question, Served, ask, is_within
from tests.simulation.judge.spelled_names import read_spelled_names
from tests.simulation.world.providers import SimulatedProvider
from tests.simulation.world.records import Key, Record, Records, at, by_id, without


@dataclass(frozen=True)
class NewRecord:
    """A team's RecordSet that has no record yet, and what is known about it."""

    claim: Claim
    provider: SimulatedProvider
    own: Collection[Key]
    """The record sets of its namespace."""
    asked_for: Container[str]
    """The names that get records of their own."""
    rules: Collection[str]
    """The Zone's patterns."""
    predecessors: Collection[Claim] = ()
    """The published RecordSets of its namespace at its name."""

    def find_changes(self, records: Records) -> set[Change]:
        """Resolve the names of others in these records, first without the new record and then with it."""
        key = self.claim.key
        # While a type changes in two steps, the name is empty for a moment.
        for old in self.predecessors:
            if not at(records, old.key):
                records = records | _list_wanted(old)
        if key in self.own and at(records, key):
            return set()

        replaced = [record.key for record in records.values() if self.provider.excludes(record.key, key)]
        kept = without(records, [key, *replaced])
        before, after = self._serve(records), self._serve(add_both_families(kept | _list_wanted(self.claim), key))
        theirs = [record for record in kept.values() if record.key not in self.own]

        # Where somebody else's record leads to a team's published one, the team decides the rest of the way.
        # Where it leads to a third party's, the rest of the way is resolved for that one.
        moved = find_moved_targets(theirs, before, after, until={*self.own, *(record.key for record in theirs)})
        targets = {change for change in moved if not self._answers_already(before, change.name)}
        hosts = set(find_lost_hosts(theirs, before, after, key.name))
        hidden = self.find_hidden(records.values(), records)
        return hidden | self._drop_given_targets(targets) | self._drop_given_hosts(hosts)

    def find_hidden(self, candidates: Iterable[Record], records: Records) -> set[Change]:
        """Return which records of others a delegation hides. answers.py judges what a CNAME hides at its own name."""
        if self.claim.key.type != "NS":
            return set()
        others = [record for record in candidates if record.key not in self.own and HERITAGE not in record.value]
        delegated = without(records, [self.claim.key]) | _list_wanted(self.claim)
        return set(find_hidden(others, self._serve(records), self._serve(delegated)))

    def _answers_already(self, zone: Served, target: str) -> bool:
        """Return True if a target has its addresses from the namespace at this name, so that only a type changes."""
        answers = chain(*(ask(zone, Question(target, family)) for family in FAMILIES))
        return any(record.key.name == self.claim.key.name and record.key in self.own for record in answers)

    def _drop_given_targets(self, changes: set[Change]) -> set[Change]:
        name, spelled = self.claim.key.name, read_spelled_names(self.rules, self.claim)
        if name.startswith("*.") and name in spelled.names:
            return set()
        return {change for change in changes if not spelled.includes(change.name)}

    def _drop_given_hosts(self, changes: set[Change]) -> set[Change]:
        """A host that is asked for or spelled out takes the names below it along."""
        name, spelled = self.claim.key.name, read_spelled_names(self.rules, self.claim)
        lost = {change.name for change in changes}
        given = {host for host in lost if host in self.asked_for or host in spelled.parents}
        if name.startswith("*."):
            given.add(name.replace("*", BESIDE))
        return {change for change in changes if not any(is_within(change.name, host) for host in given)}

    def _serve(self, records: Records) -> Served:
        return Served((), records, self.provider.covers_empty_names)


def _list_wanted(claim: Claim) -> Records:
    values = claim.values[max(claim.values)]
    return by_id(claim.wanted._replace(id=f"{claim} {value}", value=value) for value in values)
