"""Finds an object's findings by entry or name. An object can have thousands of both. Pure."""

from collections import defaultdict
from collections.abc import Iterable
from itertools import chain

from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.endpoints import SourceEvaluation


class FindingIndex:
    """The findings of some versions of one object."""

    def __init__(self, versions: Iterable[SourceEvaluation]) -> None:
        """Index the findings."""
        self._findings = list(chain.from_iterable(version.findings for version in versions))
        self._positions: defaultdict[int | str, list[int]] = defaultdict(list)
        for position, finding in enumerate(self._findings):
            self._positions[finding.subject.name].append(position)
            if finding.entry is not None:
                self._positions[finding.entry].append(position)

    def find(self, *entries_and_names: int | str) -> list[SourceFinding]:
        """Return the findings about any of these entries and names, in the order of the evaluations."""
        positions: set[int] = set()
        for key in entries_and_names:
            positions.update(self._positions.get(key, ()))
        return [self._findings[position] for position in sorted(positions)]
