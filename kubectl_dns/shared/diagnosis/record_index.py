"""Finds RecordSets in a long list, and reads only those as models.

A question about one name needs a few of a cluster's 10,000 RecordSets. So the filters here look at the JSON. If the
list was not read whole, each question first fetches the RecordSets that it needs.
"""

from bisect import bisect_left
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from kubectl_dns.client.cluster import Document
from kubectl_dns.client.kind_reader import read_key
from kubectl_dns.objects import claims, reading, waiting
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.objects.record_set_reader import RecordSetReader
from kubectl_dns.objects.source_kinds import SourceName
from kubectl_dns.shared.diagnosis.sources import marks
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.source_metadata.names import CONTRIBUTORS_ANNOTATION, HOSTNAME_ANNOTATION
from libdnsapi.api.status.previews import asks_for_marker


class Pair(NamedTuple):
    """A RecordSet, and what people see of it."""

    claim: RecordSet
    record: ClaimedRecord


class RecordSetList:
    """The RecordSets of a reader as models. Each is read once, when it is first needed."""

    def __init__(self, reader: RecordSetReader) -> None:
        """Read nothing yet."""
        self.reader = reader
        self._claims: dict[int, RecordSet] = {}
        """By the id of their document."""

    def read(self, document: Document) -> RecordSet:
        """Return one RecordSet."""
        if id(document) not in self._claims:
            # The console's threads share a list, and must all get the same object.
            self._claims.setdefault(id(document), reading.read_listed(self.reader.cluster, RecordSet, document))
        return self._claims[id(document)]

    def read_all(self) -> list[RecordSet]:
        """Return all RecordSets."""
        self.reader.fetch_all()
        return [self.read(document) for document in self.reader.documents]

    def read_deleted(self) -> list[RecordSet]:
        """Return those of the fetched RecordSets that are being deleted."""
        return self._select(lambda document: "deletionTimestamp" in document["metadata"])

    def read_generated(self, namespace: str) -> list[RecordSet]:
        """Return the RecordSets that the sources have made for a host name in a namespace, or in all for ""."""

        def is_wanted(document: Document) -> bool:
            is_in_namespace = namespace in ("", document["metadata"]["namespace"])
            return is_in_namespace and HOSTNAME_ANNOTATION in _read_annotations(document)

        self.reader.fetch_generated(namespace)
        return self._select(is_wanted)

    def read_samples(self, except_zones: Collection[ObjectKey] = ()) -> list[RecordSet]:
        """Return a few RecordSets that tell as much about each Zone's domain and provider as all fetched ones do.

        For each Zone, these are the first and the last RecordSet with a full name, and the same of those without.
        """
        documents = self.reader.documents
        first: dict[tuple[str, str, bool], int] = {}
        last: dict[tuple[str, str, bool], int] = {}
        for position, document in enumerate(documents):
            reference = document["spec"].get("zoneRef") or {}
            namespace = reference.get("namespace") or document["metadata"]["namespace"]
            group = namespace, reference.get("name", ""), bool(_read_fqdn(document))
            first.setdefault(group, position)
            last[group] = position

        positions: set[int] = set()
        for group, position in first.items():
            namespace, name, _ = group
            if ObjectKey(namespace, name) not in except_zones:
                positions.update((position, last[group]))
        return [self.read(documents[position]) for position in sorted(positions)]

    def _select(self, is_wanted: Callable[[Document], bool]) -> list[RecordSet]:
        return [self.read(document) for document in self.reader.documents if is_wanted(document)]


