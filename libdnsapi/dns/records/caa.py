"""CAA: which authorities may issue certificates. Any tag is allowed (RFC 8659)."""

from collections.abc import Iterable, Iterator

from libdnsapi.api.dns.bodies import CAARecord, RecordContent, RecordType
from libdnsapi.dns.problems import Problem
from libdnsapi.dns.records.kind import repeats, unprintable


class CAA:
    """The CAA record type."""

    type = RecordType.CAA
    required_by = None

    def problems(self, content: RecordContent, disabled: frozenset[str]) -> Iterator[Problem]:
        """Yield repeated entries. The model itself checks the form of tags and that values are not empty."""
        yield from repeats("caa.records", [_identity(r) for r in (content.caa.records if content.caa else ())])

    def values(self, content: RecordContent) -> Iterator[tuple[int, str, str]]:
        """Return triples of flags, tag and value."""
        return (_identity(r) for r in (content.caa.records if content.caa else ()))


def _identity(record: CAARecord) -> tuple[int, str, str]:
    return (record.flags, record.tag, record.value)


def new_value_problems(content: RecordContent, stored: Iterable[RecordContent] = ()) -> Iterator[Problem]:
    """Yield a problem for each CAA value that is not printable ASCII, unless `stored` has the same entry.

    Providers do not agree on how to store other characters. Stored values stay valid, so core does not apply this rule.
    Paths are relative to `spec`.
    """
    known = {record for old in stored if old.caa for record in old.caa.records}
    for index, record in enumerate(content.caa.records if content.caa else ()):
        if record not in known and (message := unprintable(record.value)):
            yield Problem(f"caa.records[{index}].value", message)
