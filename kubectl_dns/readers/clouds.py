"""The formats of providers that bring their own readers, as `FORMATS` in a module of their name in this package."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from importlib import import_module
from typing import Any

from kubectl_dns.readers.found import ImportedRecordSet, Read, ReadOptions
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.provider_table import BUILT_IN

Entry = Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class ZoneFacts:
    """What a resource of Terraform says about its zone. Equal ids mean one zone."""

    id: str
    domain: str = ""
    private: bool = False
    other_ids: tuple[str, ...] = ()
    """Other values of --zone-id that select the zone. They need not be unique."""


@dataclass(frozen=True, slots=True)
class CloudFormats:
    """How to read the list of records that a cloud's own program prints, and its resources in a Terraform state."""

    is_listed: Callable[[Entry], bool]
    """Returns True for an entry of the cloud's list of records."""
    wrapper: str
    """The JSON field that has the list of records in a response of the cloud's API."""
    listing: Callable[[Sequence[Entry], ReadOptions], Read]
    records: frozenset[str]
    """The types of Terraform's resources for record sets."""
    zones: frozenset[str]
    """The types of Terraform's resources for zones."""
    zone: Callable[[Entry], ZoneFacts]
    """Reads the facts about a zone from the Terraform resource of a zone or a record set."""
    record: Callable[[Entry, str], ImportedRecordSet]
    """Reads a resource for a record set, given the zone's domain."""

    def entries(self, documents: Sequence[Entry]) -> list[Entry]:
        """Return the record sets in a cloud's listing. Each document is one record set, or has a list of them."""
        entries = []
        for document in documents:
            if not self._wraps(document):
                entries.append(document)
            elif document.get("nextPageToken") or document.get("nextLink"):
                hint = "List them with the cloud's program."
                raise CommandError("this is only one page of a zone's record sets", hint)
            else:
                entries += document[self.wrapper]
        return entries

    def recognises(self, document: Entry) -> bool:
        """Return True if a file that begins with this document is the cloud's list of records."""
        first = next(iter(self.entries([document])), None)
        return isinstance(first, dict) and self.is_listed(first)

    def _wraps(self, document: Entry) -> bool:
        return isinstance(document.get(self.wrapper), list)


@dataclass(frozen=True, slots=True)
class Cloud:
    """A provider's name for `--format`, the name of its Provider object, and its readers."""

    format: str
    provider: str
    formats: CloudFormats


@cache
def clouds() -> tuple[Cloud, ...]:
    """Return the providers that have their own readers. They load on first use, to avoid an import cycle."""
    rows = (row for row in BUILT_IN if row.import_format)
    return tuple(
        Cloud(row.import_format, row.group, import_module(f"{__package__}.{row.name}").FORMATS) for row in rows
    )


def of_resource(resource: Entry) -> Cloud | None:
    """Return the cloud that a resource of Terraform is a zone or a record set of."""
    type_ = resource["type"]
    return next((cloud for cloud in clouds() if type_ in cloud.formats.records or type_ in cloud.formats.zones), None)