@dataclass(frozen=True)
class _Contents:
    """What an index knows until more RecordSets are fetched."""

    fetched: Sequence[Document]
    documents: Sequence[Document]
    """The fetched RecordSets, followed by the records that none of them shows."""
    positions: Mapping[str, Sequence[int]]
    """The positions in `documents`, by the name of the record."""

    @cached_property
    def by_key(self) -> dict[ObjectKey, Document]:
        """The fetched RecordSets."""
        return {read_key(document): document for document in self.fetched}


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
        self._reader = listed.reader
        self._unclaimed = {id(claim.document): claim for claim in unclaimed}
        self._domains = domains
        self._zones = zones
        self._pairs: dict[int, Pair] = {}
        """By the id of their document."""
        self._contents: _Contents | None = None

    @cached_property
    def pairs(self) -> list[Pair]:
        """All records."""
        self._reader.fetch_all()
        return self._select(lambda _: True)

    def list_names_in(self, domain: str) -> list[str]:
        """Return the names that equal a domain or are below it, as `ClaimedRecord.name` has them. It fetches all."""
        # Written backwards, the names below a domain begin alike. "/" is the character after ".".
        backwards = self._names_backwards
        first = bisect_left(backwards, f"{domain[::-1]}.")
        end = bisect_left(backwards, f"{domain[::-1]}/")
        names = [name[::-1] for name in backwards[first:end]]
        if domain in self._read_contents().positions:
            names.append(domain)
        return names

    def find_at(self, *names: str) -> list[Pair]:
        """Return the records of these names, in all Zones."""
        self._reader.fetch_at(names)
        return self._describe_named(set(names))

    def find_possibly_at(self, wanted: str) -> list[Pair]:
        """Return the records with this full name. If a record's domain is unknown, compare its relative name."""

        def may_be_wanted(name: str) -> bool:
            lacks_domain = name.endswith("]")
            return name == wanted or (lacks_domain and wanted.startswith(f"{known_part(name)}."))

        self._reader.fetch_at([wanted])
        return self._describe_named(filter(may_be_wanted, self._read_contents().positions))

    def find_owned(self, owner: ObjectKey) -> list[Pair]:
        """Return a RecordSet, and the records that RecordSets of its key have left behind."""
        self._reader.fetch_named(owner)
        named = self._select(lambda document: document["metadata"]["name"] == owner.name)
        return [pair for pair in named if pair.record.owner == owner]

    def find_made_for(self, source: SourceName) -> list[Pair]:
        """Return the RecordSets that the sources have made for an object."""
        self._reader.fetch_generated(source.namespace)
        text = f"{source.kind}/{source.namespace}/{source.name}"
        likely = self._select(lambda document: text in _read_annotations(document).get(CONTRIBUTORS_ANNOTATION, ""))
        return [pair for pair in likely if source in marks.contributors(pair.claim)]

    def find_spelled_out(self, name: str) -> list[Pair]:
        """Return the records that have this full name in `spec.name`, where a relative one belongs."""
        self._reader.fetch_spelled(name)
        return self._select(lambda document: str(document["spec"].get("name")).lower().removesuffix(".") == name)

    def find_fetched(self, key: ObjectKey) -> Pair:
        """Return a RecordSet that came from this index's list."""
        return self._describe(self._read_contents().by_key[key])

    def _describe(self, document: Document) -> Pair:
        if id(document) not in self._pairs:
            claim = self._unclaimed.get(id(document)) or self.listed.read(document)
            record = marks.with_full_name(claim, claims.describe_record(claim, self._domains, self._zones))
            # Records are compared with `is`, so the console's threads must all get the same one.
            self._pairs.setdefault(id(document), Pair(claim, record))
        return self._pairs[id(document)]

    @cached_property
    def _names_backwards(self) -> list[str]:
        self._reader.fetch_all()
        return sorted(name[::-1] for name in self._read_contents().positions)

    def _read_contents(self) -> _Contents:
        fetched = self._reader.documents
        if self._contents is None or self._contents.fetched is not fetched:
            left_behind = waiting.drop_shown(self.listed.read_deleted(), self._unclaimed.values())
            documents = [*fetched, *(claim.document for claim in left_behind)]
            self._contents = _Contents(fetched, documents, self._index_names(documents))
        return self._contents

    def _index_names(self, documents: Sequence[Document]) -> dict[str, list[int]]:
        positions: dict[str, list[int]] = {}
        for position, document in enumerate(documents):
            if asks_for_marker(_read_annotations(document), (document.get("spec") or {}).get("adoption")):
                continue  # it does not ask for its name
            name = _read_fqdn(document) or self._describe(document).record.name
            positions.setdefault(name, []).append(position)
        return positions

    def _describe_named(self, names: Iterable[str]) -> list[Pair]:
        contents = self._read_contents()
        positions: list[int] = []
        for name in names:
            positions += contents.positions.get(name, ())
        return [self._describe(contents.documents[position]) for position in sorted(positions)]

    def _select(self, is_wanted: Callable[[Document], bool]) -> list[Pair]:
        return [self._describe(document) for document in self._read_contents().documents if is_wanted(document)]


def known_part(name: str) -> str:
    """Return a record's name without the Zone that stands in for an unknown domain."""
    return name.partition(".[")[0]


def _read_fqdn(document: Document) -> str:
    name: str = (document.get("status") or {}).get("fqdn") or ""
    return name


def _read_annotations(document: Document) -> Mapping[str, str]:
    return document["metadata"].get("annotations") or {}
