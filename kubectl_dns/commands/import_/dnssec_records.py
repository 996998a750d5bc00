"""The records that a signer makes. The provider signs with its own keys, so they get no RecordSets."""

from collections.abc import Iterator
from dataclasses import replace

from kubectl_dns.readers.found import ImportedRecordSet, Read
from kubectl_dns.terminal.output import count

REASON = "the provider makes such records when it signs the zone"
_ANYWHERE = frozenset({"RRSIG", "NSEC", "NSEC3"})
_AT_APEX = frozenset({"DNSKEY", "CDS", "CDNSKEY", "NSEC3PARAM", "TYPE65534"})
"""BIND keeps its progress in TYPE65534. At other names, people write these types."""


def left_out(read: Read) -> list[ImportedRecordSet]:
    """Return all record sets, with those of the signer marked as left out."""
    return [
        replace(imported, left=REASON, is_disposable=True) if _is_made(imported, read) else imported
        for imported in read.found
    ]


def notes(read: Read, *, adopts: bool) -> Iterator[str]:
    """Sum up the signer's records in one line. A zone that moves gets other keys, which its old DS does not fit."""
    if types := [imported.type for imported in read.found if _is_made(imported, read)]:
        yield f"the zone is signed: {count(len(types), 'record set')} left out ({', '.join(sorted(set(types)))})"
        if not adopts:
            yield (
                "remove the DS at the registrar or parent first, and wait for its TTL before you change the name "
                "servers; otherwise validating resolvers answer SERVFAIL"
            )


def _is_made(imported: ImportedRecordSet, read: Read) -> bool:
    return imported.type in _ANYWHERE or (imported.type in _AT_APEX and imported.name == read.domain)
