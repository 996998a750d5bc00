"""The types that share the `rdata` body, whose values are written as in a zone file."""

from collections.abc import Iterator
from dataclasses import dataclass

from libdnsapi.api.dns.bodies import RDATA_WORDS, RecordContent, RecordType
from libdnsapi.dns import generic
from libdnsapi.dns.problems import Problem
from libdnsapi.dns.records.kind import repeats
from libdnsapi.dns.records.ns import child_problems


@dataclass(frozen=True, slots=True)
class Generic:
    """One record type without a body of its own."""

    type: RecordType
    required_by: None = None

    def problems(self, content: RecordContent, disabled: frozenset[str]) -> Iterator[Problem]:
        """Yield invalid values, and values with the meaning of an earlier one."""
        texts = content.rdata.values if content.rdata else ()
        if content.rdata is not None:
            child = content.rdata.from_zone
            if bool(texts) == (child is not None) or (child is not None and self.type is not RecordType.DS):
                yield Problem("rdata", RDATA_WORDS)
            yield from child_problems("rdata", child)
        if too_long := generic.size_problem(texts):
            yield Problem("rdata.values", too_long)
            return
        meanings: list[str | None] = []
        for index, text in enumerate(texts):
            message = generic.problem(self.type, text)
            meanings.append(None if message else generic.meaning(self.type, text))
            if message is not None:
                yield Problem(f"rdata.values[{index}]", message)
        yield from repeats("rdata.values", meanings)

    def values(self, content: RecordContent) -> Iterator[str]:
        """Return the `rdata` values in a canonical form for comparisons. Invalid values are left out."""
        texts = content.rdata.values if content.rdata else ()
        return (generic.meaning(self.type, text) for text in texts if generic.problem(self.type, text) is None)
