"""The records of the protocol, which ExternalDNS calls endpoints, and the record sets that they make. Pure."""

from collections.abc import Iterable, Mapping, Sequence

import msgspec

from bridge_controller.values import canonical_name, has_own_dot, value_of
from libdnsapi.api.providers.bridge.identity import TxtForm
from libdnsapi.dns.presentation import meaning
from libdnsapi.provider import RecordKey, RecordSet, UnexpectedAnswerError


class Entry(msgspec.Struct, frozen=True, rename="camel", omit_defaults=True):
    """One endpoint. Go leaves empty fields out, and other languages write null."""

    dns_name: str | None = None
    record_type: str | None = None
    targets: tuple[str, ...] | None = None
    ttl: int | None = msgspec.field(default=None, name="recordTTL")
    set_identifier: str | None = None
    labels: dict[str, str] | None = None
    provider_specific: tuple[dict[str, str | None], ...] | None = None


Entries = Mapping[RecordKey, Sequence[Entry]]
_DECODER = msgspec.json.Decoder(list[Entry | None] | None)


def read_entries(content: bytes) -> Entries:
    """Return the entries of a JSON list by name and type. Raises ValueError.

    One entry that cannot be read spoils the list: without it, a record would seem to be absent.
    """
    found: dict[RecordKey, list[Entry]] = {}
    for entry in filter(None, _DECODER.decode(content) or ()):
        if entry.dns_name and not entry.record_type:
            raise UnexpectedAnswerError("the field recordType is missing")
        key = RecordKey(canonical_name(entry.dns_name or ""), (entry.record_type or "").upper())
        found.setdefault(key, []).append(entry)
    return found


def has_final_dots(listed: Entries) -> bool:
    """Return True if the provider lists names as a zone file has them, with a final dot.

    All targets of a record set must have one. A provider can take the dot from the first, and append the others as is.
    """
    for key, entries in listed.items():
        targets = list_targets(entries)
        if targets and all(has_own_dot(key.type, target) for target in targets):
            return True
    return False


def list_targets(entries: Iterable[Entry]) -> list[str]:
    """Return the targets of all these entries."""
    return [target for entry in entries for target in entry.targets or ()]


def record_set_of(key: RecordKey, entries: Sequence[Entry], txt: TxtForm, origin: str = "") -> RecordSet:
    """Merge the entries of one name and type into a record set. A TTL of 0 means that the provider reports none."""
    values = sorted({value_of(key.type, target, txt, origin) for target in list_targets(entries)})
    ttl = min((entry.ttl for entry in entries if entry.ttl and entry.ttl > 0), default=None)
    return RecordSet(key, ttl, tuple(values), foreign=_why_foreign(key, entries, values))


def _why_foreign(key: RecordKey, entries: Sequence[Entry], values: Sequence[str]) -> str:
    if any(entry.set_identifier for entry in entries):
        return "a routing policy"
    if not values:
        return "an entry without values"
    return "an alias" if key.type in {"A", "AAAA"} and meaning(key.type, values) is None else ""
