"""Compares what the clients of other people's records get from two states of a zone."""

from collections.abc import Collection, Container, Iterator
from typing import Literal, NamedTuple

from tests.simulation.judge.resolver import FAMILIES, Question, Served, ask, trace
from tests.simulation.world.records import DOMAIN, Key, Record, Records, at, by_id

BESIDE = "unasked"
"""A label that no story uses."""


class Change(NamedTuple):
    """The clients of the record set `victim` get another response for `name`."""

    victim: Key
    role: Literal["own name", "target", "host"]
    """What the name is to the victim. A host is a name for which a wildcard answered."""
    name: str

    def __str__(self) -> str:
        return f"the answer for {self.name}, the {self.role} of {self.victim}"


def add_both_families(records: Records, new: Key) -> Records:
    """Return the records as a team can have them once it has published an address or a CNAME, without another wait.

    That matters to an alias, which takes only its own type from its target.
    """
    if new.type not in {*FAMILIES, "CNAME"}:
        return records
    missing = [key for key in (Key(new.name, family) for family in FAMILIES) if not at(records, key)]
    return records | by_id(Record(str(key), key, 0, "later") for key in missing)


def find_hidden(records: Collection[Record], before: Served, after: Served) -> Iterator[Change]:
    """Yield the record sets whose own question gets another response."""
    for key in {record.key for record in records}:
        question = Question(*key.group)
        if ask(before, question) != ask(after, question):
            yield Change(key, "own name", key.name)


def find_moved_targets(
    records: Collection[Record], before: Served, after: Served, until: Container[Key]
) -> Iterator[Change]:
    """Yield each name at which the way from one of these records to its final answers changes. It ends at `until`."""
    for record in records:
        old, new = trace(before, record, until), trace(after, record, until)
        for question in old.keys() & new.keys():
            if old[question] != new[question]:
                yield Change(record.key, "target", question.name)


def find_lost_hosts(records: Collection[Record], before: Served, after: Served, written: str) -> Iterator[Change]:
    """Yield the hosts that lose their addresses from a wildcard among these records.

    A wildcard has endless hosts. The samples are the written name, the names above it, and one beside each.
    """
    wildcards = {record for record in records if record.key.name.startswith("*.")}
    for name in _list_samples(written) if wildcards else ():
        for family in FAMILIES:
            question = Question(name, family)
            lost = ask(before, question) - ask(after, question)
            yield from (Change(record.key, "host", name) for record in lost & wildcards)


def _list_samples(name: str) -> list[str]:
    names = []
    while name != DOMAIN:
        above = name.partition(".")[2]
        names += [name, f"{BESIDE}.{above}"]
        name = above
    return [host for host in names if "_" not in host and "*" not in host]
