"""The namespaces and names that `--only` chooses."""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase

from kubectl_dns.objects.models import RecordSet

ONLY_HELP = "Only the deletions of this namespace, of namespaces such as 'pr-*', or at this full name. Can be repeated."
NEEDS_LEDGER = "to choose deletions, you must be able to read the Zone's ledger (ZoneUnits and ZoneUnitSlices)"


@dataclass(frozen=True, slots=True)
class Only:
    """Patterns of namespaces, and relative names. An asterisk in a name is no pattern, because it is a DNS wildcard."""

    namespaces: Sequence[str]
    names: Sequence[str]

    def covers(self, claim: RecordSet) -> bool:
        """Return True if a RecordSet is chosen."""
        if claim.spec.name in self.names:
            return True
        return any(fnmatchcase(claim.metadata.namespace, pattern) for pattern in self.namespaces)


def count_namespaces(record_sets: Iterable[RecordSet]) -> dict[str, int]:
    """Return the number of RecordSets of each namespace, the largest first."""
    return dict(Counter(sorted(claim.metadata.namespace for claim in record_sets)).most_common())


def list_namespaces(record_sets: Iterable[RecordSet]) -> str:
    """Return a text such as `ci (30), shop (1)`. It leaves no namespace out."""
    return ", ".join(f"{name} ({count})" for name, count in count_namespaces(record_sets).items())
