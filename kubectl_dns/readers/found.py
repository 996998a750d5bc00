"""The record sets that readers find in a file, in a form that is independent of the file's format."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any, NamedTuple, Self

from kubectl_dns.objects.models import RecordSet
from kubectl_dns.readers.files import decoded
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.rdata import Body

ALIAS = "ALIAS"
"""Not a record type: a name that answers with the addresses of another. Its body is that of a CNAME."""
ONE_ZONE = "Import each zone from a file of its own, so that public and private records stay apart."


class Provider(NamedTuple):
    """The name and the version of a Provider, as a file or an option gives them. Nothing has checked them."""

    name: str
    version: str


class ImportKey(NamedTuple):
    """What identifies a record set within its zone. The name is the full one."""

    name: str
    type: str
    set_identifier: str


class FieldError(ValueError):
    """A record has a field of the wrong form. The text continues "record 1 has"."""


@dataclass(frozen=True, slots=True)
class ImportedRecordSet:
    """One record set of a file; `left` says why it cannot be imported, "" if it can."""

    name: str
    """The full name: lower case, no final dot, * for the wildcard label."""
    type: str
    ttl: int | None = None
    body: Body | None = None
    options: Body | None = None
    left: str = ""
    addresses: tuple[str, ...] = ()
    """The Terraform resources that the record set comes from."""
    changes: tuple[str, ...] = ()
    """How the import has changed the record set, compared with the file."""
    manifest: Mapping[str, Any] | None = None
    """The RecordSet manifest that the record set was read from."""
    owner: ObjectKey | None = None
    """The namespace and name of its RecordSet, in a backup that has no manifests."""
    set_identifier: str = ""
    routing: Body | None = None
    """The options with a member's policy and health check, unless `options` has them already."""
    evaluates_health: bool = False
    """The `evaluateTargetHealth` of the alias that an ALIAS becomes."""
    only_at: str = ""
    """The name of the only Provider that understands its options."""
    losses: tuple[str, ...] = ()
    """The entries of `changes` that drop a setting on which DNS answers may depend."""
    is_disposable: bool = False
    """True if the zone loses nothing when this record set is left out."""
    namespace: str = ""
    """The namespace that a table gives it."""
    is_stored: bool = False
    """True if `manifest` is a RecordSet of the cluster, of which only the content may change."""
    is_marked: bool = False
    """True if the Zone's list of unmanaged records says that ExternalDNS has marked it."""

    @property
    def key(self) -> ImportKey:
        """Name, type and set identifier, which identify the record set within its zone."""
        return ImportKey(self.name, self.type, self.set_identifier)

    def changed(self, how: str, **fields: Any) -> Self:  # noqa: ANN401 — any field
        """Return a copy with other fields, and with the change noted for the summary."""
        return replace(self, changes=(*self.changes, how), **fields)

    def reduced(self, how: str) -> Self:
        """Return a copy of the record set, with a note that the import loses a part of its meaning."""
        return self.changed(how, losses=(*self.losses, how))


@dataclass(frozen=True, slots=True)
class ReadOptions:
    """The command-line options for reading a file. A missing option is empty."""

    domain: str = ""
    zone: ObjectKey | None = None
    zone_id: str = ""
    provider: Provider | None = None
    default_ttl: int | None = None
    octodns_target: str = ""
    include_root: Path | None = None
    record_sets: Sequence[RecordSet] = ()
    """The Zone's RecordSets in the cluster, which the rows of a table change."""
    strict: bool = False
    decode: Callable[[bytes, str], str] = lambda content, _name: decoded(content)
    """Turns the content of an included file into text. It also gets the file's name, for messages."""


@dataclass(frozen=True, slots=True)
class Read:
    """The result of reading a file. `domain` is the zone's name, or "" if the file does not contain it."""

    format: str
    found: Sequence[ImportedRecordSet]
    domain: str = ""
    provider: Provider | None = None
    """The provider of the file's Zone or RecordSets."""
    zone_id: str = ""
    """The provider's id of the zone."""
    notes: Sequence[str] = ()
    """Notes about what the reader guessed or skipped."""
    other_addresses: Sequence[str] = ()
    """Terraform resources with records of other zones."""
    from_cloudflare: bool = False
    private: bool = False
    """True if the file shows that its zone is private."""
    origin: str = ""
    """The name of the Provider for the cloud that the records are at."""
    unread: Sequence[str] = ()
    """Notes about skipped parts that may have records of this zone."""
    from_record_sets: bool = False
    """True for manifests of RecordSets and for their backups."""
    has_unmanaged: bool = False
    """True for a backup that may also have records without a RecordSet."""
    managed_cnames: Mapping[str, str] = field(default_factory=dict)
    """The names and targets of the zone's CNAMEs that the input lacks, because RecordSets own them."""


def convert_entries[T, R](entries: Iterable[T], make: Callable[[T], R], within: str = "") -> Iterator[R]:
    """Yield the result for each entry of a file. Raises ValueError with the first broken entry."""
    for number, entry in enumerate(entries, 1):
        try:
            yield make(entry)
        except KeyError as error:
            raise ValueError(f"{within}record {number} has no {error}") from error
        except FieldError as error:
            raise ValueError(f"{within}record {number} has {error}") from error
        except (AttributeError, IndexError, TypeError, ValueError) as error:
            raise ValueError(f"{within}record {number} has an empty or wrong value") from error


def listed(values: object, field: str) -> list[str]:
    """Return the texts of a field, which may be absent. Raises FieldError if it holds anything else."""
    if values is None:
        return []
    if not isinstance(values, list) or not all(isinstance(value, str) for value in values):
        raise FieldError(f"`{field}` with the wrong type: write a list of texts, with numbers in quotes")
    return values


def seconds(ttl: object) -> int | None:
    """Return a TTL, which a file may have as 300, 300.0 or "300". Raises FieldError for anything else."""
    if ttl is None:
        return None
    if not re.fullmatch(r"\s*[-+]?[0-9]{1,20}(\.0*)?\s*", str(ttl)):
        raise FieldError("a TTL that is not a whole number of seconds")
    return int(str(ttl).partition(".")[0])


def own_identifier(spec: Mapping[str, Any]) -> str:
    """Return the set identifier of a manifest or backup. Raises FieldError if it is not a text, or an empty one."""
    found = spec.get("setIdentifier")
    if found is not None and not (isinstance(found, str) and found):
        raise FieldError(
            "a `setIdentifier` that is empty or not a text: write numbers and words such as `no` in quotes"
        )
    return found or ""


def flag(value: object, field: str) -> bool:
    """Parse a YAML or JSON boolean. A missing one is false. Raises FieldError for anything else."""
    word = str(value).strip().lower()
    if word not in {"true", "yes", "on", "false", "no", "off", "none", ""}:
        raise FieldError(f"`{field}` with the wrong type: write true or false")
    return word in {"true", "yes", "on"}
