"""Finds RecordSets in a long list, and reads only those as models.

A question about one name needs a few of a cluster's 10,000 RecordSets. So the filters here look at the JSON.
"""

from bisect import bisect_left
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from functools import cached_property
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.objects import claims, reading
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.objects.source_kinds import SourceName
from kubectl_dns.shared.diagnosis.sources import marks
from libdnsapi.api.externaldns._marker_queries import asks_for_marker
from libdnsapi.api.externaldns.names import CONTRIBUTORS_ANNOTATION, HOSTNAME_ANNOTATION
from libdnsapi.api.meta import ObjectKey


class Pair(NamedTuple):
    """A RecordSet, and what people see of it."""

    claim: RecordSet
    record: ClaimedRecord


class RecordSetList:
    """The answer to a list of RecordSets. Each is read once, when it is first needed."""

    def __init__(self, documents: Sequence[Document], cluster: Cluster | None = None) -> None:
        """Read nothing yet. `cluster` has listed the documents, and may have their models already."""
        self.documents = documents
        self._cluster = cluster
        self._claims: dict[int, RecordSet] = {}

    def read(self, position: int) -> RecordSet:
        """Return one RecordSet."""
        if position not in self._claims:
            # The console's threads share a list, and must all get the same object.
            self._claims.setdefault(position, reading.read_listed(self._cluster, RecordSet, self.documents[position]))
        return self._claims[position]

    def read_all(self) -> list[RecordSet]:
        """Return all RecordSets."""
        return [self.read(position) for position in range(len(self.documents))]

    def read_deleted(self) -> list[RecordSet]:
        """Return the RecordSets that are being deleted."""
        return self._select(lambda document: "deletionTimestamp" in document["metadata"])

    def read_generated(self) -> list[RecordSet]:
        """Return the RecordSets that the sources have made for a host name."""
        return self._select(lambda document: HOSTNAME_ANNOTATION in _read_annotations(document))

    def read_samples(self, except_zones: Collection[ObjectKey] = ()) -> list[RecordSet]:
        """Return a few RecordSets that tell as much about each Zone's domain and provider as all do."""
        positions: set[int] = set()
        for zone, samples in self._samples.items():
            if zone not in except_zones:
                positions.update(samples)
        return [self.read(position) for position in sorted(positions)]

    @cached_property
    def _samples(self) -> dict[ObjectKey, list[int]]:
        """For each Zone: the first and the last RecordSet with a full name, and the same of those without."""
        first: dict[tuple[str, str, bool], int] = {}
        last: dict[tuple[str, str, bool], int] = {}
        for position, document in enumerate(self.documents):
            reference = document["spec"].get("zoneRef") or {}
            namespace = reference.get("namespace") or document["metadata"]["namespace"]
            group = namespace, reference.get("name", ""), bool(_read_fqdn(document))
            first.setdefault(group, position)
            last[group] = position

        samples: dict[ObjectKey, list[int]] = {}
        for group, position in first.items():
            namespace, name, _ = group
            samples.setdefault(ObjectKey(namespace, name), []).extend((position, last[group]))
        return samples

    def _select(self, is_wanted: Callable[[Document], bool]) -> list[RecordSet]:
        return [self.read(position) for position, document in enumerate(self.documents) if is_wanted(document)]


class RecordIndex:
    """The RecordSets, followed by the records that only a ledger or a grant has. Each result keeps that order."""

    def __init__(
        self,
        listed: RecordSetList,
        unclaimed: Sequence[RecordSet],
        domains: Mapping[ObjectKey, str],
        zones: Mapping[ObjectKey, Zone],
    ) -> None:
        """Describe nothing yet. `domains` and `zones` are for `claims.describe_record`."""
        self.listed = listed
        self._unclaimed = unclaimed
        self._domains = domains
        self._zones = zones
        self._documents = [*listed.documents, *(claim.document for claim in unclaimed)]
        self._pairs: dict[int, Pair] = {}

    @cached_property
    def pairs(self) -> list[Pair]:
        """All records."""
        return self._describe_all(range(len(self._documents)))

    def list_names_in(self, domain: str) -> list[str]:
        """Return the names that equal a domain or are below it, as `ClaimedRecord.name` has them."""
        # Written backwards, the names below a domain begin alike. "/" is the character after ".".
        backwards = self._names_backwards
        first = bisect_left(backwards, f"{domain[::-1]}.")
        end = bisect_left(backwards, f"{domain[::-1]}/")
        names = [name[::-1] for name in backwards[first:end]]
        if domain in self._positions:
            names.append(domain)
        return names

    def find_at(self, name: str) -> list[Pair]:
        """Return the records of one name, in all Zones."""
        return self._describe_all(self._positions.get(name, ()))

    def find_named(self, is_wanted: Callable[[str], bool]) -> list[Pair]:
        """Return the records whose name passes a test."""
        positions: list[int] = []
        for name in filter(is_wanted, self._positions):
            positions += self._positions[name]
        return self._describe_all(sorted(positions))

    def find_owned(self, owner: ObjectKey) -> list[Pair]:
        """Return a RecordSet, and the records that RecordSets of its key have left behind."""
        named = self._select(lambda document: document["metadata"]["name"] == owner.name)
        return [pair for pair in named if pair.record.owner == owner]

    def find_made_for(self, source: SourceName) -> list[Pair]:
        """Return the RecordSets that the sources have made for an object."""
        text = f"{source.kind}/{source.namespace}/{source.name}"
        likely = self._select(lambda document: text in _read_annotations(document).get(CONTRIBUTORS_ANNOTATION, ""))
        return [pair for pair in likely if source in marks.contributors(pair.claim)]

    def find_spelled_out(self, name: str) -> list[Pair]:
        """Return the records that have this full name in `spec.name`, where a relative one belongs."""
        return self._select(lambda document: str(document["spec"].get("name")).lower().removesuffix(".") == name)

    @cached_property
    def _names_backwards(self) -> list[str]:
        return sorted(name[::-1] for name in self._positions)

    @cached_property
    def _positions(self) -> dict[str, list[int]]:
        positions: dict[str, list[int]] = {}
        for position, document in enumerate(self._documents):
            if asks_for_marker(_read_annotations(document), (document.get("spec") or {}).get("adoption")):
                continue  # it does not ask for its name
            name = _read_fqdn(document) or self._describe(position).record.name
            positions.setdefault(name, []).append(position)
        return positions

    def _select(self, is_wanted: Callable[[Document], bool]) -> list[Pair]:
        return self._describe_all(position for position, document in enumerate(self._documents) if is_wanted(document))

    def _describe_all(self, positions: Iterable[int]) -> list[Pair]:
        return [self._describe(position) for position in positions]

    def _describe(self, position: int) -> Pair:
        if position not in self._pairs:
            stored = len(self.listed.documents)
            claim = self.listed.read(position) if position < stored else self._unclaimed[position - stored]
            record = marks.with_full_name(claim, claims.describe_record(claim, self._domains, self._zones))
            # Records are compared with `is`, so the console's threads must all get the same one.
            self._pairs.setdefault(position, Pair(claim, record))
        return self._pairs[position]


def _read_fqdn(document: Document) -> str:
    name: str = (document.get("status") or {}).get("fqdn") or ""
    return name


def _read_annotations(document: Document) -> Mapping[str, str]:
    return document["metadata"].get("annotations") or {}
